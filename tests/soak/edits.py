# SPDX-License-Identifier: Apache-2.0
"""The operator's routine work: it edits the deployment file, and does what
`vtchain net init` answers. Each edit is safe, or is refused."""
import itertools
import random
from collections.abc import Callable
from functools import partial
from pathlib import Path
from signal import SIGHUP, SIGKILL
from typing import Any

from hosts import Host
from network import GOVERNOR, Network
from sender import insist
from vtchain_client import Key
from watch import EDIT_PATIENCE, Failure, say, wait_for

# There are so few that each is soon used again, for a host with new keys.
GUEST_NAMES = "fgh"
# The exit code for a file that is refused.
REFUSED = 4


class Editor:
    def __init__(self, network: Network, chance: random.Random, spared: Host) -> None:
        self.network, self.random, self.spared = network, chance, spared
        self.mortal = [name for name in network.hosts if name != spared.name]
        self._numbers = itertools.count(1)
        # The hosts whose INI has changed in more than its peers.
        self._outdated: set[str] = set()

    def kinds(self) -> list[Callable[[], None]]:
        return [self.replace_host, self.add_or_remove_host, self.try_chain,
                self.change_options]

    def replace_host(self) -> None:
        """One edit swaps a data node for a new one, which must get its files."""
        old = self.random.choice([name for name, guest in self.network.guests.items()
                                  if guest.keeps_files])
        new = self._invite(keeps_files=True)
        say(f"replace {old} with {new}")
        del self.network.guests[old]
        self._apply(self.network.guest_hosts[old] if self.random.random() < 0.5
                    else None)

    def add_or_remove_host(self) -> None:
        guests = self.network.guests
        if len(guests) == 1:
            say(f"add {self._invite(keeps_files=self.random.random() < 0.5)}")
        else:
            name = self.random.choice([
                name for name in guests
                if any(other.keeps_files for key, other in guests.items()
                       if key != name)])
            say(f"remove {name}")
            if not guests.pop(name).keeps_files:
                self._scrap(name)  # The machine has died before the edit.
        self._apply()

    def _invite(self, keeps_files: bool) -> str:
        name = self.random.choice([name for name in GUEST_NAMES
                                   if name not in self.network.guest_hosts])
        self.network.invite(name, self.random.random() < 0.5, keeps_files)
        return name

    def change_options(self) -> None:
        """One option is a node's, and the governor changes the other on the chain."""
        name = self.random.choice(self.mortal)
        say(f"change options of {name} and of main")
        sections = self.network.sections
        sections.setdefault(f"host.{name}", {})["api.rate"] = self.random.randrange(
            1000, 5000)
        sections["chain.main"]["block_max"] = f"{self.random.randrange(1024, 4096)}KiB"
        self._apply()

    def try_chain(self) -> None:
        """A subchain is created, moves to another host, and ends. Its name is then
        refused, and the next one gets another."""
        network, name = self.network, f"trial{next(self._numbers)}"
        first = self.random.choice(list(network.guests))
        second, section = self.random.choice(self.mortal), f"chain.{name}"
        say(f"create {name} on {first}, move it to {second}, and end it")
        rows = network.sections[section] = {
            "hosts": first, "consensus": "raft", "economy": "free", "switch_freeze": 24,
            "consensus.raft.window": 8}
        self._apply()
        payee = Key(self.random.randbytes(32)).address
        self._insist(first, "tx", "send", payee, 7, "--chain", name, "--key", GOVERNOR,
                     "--request-id", name)
        rows["hosts"] = second
        self._apply()
        found = self._insist(second, "account", "show", payee, "--chain", name)
        if found["balances"][0]["amount"] != "7":
            raise Failure(f"{name} has lost a payment when it moved: {found}")
        del network.sections[section]
        self._expect_refusal("does not list it as archived")
        network.govern("chain", "archive", name)
        network.wait_until_healthy()
        self._apply()
        network.sections[section] = rows
        self._expect_refusal("a name is never used again")
        del network.sections[section]

    def _insist(self, host: str, *words: object) -> Any:
        return insist(f"`vtchain {words[0]} {words[1]}`",
                      partial(self.network.command, host, *words), (Failure,))

    def _expect_refusal(self, words: str) -> None:
        message = self.network.deploy(codes=(REFUSED,))["error"]["message"]
        if words not in message:
            raise Failure(f"the edit was refused for another reason: {message}")

    def _apply(self, victim: Host | None = None) -> None:
        """Repeats `net init` until nothing is left. The victim crashes meanwhile."""
        self._follow_advice()
        if victim is not None and victim.pid() is not None:
            say(f"kill {victim.name} during its handover")
            victim.stop(SIGKILL)
            self._deploy()
            victim.start()
        wait_for("the edit of the deployment", self._follow_advice, EDIT_PATIENCE)

    def _deploy(self) -> Any:
        """A reload applies new peers, which is all that changes for the spared node."""
        answer = self.network.deploy()
        for change in answer.get("error", answer).get("changes", []):
            name, _, file = change["what"].partition("/")
            if file != "node.ini" or name not in self.network.machines():
                continue
            if all("[peers]" in row for row in change["rows"]):
                self.network.machines()[name].send(SIGHUP)
            else:
                self._outdated.add(name)
        return answer

    def _follow_advice(self) -> str | None:
        """Returns None if there was nothing to do."""
        network, answer = self.network, self._deploy()
        if "error" in answer:
            return str(answer["error"])
        gone = [name for name in network.guest_hosts
                if f"{name} is no longer a host" in answer["next"]]
        for name in gone:
            self._scrap(name)
        for name, guest in network.guests.items():
            if name not in network.guest_hosts:
                network.install(guest.host)
                guest.host.start()
        restarts = [host["name"] for host in answer["hosts"]
                    if host["needs"] == "restart" and host["name"] in self._outdated]
        self._outdated.clear()
        for name in restarts:
            self._restart(name)
        if answer["complete"] and not gone and not restarts:
            return None
        return f"the steps were {answer['steps']}"

    def _restart(self, name: str) -> None:
        """A node with a new chain is not ready before `net init` has admitted it."""
        host = self.network.machines()[name]
        host.stop()
        host.start()
        status = partial(self.network.ask, name, "main", "chain.status")
        wait_for(f"node {name} to return", lambda: (
            None if insist(name, status)["caught_up"] else "it is behind"))

    def _scrap(self, name: str) -> None:
        network, host = self.network, self.network.guest_hosts[name]
        network.guest_hosts = {key: other for key, other in network.guest_hosts.items()
                               if key != name}
        host.scrap(Path("removed", f"{name}-{next(self._numbers)}"))
