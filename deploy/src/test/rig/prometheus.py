"""A Prometheus on loopback."""
import json
from urllib.parse import urlencode

from . import DEPLOY, fetch, free_port, start, until

MONITORING = DEPLOY / "src/config/monitoring"


class Prometheus:
    def __init__(self, folder, addresses, interval, rules):
        """Calls the nodes at `addresses` kafka-1, kafka-2, …; `rules` is the text of a rule file."""
        folder.mkdir()
        (folder / "alerts.yml").write_text(rules)
        targets = [{"targets": [address], "labels": {"instance": f"kafka-{n}"}} for n, address in enumerate(addresses, 1)]
        (folder / "prometheus.yml").write_text(json.dumps({
            "global": {"scrape_interval": interval, "evaluation_interval": interval},
            "rule_files": ["alerts.yml"],
            "scrape_configs": [{"job_name": "kafka", "static_configs": targets}]}))
        address = f"127.0.0.1:{free_port()}"
        self.url = f"http://{address}"
        self.process = start(folder / "log", "prometheus", f"--config.file={folder}/prometheus.yml", f"--storage.tsdb.path={folder}/data",
                             f"--web.listen-address={address}")
        until("Prometheus to scrape every node", lambda: len(self.query("max_over_time(up[5m]) == 1")) == len(addresses))

    def query(self, query):
        return json.loads(fetch(f"{self.url}/api/v1/query?{urlencode({'query': query})}"))["data"]["result"]

    def history(self, query, times):
        """`times` is a range of seconds since 1970."""
        question = urlencode({"query": query, "start": times.start, "end": times[-1], "step": times.step})
        return json.loads(fetch(f"{self.url}/api/v1/query_range?{question}"))["data"]["result"]

    def alerts(self, state, within_seconds=None):
        """The names of those that are in that state now, or were at any time so long ago."""
        span = f"[{max(1, int(within_seconds))}s]" if within_seconds else ""
        return {series["metric"]["alertname"] for series in self.query(f'ALERTS{{alertstate=~"{state}"}}{span}')}
