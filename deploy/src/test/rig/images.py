"""Builds images with a Docker engine inside the confinement, and loads them into the node. Nothing can be pulled there."""
import re
import shutil
import tempfile
from pathlib import Path

from . import DEPLOY, DISTRIBUTION, run, say, until
from .node import CONTAINERD, PAUSE_IMAGE

PROGRAMS = ["dockerd", "docker", "gcc", "curl", "git"]
BASE_IMAGE = "odradek-base:test"
PAUSE = """
#include <signal.h>
#include <unistd.h>
static void stop(int signal) { _exit(0); }
int main(void) { signal(SIGTERM, stop); for (;;) pause(); }
"""


def start_engine(plane, base_archive):
    """Also loads the images that every pod of the chart needs."""
    plane.start("dockerd")
    until("the Docker engine", lambda: run("docker", "info", may_fail=True).returncode == 0, 60)
    run("iptables", "-P", "FORWARD", "ACCEPT")
    variables = "ENV JAVA_HOME=/opt/java PATH=/opt/java/bin:/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin"
    run("docker", "import", "--change", variables, base_archive, BASE_IMAGE)
    with tempfile.TemporaryDirectory(dir="/var/lib") as root:
        run("gcc", "-static", "-x", "c", "-o", f"{root}/pause", "-", input=PAUSE)
        _import(root, PAUSE_IMAGE, 'ENTRYPOINT ["/pause"]')
    with tempfile.TemporaryDirectory(dir="/var/lib") as root:
        for program in (f"/usr/bin/{name}" for name in ("curl", "sh", "sed")):
            for file in [program, *re.findall(r"(/\S+) \(0x", run("ldd", program).stdout)]:
                Path(root + file).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(file, root + file)
        rack_image = re.search(r"(?m)^  image: (curl\S+)", (DEPLOY / "helm/odradek/values.yaml").read_text())[1]
        _import(root, rack_image, "ENV PATH=/usr/bin")


def build(tag, commit=None, distribution=DISTRIBUTION):
    """The image odradek:TAG, of the checkout or with the Dockerfile and scripts of a commit, unless it is there. Only the former has AOT caches."""
    name = f"odradek:{tag}"
    if run("docker", "image", "inspect", name, may_fail=True).returncode == 0:
        return
    say(f"building {name}")
    with tempfile.TemporaryDirectory(dir="/var/lib") as context:
        if commit:
            extract(commit, context, "deploy/docker", "deploy/Dockerfile")
        else:
            shutil.copytree(DEPLOY / "docker", f"{context}/deploy/docker")
            shutil.copy(DEPLOY / "Dockerfile", f"{context}/deploy")
        shutil.copytree(distribution, f"{context}/deploy/target/odradek", symlinks=True, ignore=shutil.ignore_patterns("*.aot", "connect", "logs"))
        run("docker", "build", "-f", f"{context}/deploy/Dockerfile", "--target", "prebuilt", "--build-arg", f"RUNTIME_IMAGE={BASE_IMAGE}",
            "--build-arg", f"TRAIN_AOT={'false' if commit else 'true'}", "-t", name, context)
    _load(name)


def extract(commit, directory, *paths):
    _pipe('git -C "$1" archive "$2" "${@:4}" | tar -x -C "$3"', DEPLOY.parent, commit, directory, *paths)


def _import(root, name, instruction):
    Path(root).chmod(0o755)
    _pipe('tar -C "$1" -c . | docker import --change "$2" - "$3"', root, instruction, name)
    _load(name)


def _load(name):
    _pipe('docker save "$1" | ctr -a "$2" -n k8s.io images import -', name, CONTAINERD)


def _pipe(script, *arguments):
    run("bash", "-o", "pipefail", "-c", script, "pipe", *arguments)
