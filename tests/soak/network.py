# SPDX-License-Identifier: Apache-2.0
"""The network under test: a deployment file with every feature turned on."""
import base64
import itertools
import os
import ssl
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from hosts import CLIENT_ADDRESS, Build, Host, make_bridge
from vtchain_client import Client, Key, VTChainError
from watch import EDIT_PATIENCE, wait_for

VALIDATORS = "abcd"
# This validator keeps all history and gives the statements. The other nodes prune.
COORDINATOR = "d"
# This node has no vote. It runs the archive, the SQL index and the webhook.
ARCHIVE = "e"
# The first of the hosts that come and go. Only those keep files.
FIRST_GUEST = "f"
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
DEPLOYMENT = Path("deployment.ini")
# The exit code of a command that has steps left.
PENDING = 5
Rows = dict[str, object]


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


def node_rows(name: str) -> Rows:
    """A wiped node joins its subchains again, so they have their limits here too."""
    rows: Rows = {
        "data": "disk/data", "workers": 1, "network.reconnect_max": "1s",
        "subchains.accept": "auto", "subchains.state_cache": "1MiB",
        "subchains.retain": "all" if name == COORDINATOR else RETAIN,
        "subchains.storage.leveldb.cache": "1MiB",
        "subchains.storage.leveldb.write_buffer": "1MiB",
        "subchains.storage.segment.segment_size": "1MiB"}
    if name not in (COORDINATOR, ARCHIVE):
        rows["subchains.snapshot_lag"] = SNAPSHOT_LAG
    return rows


@dataclass
class Guest:
    """A host that edits of the deployment add and remove. It joins no subchain."""

    host: Host
    votes: bool
    keeps_files: bool


