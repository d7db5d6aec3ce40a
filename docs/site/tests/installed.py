# SPDX-License-Identifier: Apache-2.0
"""Tests the manual in the folder $DOCDIR, and the generator on a small tree."""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt

TREE = Path(__file__).resolve().parents[3]
MANUAL = Path(os.environ["DOCDIR"]).resolve() / "manual"
SITE = MANUAL.with_name("site")


def links(html: str) -> set[str]:
    found = re.findall(r'<[^>]* (?:href|src)="([^"]*)"', html)
    return {link for link in found if not urlsplit(link).scheme}


def follow(page: Path, link: str) -> Path:
    return Path(os.path.normpath(page.parent / (urlsplit(link).path or page.name)))


class Installed(unittest.TestCase):
    def test_every_page_is_in_the_index_and_installed(self) -> None:
        index = (MANUAL / "README.md").read_text()
        pages = [path.name for path in TREE.glob("docs/[a-z]*.md")]
        for guide in TREE.glob("abi/c*/*/README.md"):
            pages.append(f"source/{guide.relative_to(TREE)}")
        self.assertIn("source/abi/client/go/README.md", pages)
        self.assertEqual([page for page in pages if f"]({page})" not in index], [])

    def test_markdown_links_lead_to_files(self) -> None:
        parser = MarkdownIt("commonmark", {"html": False}).enable("table")
        targets = [
            (page, follow(page, link))
            for page in MANUAL.rglob("*.md")
            for link in links(parser.render(page.read_text()))
        ]
        self.assertGreater(len(targets), 400)
        self.assertEqual([pair for pair in targets if not pair[1].is_file()], [])

    def test_site_links_lead_to_headings_and_reach_every_page(self) -> None:
        pages = {page: page.read_text() for page in SITE.rglob("*.html")}
        dead, reached = [], set()
        for page, html in pages.items():
            self.assertNotRegex(html, r'<(script|link|img)[^>]*="(\w+:)?//')
            for link in links(html):
                target, anchor = follow(page, link), unquote(urlsplit(link).fragment)
                if target != page:
                    reached.add(target)
                if not target.is_file() or (
                    anchor and f' id="{anchor}"' not in pages[target]
                ):
                    dead.append((page, link))
        self.assertEqual(dead, [])
        self.assertEqual(pages.keys() - reached, set())
        for name in ("cli", "ini", "api", "bank"):
            self.assertIn(SITE / f"reference/{name}.html", reached)


class Generator(unittest.TestCase):
    CODE = "`a[0](x)`\n\n```c\nb[1](y)\n```\n\n    c[2](z)\n"

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.tree = Path(folder.name)
        for path, text in {
            "docs/README.md": "# Index\n[`[a]`\nb](../abi#top) [gone](gone.md)\n",
            "abi/README.md": f"# Top\n[back](../docs/README.md) {self.CODE}",
        }.items():
            (self.tree / path).parent.mkdir()
            (self.tree / path).write_text(text)

    def build(
        self, output: str, *options: str, packages: bool = True
    ) -> subprocess.CompletedProcess[str]:
        command = [sys.executable, "-B" if packages else "-BS"]
        command += [str(TREE / "docs/site/build.py"), *options, "1", ".", output]
        return subprocess.run(command, cwd=self.tree, capture_output=True, text=True)

    def test_links_move_and_code_stays(self) -> None:
        self.assertIn("the tree has no docs/gone.md", self.build("out").stderr)
        self.assertEqual(
            (self.tree / "out/manual/README.md").read_text(),
            "# Index\n[`[a]`\nb](source/abi/README.md#top) gone\n",
        )
        self.assertEqual(
            (self.tree / "out/manual/source/abi/README.md").read_text(),
            f"# Top\n[back](../../README.md) {self.CODE}",
        )

    def test_two_builds_have_the_same_bytes(self) -> None:
        for output in ("one", "other/two"):
            self.build(output).check_returncode()
        subprocess.run(["diff", "-r", "one", "other/two"], cwd=self.tree, check=True)

    def test_missing_packages_are_named(self) -> None:
        result = self.build("out", "--site-optional", packages=False)
        self.assertEqual(result.returncode, 0)
        self.assertIn("Install python3-markdown-it", result.stderr)
        self.assertTrue((self.tree / "out/manual/README.md").is_file())
        self.assertEqual(self.build("out", packages=False).returncode, 1)


if __name__ == "__main__":
    unittest.main()
