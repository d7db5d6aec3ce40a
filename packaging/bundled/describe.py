#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints what components.yaml says, in the forms that releases and packages need."""

import argparse
import hashlib
import json
import re
import sys
import textwrap
from dataclasses import dataclass, field
from pathlib import Path

import yaml

HERE = Path(__file__).resolve().parent
TOP = HERE.parent.parent
OUR_LICENSE = "Apache-2.0"
# Debian refers to its own copies of these texts.
DEBIAN_COMMON = ("Apache-2.0", "MPL-2.0")


@dataclass
class Component:
    name: str
    files: list[str]
    holders: list[str]
    licenses: list[str]
    packages: list[str]
    origin: str
    npm: str = ""
    rebuild: list[str] = field(default_factory=list)

    def npm_packages(self) -> list[tuple[str, str]]:
        """The name and license of each npm package in the bundles."""
        if not self.npm:
            return []
        return [
            (path.rpartition("node_modules/")[2], entry.get("license", "none"))
            for path, entry in json.loads(read(TOP / self.npm))["packages"].items()
            if path
            and not (entry.get("dev") or entry.get("devOptional"))
            and not re.search("node_modules/@?esbuild", path)
        ]

    def all_licenses(self) -> list[str]:
        names = self.licenses + sorted(name for _, name in self.npm_packages())
        for name in names:
            if not text_file(name).is_file():
                sys.exit(
                    f"{self.name}: the license '{name}' has no text. If releases may"
                    f" contain such code, add {text_file(name)}."
                )
        return list(dict.fromkeys(names))

    def all_holders(self) -> list[str]:
        """Adds the notices of the npm packages, which only built pages have."""
        if not self.npm:
            return self.holders
        notices = TOP / self.files[0] / "LICENSES.txt"
        parts = re.split(r"^==== (.+) ====$", read(notices), flags=re.M)
        holders = []
        for package in sorted({name for name, _ in self.npm_packages()}):
            text = "".join(t for n, t in zip(parts[1::2], parts[2::2]) if n == package)
            found = re.findall(r"^ *Copyright (?:\([cC]\) |© )?(.*\S)", text, re.M)
            if not found:
                sys.exit(f"{notices} has no copyright notice of {package}.")
            holders += [f"{holder} ({package})" for holder in found]
        return list(dict.fromkeys(self.holders + holders))


def read(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8")
    except OSError as error:
        sys.exit(f"{path}: {error.strerror}. Unpack both archives of the release.")


def text_file(license: str) -> Path:
    if license == OUR_LICENSE:
        return TOP / "COPYING"
    return HERE / "licenses" / f"{license.split(' WITH ')[-1]}.txt"


def licenses_of(components: list[Component]) -> list[str]:
    names = {name for component in components for name in component.all_licenses()}
    return [OUR_LICENSE, *sorted(names - {OUR_LICENSE})]


def debian_name(license: str) -> str:
    if license == "MIT":
        return "Expat"
    return re.sub(r" WITH (.*)-exception", r" with \1 exception", license)


def debian_text(license: str) -> str:
    base = license.split(" WITH ")[0]
    parts = []
    if base in DEBIAN_COMMON:
        parts.append(
            "On Debian systems, the text of this license is in\n"
            f"/usr/share/common-licenses/{base}."
        )
    if license not in DEBIAN_COMMON:
        parts.append(read(text_file(license)))
    return "\n".join(f" {line or '.'}" for line in "\n\n".join(parts).splitlines())


def debian_copyright(components: list[Component]) -> str:
    stanzas = [
        "Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/\n"
        "Upstream-Name: vtchain\n"
        "Comment: packaging/bundled/describe.py generates this file.",
        f"Files: *\nCopyright: 2026 The VTChain authors\nLicense: {OUR_LICENSE}",
    ]
    for component in components:
        files = [f"{f}/*" if (TOP / f).is_dir() else f for f in component.files]
        fields = {
            "Files": files,
            "Copyright": component.all_holders(),
            "License": [" and ".join(map(debian_name, component.all_licenses()))],
            "Comment": wrap(f"{component.name}. {component.origin}"),
        }
        stanzas.append("\n".join(f"{k}: " + "\n ".join(v) for k, v in fields.items()))
    for name in licenses_of(components):
        stanzas.append(f"License: {debian_name(name)}\n{debian_text(name)}")
    return "\n\n".join(stanzas)


def rpm_license(components: list[Component], package: str) -> str:
    contained = [c for c in components if package in c.packages]
    always = licenses_of([c for c in contained if not c.rebuild])
    more = "".join(f" AND {n}" for n in licenses_of(contained) if n not in always)
    return " AND ".join(always) + (f"%{{?with_prebuilt:{more}}}" if more else "")


def rpm_spec(components: list[Component], spec: str) -> str:
    """Gives each package of the spec file its License tag, after its Summary."""
    package = "vtchain"
    lines = []
    for line in spec.splitlines():
        if match := re.fullmatch(r"%package (-n )?(\S+)", line):
            package = match[2] if match[1] else f"vtchain-{match[2]}"
        if not line.startswith("License:"):
            lines.append(line)
        if line.startswith("Summary:"):
            lines.append(f"License:        {rpm_license(components, package)}")
    return "\n".join(lines)


def wrap(text: str) -> list[str]:
    return textwrap.wrap(text, 70, break_long_words=False, break_on_hyphens=False)


def file_line(name: str) -> str:
    if (TOP / name).is_dir():
        return f"- `{name}`"
    digest = hashlib.sha256((TOP / name).read_bytes()).hexdigest()
    return f"- `{name}`, SHA-256 {digest}"


def notices(components: list[Component]) -> str:
    blocks = []
    for component in components:
        blocks += [
            f"## {component.name}",
            "\n".join(map(file_line, component.files)),
            "\n".join(wrap(component.origin)),
            f"License: {' AND '.join(component.all_licenses())}",
            "\n".join(f"    Copyright {name}" for name in component.all_holders()),
        ]
        if component.rebuild:
            commands = "\n".join(component.rebuild)
            blocks += ["To make it again:", f"```sh\n{commands}\n```"]
    for name in licenses_of(components):
        blocks += [f"## {name}", f"```\n{read(text_file(name))}```"]
    return "\n\n".join(blocks)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "form",
        choices=["paths", "prebuilt", "notices", "copyright", "spec"],
        help="the paths in the prebuilt archive, its PREBUILT.md, the notices of the"
        " RPMs, debian/copyright, or the spec file on standard input with License tags",
    )
    parser.add_argument(
        "--source",
        action="store_true",
        help="ignore the prebuilt archive, even if it is unpacked here",
    )
    args = parser.parse_args()
    table = yaml.safe_load(read(HERE / "components.yaml"))
    components = [Component(name, **entry) for name, entry in table.items()]
    prebuilt = [c for c in components if c.rebuild]
    present = [c for c in components if not c.rebuild]
    if (TOP / "PREBUILT.md").exists() and not args.source:
        present = components

    match args.form:
        case "paths":
            text = "\n".join(["PREBUILT.md", *(f for c in prebuilt for f in c.files)])
        case "prebuilt":
            text = (
                "# The prebuilt files of VTChain\n\n"
                "Unpack this archive over the source of the same release, before"
                f" `configure`.\n\n{notices(prebuilt)}"
            )
        case "notices":
            text = f"# The components of VTChain\n\n{notices(present)}"
        case "copyright":
            text = debian_copyright(present)
        case _:
            text = rpm_spec(components, sys.stdin.read())
    sys.stdout.buffer.write(f"{text}\n".encode())


if __name__ == "__main__":
    main()
