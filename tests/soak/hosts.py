# SPDX-License-Identifier: Apache-2.0
"""Machines: each is a network namespace with a tmpfs as its disk, and runs one node.

The bridge between them leads nowhere else.
"""
import errno
import json
import os
import shutil
import signal
import subprocess
import threading
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from watch import PATIENCE, Failure

CLIENT_ADDRESS = "192.0.2.100"
NOBODYS_MAC = "02:00:00:00:00:00"
# A tmpfs takes only as much memory as its files.
DISK_BYTES = 2 << 30
MIB = 1 << 20


def run(*words: object) -> None:
    command = [str(word) for word in words]
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        raise Failure(f"`{' '.join(command)}` failed: {done.stderr.strip()}")


def make_bridge() -> None:
    run("ip", "link", "set", "lo", "up")
    # A bridge would otherwise change its address when ports are added.
    run("ip", "link", "add", "lan", "address", "02:00:00:00:00:01", "type", "bridge")
    run("ip", "address", "add", f"{CLIENT_ADDRESS}/24", "dev", "lan")
    run("ip", "link", "set", "lan", "up")


@dataclass(frozen=True)
class Build:
    """The programs and plugins in a build folder."""

    folder: Path

    def environment(self) -> dict[str, str]:
        return os.environ | {"VT_PLUGIN_PATH": f"{self.folder}/plugins-built",
                             "VT_PLUGIN_HOST": f"{self.folder}/vtchain-plugin-host"}

    def command(self, *words: object, codes: tuple[int, ...] = (0,),
                patience: float = PATIENCE) -> Any:
        """Runs `vtchain`, which must exit with one of `codes`, and returns its JSON."""
        arguments = [str(word) for word in words]
        name = f"`vtchain {' '.join(arguments)}`"
        try:
            done = subprocess.run(
                [self.folder / "vtchain", *arguments, "--json"], text=True,
                env=self.environment(), stdin=subprocess.DEVNULL, capture_output=True,
                timeout=patience)
        except subprocess.TimeoutExpired:
            raise Failure(f"{name} did not end") from None
        if done.returncode not in codes:
            raise Failure(f"{name} exited with {done.returncode}: "
                          + " ".join((done.stdout + done.stderr).split()))
        return json.loads(done.stdout)


class Host:
    def __init__(self, name: str, number: int, build: Build) -> None:
        self.name, self.build = name, build
        self.address = f"192.0.2.{number}"
        self.url = f"https://{self.address}:7201"
        self.folder = Path("net", name).absolute()
        self.ini, self.disk = self.folder / "node.ini", self.folder / "disk"
        self._namespace = self.folder / "namespace"
        self._process: subprocess.Popen[bytes] | None = None
        self._lock = threading.Lock()

    def boot(self) -> None:
        self._namespace.touch()
        run("unshare", f"--net={self._namespace}", "ip", "link", "set", "lo", "up")
        run("ip", "link", "add", f"to-{self.name}", "type", "veth", "peer", "name",
            "eth0", "netns", self._namespace)
        run("ip", "link", "set", f"to-{self.name}", "master", "lan", "up")
        self._ip("address", "add", f"{self.address}/24", "dev", "eth0")
        self._ip("link", "set", "eth0", "up")
        self.disk.mkdir()
        run("mount", "-t", "tmpfs", "-o", f"size={DISK_BYTES},mode=700", "tmpfs",
            self.disk)

    def scrap(self, place: Path) -> None:
        """The disk is destroyed, and the folder with the log moves to `place`."""
        self.stop(signal.SIGKILL)
        run("ip", "link", "delete", f"to-{self.name}")
        run("umount", "--lazy", self.disk, self._namespace)
        place.parent.mkdir(exist_ok=True)
        self.folder.rename(place)

    def _ip(self, *words: str) -> None:
        run("nsenter", f"--net={self._namespace}", "ip", *words)

    def start(self) -> None:
        with open(self.folder / "node.log", "ab") as log:
            self._process = subprocess.Popen(
                ["nsenter", f"--net={self._namespace}", self.build.folder / "vtchain",
                 "node", self.ini], env=self.build.environment(),
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def pid(self) -> int | None:
        """Returns None while the node is meant to be down. It may not end by itself."""
        with self._lock:
            if self._process is None:
                return None
            if (code := self._process.poll()) is not None:
                raise Failure(f"node {self.name} ended by itself with status {code}")
            return self._process.pid

    def send(self, number: signal.Signals) -> None:
        if (pid := self.pid()) is not None:
            os.kill(pid, number)

    def stop(self, number: signal.Signals = signal.SIGTERM) -> None:
        self.pid()
        with self._lock:
            process, self._process = self._process, None
        if process is None:
            return
        process.send_signal(number)
        try:
            code = process.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            raise Failure(f"node {self.name} does not stop") from None
        if number == signal.SIGTERM and code != 0:
            raise Failure(f"node {self.name} stopped with status {code}")

    def cut_off(self, other: "Host") -> None:
        """Its packets to `other` vanish, and neither side gets an error."""
        self._ip("neighbour", "replace", other.address, "lladdr", NOBODYS_MAC, "dev",
                 "eth0", "nud", "permanent")

    def reconnect(self, other: "Host") -> None:
        self._ip("neighbour", "delete", other.address, "dev", "eth0")

    def fill_disk(self) -> None:
        """The disk shrinks first, so that filling it takes little memory."""
        self._resize(shutil.disk_usage(self.disk).used + 8 * MIB)
        with open(self.disk / "filler", "wb", buffering=0) as filler:
            try:
                while True:
                    filler.write(bytes(MIB))
            except OSError as error:
                if error.errno != errno.ENOSPC:
                    raise

    def free_disk(self) -> None:
        self._resize(DISK_BYTES)
        (self.disk / "filler").unlink()

    def _resize(self, size: int) -> None:
        run("mount", "--options-mode", "ignore", "-o", f"remount,size={size}",
            self.disk)

    def disk_used(self) -> int:
        """Returns the bytes of the node's own files."""
        used = shutil.disk_usage(self.disk).used
        try:
            return max(0, used - (self.disk / "filler").stat().st_size)
        except FileNotFoundError:
            return used

    def wipe(self, folder: str) -> None:
        """Keys and vote records are not on this disk."""
        shutil.rmtree(self.disk / folder)
