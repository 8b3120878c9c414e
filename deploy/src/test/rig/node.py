"""The one Kubernetes node: containerd, the kubelet, kube-proxy and CoreDNS, and a provisioner of local volumes. Only for use in the confinement."""
import json
import os
import threading
import time
from contextlib import suppress
from pathlib import Path

from . import until
from .confinement import NODE_ADDRESS, POD_NETWORK, SERVICE_NETWORK, is_inside

PROGRAMS = ["containerd", "ctr", "runc", "iptables", "kubelet", "kube-proxy", "coredns"]
CNI_PLUGINS = os.environ.get("CNI_PATH", "/usr/lib/cni")
CONTAINERD = "/run/node/containerd.sock"
PAUSE_IMAGE = "localhost/pause:rig"
ZONE = "zone-a"


def start_runtime(plane):
    assert is_inside()
    networks = plane.work / "cni"
    networks.mkdir()
    (networks / "pods.conflist").write_text(json.dumps({"cniVersion": "1.0.0", "name": "pods", "plugins": [{
        "type": "bridge", "bridge": "cni0", "isGateway": True, "hairpinMode": True,
        "ipam": {"type": "host-local", "ranges": [[{"subnet": POD_NETWORK, "gateway": NODE_ADDRESS}]], "routes": [{"dst": SERVICE_NETWORK}]}}]}))
    config = plane.work / "containerd.toml"
    config.write_text(f"""
        version = 2
        root = "/var/lib/node/containerd"
        state = "/run/node/containerd"
        grpc.address = "{CONTAINERD}"
        [plugins."io.containerd.grpc.v1.cri"]
        sandbox_image = "{PAUSE_IMAGE}"
        disable_apparmor = true
        disable_hugetlb_controller = true
        restrict_oom_score_adj = true
        [plugins."io.containerd.grpc.v1.cri".cni]
        bin_dir = "{CNI_PLUGINS}"
        conf_dir = "{networks}"
        """)
    plane.start("containerd", f"--config={config}")
    until("containerd", Path(CONTAINERD).exists, 60)


def start_node(plane):
    assert is_inside()

    def configuration(name, settings):
        (plane.work / name).write_text(json.dumps(settings))
        return f"--config={plane.work / name}"

    plane.start("kubelet", f"--kubeconfig={plane.kubeconfig}", f"--node-ip={NODE_ADDRESS}", f"--node-labels=topology.kubernetes.io/zone={ZONE}",
                configuration("kubelet.json", {
                    "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration",
                    "containerRuntimeEndpoint": f"unix://{CONTAINERD}", "cgroupDriver": "cgroupfs", "failSwapOn": False,
                    "protectKernelDefaults": True, "oomScoreAdj": 0, "maxOpenFiles": 20000, "makeIPTablesUtilChains": False,
                    "clusterDNS": [NODE_ADDRESS], "clusterDomain": "cluster.local", "resolvConf": "", "syncFrequency": "10s",
                    "imageGCHighThresholdPercent": 100, "evictionHard": {"memory.available": "0%", "nodefs.available": "0%", "imagefs.available": "0%"},
                    "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}}, "authorization": {"mode": "AlwaysAllow"}}))
    plane.start("kube-proxy", configuration("kube-proxy.json", {
        "apiVersion": "kubeproxy.config.k8s.io/v1alpha1", "kind": "KubeProxyConfiguration", "clientConnection": {"kubeconfig": str(plane.kubeconfig)},
        "mode": "iptables", "clusterCIDR": POD_NETWORK, "oomScoreAdj": 0,
        "conntrack": {"maxPerCore": 0, "tcpEstablishedTimeout": "0s", "tcpCloseWaitTimeout": "0s"}}))
    cache_names(plane, False)
    plane.start("coredns", "-conf", plane.work / "Corefile")
    threading.Thread(target=_provision_volumes, args=[plane], daemon=True).start()
    until("the node", lambda: any(not node["spec"].get("taints") for node in plane.api("/api/v1/nodes")["items"]), 120)


def cache_names(plane, is_on):
    """With the cache of a usual cluster, a replaced pod's name leads to its former address for 30 s. CoreDNS reads the file again within 3 s."""
    (plane.work / "Corefile").write_text(f""".:53 {{
        bind {NODE_ADDRESS}
        reload 2s 1s
        kubernetes cluster.local {{
            kubeconfig {plane.kubeconfig} own
            ttl 30
        }}
        {"cache 30" if is_on else ""}
    }}
    """)


def _provision_volumes(plane):
    """Local volumes, because hostPath ignores fsGroup."""
    here = {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}]}}
    while True:
        with suppress(OSError):
            for claim in plane.api("/api/v1/persistentvolumeclaims")["items"]:
                if claim["status"]["phase"] == "Pending":
                    reference = {key: claim["metadata"][key] for key in ("namespace", "name", "uid")}
                    directory = Path("/var/lib/volumes", reference["uid"])
                    directory.mkdir(parents=True, exist_ok=True)
                    plane.api("/api/v1/persistentvolumes", "POST", {"metadata": {"name": reference["uid"]}, "spec": {
                        "capacity": claim["spec"]["resources"]["requests"], "accessModes": ["ReadWriteOnce"], "claimRef": reference,
                        "local": {"path": str(directory)}, "nodeAffinity": here}})
        time.sleep(1)
