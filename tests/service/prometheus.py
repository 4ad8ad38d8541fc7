"""Starts Prometheus with the shipped alerting rules."""

import json
import subprocess
import urllib.parse
from pathlib import Path

MONITORING = Path(__file__).resolve().parents[2] / "deploy/monitoring"
POD_MONITOR = (MONITORING.parent / "helm/hearth/templates/pod-monitor.yaml").read_text()


class Prometheus:
    """A context manager. `prefix` goes before every command, to enter a network namespace."""

    def __init__(self, folder, port, prefix=()):
        self.folder, self.address, self.prefix = Path(folder), f"127.0.0.1:{port}", list(prefix)
        self.folder.mkdir()
        self.scrape([])

    def scrape(self, addresses, labels_of=lambda address: {}):
        targets = [{"targets": [each], "labels": {"environment": "test", **labels_of(each)}}
                   for each in addresses]
        (self.folder / "targets.new").write_text(json.dumps(targets))
        (self.folder / "targets.new").replace(self.folder / "targets.json")

    def __enter__(self):
        discovery = {"files": [str(self.folder / "targets.json")], "refresh_interval": "2s"}
        (self.folder / "config.yml").write_text(json.dumps({
            "global": {"scrape_interval": "2s", "evaluation_interval": "2s"},
            "rule_files": [str(MONITORING / "alerts.yml")],
            "scrape_configs": [{"job_name": "hearth", "file_sd_configs": [discovery],
                                "honor_labels": "honorLabels: true" in POD_MONITOR}]}))
        with (self.folder / "log").open("ab") as log:
            self.process = subprocess.Popen(
                [*self.prefix, "prometheus", f"--config.file={self.folder}/config.yml",
                 f"--storage.tsdb.path={self.folder}/data", f"--web.listen-address={self.address}"],
                stdout=log, stderr=log)
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def query(self, expression):
        """The series of an instant query. There are none while Prometheus is starting."""
        url = f"http://{self.address}/api/v1/query?query={urllib.parse.quote(expression)}"
        body = subprocess.run([*self.prefix, "curl", "-s", "--noproxy", "*", url],
                              capture_output=True, text=True, check=False).stdout
        if not body.startswith("{"):
            return []
        answer = json.loads(body)
        if answer["status"] != "success":
            raise RuntimeError(f"{expression}: {answer}")
        return answer["data"]["result"]

    def rule_health(self):
        """What the last evaluation of each rule came to: "ok", "err", or "unknown" before it."""
        body = subprocess.check_output([*self.prefix, "curl", "-s", "--noproxy", "*",
                                        f"http://{self.address}/api/v1/rules"])
        return {rule["name"]: rule["health"] for group in json.loads(body)["data"]["groups"]
                for rule in group["rules"]}

    def alerts(self, state="firing"):
        return [each["metric"] for each in self.query(f'ALERTS{{alertstate=~"{state}"}}')]
