# SPDX-License-Identifier: Apache-2.0
"""An operator and a feeder, started as their systemd units say."""
import http.client
import http.server
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import threading
import time
from contextlib import closing
from pathlib import Path

from harness import Chain, Network, next_port, processes, wait_until
from outside import bitcoin_family
from remote import link_key

SOURCE = Path(os.environ["VT_TEST_SRC_DIR"])
KEYS = Path(os.environ["XDG_DATA_HOME"], "vtchain/keys")
SECRET = "secret-4711"
exported: set[str] = set()


class Unit:
    """Does what systemd does with a unit's command, variables and credentials."""

    def __init__(self, role: str, name: str, files: dict[str, str],
                 options: dict[str, str]) -> None:
        self.port = next_port()
        self.state = Path(f"state/vtchain-{role}/{name}")
        self.state.mkdir(parents=True)
        folder = Path(f"credentials-{name}").absolute()
        folder.mkdir()
        for file, text in files.items():
            (folder / f"secret_{file}").write_text(text)
            (folder / f"secret_{file}").chmod(0o440)  # as with systemd's ACL
        unit = (SOURCE / "packaging/systemd/vtchain-service.service.in").read_text()
        for old, new in ((f"@{role}@", ""), ("%i", name), ("%d", str(folder)),
                         ("%S", str(Path("state").absolute())), ("@BINDIR@/", "")):
            unit = unit.replace(old, new)
        env = dict(word.split("=", 1) for line in re.findall(
            r"(?m)^Environment=(.*)", unit) for word in line.split())
        env |= {key: value for key, value in os.environ.items()
                if not key.startswith(("XDG_", "HOME"))}
        env |= {**options, "OPTIONS": f"--metrics 127.0.0.1:{self.port} "
                                      + options.get("OPTIONS", ""),
                "CREDENTIALS_DIRECTORY": str(folder),
                "NOTIFY_SOCKET": str(Path(f"{name}.socket").absolute())}
        command = re.sub(r"\$\{?(\w+)\}?", lambda found: env[found[1]],
                         re.findall(r"(?m)^ExecStart=(.*)", unit)[0])
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
            manager.bind(env["NOTIFY_SOCKET"])
            manager.settimeout(60)
            with open(f"{role}.log", "w") as log:
                self.process = subprocess.Popen(shlex.split(command), env=env,
                                                stdout=log, stderr=log)
            processes.append(self.process)
            assert manager.recv(100) == b"READY=1"

    def page(self) -> str:
        with closing(http.client.HTTPConnection("127.0.0.1", self.port, 10)) as client:
            client.request("GET", "/metrics")
            return client.getresponse().read().decode()

    def metric(self, name: str, label: str = "") -> float:
        found = re.search(rf"(?m)^vtchain_{name}{{.*{label}.*}} (.*)", self.page())
        assert found, name
        return float(found[1])

    def stop(self) -> None:
        page = self.page()
        exported.update(re.findall(r"(?m)^\w+", page))
        if shutil.which("promtool"):
            subprocess.run(["promtool", "check", "metrics"], input=page, text=True,
                           check=True)
        self.process.terminate()
        assert self.process.wait(30) == 0


class Prices(http.server.BaseHTTPRequestHandler):
    """Answers while `gate` is open, and records the keys that it gets."""
    gate = threading.Event()
    keys: dict[int, str | None] = {}
    is_broken = True

    def do_GET(self) -> None:
        self.keys[self.connection.getsockname()[1]] = self.headers["X-Api-Key"]
        self.gate.wait()
        self.send_response(500 if self.is_broken and self.path == "/gas" else 200)
        self.end_headers()
        self.wfile.write(b'{"data": {"BVC.USD": 2.5, "BVG": 4}}')

    def log_message(self, *_: object) -> None:
        pass


def serve_prices() -> int:
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Prices)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_port


def refuse_bad_options(origin: str) -> None:
    feed = ("rates", "feed", "BVC=1")
    headers = Path("headers")
    headers.write_text(f"{origin} X-Api-Key: {SECRET}\nX-Api-Key: {SECRET}\n")
    headers.chmod(0o640)
    chain.refused("chmod 600", *feed, "--headers", headers, key="feeder")
    headers.chmod(0o600)
    code, answer = chain.attempt(*feed, "--headers", headers, key="feeder")
    assert code == 4 and "headers:2" in str(answer) and SECRET not in str(answer)
    chain.refused("need --every", *feed, "--metrics=127.0.0.1:0", key="feeder")
    chain.refused("--metrics nowhere", *feed, "--every=1s", "--metrics=nowhere",
                  key="feeder")


