"""Kubernetes' own etcd and API server on loopback, with a helm and a kubectl that know of no other cluster."""
import json
import os
import secrets
import ssl
import urllib.request

from . import DEPLOY, fetch, free_port, need, run, start, until

CHART = DEPLOY / "helm/odradek"
EXAMPLES = DEPLOY / "helm/examples"
IMAGE = ["--set", "image.repository=odradek,image.tag=test"]
NAMESPACE = "trial"


class ControlPlane:
    def __init__(self, work, *server_options):
        need("helm", "kubectl", "kube-apiserver", "etcd", "openssl")
        self.work, self.port, self.token = work, free_port(), secrets.token_hex()
        self.url = f"https://127.0.0.1:{self.port}"
        self.certificate, key, self.kubeconfig = work / "api.crt", work / "api.key", work / "kubeconfig"
        # Nothing else is inherited: no variable or file of the user's can lead to a real cluster.
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(work), "KUBECONFIG": str(self.kubeconfig)}
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=api", "-addext", "subjectAltName=IP:127.0.0.1",
            "-keyout", key, "-out", self.certificate)
        self.trust = ssl.create_default_context(cafile=self.certificate)
        (work / "tokens").write_text(f"{self.token},admin,admin,system:masters\n")
        self.kubeconfig.touch(0o600)
        self.kubeconfig.write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "own",
            "clusters": [{"name": "own", "cluster": {"server": self.url, "certificate-authority": str(self.certificate)}}],
            "users": [{"name": "own", "user": {"token": self.token}}],
            "contexts": [{"name": "own", "context": {"cluster": "own", "user": "own", "namespace": NAMESPACE}}]}))
        store, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        self._start("etcd", f"--data-dir={work}/etcd", "--unsafe-no-fsync", f"--listen-client-urls={store}", f"--advertise-client-urls={store}",
                    f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}")
        until("etcd", lambda: fetch(f"{store}/health"))
        self._start("kube-apiserver", f"--etcd-servers={store}", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
                    f"--secure-port={self.port}", "--endpoint-reconciler-type=none", "--service-cluster-ip-range=192.0.2.0/24",
                    f"--tls-cert-file={self.certificate}", f"--tls-private-key-file={key}", f"--token-auth-file={work}/tokens",
                    "--authorization-mode=RBAC", f"--service-account-issuer={self.url}", f"--service-account-key-file={key}",
                    f"--service-account-signing-key-file={key}", *server_options)
        until("the API server", lambda: self._ask("GET", "/readyz", None))
        self.version = self.api("/version")["gitVersion"]
        restricted = {f"pod-security.kubernetes.io/{mode}": "restricted" for mode in ("enforce", "warn")}
        self.api("/api/v1/namespaces", "POST", {"metadata": {"name": NAMESPACE, "labels": restricted}})

    def start_controllers(self):
        need("kube-controller-manager", "kube-scheduler")
        common = [f"--kubeconfig={self.kubeconfig}", "--leader-elect=false", "--secure-port=0"]
        self._start("kube-scheduler", *common)
        self._start("kube-controller-manager", *common, f"--root-ca-file={self.certificate}", f"--flex-volume-plugin-dir={self.work}/plugins",
                    "--controllers=statefulset,disruption,garbagecollector,persistentvolume-binder,pvc-protection,root-ca-cert-publisher")

    def api(self, path, method="GET", body=None):
        """A path without a leading slash is one of the namespace's core resources."""
        return json.loads(self._ask(method, path if path.startswith("/") else f"/api/v1/namespaces/{NAMESPACE}/{path}", body))

    def helm(self, *arguments, **options):
        return run("helm", f"--kubeconfig={self.kubeconfig}", f"--namespace={NAMESPACE}", *arguments, env=self.environment, **options)

    def kubectl(self, *arguments, **options):
        return run("kubectl", f"--kubeconfig={self.kubeconfig}", *arguments, env=self.environment, **options)

    def _start(self, program, *arguments):
        start(self.work / f"{program}.log", program, *arguments, env=self.environment)

    def _ask(self, method, path, body):
        kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": kind}
        return fetch(urllib.request.Request(self.url + path, body and json.dumps(body).encode(), headers, method=method), self.trust)
