# SPDX-License-Identifier: Apache-2.0
"""Writes the manual as Markdown to OUTPUT/manual, and as a site to OUTPUT/site."""

import argparse
import sys
from pathlib import Path

from manual import Files, collect


def write(folder: Path, files: Files) -> None:
    for path, content in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--site-optional", action="store_true")
    parser.add_argument("version")
    parser.add_argument("tree", type=Path, help="the top of the source tree")
    parser.add_argument("output", type=Path)
    parser.add_argument("references", nargs="*", type=Path, help="generated pages")
    args = parser.parse_args()

    files = collect(args.tree)
    # The rules that generate the references also install them as Markdown.
    write(args.output / "manual", files)
    try:
        from render import render
    except ModuleNotFoundError as error:
        print(
            f"The manual's site is left out: {error}. Install python3-markdown-it, "
            "python3-pygments and python3-jinja2.",
            file=sys.stderr,
        )
        return 0 if args.site_optional else 1
    for path in args.references:
        name = f"{path.parent.name}.md" if path.name == "reference.md" else path.name
        # As in make, a file that was not built comes from the tarball.
        found = path if path.exists() else args.tree / path
        files[f"reference/{name}"] = found.read_bytes()
    write(args.output / "site", render(files, args.version))
    return 0


if __name__ == "__main__":
    sys.exit(main())
