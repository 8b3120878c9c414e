"""
Stands in for kubelet, container runtime, volumes and DNS, as far as the chart uses them. A container is a process with the command, variables, user
and mounts of its specification, in a read-only root made of this computer's programs and the image's /opt/odradek. A pod's address is one of loopback,
and another each time. A container that ends is not started again.
"""
import base64
import itertools
import os
import re
import shutil
import subprocess
import threading
import time
from contextlib import suppress
from pathlib import Path

from . import DEPLOY, DISTRIBUTION, fetch, run, start
from .control_plane import NAMESPACE


class Kubelet(threading.Thread):
    def __init__(self, plane):
        super().__init__(daemon=True)
        self.plane, self.work = plane, plane.work
        self.pods = {}  # The latest of each name.
        self.held = set()  # Names of pods that are not to be started.
        self.events = []  # (pod, "ready" | "stopped" | "hook failed")
        self.hosts, self.image = self.work / "hosts", self.work / "image"
        self.hosts.touch()
        shutil.copytree(DISTRIBUTION, self.image, ignore=shutil.ignore_patterns("*.aot", "connect", "logs"))
        shutil.copytree(DEPLOY / "docker", self.image / "docker")
        self.java = Path(run("bash", "-c", '. "$0" && find_java', self.image / "bin/odradek-env.sh").stdout.strip()).resolve().parents[1]
        self.start()

    def run(self):
        addresses = (f"127.0.{1 + n // 250}.{1 + n % 250}" for n in itertools.count())
        while True:
            with suppress(OSError):
                for found in self.plane.api("pods")["items"]:
                    name, uid = found["metadata"]["name"], found["metadata"]["uid"]
                    if name in self.pods and self.pods[name].metadata["uid"] == uid:
                        self.pods[name].metadata = found["metadata"]
                    elif found["spec"].get("nodeName") and name not in self.held:
                        self.pods[name] = Pod(self, found, next(addresses))
                        self._publish_names()
                        self.pods[name].start()
            time.sleep(0.5)

    def _publish_names(self):
        """Only under a headless Service that publishes pods before they are ready."""
        domains = [service["metadata"]["name"] for service in self.plane.api("services")["items"]
                   if service["spec"]["clusterIP"] == "None" and service["spec"].get("publishNotReadyAddresses")]
        lines = [f"{pod.address} {name}.{pod.spec['subdomain']}.{NAMESPACE}.svc.cluster.local {name}\n"
                 for name, pod in self.pods.items() if pod.spec["subdomain"] in domains]
        with open(self.hosts, "r+") as hosts:
            hosts.write("127.0.0.1 localhost\n" + "".join(lines))
            hosts.truncate()


