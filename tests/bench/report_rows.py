# SPDX-License-Identifier: Apache-2.0
"""Turns the raw results of report.py into rows with their targets, and a method."""
from collections.abc import Callable
from statistics import fmean
from typing import NamedTuple

from report_measure import DELAY_WINDOW, MIXED_RATE, OUTPUTS, Result

NAMES = {"ifma": "IFMA", "avx2": "AVX2", "portable": "portable",
         "universal": "Universal", "pbft": "PBFT", "raft": "Raft",
         "c": "C", "rust": "Rust", "javascript": "JavaScript", "java": "Java",
         "csharp": "C#", "go": "Go", "python": "Python",
         "sqlite": "SQLite", "postgresql": "PostgreSQL"}
MOST_IN_L = {"ifma": 1.5, "avx2": 3}
LEAST_GAIN = {"avx2": 3, "portable": 1.8}
STAGES = {"verify": "signatures", "net": "network and API", "consensus": "consensus",
          "log": "log", "execute": "execution", "state": "state store"}


class Row(NamedTuple):
    what: str
    value: float
    most: float | None = None
    least: float | None = None


class Section(NamedTuple):
    rows: list[Row]
    method: str


def mean(runs: list[Result], key: str) -> float:
    return fmean(run[key] for run in runs)


def cpu(runs: list[Result]) -> float:
    """Microseconds per final transfer, on all nodes together."""
    return mean(runs, "cpu_ms_per_1000")


def stage(runs: list[Result], name: str) -> float:
    return fmean(run["stage_ms_per_1000"][name] for run in runs)


def cost_row(runs: list[Result]) -> Row:
    path = runs[0]["path"]
    return Row(f"CPU per transfer in L, {NAMES[path]}, {runs[0]['senders']:,} senders",
               cpu(runs) / mean(runs, "library_verify_us"), most=MOST_IN_L.get(path))


def figures(runs: list[Result]) -> str:
    return f"{mean(runs, 'final_tps'):,.0f} tx/s at {cpu(runs):.0f} µs"


def profile(runs: list[Result]) -> str:
    stages = ", ".join(f"{title} {stage(runs, name):.0f}"
                       for name, title in STAGES.items())
    return (f"{figures(runs)} of CPU each ({stages}), and L was "
            f"{mean(runs, 'library_verify_us'):.0f} µs")


def p50(runs: list[Result]) -> float:
    return mean(runs, "latency_p50_ms")


def mixed(result: Result) -> Section:
    peak, steady = result["peak"], result["steady"]
    rate = f"{MIXED_RATE:,} a second"
    rows = [
        Row("mixed workload: transactions a second at the peak",
            round(mean(peak, "final_tps"))),
        Row("its CPU per transaction, µs", round(cpu(peak))),
        Row("the same over a plain transfer's", cpu(peak) / cpu(result["plain"])),
        Row(f"its CPU per transaction at {rate}, µs", round(cpu(steady))),
        Row(f"its median latency at {rate}, ms", round(p50(steady)))]
    return Section(rows, (
        "[`--workload mixed`](../tests/bench/README.md#the-mixed-workload) with "
        f"{peak[0]['accounts']:,} accounts and the token in "
        f"{NAMES[peak[0]['language']]}, for {peak[0]['seconds']} s at each rate. The "
        f"peak was {profile(peak)}. Plain transfers among 256 accounts made "
        f"{figures(result['plain'])} in between."))


def at_rate(result: Result) -> Section:
    now, release, rate = result["now"], result["release"], result["rate"]
    rows = [Row(f"CPU per transfer at {rate:,} a second over 0.2.0's",
                cpu(now) / cpu(release), most=1 / 3),
            Row("median latency meanwhile over 0.2.0's", p50(now) / p50(release),
                most=1)]
    return Section(rows, (
        f"The two take turns under `--rate {rate}`, {len(now)} x {now[0]['seconds']} s "
        f"each, and the figures are means. This tree made {profile(now)}. Release "
        f"0.2.0 made {figures(release)}. The median latencies were {p50(now):.1f} and "
        f"{p50(release):.1f} ms."))


def distance(result: Result) -> Section:
    near, far = result["near"], result["far"]
    delay = f"{far[0]['delay_ms']:g}"
    return Section(
        [Row(f"peak rate with nodes {delay} ms apart over that on loopback",
             mean(far, "final_tps") / mean(near, "final_tps"), least=0.8)],
        f"{far[0]['seconds']} s each with {DELAY_WINDOW:,} in flight. Loopback made "
        f"{figures(near)}, and [`--delay {delay}ms`]"
        f"(../tests/bench/README.md#distance-between-nodes) {figures(far)}.")


