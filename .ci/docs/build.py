"""Builds the manual into build/manual with MkDocs, and fails on a broken link or anchor.

The site mirrors the source tree. It has README.md, docs/ and every file that their links lead to,
so one relative link works both in a checkout and in the site.
"""

import html
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.parse import unquote, urlsplit

ROOT = Path(__file__).resolve().parents[2]
SOURCE = ROOT / "build/manual-source"
SITE = ROOT / "build/manual"
SHOWN_BY_BROWSERS = {".md", ".png", ".svg", ".json"}
LINK = re.compile(r'(\]\(|src=")([^\s()"#:]+)(?=[)"#])')
APP_LINK = re.compile(r'"/manual/([^"#]+)#?([^"]*)"')
FENCE_OR_LIST_ITEM = re.compile(r"^```(?s:.*?)^```|^(-|\d+\.) .*\n(?:(?:  .*)?\n)*", re.MULTILINE)


def indent_item(match: re.Match[str]) -> str:
    """Python-Markdown needs a blank line before a list item, and an indent of four spaces."""
    if not match[1]:
        return match[0]
    return "\n" + match[0].replace("\n " + " " * len(match[1]), "\n    ")


def stage(path: Path) -> None:
    """Copies a file and all that it links to. Source code gets `.txt`, or browsers download it."""
    copy = SOURCE / path.relative_to(ROOT)
    if path.suffix not in SHOWN_BY_BROWSERS:
        copy = copy.with_name(copy.name + ".txt")
    if copy.exists():
        return
    copy.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(path, copy)

    def follow(link: re.Match[str]) -> str:
        target = (path.parent / link[2]).resolve()
        if not target.is_file() or not target.is_relative_to(ROOT):
            return link[0]  # MkDocs or broken_links reports it.
        stage(target)
        return link[0] if target.suffix in SHOWN_BY_BROWSERS else link[0] + ".txt"

    if path.suffix == ".md":
        text = LINK.sub(follow, path.read_text("utf-8"))
        copy.write_text(FENCE_OR_LIST_ITEM.sub(indent_item, text), "utf-8")


def broken_links() -> list[str]:
    """MkDocs 1.4 checks neither anchors nor links in HTML."""
    pages = {page: page.read_text("utf-8") for page in sorted(SITE.rglob("*.html"))}
    broken = []
    for page, text in pages.items():
        for link in re.findall(r'<(?:a|img) [^>]*?(?:href|src)="([^"]*)"', text):
            url = urlsplit(html.unescape(link))
            if url.scheme:
                continue
            target = Path(os.path.normpath(page.parent / unquote(url.path))) if url.path else page
            has_anchor = not url.fragment or f'id="{url.fragment}"' in pages.get(target, "")
            if not (target.is_file() and target.is_relative_to(SITE) and has_anchor):
                broken.append(f"{page.relative_to(SITE)}: broken link to {link}")
    return broken


def broken_links_of_app() -> list[str]:
    """The web app opens pages of the manual, which a move or a new heading must not break."""
    broken = []
    for source in sorted((ROOT / "web/src").rglob("*.tsx")):
        for path, anchor in APP_LINK.findall(source.read_text("utf-8")):
            page = SITE / path
            if not page.is_file() or (anchor and f'id="{anchor}"' not in page.read_text("utf-8")):
                broken.append(f"{source.relative_to(ROOT)}: broken link to {path}#{anchor}")
    return broken


def main() -> None:
    shutil.rmtree(SOURCE, ignore_errors=True)
    for page in [ROOT / "README.md", *ROOT.glob("docs/**/*.md")]:
        stage(page)
    mkdocs = subprocess.run(["mkdocs", "build", "--strict"], cwd=ROOT / ".ci/docs", check=False,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if mkdocs.returncode != 0:
        sys.exit(mkdocs.stdout)
    # A page that is opened as a file may load scripts, but not JSON.
    index = SITE / "search/search_index.json"
    (SITE / "search/index.js").write_bytes(b"const searchIndex = " + index.read_bytes())
    # Sitemaps hold the date, which would make every package differ.
    for unused in [index, *SITE.glob("sitemap.*")]:
        unused.unlink()
    if broken := broken_links() + broken_links_of_app():
        sys.exit("\n".join(broken))
    print(SITE / "index.html")


if __name__ == "__main__":
    main()
