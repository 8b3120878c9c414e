# Sourced by settings.sh: variables that name files with keystores and passwords.
# shellcheck shell=bash disable=SC2154,SC2004 # given is an associative array of settings.sh.

is_readable_file() { [ -f "$1" ] && [ -r "$1" ]; }

# Stops the container unless file $2, which variable $1 names, can be read.
require_file() {
  is_readable_file "$2" || refuse "$1 names $2, which does not exist or cannot be read by user $(id -u). Mount the file, or correct the variable."
}

# REPLY is the text of file $2, which variable $1 names, without a byte order mark, carriage returns and final line breaks.
read_text() {
  require_file "$1" "$2"
  [ "$(tr -d -c '\0' < "$2" | wc -c)" = 0 ] || refuse "$1 names $2, which is not in UTF-8: save the file as UTF-8."
  REPLY=$(< "$2")
  REPLY=${REPLY#$'\xef\xbb\xbf'}
  REPLY=${REPLY//$'\r'/}
  while [[ $REPLY == *$'\n' ]]; do REPLY=${REPLY%$'\n'}; done
}

# As in Bitnami's image, NAME_FILE names a file with the value of NAME.
read_file_variables() {
  local name
  for name in "${!KAFKA_@}"; do
    case $name in
      KAFKA_TLS_TRUSTSTORE_FILE|*_OAUTHBEARER_ASSERTION_*|*_AWS_CREDENTIALS_FILE) continue ;; # These name files themselves.
      KAFKA_CFG_*_FILE|KAFKA_TLS_*_FILE|KAFKA_OPTS_FILE|KAFKA_CERTIFICATE_PASSWORD_FILE|KAFKA_CLIENT_*_FILE) ;;
      KAFKA_INTER_BROKER_*_FILE|KAFKA_CONTROLLER_USER_FILE|KAFKA_CONTROLLER_PASSWORD_FILE) ;;
      *) continue ;;
    esac
    if [ -n "${!name}" ]; then
      read_text "$name" "${!name}"
      [ -n "$REPLY" ] || refuse "$name names ${!name}, which is empty. Write the value of ${name%_FILE} into it."
      printf -v "${name%_FILE}" %s "$REPLY"
    fi
    unset "$name"
  done
}

# Apache's and Confluent's KAFKA_SSL_*_FILENAME and KAFKA_SSL_*_CREDENTIALS name files in /etc/kafka/secrets: a store, or its password.
read_secret_files() {
  local key target file variable
  for key in "${!given[@]}"; do
    case .$key in
      *.ssl.keystore.filename|*.ssl.truststore.filename) target=${key%.filename}.location ;;
      *.ssl.keystore.credentials|*.ssl.truststore.credentials|*.ssl.key.credentials) target=${key%.credentials}.password ;;
      *) continue ;;
    esac
    take "$key"
    file=${ODRADEK_SECRETS_DIR:-/etc/kafka/secrets}/${REPLY%$'\r'}
    variable=${key^^}
    variable=KAFKA_${variable//./_}
    # Those images read these variables only for some listener names, so a working setup may have stale ones.
    if ! uses_protocol SSL; then continue; fi
    get "$target"
    if [ -n "$REPLY" ] && ! is_readable_file "$file"; then continue; fi
    if [[ $target == *.location ]]; then
      require_file "$variable" "$file"
      given[$target]=$file
    else
      read_text "$variable" "$file"
      given[$target]=$REPLY
    fi
  done
}