def single(result: Result) -> Section:
    now, release = result["now"], result["release"]
    new, old = mean(now, "single_ms"), mean(release, "single_ms")
    return Section(
        [Row(f"a single payment's latency in delays of {now[0]['delay_ms']:g} ms",
             mean(now, "single_delays"), most=4.2),
         Row("the same over 0.2.0's", new / old, most=1)],
        f"A payment on a chain at rest was final on all nodes after {new:.0f} ms, and "
        f"after {old:.0f} ms under release 0.2.0.")


def tokens(result: Result) -> Section:
    runs = {name: run for name, run in result["figures"].items() if run}
    lacking = [NAMES[name] for name in result["figures"] if name not in runs]
    costs = ", ".join(f"{NAMES[name]} {run['token_us']:.0f} and {run['native_us']:.0f}"
                      for name, run in runs.items())
    return Section(
        [Row(f"CPU per token transfer over a native one's, {NAMES[name]}",
             run["ratio"], most=run["target"]) for name, run in runs.items()],
        f"`{result['command']}`. The two kinds take turns, and took in µs: {costs}."
        + (f" **Not measured:** {', '.join(lacking)}." if lacking else ""))


def bids(result: Result) -> Section:
    runs = result["figures"]
    cases = {"alone": "alone in its block", "together": "among others"}
    costs = "; ".join(f"{words}, {runs[name]['bid_us']:,.0f} µs against "
                      f"{runs[name]['release_us']:,.0f}"
                      for name, words in cases.items())
    return Section(
        [Row(f"CPU per bid in the car auction over 0.2.0's, {words}",
             runs[name]["ratio"], most=runs[name]["target"])
         for name, words in cases.items()],
        f"`{result['command']}`. The two take turns, on one node each: {costs}.")


def sql(result: Result) -> Section:
    runs = {name: result["figures"][name] for name in ("sqlite", "postgresql")}
    rates = "; ".join(f"{NAMES[name]} {run['final_tps']:,.0f}, with a median lag of "
                      f"{run['lag_median_s']:.1f} s" for name, run in runs.items())
    return Section(
        [row for name, run in runs.items() for row in (
            Row(f"peak rate with the index in {NAMES[name]} over that without",
                run["ratio"], least=0.85),
            Row("the same, counting only what is indexed when the load ends",
                run["indexed_ratio"], least=0.85))],
        f"`{result['command']}`. One node writes the index with its postings. The "
        f"rates were: no index {result['figures']['none']['final_tps']:,.0f} tx/s; "
        f"{rates}.")


def start(result: Result) -> Section:
    small, *_, large = result["figures"]
    return Section(
        [Row(f"start after a clean stop, {large['accounts']:,} accounts over "
             f"{small['accounts']:,}", large["start_multiple"], most=2)],
        f"`{result['command']}`. Payments created the accounts of both nodes, whose "
        f"starts take turns. The medians were {large['start_ms']:,.0f} and "
        f"{small['start_ms']:,.0f} ms.")


def subchains(result: Result) -> Section:
    run = result["figures"]
    count = run["subchains"]
    return Section(
        [Row(f"memory for each of {count:,} idle subchains, KiB", run["kib_each"],
             most=1024),
         Row("threads that they all share", run["threads"], most=16),
         Row("their CPU time, % of a core", run["cpu_percent"], most=5)],
        f"`{result['command']}`. Each subchain has had one payment. The figures are "
        "what one node needs more than without them.")


def four(result: Result) -> Section:
    now, release, pbft = result["universal"], result["release"], result["pbft"]
    rows = [
        cost_row(now),
        Row("CPU per transfer over 0.1.0's", cpu(now) / cpu(release), most=0.5),
        Row("the same without signature checks", (cpu(now) - stage(now, "verify"))
            / (cpu(release) - stage(release, "verify")), most=0.5),
        Row("the same with them, both through JSON-RPC",
            cpu(result["json"]) / cpu(release)),
        Row(f"time of a bare signature check over 0.1.0's, {NAMES[now[0]['path']]}",
            mean(now, "bare_verify_us") / mean(release, "bare_verify_us"), most=1),
        Row("Universal's transfers per CPU second over PBFT's, 4 nodes",
            cpu(pbft) / cpu(now), least=1.3),
        *(Row(f"bytes sent over (n - 1) times the transfer, {NAMES[name]}",
              mean(runs, "wire_bytes_per_tx") / ((runs[0]["nodes"] - 1)
                                                 * runs[0]["tx_bytes"]), most=1.25)
          for name in ("universal", "pbft", "raft") for runs in [result[name]])]
    return Section(rows, (
        f"Release 0.1.0, Universal and PBFT take turns, "
        f"{len(now)} x {now[0]['seconds']} s "
        f"each, and the figures are means. Universal made {profile(now)}. "
        "Release 0.1.0 made "
        f"{figures(release)}, Universal through JSON-RPC {figures(result['json'])}, "
        f"PBFT {figures(pbft)} and Raft {figures(result['raft'])}. The bare check is "
        "of 4,096 of the transfers at once."))


