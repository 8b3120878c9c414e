"""What the scripts that try the chart, the alerts and the dashboards share: processes that end with the script, waiting, and a verdict."""
import atexit
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

DEPLOY = Path(__file__).resolve().parents[3]
DISTRIBUTION = DEPLOY / "target/odradek"

_children = []
_outcomes = []
_ports = set()


def need(*programs):
    missing = [str(program) for program in programs if not shutil.which(program)]
    if missing:
        sys.exit(f"Not found: {', '.join(missing)}. See deploy/README.md for the prerequisites.")


def isolate():
    """Runs this script anew with mounts of its own, and a network that has nothing but loopback."""
    if os.geteuid() != 0:
        sys.exit("This script creates network and mount namespaces: run it as root.")
    need("unshare", "ip")
    if os.environ.get("ODRADEK_ISOLATED") != str(os.getpid()):
        os.environ["ODRADEK_ISOLATED"] = str(os.getpid())
        os.execvp("unshare", ["unshare", "--net", "--mount", sys.executable, *sys.argv])
    run("ip", "link", "set", "lo", "up")


def workplace(name):
    """An empty folder, which stays for whoever wants the logs."""
    folder = DEPLOY / "target" / name
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    say(f"logs are in {folder}")
    return folder


def free_port():
    """Below those that outgoing connections take."""
    for port in range(10000 + os.getpid() % 4000, 15000):
        with socket.socket() as probe:
            if port not in _ports and probe.connect_ex(("127.0.0.1", port)):
                _ports.add(port)
                return port
    sys.exit("No port below 15000 is free.")


def run(*command, may_fail=False, **options):
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, timeout=900, **options)
    if done.returncode and not may_fail:
        raise RuntimeError(f"{' '.join(done.args)} failed: {done.stdout}{done.stderr}")
    return done


def start(log, *command, **options):
    with open(log, "a") as out:
        child = subprocess.Popen(list(map(str, command)), stdin=subprocess.DEVNULL, stdout=out, stderr=out, **options)
    _children.append(child)
    return child


def fetch(request, context=None, timeout=30):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    with opener.open(request, timeout=timeout) as answer:
        return answer.read().decode()


def until(what, condition, seconds=300):
    """The first true value of the condition, for which a server that does not answer yet is false."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        try:
            if value := condition():
                return value
        except OSError:
            pass
        time.sleep(0.5)
    sys.exit(f"Timed out after {seconds} s waiting for {what}: see the logs.")


def say(text):
    print(time.strftime("%T"), text, flush=True)


def expect(what, actual, expected=True):
    _outcomes.append(actual == expected)
    say(f"ok      {what}" if _outcomes[-1] else f"FAILED  {what}: expected {expected!r}, got {actual!r}")


def says(what, text, words):
    expect(what, words if words in text else text, words)


def verdict():
    print(f"{_outcomes.count(True)} passed, {_outcomes.count(False)} failed")
    sys.exit(0 if all(_outcomes) else 1)


@atexit.register
def _end_children():
    for child in _children:
        child.kill()
        child.wait()


signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
