# SPDX-License-Identifier: Apache-2.0
"""Collects the manual's files from the source tree, with links that work outside it.

The pages of docs/ go to the top of the manual. Every other file keeps its path
below source/.
"""

import posixpath
import re
import sys
from pathlib import Path

# The content of each file, by its path in the manual.
Files = dict[str, bytes]

COMPONENTS = ("abi", "configs", "core", "packaging", "plugins", "tests")
# The depth is bounded, because a build inside the tree has READMEs further down.
# A release also has PREBUILT.md at its top, which is no part of the manual.
TOP_PAGES = ["README*.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"]
PAGES = [*TOP_PAGES, "docs/*.md", "docs/zh/*.md"] + [
    f"{folder}/{'*/' * depth}README.md" for folder in COMPONENTS for depth in range(3)
]
# Code is matched too, so that text in it is not taken for a link.
CODE_OR_LINK = re.compile(
    r"^ *```(?s:.*?)^ *```|(?<=\n\n)(?: {4}.*\n)+|`[^`]*`"
    r"|\[(?P<text>(?:`[^`]*`|[^][`])*)\]"
    r"\((?![a-z]+:)(?P<path>[^\s)#]+)(?P<fragment>#[^\s)]*)?\)",
    re.MULTILINE,
)


def resolve(page: str, link: str) -> str:
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), link))


def relative(page: str, target: str) -> str:
    return posixpath.relpath(f"/{target}", posixpath.dirname(f"/{page}"))


def manual_path(path: str) -> str:
    return path.removeprefix("docs/") if path.startswith("docs/") else f"source/{path}"


def relink(tree: Path, page: str) -> tuple[str, list[str]]:
    """Returns the page's text for the manual, and the files that it links to."""
    targets = []

    def replace(match: re.Match[str]) -> str:
        if not match["path"]:
            return match[0]
        target = resolve(page, match["path"])
        if (tree / target).is_dir():
            target = posixpath.normpath(f"{target}/README.md")
        # This is no error, because a plugin's or module's folder may be deleted.
        if target.startswith(("../", "/")) or not (tree / target).is_file():
            print(f"{page}: the tree has no {target}; link removed", file=sys.stderr)
            return match["text"]
        targets.append(target)
        link = relative(manual_path(page), manual_path(target))
        return f"[{match['text']}]({link}{match['fragment'] or ''})"

    return CODE_OR_LINK.sub(replace, (tree / page).read_text("utf-8")), targets


def collect(tree: Path) -> Files:
    """Returns all pages, and every file that they link to."""
    files: Files = {}
    pending = [str(path.relative_to(tree)) for p in PAGES for path in tree.glob(p)]
    while pending:
        path = pending.pop()
        if manual_path(path) in files:
            continue
        if path.endswith(".md"):
            text, targets = relink(tree, path)
            files[manual_path(path)] = text.encode()
            pending += targets
        else:
            files[manual_path(path)] = (tree / path).read_bytes()
    return files