class Network:
    def __init__(self, current: Build, release: Build | None) -> None:
        """With `release`, the nodes begin with its programs and its rule version."""
        self.current = current
        self.newest_rules = int(current.command("version")["rules"])
        self.rules = 3 if release else self.newest_rules
        self.hosts = {name: Host(name, number, release or current)
                      for number, name in enumerate(VALIDATORS + ARCHIVE, 1)}
        # The guests that the file names, and all that run, by name.
        self.guests: dict[str, Guest] = {}
        self.guest_hosts: dict[str, Host] = {}
        # The sections of the deployment file that do not follow from the hosts.
        self.sections: dict[str, Rows] = {}
        self.webhook_secret = os.urandom(32)
        self.chains = ["main"]
        self._probes: dict[tuple[str, str], Client] = {}
        # Other hosts would remember the hardware address of a reused one.
        self._guest_numbers = itertools.cycle(range(10, 100))

    def machines(self) -> dict[str, Host]:
        """Returns all hosts that run a node, with the guests."""
        return self.hosts | self.guest_hosts

    def create(self, users: list[Key]) -> None:
        """Writes the nodes' folders and makes their hosts."""
        self._users = [user.address for user in users]
        self.sections = self._first_sections()
        first = self.invite(FIRST_GUEST, votes=False, keeps_files=True)
        self.deploy()
        self.current.command("ca", "issue", "receiver", "--hosts", CLIENT_ADDRESS,
                             "--ca", "net/admin/ca", "--unencrypted-key")
        self._governor = Key.load(GOVERNOR).address
        self._funded = [self._governor, *self._users]
        self.tls = ssl.create_default_context(cafile=TRUST)
        self._token = Path(TOKEN_FILE).read_text()
        make_bridge()
        for host in (*self.hosts.values(), first):
            self.install(host)

    def _first_sections(self) -> dict[str, Rows]:
        secret = base64.b64encode(self.webhook_secret).decode()
        return {
            "chain.main": {
                "access": "open", "rules": self.rules, "fee_min": 1000,
                "switch_freeze": 24, "contracts.gas_price": 1, "fees.transfer": 500,
                "fees.period": "2m",
                "economy.token_supply": ALLOWANCE * (len(self._users) + 1)},
            "archive": {"hosts": ARCHIVE, "folder": "disk/archive", "interval": "10s"},
            # A deployment gives the role `coordinator` only along with an index.
            "index": {"hosts": COORDINATOR, "chains": "silver", "cache": "1MiB"},
            f"host.{ARCHIVE}": {
                "services.index": "sql", "service.index.chains": "*",
                "service.index.cache": "1MiB", "services.shop": "webhook",
                "service.shop.secret": f"whsec_{secret}", "service.shop.ca": "ca.crt",
                "service.shop.url": f"https://{CLIENT_ADDRESS}:{WEBHOOK_PORT}/",
                "service.shop.retry_max": "2s",
                "service.shop.events": "final, transaction, timer"}}

    def invite(self, name: str, votes: bool, keeps_files: bool) -> Host:
        """Puts a new guest into the deployment."""
        host = Host(name, next(self._guest_numbers), self.current)
        self.guests[name] = Guest(host, votes, keeps_files)
        return host

    def install(self, host: Host) -> None:
        """Makes the machine for a new folder. The deployment keeps edits by hand."""
        set_local_limits(host, host.folder / "main.ini")
        host.boot()
        if host.name not in self.hosts:
            self.guest_hosts = self.guest_hosts | {host.name: host}

    def _write_deployment(self) -> None:
        guests = list(self.guests.values())
        hosts = [*self.hosts.values(), *(guest.host for guest in guests)]
        sections: dict[str, Rows] = {
            "hosts": {host.name: host.address for host in hosts},
            "data_nodes": {"hosts": ", ".join(
                guest.host.name for guest in guests if guest.keeps_files)},
            "chain.main": {"validators": ", ".join([*VALIDATORS, *(
                guest.host.name for guest in guests if guest.votes)])},
            **{f"host.{host.name}": node_rows(host.name) for host in hosts}}
        for name, rows in self.sections.items():
            sections[name] = sections.get(name, {}) | rows
        lines = ["[funds.main]", *(f"{address} = {ALLOWANCE} {symbol}"
                                   for address in self._users
                                   for symbol in ("BVC", "BVG"))]
        for name, rows in sections.items():
            lines += [f"[{name}]", *(f"{key} = {value}" for key, value in rows.items())]
        DEPLOYMENT.write_text("\n".join(lines) + "\n")

    def deploy(self, codes: tuple[int, ...] = (0, PENDING)) -> Any:
        """Writes the deployment file, and returns the answer of one `net init`."""
        self._write_deployment()
        return self.current.command("net", "init", DEPLOYMENT, "--out", "net",
                                    "--no-password", codes=codes,
                                    patience=EDIT_PATIENCE)

    def steps_left(self) -> str | None:
        answer = self.deploy()
        return None if answer.get("complete") else str(answer)

    def _set_economy(self, genesis: Path, token: str, gas: str) -> None:
        configure(genesis, "chain", rules=self.rules, fee_min=1000, switch_freeze=24)
        configure(genesis, "economy", token=token, gas=gas,
                  token_supply=ALLOWANCE * len(self._funded))
        configure(genesis, "fees", transfer=500)
        genesis.write_text(genesis.read_text() + "\n[genesis]\n" + "".join(
            f"{address} = {ALLOWANCE} {symbol}\n"
            for address in self._funded for symbol in (token, gas)))

    def start(self) -> None:
        """A node writes the INI of a subchain, and reads changes at its next start."""
        for host in self.machines().values():
            host.start()
        self.wait_until_healthy()
        wait_for("the deployment", self.steps_left)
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
        machine = self.machines()[host]
        return machine.build.command(*words, "--node", machine.url, *CREDENTIALS)

    def file_command(self, *words: object) -> Any:
        """The token goes only to the nodes that a command is given."""
        hosts = (self.hosts[COORDINATOR], *self.guest_hosts.values())
        urls = ",".join(host.url for host in hosts)
        return self.current.command("file", *words, "--node", urls, *CREDENTIALS)

    def govern(self, *words: object) -> Any:
        return self.command(COORDINATOR, *words, "--key", GOVERNOR, "--timeout", "60s")

    def client(self, chain: str, hosts: str = VALIDATORS + ARCHIVE,
               timeout: float = 10) -> Client:
        """Returns a new client that tries the hosts in this order."""
        return Client([self.machines()[name].url for name in hosts], chain,
                      token=self._token, tls=self.tls, timeout=timeout,
                      request_timeout=5, on_outage=lambda error: None)

    def ask(self, host: str, chain: str, method: str) -> Any:
        """Asks one node once."""
        key = self.machines()[host].url, chain
        if key not in self._probes:
            self._probes[key] = self.client(chain, host, timeout=0)
        return self._probes[key].call(method, {})

    def hosts_of(self, chain: str) -> list[str]:
        return [*self.hosts, *(self.guest_hosts if chain == "main" else ())]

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
        for host in (COORDINATOR, *self.machines()):
            wait_for(f"node {host} to be healthy", lambda: self._ailment(host, heights))

    def _ailment(self, host: str, heights: dict[str, int]) -> str | None:
        try:
            node = self.ask(host, "main", "node.status")
            if not node["ready"]:
                return str(node["reason"])
            for chain in self.chains if host in self.hosts else ["main"]:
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
