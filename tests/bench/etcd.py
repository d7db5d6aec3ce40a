#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Our Raft chain beside etcd: three nodes each on this machine, in one run.

etcd.py [--seconds N] [--window N] [--rounds N] [--limit MINUTES] [--json]
        [--plugins DIR] --load ETCD_LOAD VTCHAIN

Each side is measured with a full window, then with one write in flight. With
--plugins, a third side is the chain without signature checks (prechecked.c).
The sides take turns, and figures are medians of the rounds. README.md says
what the sides have in common and where they differ.
"""
import argparse
import json
import os
import shutil
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import urllib.request

from networks import (Deadline, Failed, Tool, measured, say, stop_process,
                      wait_for)

NODES = 3
LONE_SECONDS = 2
MISSING = """bench-etcd: there is no etcd here. On Debian and Ubuntu:

    apt-get install --no-install-recommends etcd-server

It is only for this bench. The package may start a service of its own; stop it
(systemctl disable --now etcd) so that it does not take part in the figures."""


def free_ports(count):
    taken = [socket.socket() for _ in range(count)]
    for s in taken:
        s.bind(("127.0.0.1", 0))
    ports = [s.getsockname()[1] for s in taken]
    for s in taken:
        s.close()
    return ports


def fetch(url):
    with urllib.request.urlopen(url, timeout=5) as answer:
        return answer.read().decode()


def cpu_ms(pid):
    """User and system time of a process."""
    with open(f"/proc/{pid}/stat", encoding="utf-8") as f:
        fields = f.read().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) * 1000 / os.sysconf(
        "SC_CLK_TCK")


class Cluster:
    """Three etcd processes with data of their own."""

    def __init__(self, deadline):
        ports = free_ports(2 * NODES)
        self.dir = tempfile.mkdtemp(prefix="vt-bench-etcd-")
        self.clients = [f"127.0.0.1:{p}" for p in ports[:NODES]]
        peers = [f"http://127.0.0.1:{p}" for p in ports[NODES:]]
        all_peers = ",".join(f"n{i}={p}" for i, p in enumerate(peers))
        self.processes = []
        try:
            for i, client in enumerate(self.clients):
                self.start(i, f"http://{client}", peers[i], all_peers)
            for client in self.clients:
                wait_for("etcd", deadline.cut(30), lambda c=client:
                         '"true"' in fetch(f"http://{c}/health"))
        except Failed:
            self.close()
            raise

    def start(self, i, client, peer, all_peers):
        with open(f"{self.dir}/log{i}", "w", encoding="utf-8") as log:
            self.processes.append(subprocess.Popen(
                ["etcd", "--name", f"n{i}", "--data-dir", f"{self.dir}/n{i}",
                 "--listen-client-urls", client,
                 "--advertise-client-urls", client,
                 "--listen-peer-urls", peer,
                 "--initial-advertise-peer-urls", peer,
                 "--initial-cluster", all_peers,
                 "--initial-cluster-state", "new", "--logger", "zap",
                 "--log-level", "error"],
                stdout=log, stderr=log))

    def spent(self):
        """Processor milliseconds, and bytes sent to each other."""
        sent = 0
        for client in self.clients:
            for line in fetch(f"http://{client}/metrics").splitlines():
                if line.startswith("etcd_network_peer_sent_bytes_total"):
                    sent += float(line.rsplit(" ", 1)[1])
        return sum(cpu_ms(p.pid) for p in self.processes), sent

    def close(self):
        for process in self.processes:
            stop_process(process, 5)
        shutil.rmtree(self.dir, ignore_errors=True)


def put_load(args, cluster, window, seconds, deadline):
    done = subprocess.run(
        [args.load, str(window), str(args.tx_bytes), str(seconds),
         *cluster.clients],
        capture_output=True, text=True, timeout=deadline.cut(seconds + 30),
        check=False)
    if done.returncode != 0:
        raise Failed(done.stderr.strip()[-300:])
    answer = json.loads(done.stdout)
    if answer["done"] == 0 or answer["failed"] > 0:
        raise Failed(f"{answer['failed']} puts failed, {answer['done']} done: "
                     + done.stderr.strip()[-300:])
    return answer


def measure_etcd(args, deadline):
    cluster = Cluster(deadline)
    try:
        put_load(args, cluster, 1, 1, deadline)  # to warm it up
        lone = put_load(args, cluster, 1, LONE_SECONDS, deadline)
        before = cluster.spent()
        full = put_load(args, cluster, args.window, args.seconds, deadline)
        after = cluster.spent()
    finally:
        cluster.close()
    return {"tps": full["tps"], **latencies(full, lone),
            "cpu_ms_per_1000": (after[0] - before[0]) * 1000 / full["done"],
            "wire_bytes": (after[1] - before[1]) / full["done"]}


def latencies(full, lone):
    return {"p50_ms": full["latency_p50_ms"], "p99_ms": full["latency_p99_ms"],
            "lone_p50_ms": lone["latency_p50_ms"],
            "lone_p99_ms": lone["latency_p99_ms"]}


def transfer_load(args, side, seconds, deadline, *words):
    if side == "raft prechecked":
        words += ("--plugins", args.plugins, "--scheme", "prechecked")
    row = args.tool("bench", "--consensus", "raft", "--nodes", str(NODES),
                    "--binary", "--confirm-own", "--seconds", str(seconds),
                    *words, timeout=deadline.cut(seconds + 75))
    if row["final"] == 0 or row["lost"] > 0:
        raise Failed(f"{row['lost']} transactions lost, {row['final']} final")
    args.tx_bytes = row["tx_bytes"]
    return row


def measure_ours(args, side, deadline):
    lone = transfer_load(args, side, LONE_SECONDS, deadline, "--window", "1")
    full = transfer_load(args, side, args.seconds, deadline,
                         "--window", str(args.window))
    return {"tps": full["final_tps"], **latencies(full, lone),
            "cpu_ms_per_1000": full["cpu_ms_per_1000"],
            "wire_bytes": full["wire_bytes_per_tx"]}


def measure(args, side, deadline):
    if side == "etcd":
        return measure_etcd(args, deadline)
    return measure_ours(args, side, deadline)


def medians(rounds):
    """Of each figure, over the rounds that have it."""
    found = [r for r in rounds if r is not None]
    return {key: statistics.median(r[key] for r in found)
            for key in (found[0] if found else {})}


def measure_all(args, deadline):
    # The chain comes first, because it tells how long a transfer is.
    sides = ["raft", *(["raft prechecked"] if args.plugins else []), "etcd"]
    rounds = {side: [] for side in sides}
    for i in range(args.rounds):
        for side in sides:
            say(f"round {i + 1} of {args.rounds}: {side}")
            rounds[side].append(measured(side, measure, args, side, deadline))
    return {side: medians(rounds[side]) for side in sides}


COLUMNS = (
    ("writes/s", "tps", "{:.0f}"),
    ("p50 ms", "p50_ms", "{:.1f}"), ("p99 ms", "p99_ms", "{:.1f}"),
    ("lone p50 ms", "lone_p50_ms", "{:.2f}"),
    ("lone p99 ms", "lone_p99_ms", "{:.2f}"),
    ("CPU ms/1000", "cpu_ms_per_1000", "{:.0f}"),
    ("wire B/write", "wire_bytes", "{:.0f}"),
)


def ratios_of(rows, side):
    return {key: rows[side][key] / rows["etcd"][key] for _, key, _ in COLUMNS
            if rows[side].get(key) is not None and rows["etcd"].get(key)}


def print_line(name, values, forms):
    print(f"{name:24}" + "".join(
        f"{'-' if values.get(key) is None else form.format(values[key]):>13}"
        for key, form in forms))


def print_table(args, rows):
    print(f"{NODES} nodes each, etcd {etcd_version()}, {args.tx_bytes} bytes a "
          f"write, {args.window} in flight or a lone one, median of "
          f"{args.rounds}\n")
    print(f"{'':24}" + "".join(f"{title:>13}" for title, _, _ in COLUMNS))
    for side, row in rows.items():
        print_line(side, row, [(key, form) for _, key, form in COLUMNS])
    for side in rows:
        if side != "etcd":
            print_line(f"{side} / etcd", ratios_of(rows, side),
                       [(key, "{:.2f}") for _, key, _ in COLUMNS])
    print("\ntests/bench/README.md says where the two sides differ.")


def etcd_version():
    return subprocess.run(["etcd", "--version"], capture_output=True, text=True,
                          check=True, timeout=10).stdout.split()[2]


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("vtchain")
    parser.add_argument("--load", required=True, help="the program etcd_load")
    parser.add_argument("--plugins",
                        help="folder of plugins with prechecked.so")
    parser.add_argument("--seconds", type=int, default=4)
    parser.add_argument("--window", type=int, default=1024,
                        help="writes in flight")
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--limit", type=float, default=12,
                        help="minutes for all; what is left out then is -")
    parser.add_argument("--json", action="store_true")
    args = parser.parse_args()
    if shutil.which("etcd") is None:
        sys.exit(MISSING)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    args.tx_bytes = 258  # corrected by the first run of ours
    args.tool = Tool(args.vtchain)
    try:
        rows = measure_all(args, Deadline(args.limit * 60))
    finally:
        args.tool.close()
    if args.json:
        print(json.dumps({
            "etcd_version": etcd_version(), "nodes": NODES,
            "payload_bytes": args.tx_bytes, "window": args.window,
            "sides": rows, "ratios": ratios_of(rows, "raft")}, indent=1))
    else:
        print_table(args, rows)
    sys.exit(0 if all(rows.values()) else 1)


if __name__ == "__main__":
    main()
