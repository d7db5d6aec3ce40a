# SPDX-License-Identifier: Apache-2.0
"""A stand-in for the kubelet and the cluster's DNS, for kubernetes.py.

It runs what the API server says, from the image's files. Each container is
process 1, with a new address on a bridge in the test's own network namespace.
"""
import base64
import json
import os
import shlex
import shutil
import signal
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable

Json = Any
NAMESPACE = "ledger"


def run(*words: object, stdin: str = "", fails: bool = False,
        may_be_pending: bool = False) -> str:
    """Returns the output, or the error text of a command that must fail."""
    done = subprocess.run([str(word) for word in words], input=stdin, text=True,
                          capture_output=True, timeout=600)
    is_done = done.returncode == 0 or (may_be_pending and done.returncode == 5)
    assert is_done != fails, f"{words}: {done.stdout}{done.stderr}"
    return done.stderr if fails else done.stdout


def kubectl(*words: object, stdin: str = "", fails: bool = False) -> str:
    return run("kubectl", "-n", NAMESPACE, *words, stdin=stdin, fails=fails)


def get(*words: str) -> Json:
    return json.loads(kubectl("get", *words, "-o", "json"))


def until(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 600
    while not condition():
        assert time.monotonic() < deadline, f"never true: {what}"
        time.sleep(1)


def http_status(url: str, *options: str) -> int:
    return int(subprocess.run(
        ["curl", "-s", "-m", "20", "-o", "/dev/null", "-w", "%{http_code}",
         *options, url], capture_output=True, text=True).stdout)


def selects(selector: dict[str, str], pod: Json) -> bool:
    return selector.items() <= pod["metadata"]["labels"].items()


def hand_to_group(folder: Path, group: int) -> None:
    """What an fsGroup does to a volume when it is mounted."""
    run("chgrp", "-hR", group, folder)
    run("chmod", "-R", "ug+rwX", folder)
    run("find", folder, "-type", "d", "-exec", "chmod", "g+s", "{}", "+")


def project(folder: Path, source: Json, group: int) -> None:
    """Writes a Secret into a new folder, and swaps the link ..data to it."""
    version = folder / f"..{time.time_ns()}"
    version.mkdir(parents=True)
    os.chown(folder, 0, group)
    folder.chmod(0o3777)
    files = get("secret", source["secretName"]).get("data", {})
    for name, content in files.items():
        (version / name).write_bytes(base64.b64decode(content))
        (version / name).chmod(source["defaultMode"] | 0o440)
    run("chgrp", "-R", group, version)
    (folder / "..new").symlink_to(version.name)
    (folder / "..new").replace(folder / "..data")
    for link in folder.glob("[!.]*"):
        if link.is_symlink() and link.name not in files:
            link.unlink()
    for name in files:
        if not (folder / name).is_symlink():
            (folder / name).symlink_to(f"..data/{name}")


@dataclass
class Container:
    pod: Json
    address: str
    process: subprocess.Popen[bytes]

    def url(self, port: str, path: str) -> str:
        ports = self.pod["spec"]["containers"][0]["ports"]
        number, = (one["containerPort"] for one in ports if one["name"] == port)
        return f"http://{self.address}:{number}{path}"

    def passes(self, probe: str) -> bool:
        assert self.process.poll() is None, f"{self.pod['metadata']['name']} ended"
        request = self.pod["spec"]["containers"][0][probe]["httpGet"]
        return http_status(self.url(request["port"], request["path"])) == 200


class Kubelet:
    def __init__(self, root: Path, image: str) -> None:
        self.root, self.image = root, image
        self.containers: dict[str, Container] = {}
        self.started = 0
        self.hosts = Path("hosts").absolute()
        self.hosts.write_text("127.0.0.1 localhost\n")
        run("mount", "--bind", self.hosts, "/etc/hosts")
        resolver = self.root / "etc/resolv.conf"
        resolver.write_text("nameserver 127.0.0.1\n")
        run("mount", "--bind", resolver, "/etc/resolv.conf")
        Path("/run/netns").mkdir(exist_ok=True)
        run("mount", "-t", "tmpfs", "none", "/run/netns")
        run("ip", "-batch", "-", stdin="link set lo up\nlink add pods type bridge\n"
            "address add 192.0.2.1/24 dev pods\nlink set pods up\n")

    def volume(self, pod: Json, name: str) -> Path:
        volume, = (one for one in pod["spec"]["volumes"] if one["name"] == name)
        group = pod["spec"]["securityContext"]["fsGroup"]
        folder = Path("pods", pod["metadata"]["uid"], name).absolute()
        if "secret" in volume:
            project(folder, volume["secret"], group)
            return folder
        if "persistentVolumeClaim" in volume:
            claim = get("pvc", volume["persistentVolumeClaim"]["claimName"])
            folder = Path("claims", claim["metadata"]["uid"]).absolute()
        folder.mkdir(parents=True, exist_ok=True)
        hand_to_group(folder, group)
        return folder

    def mounts(self, pod: Json) -> list[list[object]]:
        container, = pod["spec"]["containers"]
        assert container["securityContext"]["readOnlyRootFilesystem"]
        steps: list[list[object]] = [
            ["mount", "--bind", "-o", "ro", self.root, self.root],
            ["mount", "--rbind", "/dev", f"{self.root}/dev"],
            ["mount", "-t", "proc", "none", f"{self.root}/proc"],
            ["mount", "--bind", self.hosts, f"{self.root}/etc/hosts"]]
        (self.root / "etc/hosts").touch()
        folders: dict[Path, Path] = {}
        for mount in container["volumeMounts"]:
            target = Path(mount["mountPath"])
            if target.parent in folders:  # The kubelet makes nested mount points.
                (folders[target.parent] / target.name).mkdir()
            folders[target] = self.volume(pod, mount["name"])
            steps.append(["mount", "--bind", "-o", "ro" if mount.get("readOnly")
                          else "rw", folders[target], f"{self.root}{target}"])
        return steps

    def connect(self) -> tuple[str, str]:
        self.started += 1
        name, address = f"pod{self.started}", f"192.0.2.{self.started + 1}"
        run("ip", "-batch", "-", stdin=f"netns add {name}\n"
            f"link add {name} type veth peer name eth0 netns {name}\n"
            f"link set {name} master pods up\n")
        run("ip", "-n", name, "-batch", "-", stdin="link set lo up\n"
            f"address add {address}/24 dev eth0\nlink set eth0 up\n")
        return name, address

    def start(self, name: str) -> Container:
        until(f"pod {name} exists", lambda: kubectl(
            "get", "pod", name, "--ignore-not-found", "-o", "name"))
        pod = get("pod", name)
        container, = pod["spec"]["containers"]
        user = pod["spec"]["securityContext"]
        assert container["image"] == self.image
        steps = self.mounts(pod) + [[
            "exec", "env", "-i", "PATH=/usr/sbin:/usr/bin",
            *(f"{one['name']}={one['value']}" for one in container.get("env", [])),
            shutil.which("chroot"), self.root, "setpriv", "--no-new-privs",
            "--bounding-set=-all", "--reuid", user["runAsUser"], "--regid",
            user["runAsGroup"], "--groups", user["fsGroup"], *container["command"]]]
        script = " && ".join(shlex.join(map(str, step)) for step in steps)
        network, address = self.connect()
        with open(f"{name}.log", "ab") as log:
            process = subprocess.Popen(
                ["ip", "netns", "exec", network, "unshare", "--pid", "--fork",
                 "sh", "-c", script], stdout=log, stderr=log)
        self.containers[name] = Container(pod, address, process)
        self.publish()
        until(f"{name} is alive", lambda: self.containers[name].passes("livenessProbe"))
        return self.containers[name]

    def publish(self) -> None:
        """Gives the name of each Service that does not wait for readiness."""
        self.hosts.write_text("127.0.0.1 localhost\n" + "".join(
            f"{container.address} {service['metadata']['name']}.{NAMESPACE}.svc\n"
            for service in get("services")["items"]
            for container in self.containers.values()
            if service["spec"].get("publishNotReadyAddresses")
            and selects(service["spec"]["selector"], container.pod)))

    def await_ready(self, name: str) -> None:
        until(f"{name} is ready",
              lambda: self.containers[name].passes("readinessProbe"))
        kubectl("patch", "pod", name, "--subresource", "status", "-p", json.dumps(
            {"status": {"phase": "Running",
                        "conditions": [{"type": "Ready", "status": "True"}]}}))

    def stop(self, name: str) -> None:
        container = self.containers.pop(name)
        os.kill(int(run("pgrep", "-P", container.process.pid)), signal.SIGTERM)
        grace = container.pod["spec"]["terminationGracePeriodSeconds"]
        assert container.process.wait(grace) == 0, f"{name} did not stop cleanly"
        run("ip", "link", "delete", f"pod{int(container.address.split('.')[3]) - 1}")
