"""Kubernetes' own etcd and API server, with a helm and a kubectl that know of no other cluster."""
import json
import os
import secrets
import ssl
import urllib.request

from . import DEPLOY, fetch, free_port, need, run, start, until
from .confinement import SERVICE_NETWORK

CHART = DEPLOY / "helm/odradek"
EXAMPLES = DEPLOY / "helm/examples"
IMAGE = ["--set", "image.repository=odradek,image.tag=test"]
NAMESPACE = "trial"


class Client:
    """Talks to the control plane that was started in `work`."""

    def __init__(self, work):
        self.work, self.kubeconfig = work, work / "kubeconfig"
        config = json.loads(self.kubeconfig.read_text())
        self.url, self.token = config["clusters"][0]["cluster"]["server"], config["users"][0]["user"]["token"]
        self.trust = ssl.create_default_context(cafile=work / "api.crt")
        # Nothing else is inherited: no variable or file of the user's can lead to a real cluster.
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(work), "KUBECONFIG": str(self.kubeconfig)}

    def api(self, path, method="GET", body=None):
        """A path without a leading slash is one of the namespace's core resources."""
        return json.loads(self._ask(method, path if path.startswith("/") else f"/api/v1/namespaces/{NAMESPACE}/{path}", body))

    def helm(self, *arguments, **options):
        return run("helm", f"--kubeconfig={self.kubeconfig}", f"--namespace={NAMESPACE}", *arguments, env=self.environment, **options)

    def kubectl(self, *arguments, **options):
        return run("kubectl", f"--kubeconfig={self.kubeconfig}", *arguments, env=self.environment, **options)

    def _ask(self, method, path, body):
        kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": kind}
        return fetch(urllib.request.Request(self.url + path, body and json.dumps(body).encode(), headers, method=method), self.trust)


class ControlPlane(Client):
    def __init__(self, work, address="127.0.0.1"):
        need("helm", "kubectl", "kube-apiserver", "etcd", "openssl")
        port, token = free_port(), secrets.token_hex()
        self.certificate, self.key = work / "api.crt", work / "api.key"
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=api", "-addext", f"subjectAltName=IP:{address},IP:192.0.2.1",
            "-keyout", self.key, "-out", self.certificate)
        (work / "tokens").write_text(f"{token},admin,admin,system:masters\n")
        (work / "kubeconfig").touch(0o600)
        (work / "kubeconfig").write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "own",
            "clusters": [{"name": "own", "cluster": {"server": f"https://{address}:{port}", "certificate-authority": str(self.certificate)}}],
            "users": [{"name": "own", "user": {"token": token}}],
            "contexts": [{"name": "own", "context": {"cluster": "own", "user": "own", "namespace": NAMESPACE}}]}))
        super().__init__(work)
        store, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        self.start("etcd", f"--data-dir={work}/etcd", "--unsafe-no-fsync", f"--listen-client-urls={store}", f"--advertise-client-urls={store}",
                   f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}")
        until("etcd", lambda: fetch(f"{store}/health"))
        # The Service `kubernetes` cannot have an endpoint on loopback.
        reconciler = "none" if address == "127.0.0.1" else "lease"
        self.start("kube-apiserver", f"--etcd-servers={store}", f"--bind-address={address}", f"--advertise-address={address}", f"--secure-port={port}",
                   f"--endpoint-reconciler-type={reconciler}", f"--service-cluster-ip-range={SERVICE_NETWORK}",
                   f"--tls-cert-file={self.certificate}", f"--tls-private-key-file={self.key}", f"--token-auth-file={work}/tokens",
                   "--authorization-mode=RBAC", f"--service-account-issuer={self.url}", f"--service-account-key-file={self.key}",
                   f"--service-account-signing-key-file={self.key}", "--kubelet-preferred-address-types=InternalIP")
        until("the API server", lambda: self._ask("GET", "/readyz", None))
        self.version = self.api("/version")["gitVersion"]
        restricted = {f"pod-security.kubernetes.io/{mode}": "restricted" for mode in ("enforce", "warn")}
        self.api("/api/v1/namespaces", "POST", {"metadata": {"name": NAMESPACE, "labels": restricted}})

    def start_controllers(self):
        need("kube-controller-manager", "kube-scheduler")
        common = [f"--kubeconfig={self.kubeconfig}", "--leader-elect=false", "--secure-port=0"]
        self.start("kube-scheduler", *common)
        self.start("kube-controller-manager", *common, f"--root-ca-file={self.certificate}", f"--flex-volume-plugin-dir={self.work}/plugins",
                   f"--service-account-private-key-file={self.key}", "--pvclaimbinder-sync-period=2s")

    def start(self, program, *arguments):
        start(self.work / f"{program}.log", program, *arguments, env=self.environment)
