# SPDX-License-Identifier: Apache-2.0
"""The network under test: what `net init` writes, with every feature turned on."""
import base64
import os
import re
import ssl
import time
from pathlib import Path
from typing import Any

from hosts import CLIENT_ADDRESS, Build, Host, make_bridge
from vtchain_client import Client, Key, VTChainError
from watch import wait_for

VALIDATORS = "abcd"
# This validator keeps all history and gives the statements. The other nodes prune.
COORDINATOR = "d"
# This node has no vote. It runs the archive, the SQL index and the webhook.
ARCHIVE = "e"
SNAPSHOT_LAG = 300
RETAIN = "200 blocks"
# The consensus plugin and the validators with which each subchain begins.
SUBCHAINS = {"gold": ("pbft", "abcd"), "silver": ("raft", "abc")}
CHAINS = ("main", *SUBCHAINS)
# Short windows let a switch take seconds, and rare pings keep an idle chain cheap.
ENGINES = {
    "universal": {"batch_delay": "20ms"},
    "pbft": {"window": "8"},
    "raft": {"window": "8", "ping": "200ms", "election_timeout": "1s"},
    "dpos": {"slot": "250ms", "run": "1"},
    "pos": {"slot": "250ms", "active_permille": "500"},
}
# What each user has at the start, in whole units of the token and of the gas asset.
ALLOWANCE = 1_000_000
WEBHOOK_PORT = 8443
TRUST = "net/admin/ca/trust.crt"
TOKEN_FILE = "net/admin/api.token"
CREDENTIALS = ("--tls-ca", TRUST, "--token-file", TOKEN_FILE)
GOVERNOR = "net/admin/keys/governor.key"


def configure(path: Path, section: str, **rows: object) -> None:
    """Sets keys of an INI file, in which a section may be missing or repeated."""
    header, inside, lines = f"[{section}]", False, []
    for line in path.read_text().splitlines():
        inside = line == header if line.startswith("[") else inside
        if not (inside and line.partition("=")[0].strip() in rows):
            lines.append(line)
    if header not in lines:
        lines.append(header)
    first = lines.index(header) + 1
    lines[first:first] = (f"{key} = {value}" for key, value in rows.items())
    path.write_text("\n".join(lines) + "\n")


def limit_storage(ini: Path, prefix: str) -> None:
    configure(ini, f"{prefix}.leveldb", cache="1MiB", write_buffer="1MiB")
    configure(ini, f"{prefix}.segment", segment_size="1MiB")


def set_local_limits(host: Host, chain_ini: Path) -> None:
    """Small caches and files reach their limits early, so later growth is a leak."""
    configure(chain_ini, "chain", state_cache="1MiB")
    limit_storage(chain_ini, "storage")
    if host.name != COORDINATOR:
        configure(chain_ini, "chain", retain=RETAIN)
    if host.name not in (COORDINATOR, ARCHIVE):
        configure(chain_ini, "chain", snapshot_lag=SNAPSHOT_LAG)


def limit_joined_subchains(host: Host) -> None:
    for joined in host.disk.glob("data/subchains/*.ini"):
        set_local_limits(host, joined)


def set_node_limits(host: Host) -> None:
    """A wiped node joins its subchains again."""
    configure(host.ini, "subchains", state_cache="1MiB",
              retain="all" if host.name == COORDINATOR else RETAIN)
    limit_storage(host.ini, "subchains.storage")
    if host.name not in (COORDINATOR, ARCHIVE):
        configure(host.ini, "subchains", snapshot_lag=SNAPSHOT_LAG)
    if host.name == ARCHIVE:
        configure(host.ini, "service.index", cache="1MiB")


