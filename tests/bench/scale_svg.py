# SPDX-License-Identifier: Apache-2.0
"""The figures of scale.py as one picture, by the number of accounts."""
import math

from engines_svg import PALE, text
from shards_svg import COLOURS, line

WIDTH, HEIGHT, TOP = 920, 300, 50
PANEL_W, PANEL_H = 220, 190
PANELS = (("memory_mib", "peak memory, MiB", "{:.0f}"),
          ("start_multiple", "start, as a multiple", "{:.2f}"),
          ("cpu_multiple", "CPU per payment, as a multiple", "{:.2f}"))


def panel(left: int, key: str, title: str, label: str, rows: list[dict]) -> list[str]:
    """The accounts lie on a logarithmic axis, and the other begins at zero."""
    high = 1.15 * max(r[key] for r in rows)
    low = math.log10(rows[0]["accounts"])
    span = math.log10(rows[-1]["accounts"]) - low or 1
    bottom = TOP + PANEL_H
    points = [(left + PANEL_W * (math.log10(r["accounts"]) - low) / span,
               bottom - PANEL_H * r[key] / high) for r in rows]
    out = [text(left - 20, 28, title, 15, weight="bold"),
           f'<line x1="{left}" y1="{bottom}" x2="{left + PANEL_W}" '
           f'y2="{bottom}" stroke="{PALE}"/>',
           text(left + PANEL_W / 2, bottom + 40, "accounts", 12, "middle", PALE),
           line(points, COLOURS[0])]
    for row, (x, y) in zip(rows, points):
        out.append(text(x, y - 9, label.format(row[key]), 12, "middle"))
        out.append(text(x, bottom + 18, f"{row['accounts']:,}", 11, "middle",
                        PALE))
    return out


def write(path: str, rows: list[dict]) -> None:
    parts = [part for i, (key, title, label) in enumerate(PANELS)
             for part in panel(45 + 305 * i, key, title, label, rows)]
    with open(path, "w", encoding="utf-8") as f:
        f.write(f'<svg xmlns="http://www.w3.org/2000/svg" '
                f'viewBox="0 0 {WIDTH} {HEIGHT}" font-family="sans-serif">'
                '<rect width="100%" height="100%" fill="white"/>'
                + "\n".join(parts) + "</svg>\n")
