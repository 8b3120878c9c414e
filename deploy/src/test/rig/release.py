"""The chart's release `kafka` on the real Kubernetes, as its operator sees it."""
import json
import re

from . import run, say, until
from .control_plane import CHART, NAMESPACE

# The default of three cores does not fit, and nothing can be pulled.
FITTING = ["--set", "image.repository=odradek,image.pullPolicy=Never,resources.requests.cpu=100m,resources.requests.memory=1Gi"]
# The rig's DNS has no cache, unless a step turns it on.
CURRENT = ["--set", "image.tag=test,dnsCacheSeconds=0"]
DOMAIN = f"{NAMESPACE}.svc.cluster.local"


class Release:
    def __init__(self, plane):
        self.plane = plane

    def install(self, *values, tag=None, chart=CHART):
        """On new volumes."""
        self.wipe()
        self.plane.helm("install", "kafka", chart, *FITTING, *(["--set", f"image.tag={tag}"] if tag else CURRENT), *values)
        self.settle()

    def render(self, *values):
        return self.plane.helm("template", "kafka", CHART, f"--kube-version={self.plane.api('/version')['gitVersion']}", *FITTING, *CURRENT, *values).stdout

    def wipe(self):
        self.uninstall()
        self.plane.kubectl("delete", "pvc", "--all")
        # Helm leaves its hooks.
        self.plane.kubectl("delete", "configmaps", "--selector=app.kubernetes.io/instance=kafka")

    def uninstall(self):
        self.plane.helm("uninstall", "kafka", "--ignore-not-found")
        self.plane.kubectl("delete", "jobs", "--all")
        until("the pods to stop", lambda: not self.pods(), 120)

    def upgrade(self, *values, settle=True):
        """Keeps the other values, unless --reset-values or --reuse-values is among the arguments."""
        self._upgrade(*values, *(["--wait", "--timeout=7m"] if settle else []))
        if settle:
            self.settle()

    def refusal(self, *values):
        """What Helm prints for an upgrade that fails, or nothing."""
        done = self._upgrade(*values, may_fail=True)
        text = done.stdout + done.stderr if done.returncode else ""
        say(f"helm: {text.strip()}")
        return text

    def confirm(self, *values):
        """Upgrades as the refusal says."""
        self.upgrade(*values, "--set", re.search(r"confirm=\d+", self.refusal(*values))[0])

    def revision(self):
        return json.loads(self.plane.helm("get", "metadata", "kafka", "-o", "json").stdout)["revision"]

    def settle(self):
        def settled():
            sets = self.plane.api(f"/apis/apps/v1/namespaces/{NAMESPACE}/statefulsets")["items"]
            return (all(one["status"].get("observedGeneration") == one["metadata"]["generation"]
                        and all(one["status"].get(count, 0) == one["spec"]["replicas"] for count in ("replicas", "readyReplicas", "updatedReplicas"))
                        for one in sets)
                    and not any("deletionTimestamp" in pod["metadata"] for pod in self.pods().values()))
        until("all pods to be ready and up to date", settled, 420)

    def pods(self):
        return {pod["metadata"]["name"]: pod for pod in self.plane.api("pods?labelSelector=app.kubernetes.io/name=odradek")["items"]}

    def container(self, pod):
        """The status of a pod's node, or an empty one."""
        return self.pods().get(pod, {}).get("status", {}).get("containerStatuses", [{}])[0]

    def incarnations(self):
        """Changes whenever a node restarts."""
        return {name: self.container(name).get("containerID") for name in self.pods()}

    def log(self, pod):
        return self.plane.kubectl("logs", pod, may_fail=True).stdout

    def inside(self, pod, *command, **options):
        return self.plane.kubectl("exec", pod, "--", *command, **options)

    def secret(self, name, **texts):
        self.plane.kubectl("apply", "-f", "-", input=json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": texts}))

    def issue_certificate(self, *key_type, names=()):
        """Writes the Secret kafka-tls with a new key in the legacy format, as cert-manager does by default. Returns the certificate."""
        authority, authority_key, key = (self.plane.work / name for name in ("ca.crt", "ca.key", "node.key"))
        if not authority.exists():
            run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=authority", "-keyout", authority_key, "-out", authority)
        names = ",".join([f"DNS:*.kafka-nodes.{DOMAIN}", f"DNS:*.{DOMAIN}", *names])
        certificate = run("openssl", "req", "-x509", "-newkey", *key_type, "-nodes", "-keyout", key, "-subj", "/CN=kafka", "-CA", authority,
                          "-CAkey", authority_key, "-addext", f"subjectAltName={names}", "-addext", "basicConstraints=CA:false").stdout
        legacy = run("openssl", "pkey", "-traditional", "-in", key).stdout
        assert "BEGIN PRIVATE KEY" not in legacy
        self.secret("kafka-tls", **{"tls.crt": certificate, "tls.key": legacy, "ca.crt": authority.read_text()})
        return certificate

    def _upgrade(self, *values, **options):
        keep = [] if {"--reset-values", "--reuse-values"} & set(values) else ["--reset-then-reuse-values"]
        return self.plane.helm("upgrade", "kafka", CHART, *keep, *FITTING, *CURRENT, *values, **options)
