"""
Keeps a kubelet away from the machine. Left alone, it changes kernel settings, the packet filter and the cgroup tree of everything that runs there.
The script runs again in cgroups and namespaces of its own, where the kernel's settings are read-only and no route leads out.
"""
import os
import shutil
import signal
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from . import DEPLOY, need, run, say

# Both networks are reserved for documentation.
NODE_ADDRESS, POD_NETWORK, SERVICE_NETWORK = "198.51.100.1", "198.51.100.0/24", "192.0.2.0/24"
# What a kubelet would set for the whole machine. It is shown plain files with these values instead.
KERNEL_SETTINGS = {"vm/overcommit_memory": "1", "kernel/panic": "10", "kernel/panic_on_oops": "1"}
REPLACED = ["/var/lib", "/var/log", "/opt", "/usr/libexec"]
CGROUPS = Path("/sys/fs/cgroup")
# The variable that names the work directory, inside.
WORK = "ODRADEK_KUBERNETES"


def is_inside():
    """Whether the rig's init started this process. A variable alone could be inherited by mistake."""
    return WORK in os.environ and os.getppid() == 1 and Path("/proc/1/comm").read_text() == "tini\n"


def confine(work, variables):
    """Runs this script again inside, with only these variables, and returns its status once its processes, cgroups and scratch files are gone."""
    if os.geteuid() != 0:
        sys.exit("This script creates namespaces and cgroups: run it as root.")
    need("unshare", "tini", "ip")
    if not any(name == "memory" for _, controllers in _hierarchies() for name in controllers.split(",")):
        sys.exit("This machine has no cgroup v1 hierarchies, and the kubelet's confinement has been tried only with those.")
    if any(DEPLOY.is_relative_to(hidden) for hidden in ["/run", *REPLACED]):
        sys.exit(f"The checkout must not be below /run or {', '.join(REPLACED)}, which are replaced inside.")
    before, cgroups, unshare = _kernel_settings(), [], None
    try:
        for parent in _own_cgroups():
            cgroups.append(parent / f"odradek-kubernetes-{os.getpid()}")
            cgroups[-1].mkdir()
            for name in ("cpuset.cpus", "cpuset.mems"):
                if (parent / name).exists():
                    (cgroups[-1] / name).write_text((parent / name).read_text())
        unshare = subprocess.Popen(
            ["unshare", "--cgroup", "--mount", "--propagation", "private", "--net", "--pid", "--uts", "--ipc", "--fork", "--kill-child", "--mount-proc",
             "tini", "--", sys.executable, *sys.argv],
            env={**variables, WORK: str(work)}, preexec_fn=lambda: [(cgroup / "cgroup.procs").write_text("0") for cgroup in cgroups])
        status = unshare.wait()
    finally:
        for interruption in (signal.SIGINT, signal.SIGTERM):
            signal.signal(interruption, signal.SIG_IGN)
        if unshare:
            # That ends the init, and with it every process of the namespace.
            unshare.kill()
            unshare.wait()
        _remove(cgroups)
        shutil.rmtree(work / "scratch", ignore_errors=True)
        if (after := _kernel_settings()) != before:
            sys.exit(f"The machine's kernel settings have changed from {before} to {after}: set them back.")
        say(f"the rig's processes and cgroups are gone, and the machine still has {after}")
    return status


def furnish(work):
    """Sets up the mounts and the network. Call it inside, before any part of Kubernetes starts."""
    assert is_inside()
    scratch = work / "scratch"
    _mount_cgroups()
    _protect_kernel_settings(scratch / "kernel")
    run("mount", "-t", "tmpfs", "run", "/run")
    for path in REPLACED:
        run("mount", "--bind", _directory(scratch / path[1:]), path)
    run("mount", "-t", "overlay", "-o", f"lowerdir=/etc,upperdir={_directory(scratch / 'etc')},workdir={_directory(scratch / 'etc-work')}", "etc", "/etc")
    for name, text in {"resolv.conf": f"nameserver {NODE_ADDRESS}\n", "hosts": f"127.0.0.1 localhost\n{NODE_ADDRESS} node\n"}.items():
        Path("/etc", name).unlink(missing_ok=True)
        Path("/etc", name).write_text(text)
    run("mount", "--bind", "/dev/null", "/dev/kmsg")
    run("mount", "--make-rshared", "/")
    (_directory(scratch / "bin") / "modprobe").symlink_to(shutil.which("true"))
    os.environ["PATH"] = f"{scratch / 'bin'}:{os.environ['PATH']}"

    run("hostname", "node")
    for command in ["link set lo up", "link add cni0 address 02:00:00:00:00:01 type bridge", f"address add {NODE_ADDRESS}/24 dev cni0", "link set cni0 up",
                    f"route add {SERVICE_NETWORK} dev cni0"]:
        run("ip", *command.split())
    if run("ip", "route", "show", "default").stdout or os.access("/proc/sys/vm/swappiness", os.W_OK):
        sys.exit("The confinement is incomplete: there is a default route, or /proc/sys is writable.")


def _kernel_settings():
    return {name.replace("/", "."): Path("/proc/sys", name).read_text().strip() for name in KERNEL_SETTINGS}


def _hierarchies():
    """The mount point and the mount options of each v1 hierarchy."""
    mounts = [line.split() for line in Path("/proc/self/mounts").read_text().splitlines()]
    return [(Path(mount[1]), mount[3]) for mount in mounts if mount[2] == "cgroup"]


def _own_cgroups():
    for line in Path("/proc/self/cgroup").read_text().splitlines():
        _, controllers, path = line.split(":", 2)
        yield from (place / path[1:] for place, options in _hierarchies() if set(controllers.split(",")) <= set(options.split(",")))


def _remove(cgroups):
    """Deepest first. A cgroup is busy until the kernel has ended its processes."""
    end = time.monotonic() + 60
    while left := [cgroup for cgroup in cgroups if cgroup.exists()]:
        if time.monotonic() > end:
            sys.exit(f"Failed to remove the cgroups {', '.join(map(str, left))}: their processes have not exited.")
        for cgroup in left:
            for directory, _, _ in os.walk(cgroup, topdown=False):
                with suppress(OSError):
                    os.rmdir(directory)
        time.sleep(0.2)


def _mount_cgroups():
    """Mounted again in the cgroup namespace, each hierarchy shows only the rig's own part."""
    hierarchies = _hierarchies()
    run("umount", "--lazy", "/sys")
    run("mount", "-t", "sysfs", "-o", "ro", "sysfs", "/sys")
    run("mount", "-t", "tmpfs", "cgroups", CGROUPS)
    for place, options in hierarchies:
        run("mount", "-t", "cgroup", "-o", options, "cgroup", _directory(place))


def _protect_kernel_settings(stand_ins):
    """Those below net belong to the network namespace."""
    run("mount", "--bind", "/proc/sys/net", "/proc/sys/net")
    run("mount", "--rbind", "/proc/sys", "/proc/sys")
    run("mount", "-o", "remount,bind,ro", "/proc/sys")
    for name, value in KERNEL_SETTINGS.items():
        stand_in = _directory(stand_ins) / Path(name).name
        stand_in.write_text(value + "\n")
        run("mount", "--bind", stand_in, f"/proc/sys/{name}")


def _directory(path):
    path.mkdir(parents=True, exist_ok=True)
    return path