class Pod(threading.Thread):
    def __init__(self, kubelet, found, address):
        super().__init__(daemon=True, name=found["metadata"]["name"])
        self.kubelet, self.api, self.address = kubelet, kubelet.plane.api, address
        self.metadata, self.spec = found["metadata"], found["spec"]
        self.container, = self.spec["containers"]
        self.log = kubelet.work / f"{self.name}.log"
        self.ready = False

    def run(self):
        self.volumes = {volume["name"]: self._volume(volume) for volume in self.spec["volumes"]}
        for container in self.spec.get("initContainers", []):
            run(*self.inside(*container["command"], container=container))
        self.process = start(self.log, *self.inside(*self.container["command"]))
        started = False
        while "deletionTimestamp" not in self.metadata:
            started = started or self.probe("startupProbe")
            if self.ready != (started and self.probe("readinessProbe")):
                self._report(not self.ready)
            time.sleep(1)
        self._terminate()
        self.api(f"pods/{self.name}", "DELETE", {"gracePeriodSeconds": 0})

    def probe(self, kind):
        probe = self.container[kind]
        port, = (port["containerPort"] for port in self.container["ports"] if port["name"] == probe["httpGet"]["port"])
        try:
            return bool(fetch(f"http://{self.address}:{port}{probe['httpGet']['path']}", timeout=probe["timeoutSeconds"]))
        except OSError:
            return False

    def inside(self, *command, container=None):
        """The command line that runs a command in the container."""
        container, kubelet, user = container or self.container, self.kubelet, self.spec["securityContext"]
        mounts = [f"{self.volumes[mount['name']]}:{mount['mountPath']}:{'ro' if mount.get('readOnly') else 'rw'}" for mount in container["volumeMounts"]]
        mounts += [f"{kubelet.image}:/opt/odradek:ro", f"{kubelet.java}:/opt/java:ro", f"{kubelet.hosts}:/etc/hosts:ro"]
        variables = {"PATH": "/opt/odradek/bin:/usr/bin:/bin", "JAVA_HOME": "/opt/java", "HOME": "/tmp", "LC_ALL": "C.UTF-8",
                     "KAFKA_OPTS": os.environ.get("KAFKA_OPTS", ""), "KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": kubelet.plane.port}
        for variable in container["env"]:
            variables[variable["name"]] = self._value(variable, variables)
        return ["unshare", "--mount", "--uts", Path(__file__).with_name("contain"), kubelet.work / "root", self.name, user["runAsUser"], user["fsGroup"],
                *mounts, "--", "env", "-i", *(f"{name}={value}" for name, value in variables.items()), *command]

    def _report(self, ready):
        if ready:
            self.kubelet.events.append((self.name, "ready"))
        condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": time.strftime("%FT%TZ", time.gmtime())}
        self.api(f"pods/{self.name}/status", "PATCH", {"status": {"phase": "Running", "conditions": [condition]}})
        self.ready = ready

    def _terminate(self):
        began = time.monotonic()

        def grace():
            return began + self.metadata["deletionGracePeriodSeconds"] - time.monotonic()

        hook = start(self.log, *self.inside(*self.container["lifecycle"]["preStop"]["exec"]["command"]))
        while hook.poll() is None and grace() > 0:
            time.sleep(0.2)
        if hook.poll() != 0:
            self.kubelet.events.append((self.name, "hook failed"))
        hook.kill()
        self.ready = False
        self.kubelet.events.append((self.name, "stopped"))
        self.process.terminate()
        with suppress(subprocess.TimeoutExpired):
            self.process.wait(max(2, grace()))
        self.process.kill()
        self.process.wait()

    def _value(self, variable, earlier):
        if "valueFrom" not in variable:
            return re.sub(r"\$\((\w+)\)", lambda name: earlier.get(name[1], name[0]), variable["value"])
        if secret := variable["valueFrom"].get("secretKeyRef"):
            return self._files({"secret": {"secretName": secret["name"]}})[secret["key"]].decode()
        path = variable["valueFrom"]["fieldRef"]["fieldPath"]
        if label := re.fullmatch(r"metadata.labels\['(.*)']", path):
            return self.metadata["labels"].get(label[1], "")
        return {"metadata.name": self.name, "spec.nodeName": self.spec["nodeName"], "status.podIP": self.address}[path]

    def _volume(self, volume):
        claim = volume.get("persistentVolumeClaim")
        owner = self.api(f"persistentvolumeclaims/{claim['claimName']}")["spec"]["volumeName"] if claim else self.metadata["uid"]
        folder = self.kubelet.work / "volumes" / owner / volume["name"]
        folder.mkdir(parents=True, exist_ok=True)
        os.chown(folder, 0, self.spec["securityContext"]["fsGroup"])
        folder.chmod(0o2775)
        for name, content in self._files(volume).items():
            (folder / name).write_bytes(content)
        return folder

    def _files(self, source):
        match source:
            case {"configMap": {"name": name}}:
                return {key: text.encode() for key, text in self.api(f"configmaps/{name}")["data"].items()}
            case {"secret": {"secretName": name}}:
                return {key: base64.b64decode(text) for key, text in self.api(f"secrets/{name}")["data"].items()}
            case {"serviceAccountToken": {"path": path}}:
                return {path: self.api(f"serviceaccounts/{self.spec['serviceAccountName']}/token", "POST", {"spec": {}})["status"]["token"].encode()}
            case {"projected": {"sources": sources}}:
                return {name: content for part in sources for name, content in self._files(part).items()}
        return {}