class Network:
    def __init__(self, current: Build, release: Build | None) -> None:
        """With `release`, the nodes begin with its programs and its rule version."""
        self.current = current
        self.newest_rules = int(current.command("version")["rules"])
        self.rules = 3 if release else self.newest_rules
        self.hosts = {name: Host(name, number, release or current)
                      for number, name in enumerate(VALIDATORS + ARCHIVE, 1)}
        self.webhook_secret = os.urandom(32)
        self.chains = ["main"]
        self._probes: dict[tuple[str, str], Client] = {}

    def create(self, users: list[Key]) -> None:
        """Writes the nodes' folders and makes their hosts."""
        def listed(names: str) -> str:
            return ",".join(f"{name}={self.hosts[name].address}" for name in names)

        self.current.command("net", "init", "--hosts", listed(VALIDATORS),
                             "--coordinator", "--open", "--no-password", "--out", "net")
        self.current.command("net", "add", "--hosts", listed(ARCHIVE), "--out", "net")
        self.current.command("ca", "issue", "receiver", "--hosts", CLIENT_ADDRESS,
                             "--ca", "net/admin/ca", "--unencrypted-key")
        self._governor = Key.load(GOVERNOR).address
        self._funded = [self._governor, *(user.address for user in users)]
        self._tls = ssl.create_default_context(cafile=TRUST)
        self._token = Path(TOKEN_FILE).read_text()
        make_bridge()
        for host in self.hosts.values():
            self._configure_chain(host)
            self._configure_node(host)
            host.boot()

    def _set_economy(self, genesis: Path, token: str, gas: str) -> None:
        configure(genesis, "chain", rules=self.rules, fee_min=1000, switch_freeze=24)
        configure(genesis, "economy", token=token, gas=gas,
                  token_supply=ALLOWANCE * len(self._funded))
        configure(genesis, "fees", transfer=500)
        text = re.sub(r"\[genesis\]\n.*\n", "", genesis.read_text())
        genesis.write_text(text + "\n[genesis]\n" + "".join(
            f"{address} = {ALLOWANCE} {symbol}\n"
            for address in self._funded for symbol in (token, gas)))

    def _configure_chain(self, host: Host) -> None:
        genesis = host.folder / "main.ini"
        self._set_economy(genesis, "BVC", "BVG")
        configure(genesis, "contracts", gas_price=1)
        set_local_limits(host, genesis)

    def _configure_node(self, host: Host) -> None:
        configure(host.ini, "node", data="disk/data", workers=1)
        configure(host.ini, "network", reconnect_max="1s")
        configure(host.ini, "subchains", accept="auto")
        set_node_limits(host)
        if host.name != COORDINATOR:
            configure(host.ini, "node", roles="consensus, data")
        if host.name == ARCHIVE:
            secret = base64.b64encode(self.webhook_secret).decode()
            configure(host.ini, "archive", folder="disk/archive", url=host.url,
                      interval="10s")
            configure(host.ini, "services", index="sql", shop="webhook")
            configure(host.ini, "service.index", chains="*")
            configure(host.ini, "service.shop", secret=f"whsec_{secret}", ca="ca.crt",
                      url=f"https://{CLIENT_ADDRESS}:{WEBHOOK_PORT}/", retry_max="2s",
                      events="final, transaction, timer")

    def start(self) -> None:
        """A node writes the INI of a subchain, and reads changes at its next start."""
        for host in self.hosts.values():
            host.start()
        self.wait_until_healthy()
        for name in SUBCHAINS:
            self._create_subchain(name)
        self.wait_until_healthy()
        for host in self.hosts.values():
            host.stop()
            limit_joined_subchains(host)
            host.start()
        self.wait_until_healthy()

    def _create_subchain(self, name: str) -> None:
        engine, validators = SUBCHAINS[name]
        genesis = Path(f"{name}.ini")
        genesis.touch()
        configure(genesis, "chain", name=name, parent="main", consensus=engine,
                  genesis_time=int(time.time() * 1000))
        configure(genesis, f"consensus.{engine}", **ENGINES[engine])
        configure(genesis, "governors", governor=self._governor)
        self._set_economy(genesis, name.upper(), f"{name.upper()}GAS")
        self.govern("chain", "create", name, "--genesis", genesis, "--validators",
                    "; ".join(validators), "--non-validators",
                    ", ".join(host for host in self.hosts if host not in validators))
        self.chains.append(name)

    def command(self, host: str, *words: object) -> Any:
        """Runs a command of the host's own release against its API."""
        return self.hosts[host].build.command(*words, "--node", self.hosts[host].url,
                                              *CREDENTIALS)

    def govern(self, *words: object) -> Any:
        return self.command(COORDINATOR, *words, "--key", GOVERNOR, "--timeout", "60s")

    def client(self, chain: str, hosts: str = VALIDATORS + ARCHIVE,
               timeout: float = 10) -> Client:
        """Returns a new client that tries the hosts in this order."""
        return Client([self.hosts[name].url for name in hosts], chain,
                      token=self._token, tls=self._tls, timeout=timeout,
                      request_timeout=5, on_outage=lambda error: None)

    def ask(self, host: str, chain: str, method: str) -> Any:
        """Asks one node once."""
        if (host, chain) not in self._probes:
            self._probes[host, chain] = self.client(chain, host, timeout=0)
        return self._probes[host, chain].call(method, {})

    def archive_gap(self, chain: str, height: int) -> str | None:
        """Returns None if a validator knows an archive of all blocks up to `height`."""
        try:
            known = self.ask("a", chain, "chain.status")["retention"]["archives"]
        except VTChainError as error:
            return str(error)
        if any(each["first_height"] <= 1 and each["last_height"] >= height
               for each in known):
            return None
        return f"node a knows {known}, but not the blocks up to {height}"

    def wait_until_healthy(self) -> None:
        """Every node is ready, votes, and has the blocks that are final now."""
        heights: dict[str, int] = {}
        for host in (COORDINATOR, *self.hosts):
            wait_for(f"node {host} to be healthy", lambda: self._ailment(host, heights))

    def _ailment(self, host: str, heights: dict[str, int]) -> str | None:
        try:
            node = self.ask(host, "main", "node.status")
            if not node["ready"]:
                return str(node["reason"])
            for chain in self.chains:
                status = self.ask(host, chain, "chain.status")
                height = status["executed_height"]
                if why := status["voting_paused"] or status["halted_why"]:
                    return f"{chain}: {why}"
                if not (status["caught_up"] and status["quorum_reachable"]):
                    return f"{chain} has not caught up, or lacks a quorum"
                if height < heights.setdefault(chain, height):
                    return f"{chain} is at block {height} of {heights[chain]}"
        except VTChainError as error:
            return str(error)
        return None
