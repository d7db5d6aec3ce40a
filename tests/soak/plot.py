# SPDX-License-Identifier: Apache-2.0
"""Draws the samples as three panels, above a strip that marks the faults."""
import itertools
from collections.abc import Iterator

from engines_svg import BLUE, ORANGE, PALE, text
from faults import Fault
from resources import Sample

WIDTH, LEFT, RIGHT = 980, 120, 30
TOP, PANEL, GAP, ROW = 78, 150, 44, 13
POINTS_MAX = 600
COLOURS = (BLUE, ORANGE, "#009e73", "#cc79a7", "#222")
PANELS = {"memory": "Anonymous memory, MiB", "descriptors": "Open descriptors",
          "disk": "Disk, MiB"}


def _ticks(most: float, count: int) -> range:
    """Returns at most `count` round steps from 0 that cover `most`."""
    step = next(factor * 10**power for power in range(9) for factor in (1, 2, 5)
                if factor * 10**power * count >= most)
    return range(0, (int(most // step) + 1) * step + 1, step)


def _x(time: float, end: float) -> float:
    return LEFT + (WIDTH - LEFT - RIGHT) * time / end


def _panel(samples: list[Sample], measure: str, colours: dict[str, str],
           top: int) -> Iterator[str]:
    """Each process has its own line, so a gap is a restart."""
    ticks, end = _ticks(max(getattr(s, measure) for s in samples), 4), samples[-1].time

    def y_of(value: float) -> float:
        return top + PANEL * (1 - value / ticks[-1])

    yield text(LEFT, top - 8, PANELS[measure], 13, weight="bold")
    for tick in ticks:
        yield f'<path d="M{LEFT} {y_of(tick):.0f}H{WIDTH - RIGHT}" stroke="#ddd"/>'
        yield text(LEFT - 6, y_of(tick) + 4, tick, 11, "end", PALE)
    for host, colour in colours.items():
        own = [sample for sample in samples if sample.host == host]
        for _, life in itertools.groupby(own[::len(own) // POINTS_MAX + 1],
                                         lambda sample: sample.pid):
            line = " ".join(f"{_x(s.time, end):.1f},{y_of(getattr(s, measure)):.1f}"
                            for s in life)
            yield (f'<polyline points="{line}" fill="none" stroke="{colour}" '
                   'stroke-width="1.3"/>')


def plot(title: str, labels: dict[str, str], samples: list[Sample],
         faults: list[Fault]) -> str:
    """`labels` has the legend's words for each host."""
    colours, end = dict(zip(labels, COLOURS)), samples[-1].time
    parts = [text(LEFT, 22, title, 15, weight="bold")]
    for i, (host, colour) in enumerate(colours.items()):
        parts.append(text(LEFT + 168 * i, 42, labels[host], 12, fill=colour))
    y = TOP
    for measure in PANELS:
        parts += _panel(samples, measure, colours, y)
        y += PANEL + GAP
    parts.append(text(LEFT, y - 8, "Faults, until the network has healed", 13,
                      weight="bold"))
    for kind in sorted({fault.kind for fault in faults}):
        parts.append(text(LEFT - 6, y + 9, kind, 11, "end", PALE))
        for fault in (fault for fault in faults if fault.kind == kind):
            left, right = _x(fault.began, end), _x(fault.healed, end)
            parts.append(f'<rect x="{left:.1f}" y="{y}" height="{ROW - 3}" '
                         f'width="{max(1, right - left):.1f}" fill="{PALE}"/>')
        y += ROW
    parts += [text(_x(60 * minute, end), y + 16, f"{minute} min", 11, "middle", PALE)
              for minute in _ticks(end / 60, 12) if 60 * minute <= end]
    return (f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" '
            f'height="{y + 30}" font-family="sans-serif">\n'
            '<rect width="100%" height="100%" fill="white"/>\n'
            + "\n".join(parts) + "\n</svg>\n")
