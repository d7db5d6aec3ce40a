# SPDX-License-Identifier: Apache-2.0
"""The plot of report.py: latency, on a logarithmic axis, against offered load."""
import math

from engines_svg import BLUE, ORANGE, PALE, text
from report_measure import Result
from report_rows import NAMES

WIDTH, HEIGHT, MARGIN = 640, 340, 56
TICKS_MAX = 8
DASHES = {"latency_p50_ms": "none", "latency_p99_ms": "5"}


def until_saturated(curve: list[Result]) -> list[Result]:
    """Beyond its capacity a network holds back the offers, so the points coincide."""
    for i in range(1, len(curve)):
        if curve[i]["offered_tps"] < 1.1 * curve[i - 1]["offered_tps"]:
            return curve[:i]
    return curve


def plot(curves: dict[str, list[Result]]) -> str:
    runs = [run for curve in curves.values() for run in curve]
    most = max(run["offered_tps"] for run in runs)
    step = next(factor * 10**power for power in range(9) for factor in (1, 2, 5)
                if factor * 10**power * TICKS_MAX >= most)
    ticks = math.ceil(most / step)
    decades = math.ceil(math.log10(max(10, *(run["latency_p99_ms"] for run in runs))))

    def x_of(rate: float) -> float:
        return MARGIN + (WIDTH - 2 * MARGIN) * rate / (ticks * step)

    def y_of(ms: float) -> float:
        share = math.log10(max(ms, 1)) / decades
        return HEIGHT - MARGIN - (HEIGHT - 2 * MARGIN) * share

    parts = [text(16, 26, "Time to finality in ms: median, and p99 dashed", 15),
             text(WIDTH / 2, HEIGHT - 12, "offered transfers a second", 13, "middle")]
    for ms in (10**power for power in range(decades + 1)):
        parts.append(f'<path d="M{MARGIN} {y_of(ms):.0f}H{WIDTH - MARGIN}" '
                     'stroke="#ddd"/>')
        parts.append(text(MARGIN - 6, y_of(ms) + 4, f"{ms:,}", 12, "end", PALE))
    for rate in range(0, ticks * step + 1, step):
        parts.append(text(x_of(rate), HEIGHT - 38, f"{rate:,}", 12, "middle", PALE))
    for i, (engine, colour) in enumerate(zip(curves, (BLUE, ORANGE))):
        parts.append(text(WIDTH - MARGIN - 120 + 85 * i, 26, NAMES[engine], 13,
                          fill=colour))
        for key, dashes in DASHES.items():
            points = [(round(x_of(run["offered_tps"])), round(y_of(run[key])))
                      for run in until_saturated(curves[engine])]
            line = " ".join(f"{x},{y}" for x, y in points)
            parts.append(f'<polyline points="{line}" fill="none" stroke="{colour}" '
                         f'stroke-width="2" stroke-dasharray="{dashes}"/>')
            parts += [f'<circle cx="{x}" cy="{y}" r="3" fill="{colour}"/>'
                      for x, y in points]
    return (f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" '
            f'height="{HEIGHT}" font-family="sans-serif">\n'
            '<rect width="100%" height="100%" fill="white"/>\n'
            + "\n".join(parts) + "\n</svg>\n")
