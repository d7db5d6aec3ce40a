#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""What the honest members of Universal get done beside one that lies.

liar.py [--seconds N] [--turns N] SOURCE VTCHAIN

All four nodes run the same bent engine (tests/system/liar.c); only the fourth one
lies, and only when it is told to. Clients use the first three. By turns it is
honest and lies, so both see the same machine.
"""
import argparse
import glob
import json
import os
import shutil
import statistics
import subprocess
import tempfile


def bend(source, folder):
    """The engine with the lies around it, as a plugin in folder."""
    engines = os.path.join(folder, "source")
    shutil.copytree(os.path.join(source, "plugins/consensus"), engines)
    main = os.path.join(engines, "universal/universal.c")
    with open(main, encoding="utf-8") as f:
        text = f.read()
    os.chmod(main, 0o644)
    with open(main, "w", encoding="utf-8") as f:
        f.write(text.replace(
            "static const struct vt_iface ifaces",
            '#include "liar.c"\nstatic const struct vt_iface ifaces', 1).replace(
            "{VT_IF_CONSENSUS, &engine_table}", "{VT_IF_CONSENSUS, &liar_table}"))
    plugin = os.path.join(folder, "universal.so")
    subprocess.run(
        [os.environ.get("CC", "cc"), "-std=c11", "-O2", "-shared", "-fPIC",
         "-DLIAR_UNIVERSAL", "-fvisibility=hidden", "-Wl,-z,now,-z,nodelete",
         "-I" + os.path.join(source, "abi"), "-I" + engines,
         "-I" + os.path.join(engines, "universal"),
         "-I" + os.path.join(source, "tests/system"), "-o", plugin]
        + glob.glob(engines + "/universal/*.c")
        + glob.glob(engines + "/common/bft/*.c"), check=True)
    os.chmod(plugin, 0o755)


def run(vtchain, folder, lies, seconds):
    with open(os.path.join(folder, "lies"), "w", encoding="utf-8") as f:
        f.write(lies)
    answer = subprocess.run(
        [vtchain, "bench", "--consensus", "universal", "--clients", "3",
         "--seconds", str(seconds), "--plugins", folder, "--json"],
        env=dict(os.environ, VT_TEST_LIES=os.path.join(folder, "lies")),
        stdout=subprocess.PIPE, check=True, timeout=seconds + 150)
    row = json.loads(answer.stdout)
    return row["final_tps"], row["latency_p50_ms"]


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--seconds", type=int, default=10)
    parser.add_argument("--turns", type=int, default=5)
    parser.add_argument("source")
    parser.add_argument("vtchain")
    args = parser.parse_args()
    rows = {"": [], "ew": []}
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)
        plugins = os.path.join(os.path.dirname(args.vtchain), "plugins-built")
        for plugin in glob.glob(plugins + "/*.so"):
            shutil.copy(plugin, folder)
        bend(args.source, folder)
        for _ in range(args.turns):
            for lies, row in rows.items():
                row.append(run(args.vtchain, folder, lies, args.seconds))
    print("| the fourth validator | final tx/s | p50 ms |\n|---|---|---|")
    medians = {lies: [statistics.median(column) for column in zip(*row)]
               for lies, row in rows.items()}
    for lies, what in (("", "is honest"), ("ew", "equivocates")):
        print(f"| {what} | {medians[lies][0]:,.0f} | {medians[lies][1]:.0f} |")
    share = medians["ew"][0] / medians[""][0]
    print(f"The other validators keep {share:.0%} of their throughput.")


main()
