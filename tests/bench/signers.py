#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""The rate of a network whose validators use an external signer, as a ratio to
the rate with key files in the same run. The kinds take turns in each round, and
the ratio is the median over the rounds.
"""
import argparse
import contextlib
import json
import re
import shutil
import statistics
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from networks import Failed, Tool, say, stop_process

TARGET = 0.9
PIN = "benchmark"
Setup = Callable[[Tool, Path], contextlib.AbstractContextManager[None]]


@contextlib.contextmanager
def key_files(_tool: Tool, _network: Path) -> Iterator[None]:
    yield


@contextlib.contextmanager
def remote(tool: Tool, network: Path) -> Iterator[None]:
    """Each validator has its own signer, which borrows the node's certificate."""
    with contextlib.ExitStack() as signers:
        for reference in sorted(network.glob("node*/node.key")):
            node = reference.parent.name
            shutil.copy(network / "ca/ca.crt", reference.parent)
            key = reference.rename(reference.with_name("votes.key"))
            process = subprocess.Popen(
                [tool.path, "signer", "serve", str(key), "--identity", str(key.parent),
                 "--clients", node, "--state", str(key.parent / "state"),
                 "--listen", "127.0.0.1:0"],
                stderr=subprocess.PIPE, text=True, env=tool.env)
            signers.callback(stop_process, process)
            assert process.stderr is not None
            port = next((found[1] for line in process.stderr
                         if (found := re.search(r"listens at .*:(\d+)", line))), None)
            if port is None:
                raise Failed(f"the signer of {node} did not start")
            reference.touch(0o600)
            reference.write_text(
                key.read_text().split("protection")[0] + "protection = signer\n"
                f"signer = remote://127.0.0.1:{port}/votes?server={node}\n")
        yield


def vote_with_ed25519(network: Path, make_key: Callable[[Path], str]) -> None:
    """A token has no Schnorr. make_key writes a key and returns its public key."""
    ini = network / "chains/main.ini"
    text = re.sub(r"(?m)^signatures *=.*\n", "", ini.read_text())
    text = text.replace("[chain]\n", "[chain]\nsignatures = ed25519, schnorr\n")
    for key in network.glob("node*/node.key"):
        key.unlink()
        shutil.rmtree(key.parent / "data", ignore_errors=True)
        shutil.rmtree(key.parent / "node.key.votes", ignore_errors=True)
        node = key.parent.name
        text = re.sub(f"(?m)^{node} =.*", f"{node} = {make_key(key)}", text)
    ini.write_text(text)


@contextlib.contextmanager
def ed25519_files(tool: Tool, network: Path) -> Iterator[None]:
    vote_with_ed25519(network, lambda key: str(tool(
        "key", "new", str(key), "--scheme", "ed25519", "--no-password")["public_key"]))
    yield


@contextlib.contextmanager
def softhsm(tool: Tool, network: Path) -> Iterator[None]:
    def run(*command: str) -> None:
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, env=tool.env)

    def make_key(key: Path) -> str:
        token, pem = key.parent.name, str(key.with_suffix(".pem"))
        run("openssl", "genpkey", "-algorithm", "ed25519", "-out", pem)
        run("softhsm2-util", "--init-token", "--free", "--label", token,
            "--pin", PIN, "--so-pin", PIN)
        run("softhsm2-util", "--import", pem, "--token", token, "--label", "votes",
            "--id", "01", "--pin", PIN)
        return str(tool("key", "link", str(key),
                        f"pkcs11:token={token};object=votes")["public_key"])

    (network / "tokens").mkdir()
    (network / "softhsm.conf").write_text(f"directories.tokendir = {network}/tokens\n")
    tool.env.update(SOFTHSM2_CONF=f"{network}/softhsm.conf", VTCHAIN_PKCS11_PIN=PIN)
    vote_with_ed25519(network, make_key)
    yield


# Each signer follows the key files that it is compared with.
SIGNERS: dict[str, tuple[Setup, Setup]] = {
    "remote": (key_files, remote), "softhsm": (ed25519_files, softhsm)}


def rate(tool: Tool, setup: Setup, args: argparse.Namespace) -> float:
    with tempfile.TemporaryDirectory() as folder:
        network = Path(folder) / "network"
        size = ("--keep", str(network), "--nodes", str(args.nodes))
        tool("dev", *size, "--chain", "", "--engines", "", "--no-web", "--for", "1ms",
             "--port", str(args.port))
        with setup(tool, network):
            result = tool("bench", *size, "--seconds", str(args.seconds), "--binary",
                          timeout=args.seconds + 300)
    return float(result["final_tps"])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=4)
    parser.add_argument("--seconds", type=int, default=20)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--signers", nargs="+", choices=SIGNERS, default=list(SIGNERS))
    parser.add_argument("--port", type=int, default=7100, help="as for `vtchain dev`")
    parser.add_argument("--json", action="store_true")
    parser.add_argument("vtchain")
    args = parser.parse_args()
    rates: dict[str, list[list[float]]] = {name: [] for name in args.signers}
    with contextlib.closing(Tool(args.vtchain)) as tool:
        for name in args.signers * args.rounds:
            files, signer = (rate(tool, setup, args) for setup in SIGNERS[name])
            rates[name].append([files, signer])
            say(f"{name}: {signer:.0f} tx/s, and {files:.0f} tx/s with key files")
    ratios = {name: statistics.median(signer / files for files, signer in rounds)
              for name, rounds in rates.items()}
    if args.json:
        print(json.dumps({"rates": rates, "ratios": ratios, "target": TARGET}))
    else:
        for name, ratio in ratios.items():
            print(f"{name}: {ratio:.2f} of the rate with key files (target {TARGET})")
    return 0 if min(ratios.values()) >= TARGET else 1


if __name__ == "__main__":
    raise SystemExit(main())