def feeder() -> None:
    """Its key is in a remote signer."""
    link_key(chain, "feeder")
    chain.run("rates", "feeders", chain.account("feeder"), key="alice")
    paid, free = serve_prices(), serve_prices()
    refuse_bad_options(f"http://127.0.0.1:{paid}")
    unit = Unit("feeder", "usd", {
        "account.key": (KEYS / "feeder.key").read_text(),
        "headers": f"# Comment\n\nhttp://127.0.0.1:{paid}/ X-Api-Key: {SECRET}\r\n",
    }, {"EVERY": "200ms",
        "SOURCES": f"BVC=http://127.0.0.1:{paid}/#data[BVC.USD] "
                   f"BVG=http://me:{SECRET}@127.0.0.1:{free}/gas#data.BVG"})

    wait_until("the round waits for a price", lambda: Prices.keys)
    assert unit.metric("service_rounds_total") == 0
    Prices.gate.set()
    wait_until("two rounds", lambda: unit.metric("service_rounds_total") >= 2)
    assert Prices.keys == {paid: SECRET, free: None}
    assert unit.metric("service_troubles") == 1
    assert unit.metric("service_last_good_round_timestamp_seconds") == 0
    assert unit.metric("service_transactions_total") >= 2
    assert unit.metric("feeder_source_errors_total", "BVG") >= 2
    assert unit.metric("feeder_source_errors_total", "BVC") == 0
    assert unit.metric("feeder_source_last_price_timestamp_seconds", "BVG") == 0

    since = int(time.time())
    Prices.is_broken = False
    wait_until("a good round", lambda: unit.metric(
        "service_last_good_round_timestamp_seconds") >= since)
    assert unit.metric("feeder_source_last_price_timestamp_seconds", "BVG") >= since
    assert {row["symbol"]: row["price"] for row in chain.run("rates", "list")["rates"]
            } == {"BVC": "2.5", "BVG": "4"}
    unit.stop()
    log = Path("feeder.log").read_text()
    assert "HTTP status 500" in log and SECRET not in log


def fees() -> None:
    """Only the subchain has fees. It refuses the report, as alice is no feeder."""
    unit = Unit("feeder", "trade", {"account.key": (KEYS / "alice.key").read_text(),
                                    "headers": "#"},
                {"SOURCES": "TRD=1", "OPTIONS": "--chain trade"})
    wait_until("a round", lambda: unit.metric("service_troubles") == 1)
    gas = chain.call("chain.status", chain="trade")["gas"]
    balance = chain.call("balance.get", chain="trade", asset=gas["symbol"],
                         address=chain.account("alice"))["amount"]
    assert unit.metric("service_fee_balance") == float(balance) > 0
    assert unit.metric("service_fee_min") == float(gas["fee_min"]) > 0
    unit.stop()


def operator() -> None:
    """Its key has a password."""
    node = bitcoin_family()
    network = Network(chain, node)
    network.kill("op1")
    Path("password").touch(0o600)
    Path("password").write_text(SECRET)
    chain.run("key", "password", "op1", "--new-password-file=password")
    unit = Unit("operator", network.name, {
        "account.key": (KEYS / "op1.key").read_text(), "password": SECRET,
        "adapter.ini": network.ini("op1").read_text()}, {})
    tip = node.call("getblockcount")
    wait_until("a good round", lambda: unit.metric(
        "service_last_good_round_timestamp_seconds") > 0)
    assert unit.metric("operator_outside_tip", network.name) == tip
    wait_until("the scan", lambda: unit.metric("operator_read_height") == tip - 1)
    chain.run("settlement", "export", network.name, "--out=exported.json")
    assert (json.loads((unit.state / "recovery.json").read_text())
            == json.loads(Path("exported.json").read_text()))
    node.stop()
    wait_until("the trouble", lambda: unit.metric("service_troubles") > 0)
    unit.stop()


with Chain() as chain:
    feeder()
    fees()
    operator()
    rules = (SOURCE / "packaging/prometheus/vtchain-service-alerts.yml").read_text()
    assert set(re.findall(r"vtchain_\w+", rules)) <= exported, exported
