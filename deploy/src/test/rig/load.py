"""Kafka clients on the Kubernetes node, and a load whose acknowledged records are all read back."""
import itertools
import json
from contextlib import contextmanager

from . import DISTRIBUTION, expect, run, start, until
from .release import DOMAIN

TOPIC = "orders"
_numbers = itertools.count(1)


class KafkaClient:
    """Without a user, it uses plaintext."""

    def __init__(self, work, user=None, password=None, server=f"kafka.{DOMAIN}:9092"):
        self.server, self.settings = server, work / f"client-{next(_numbers)}.properties"
        # The verifiable producer turns retries off.
        settings = {"retries": "2147483647"}
        if user:
            name, secret = (text.replace("\\", "\\\\").replace('"', '\\"') for text in (user, password))
            settings |= {"security.protocol": "SASL_SSL", "sasl.mechanism": "SCRAM-SHA-512",
                         "ssl.truststore.type": "PEM", "ssl.truststore.location": str(work / "ca.crt"),
                         "sasl.jaas.config": f'org.apache.kafka.common.security.scram.ScramLoginModule required username="{name}" password="{secret}";'}
        self.settings.write_text("".join(f"{key}={json.dumps(value)[1:-1]}\n" for key, value in settings.items()))

    def command(self, script, *arguments, action=None):
        """Some scripts take their action before the connection's options."""
        return [DISTRIBUTION / "bin" / script, *filter(None, [action]), "--bootstrap-server", self.server, "--command-config", self.settings, *arguments]

    def tool(self, script, *arguments, action=None, **options):
        return run(*self.command(script, *arguments, action=action), **options)

    def logs_in(self):
        done = self.tool("kafka-topics.sh", "--list", may_fail=True)
        assert done.returncode == 0 or "Authentication failed" in done.stdout + done.stderr, done.stdout + done.stderr
        return done.returncode == 0


class Load:
    """Belongs to one cluster, and remembers all that it has acknowledged."""

    def __init__(self, work):
        self.work, self.acknowledged = work, set()

    @contextmanager
    def running(self, client):
        """Produces with acks=all from before the block until after it, and then checks every record so far."""
        number = next(_numbers)
        log = self.work / f"producer-{number}.log"
        log.unlink(missing_ok=True)
        producer = start(log, *client.command("kafka-verifiable-producer.sh", "--topic", TOPIC, "--acks", -1, "--throughput", 50, "--value-prefix", number))

        def await_more():
            so_far = log.read_text().count("producer_send_success")
            until("an acknowledgement", lambda: log.read_text().count("producer_send_success") > so_far + 20, 150)

        await_more()
        yield
        await_more()
        producer.terminate()
        producer.wait(150)
        events = [json.loads(line) for line in log.read_text().splitlines() if line.startswith("{")]
        expect("no send failed", [event for event in events if event["name"] == "producer_send_error"][:3], [])
        self.acknowledged |= {event["value"] for event in events if event["name"] == "producer_send_success"}
        self.check(client)

    def check(self, client):
        ends = client.tool("kafka-get-offsets.sh", "--topic", TOPIC).stdout.split()
        count = sum(int(end.rpartition(":")[2]) for end in ends)
        read = client.tool("kafka-console-consumer.sh", "--topic", TOPIC, "--from-beginning", "--max-messages", count, "--timeout-ms", 60_000,
                           "--group", f"shop-{next(_numbers)}").stdout.split()
        expect(f"all {len(self.acknowledged)} acknowledged records are read back", len(self.acknowledged - set(read)), 0)
