# SPDX-License-Identifier: Apache-2.0
"""Renders the manual as a site that works without a server.

The pages are also read in the repository, so they are parsed as CommonMark with
tables, and headings get the anchors that GitHub gives them.
"""

import json
import posixpath
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from itertools import pairwise
from pathlib import Path
from urllib.parse import urlsplit

import jinja2
import pygments
from markdown_it import MarkdownIt
from markdown_it.token import Token
from pygments.formatters.html import HtmlFormatter
from pygments.lexers import get_lexer_by_name
from pygments.util import ClassNotFound

from manual import Files, relative, resolve

HERE = Path(__file__).parent
INDEXES = {"en": "README.md", "zh": "zh/README.md"}
# A browser shows these itself. It would download other files, so they become pages.
VERBATIM = (".png", ".svg", ".json")

# For each group, the title of each page by its URL.
Navigation = dict[str, dict[str, str]]


@dataclass
class Section:
    level: int
    heading: str
    anchor: str
    text: str = ""


def highlight(code: str, language: str, _attributes: str) -> str:
    try:
        lexer = get_lexer_by_name(language or "text")
    except ClassNotFound:
        return ""
    return str(pygments.highlight(code, lexer, HtmlFormatter(nowrap=True)))


MARKDOWN = MarkdownIt("commonmark", {"html": False, "highlight": highlight})
MARKDOWN.enable("table")


def url_of(path: str) -> str:
    if path.endswith(VERBATIM):
        return path
    return re.sub(r"\bREADME$", "index", path.removesuffix(".md")) + ".html"


def plain_text(token: Token) -> str:
    if token.children:
        return "".join(map(plain_text, token.children))
    return " " if token.type == "softbreak" else token.content


class Page:
    def __init__(self, path: str, text: str) -> None:
        self.path = path
        self.url = url_of(path)
        self.language = "zh" if re.search(r"^zh/|\.zh\.md$", path) else "en"
        if not path.endswith(".md"):
            language = Path(path).suffix[1:]
            text = f"# `{Path(path).name}`\n\n~~~~~~{language}\n{text}"
        self.tokens = MARKDOWN.parse(re.sub(r"(?m)^<!--.*-->$", "", text))
        self.sections = self.anchor_sections()
        self.title = self.sections[0].heading if self.sections else path

    def anchor_sections(self) -> list[Section]:
        """Gives each heading an anchor, and returns the text under each."""
        sections = []
        seen: Counter[str] = Counter()
        for previous, token in pairwise(self.tokens):
            text = plain_text(token)
            if previous.type == "heading_open":
                slug = re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-")
                anchor = f"{slug}-{seen[slug]}" if seen[slug] else slug
                seen[slug] += 1
                previous.attrSet("id", anchor)
                sections.append(Section(int(previous.tag[1]), text, anchor))
            elif sections and text:
                sections[-1].text += " ".join(text.split()) + " "
        return sections

    def link(self, token: Token, files: Files) -> Iterator[Token]:
        """Yields the inline token, with its link pointing into the site."""
        if token.type == "link_open":
            link = urlsplit(str(token.attrs["href"]))
            if link.path and not link.scheme:
                token.attrSet("href", link._replace(path=url_of(link.path)).geturl())
        # The sources cannot link to a generated page, so they give its name.
        name = token.content if token.type == "code_inline" else ""
        if name.startswith("reference/") and name in files:
            href = relative(self.url, url_of(name))
            yield Token("link_open", "a", 1, attrs={"href": href})
            yield token
            yield Token("link_close", "a", -1)
        else:
            yield token

    def convert_links(self, files: Files) -> None:
        for block in self.tokens:
            if block.children:
                block.children = [
                    new for old in block.children for new in self.link(old, files)
                ]

    def html(self) -> str:
        html = str(MARKDOWN.renderer.render(self.tokens, MARKDOWN.options, {}))
        # Wide tables and code scroll, which must be possible with a keyboard.
        return re.sub("<(table|pre)>", r'<\1 tabindex="0">', html)


def navigation(index: Page, references: list[Page]) -> Navigation:
    """Groups the links that begin the index's table cells by their headings."""
    groups: Navigation = {}
    group: dict[str, str] = {}
    for previous, token in pairwise(index.tokens):
        if previous.type == "heading_open" and previous.tag == "h2":
            group = groups[plain_text(token)] = {}
        elif previous.type == "td_open" and token.content.startswith("["):
            link = next(t for t in token.children or [] if t.type == "link_open")
            group[resolve(index.url, str(link.attrs["href"]))] = plain_text(token)
    for page in sorted(references, key=lambda page: page.title):
        group[page.url] = page.title
    return groups


def list_of_guides(files: Files) -> Page:
    """Returns a page that links to every README, including those that no other does."""
    lines = ["# Guides to all SDKs, plugins and components"]
    heading = ""
    for folder in sorted(
        posixpath.dirname(path).removeprefix("source/")
        for path in files
        if re.fullmatch(r"source/.+/README\.md", path)
    ):
        if (top := folder.split("/")[0]) != heading:
            heading = top
            lines.append(f"## {heading}")
        lines.append(f"- [{folder}](../source/{folder}/README.md)")
    return Page("reference/guides.md", "\n".join(lines))


def search_index(pages: list[Page]) -> bytes:
    """Returns a script, because a page from file:// may not fetch JSON."""
    rows = (
        json.dumps(
            [page.url, section.anchor, page.language, page.title]
            + [section.heading, section.text],
            ensure_ascii=False,
        )
        for page in pages
        if page.path.endswith(".md")
        for section in page.sections
    )
    return ("window.manualSections = [\n" + ",\n".join(rows) + "\n];\n").encode()


def render(files: Files, version: str) -> Files:
    site = {path: data for path, data in files.items() if path.endswith(VERBATIM)}
    pages = [Page(path, files[path].decode()) for path in sorted(files.keys() - site)]
    pages.append(list_of_guides(files))
    for page in pages:
        page.convert_links(files)
    references = [page for page in pages if page.path.startswith("reference/")]
    menus = {
        page.language: navigation(page, references)
        for page in pages
        if page.path in INDEXES.values()
    }
    template = jinja2.Template(
        (HERE / "page.html.j2").read_text("utf-8"),
        autoescape=True,
        trim_blocks=True,
        lstrip_blocks=True,
        undefined=jinja2.StrictUndefined,
    )
    for page in pages:
        site[page.url] = template.render(
            page=page,
            menu=menus[page.language],
            version=version,
            link=partial(relative, page.url),
        ).encode()
    site["search-index.js"] = search_index(pages)
    for name in ("site.css", "search.js"):
        site[name] = (HERE / name).read_bytes()
    return site
