#!/usr/bin/env bash
# Part of the image's build: puts things where users of other images look for them, and trains the node.
set -euo pipefail
home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." > /dev/null && pwd -P)

# Links to the scripts, and a config of its own for each: somebody may mount one, and the distribution's stays whole.
mkdir -p /opt/kafka/bin /opt/bitnami/kafka /etc/confluent/docker /etc/kafka/docker
for script in "$home"/bin/*.sh; do
  name=${script##*/}
  ln -s "$script" "/opt/kafka/bin/$name"
  ln -s "$script" "/opt/kafka/bin/${name%.sh}"
done
ln -s "$home/libs" /opt/kafka/libs
ln -s /opt/kafka/bin /opt/bitnami/kafka/bin
cp -r "$home/config" /opt/kafka/config
cp -r "$home/config" /opt/bitnami/kafka/config
# One that is found there was mounted.
rm /opt/kafka/config/log4j2*.xml /opt/bitnami/kafka/config/log4j2*.xml
for start in /etc/kafka/docker/run /etc/confluent/docker/run /opt/kafka/bin/start-kafka.sh; do ln -s "$home/docker/entrypoint.sh" $start; done

# Whoever runs the node is in group 0 (OpenShift gives every project a user of its own). Tutorials write files of their own beside config.
mkdir -p "$home/logs"
chgrp 0 /opt/kafka
chmod g+rwx /opt/kafka
chgrp -R 0 "$home/logs" /opt/kafka/config /opt/bitnami/kafka/config /etc/kafka /etc/confluent
chmod -R g+rwX "$home/logs" /opt/kafka/config /opt/bitnami/kafka/config /etc/kafka /etc/confluent

[ "${TRAIN_AOT:-true}" != false ] || exit 0
exec "$home/bin/odradek-train-aot.sh" --if-possible
