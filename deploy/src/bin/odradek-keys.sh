#!/usr/bin/env bash
# Generates the certificates and credentials for a secure test cluster:
#
#   odradek-keys.sh DIR HOSTS...      one argument for each node: its host names and IP addresses, as in broker-1,localhost,127.0.0.1
#
# It writes these files to DIR:
#   node-N.properties   lines for node N's server.properties, whose listeners are SASL_SSL and CONTROLLER
#   users               one --add-scram value for kafka-storage.sh format per line: the nodes and admin, all super users
#   client.properties   client configuration for the user admin
#   signer.pem          the CA certificate that nodes and clients trust; its private key is discarded
set -euo pipefail
bin=${BASH_SOURCE[0]%/*}; [ -r "$bin/odradek-env.sh" ] || bin=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")"); . "$bin/odradek-env.sh"

usage() { sed -n '2,/^set /s/^# \{0,1\}//p' "$bin/odradek-keys.sh"; }
case ${1:-} in -h|--help) usage; exit 0 ;; esac
[ $# -ge 2 ] || { usage >&2; exit 1; }
umask 077
mkdir -p "$1" && [ -w "$1" ] || die "Cannot create or write the directory $1."
dir=$(cd "$1" && pwd -P); shift
[ ! -e "$dir/client.properties" ] || die "$dir already contains keys; delete it to generate new ones."
keytool=$(find_java); keytool=${keytool%/java}/keytool
speak_english

secret() { od -An -N16 -tx1 /dev/urandom | tr -d ' \n'; }
login() { echo "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"$1\" password=\"$2\";"; }
KEYS_PASSWORD=$(secret); export KEYS_PASSWORD
all=$dir/all.p12
key() {
  "$keytool" "$@" -keystore "$all" -storetype PKCS12 -storepass:env KEYS_PASSWORD > "$dir/keytool.log" 2>&1 || { cat "$dir/keytool.log" >&2; die "keytool failed."; }
}
trap 'rm -f "$all" "$dir/keytool.log"' EXIT
# Whoever was interrupted has left some, with another password.
rm -f "$all" "$dir"/node-*.p12

# Left to itself keytool takes P-384, which makes every handshake dearer on both sides.
kind=(-keyalg EC -groupname secp256r1 -validity 3650)
# Python 3.13 and other strict clients refuse a CA without a key usage.
key -genkeypair -alias signer -dname CN=Signer -ext bc:c -ext ku:c=keyCertSign "${kind[@]}"
key -exportcert -rfc -alias signer -file "$dir/signer.pem"
: > "$dir/users"
n=0
for hosts in "$@"; do
  n=$((n + 1))
  names=''
  for host in ${hosts//,/ }; do
    if [[ $host == *:* || $host =~ ^[0-9.]+$ ]]; then names+=,ip:$host; else names+=,dns:$host; fi
  done
  key -genkeypair -alias "node-$n" -signer signer -dname "CN=node-$n" -ext "san=${names#,}" "${kind[@]}"
  "$keytool" -importkeystore -srckeystore "$all" -srcstorepass:env KEYS_PASSWORD -srcalias "node-$n" \
    -destkeystore "$dir/node-$n.p12" -deststoretype PKCS12 -deststorepass:env KEYS_PASSWORD > "$dir/keytool.log" 2>&1 || { cat "$dir/keytool.log" >&2; die "keytool failed."; }
  password=$(secret)
  echo "SCRAM-SHA-512=[name=node-$n,password=$password]" >> "$dir/users"
  cat > "$dir/node-$n.properties" <<EOF
listener.security.protocol.map=CONTROLLER:SSL,SASL_SSL:SASL_SSL
inter.broker.listener.name=SASL_SSL
ssl.keystore.type=PKCS12
ssl.keystore.location=$dir/node-$n.p12
ssl.keystore.password=$KEYS_PASSWORD
ssl.truststore.type=PEM
ssl.truststore.location=$dir/signer.pem
ssl.principal.mapping.rules=RULE:CN=(.*)/\$1/
node.principal=User:node-{id}
sasl.enabled.mechanisms=SCRAM-SHA-512
sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=$(login "node-$n" "$password")
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:admin
EOF
done
password=$(secret)
echo "SCRAM-SHA-512=[name=admin,password=$password]" >> "$dir/users"
cat > "$dir/client.properties" <<EOF
security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=$(login admin "$password")
ssl.truststore.type=PEM
ssl.truststore.location=$dir/signer.pem
EOF
