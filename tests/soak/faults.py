# SPDX-License-Identifier: Apache-2.0
"""The operator. Its seed decides the faults, their order, their hosts and how long
they last. After each, the network must heal by itself."""
import random
import shutil
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from signal import SIGCONT, SIGKILL, SIGSTOP
from typing import Any

from edits import Editor
from hosts import Host
from network import (ARCHIVE, CHAINS, COORDINATOR, CREDENTIALS, ENGINES, SUBCHAINS,
                     VALIDATORS, Network, limit_joined_subchains)
from readers import Receiver
from sender import insist
from watch import Failure, now, say, sleep, wait_for

# The seconds for which a fault lasts, and the calm after the network has healed.
HOLD = (1.0, 8.0)
CALM = (1.0, 4.0)
# The blocks from a proposal to its change. A change that lapses gets more.
NOTICES = (80, 160, 320)


def needs_all(status: dict[str, Any]) -> bool:
    """Whether the chain with this status finalises nothing without each validator."""
    _, validators = SUBCHAINS.get(status["name"], (None, VALIDATORS))
    return len(validators) < 4 and status["engine"] != "org.vtchain.raft"


@dataclass(frozen=True)
class Fault:
    kind: str
    began: float
    healed: float


class Operator:
    def __init__(self, network: Network, receiver: Receiver, seed: int) -> None:
        self.network, self.receiver = network, receiver
        self.random = random.Random(f"{seed} operator")
        self.hosts = list(network.hosts.values())
        # A restart hides a leak, so one node keeps running. Seeds take turns.
        self.spared = self.hosts[(seed - 1) % len(self.hosts)]
        self.mortal = [host for host in self.hosts if host is not self.spared]
        self.editor = Editor(network, self.random, self.spared)
        self.done: list[Fault] = []
        self._backed_up: list[Host] = []
        self._plan = self._make_plan()

    def counts(self) -> dict[str, int]:
        return dict(Counter(fault.kind for fault in self.done))

    def is_upgrading(self) -> bool:
        return self.network.rules < self.network.newest_rules

    def strike(self) -> None:
        """Causes the next fault, ends it, and waits until the network has healed."""
        fault, began = next(self._plan), now()
        fault()
        self.network.wait_until_healthy()
        self.done.append(Fault(fault.__name__, began, now()))
        sleep(self.random.uniform(*CALM))

    def _make_plan(self) -> Iterator[Callable[[], None]]:
        """Each round has every kind, so that short runs meet them all."""
        mild = [self.kill, self.restart, self.freeze, self.partition]
        while self.is_upgrading():
            if any(host.build != self.network.current for host in self.hosts):
                yield self.upgrade
                yield self.random.choice(mild)
            else:
                yield self.await_rules
        wait_for("the archive's first blocks",
                 partial(self.network.archive_gap, "main", 1))
        kinds = [*mild, self.kill_most, self.fill_disk, self.wipe, self.backup,
                 self.restore, self.switch, self.refuse_webhooks,
                 *self.editor.kinds()]
        if self.spared.name != ARCHIVE:
            kinds.append(self.lose_archive)
        yield self.editor.replace_host  # Even the shortest run has one edit.
        while True:
            yield from self.random.sample(kinds, len(kinds))

    def _hold(self) -> None:
        sleep(self.random.uniform(*HOLD))

    def _pick(self, verb: str, hosts: list[Host]) -> Host:
        host = self.random.choice(hosts)
        say(f"{verb} {host.name}")
        return host

    def kill(self) -> None:
        host = self._pick("kill", self.mortal)
        host.stop(SIGKILL)
        self._hold()
        host.start()

    def kill_most(self) -> None:
        say(f"kill all but {self.spared.name}")
        for host in self.mortal:
            host.stop(SIGKILL)
        self._hold()
        for host in self.random.sample(self.mortal, len(self.mortal)):
            host.start()

    def restart(self) -> None:
        host = self._pick("restart", self.mortal)
        host.stop()
        self._hold()
        host.start()

    def freeze(self) -> None:
        host = self._pick("freeze", self.hosts)
        host.send(SIGSTOP)
        self._hold()
        host.send(SIGCONT)

    def partition(self) -> None:
        """Clients still reach both sides."""
        side = self.random.sample(self.hosts, self.random.randint(1, 2))
        say(f"cut {' and '.join(host.name for host in side)} off")
        machines = self.network.machines().values()
        links = [(one, other) for one in machines for other in machines
                 if (one in side) != (other in side)]
        for one, other in links:
            one.cut_off(other)
        self._hold()
        for one, other in links:
            one.reconnect(other)

    def fill_disk(self) -> None:
        host = self._pick("fill the disk of", self.hosts)
        host.fill_disk()
        self._hold()
        host.free_disk()

    def wipe(self) -> None:
        """A webhook whose cursor is gone owes no past events, so its node is spared."""
        host = self._pick("wipe", [one for one in self.mortal if one.name != ARCHIVE])
        host.stop(SIGKILL)
        host.wipe("data")
        self._hold()
        host.start()

    def lose_archive(self) -> None:
        """The coordinator has the only copy until the archive is whole again."""
        say("delete the archive")
        host = self.network.hosts[ARCHIVE]
        heights = {chain: self._status(chain, "final_height") for chain in CHAINS}
        host.stop(SIGKILL)
        host.wipe("archive")
        self._hold()
        host.start()
        self.network.wait_until_healthy()
        for chain, height in heights.items():
            wait_for(f"the archive of {chain}",
                     partial(self.network.archive_gap, chain, height))

    def backup(self) -> None:
        host = self._pick("back up", self.mortal)
        Path("backups").mkdir(exist_ok=True)
        self.network.command(host.name, "backup", "create", f"backups/{host.name}")
        host.build.command("backup", "verify", f"backups/{host.name}")
        self._backed_up.append(host)

    def restore(self) -> None:
        """The node gets its last backup, however old that is."""
        if not self._backed_up:
            self.backup()
            self._hold()
        source = self.random.choice(("peers", "a survivor", "the archive", "its log"))
        host = self._pick(f"restore, with later blocks from {source}:", self._backed_up)
        options: dict[str, list[object]] = {
            "peers": [],
            "a survivor": ["--survivor", self.spared.url, *CREDENTIALS],
            "the archive": ["--archive", self.network.hosts[ARCHIVE].disk / "archive"],
            "its log": ["--replace"]}
        host.stop(SIGKILL)
        if source != "its log":
            host.wipe("data")
        host.build.command("backup", "restore", f"backups/{host.name}", host.ini,
                           *options[source])
        limit_joined_subchains(host)
        host.start()
        self._end_lasting_pauses(host)
        self.network.wait_until_healthy()
        for replaced in list(host.disk.rglob("replaced-*")):
            shutil.rmtree(replaced)

    def _end_lasting_pauses(self, host: Host) -> None:
        """The manual asks for this if the validator has not voted since its backup:
        it might have run on another machine. This operator knows that it has not."""
        for chain in CHAINS:
            ask = partial(self.network.ask, host.name, chain, "chain.status")
            status = partial(insist, f"the status of {chain}", ask)
            wait_for(f"node {host.name} to catch up with {chain}",
                     lambda: None if status()["caught_up"] else "it is behind")
            found = status()
            if "or repaired" in (found["voting_paused"] or "") and needs_all(found):
                say(f"let {host.name} resume its voting on {chain}")
                self.network.command(host.name, "chain", "resume-voting", chain)
            elif found.get("awaits_epoch"):
                self._switch(chain)

    def refuse_webhooks(self) -> None:
        say("let the webhook's receiver fail")
        self.receiver.is_down = True
        self._hold()
        self.receiver.is_down = False

    def switch(self) -> None:
        """Half of the time, a node is killed while the switch is pending."""
        self._switch(self.random.choice(("main", *CHAINS)),
                     self.kill if self.random.random() < 0.5 else None)

    def _switch(self, chain: str, meanwhile: Callable[[], None] | None = None) -> None:
        running = self._status(chain, "engine")
        engine = self.random.choice([
            name for name in ENGINES if running != f"org.vtchain.{name}"])
        options = "; ".join(" = ".join(row) for row in ENGINES[engine].items())
        say(f"switch {chain} to {engine}")
        self._change(chain, "switch", "--to", engine, "--options", options,
                     meanwhile=meanwhile)

    def upgrade(self) -> None:
        current = self.network.current
        host = self._pick("upgrade", [host for host in self.hosts
                                      if host.build != current])
        host.stop()
        host.build = current
        current.command("config", "check", host.ini)
        host.start()

    def await_rules(self) -> None:
        """The validators raise the rule version without any command."""
        rules = self.network.newest_rules
        for chain in CHAINS:
            wait_for(f"{chain} to reach rule version {rules}", lambda: (
                None if self._status(chain, "rules") == rules
                else str(self._status(chain, "upgrade_obstacle"))))
        self.network.wait_until_healthy()
        self.network.rules = rules

    def _status(self, chain: str, key: str) -> Any:
        ask = partial(self.network.ask, COORDINATOR, chain, "chain.status")
        return insist(f"the status of {chain}", ask)[key]

    def _change(self, chain: str, command: str, *options: object,
                meanwhile: Callable[[], None] | None = None) -> None:
        """By design, a change lapses if its validators are not ready in time."""
        epoch = self._status(chain, "epoch")
        for notice in NOTICES:
            self.network.govern("chain", command, chain, *options, "--at", f"+{notice}")
            if meanwhile and notice == NOTICES[0]:
                meanwhile()
                self.network.wait_until_healthy()
            wait_for(f"the {command} of {chain}", lambda: (
                str(pending) if (pending := self._status(chain, "switch")) else None))
            if self._status(chain, "epoch") != epoch:
                return
            say(f"the {command} has lapsed")
        raise Failure(f"the {command} of {chain} lapsed {len(NOTICES)} times")
