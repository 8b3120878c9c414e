# Sourced where the Secret of tls.secretName may be mounted. It has the key and the certificates in two files, and a PEM keystore is one.
# shellcheck shell=bash

# Replaces the keystore, which is in memory, if the Secret has changed.
write_keystore() (
  umask 077
  # Kubernetes swaps this link to update the files, so both are read from the same version.
  cd -P /etc/kafka/tls/..data || exit
  { cat tls.key && echo && cat tls.crt; } > /dev/shm/keystore.new || exit
  if [[ ! -e /dev/shm/keystore.pem || $(< /dev/shm/keystore.new) != "$(< /dev/shm/keystore.pem)" ]]; then mv /dev/shm/keystore.{new,pem}; fi
)

if [ -d /etc/kafka/tls ]; then write_keystore; fi