def avx2(run: Result) -> Section:
    return Section([cost_row([run])], (
        f"{run['seconds']} s with `VT_SCHNORR_IMPL=avx2` gave {profile([run])}."))


def senders(result: Result) -> Section:
    now, release = result["now"], result["release"]
    rows = [cost_row(now),
            Row(f"CPU per transfer at the peak over 0.2.0's, {now[0]['senders']:,} "
                "senders", cpu(now) / cpu(release), most=0.75)]
    return Section(rows, (
        f"`--accounts {now[0]['accounts']}` runs until each sender has had a turn. "
        f"{now[0]['final']:,} transfers gave {profile(now)}. Just before, release "
        f"0.2.0 made {figures(release)}."))


def sixteen(result: Result) -> Section:
    universal, pbft = [result["universal"]], [result["pbft"]]
    return Section(
        [Row("Universal's transfers per CPU second over PBFT's, 16 nodes",
             cpu(pbft) / cpu(universal), least=2)],
        f"{pbft[0]['seconds']} s each with `--nodes 16`. Universal made "
        f"{figures(universal)}, and PBFT {figures(pbft)}.")


def signatures(result: Result) -> Section:
    rows = [Row("speed over libsecp256k1's for 1,024 signatures with distinct keys, "
                + NAMES[path], gain, least=LEAST_GAIN.get(path))
            for path, gain in result["gains"].items()]
    rows.append(Row("time with a bad signature in each batch over that without batch "
                    "verification, worst path", result["salted"], most=1.3))
    return Section(rows, f"`make bench-signatures BENCH_ARGS={result['rounds']}`, "
                         "on one core; the median of the rounds.")


def latency(result: Result) -> Section:
    return Section([], (
        f"Each point of the plot is a new network under `--rate` for "
        f"{result['universal'][0]['seconds']} s. The time is from a transfer's "
        "submission until all four nodes report it final."))


def etcd(result: Result) -> Section:
    raft, theirs = result["sides"]["raft"], result["sides"]["etcd"]
    return Section(
        [Row("Raft's signed transfers a second over etcd's writes",
             result["ratios"]["tps"], least=2),
         Row("Raft's median latency with one in flight over etcd's",
             result["ratios"]["lone_p50_ms"], most=1.2)],
        f"`make bench-etcd BENCH_ARGS='{' '.join(result['options'])}'`: "
        f"{result['nodes']} durable nodes each, and etcd {result['etcd_version']} "
        f"through gRPC. With {result['window']:,} in flight, Raft made "
        f"{raft['tps']:,.0f} a second and etcd {theirs['tps']:,.0f}. A single one took "
        f"{raft['lone_p50_ms']:.2f} and {theirs['lone_p50_ms']:.2f} ms. "
        "[The comparison](../tests/bench/README.md#the-comparison-with-etcd) lists "
        "what differs.")


def parallel(result: Result) -> Section:
    one, two = (result[key]["calls_per_second"] for key in ("one_core", "two_cores"))
    return Section(
        [Row("contract calls without conflicts on two cores over one",
             result["ratio"], least=1.6)],
        f"`make bench-parallel`: one node runs {result['calls']} compute-heavy calls, "
        f"{one:,.0f} a second on one core and {two:,.0f} on two. Its "
        f"{result['blocks_replayed']} blocks gave the same roots when they were "
        "replayed in order.")


def overload(run: Result) -> Section:
    peak = run["peak_tps"]
    rows = [
        Row(f"offered rate over the peak, for {run['seconds']} s",
            round(run["offered_tps"] / peak, 2), least=2),
        Row("final rate meanwhile over the peak", run["final_tps"] / peak, least=0.9),
        Row("most memory of a node over that in the first third of the time",
            run["memory_kib_max"] / run["memory_kib_settled"], most=1.1),
        Row("transfers that never became final", run["lost"], most=0)]
    return Section(rows, (
        f"[`--overload`](overload.md#measuring-real-nodes) found a peak of {peak:,.0f} "
        f"tx/s in {run['peak_seconds']} s. A refused transfer is offered again, and "
        f"counts each time. The nodes refused {run['refused']:,} offers"
        + (f" with `{run['refusal']}`" if run["refused"] else "")
        + f". A node had at most {run['memory_kib_max'] / 1024:.0f} MiB, without the "
        "files that it maps."))


# The parts of the table of targets, in the order of measurement.
ROWS: dict[str, Callable[[Result], Section]] = {
    "mixed": mixed, "rate100": at_rate, "rate1000": at_rate,
    **{part.__name__: part
       for part in (distance, single, four, avx2, senders, sixteen, signatures, latency,
                    etcd, parallel, overload, tokens, bids, sql, start, subchains)}}
# The parts that fill a block of their own with their command's table or output.
TABLES = ("scale", "journal", "restore", "simulated", *OUTPUTS)
