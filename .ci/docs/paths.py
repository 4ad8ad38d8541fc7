"""Fails if a Markdown page names a path of the repository that does not exist.

Every relative link is a path. A word in a code span or a code block is a path in these cases:

- It begins with a top-level folder, as `actors/raft` does.
- On a developers' page, it has a source file's extension, and has no folder or begins with the name
  of one of ours. It may then be the end of any path, as `entries/cue_tracks.cpp` is.
- On a page beside the code, it begins with `../` or with a subfolder of the page's folder, or it
  stands in a table's column of files or folders. It is then looked up below that folder. If the
  folder has no entry of such a column, the table is about something else, such as an archive.

A path may lack its extension, end in `:LINE`, and hold globs, braces and placeholders such as NAME.
What a .gitignore names is neither read nor required. Git is not used, so a source tarball is
checked just as a clone is.
"""

import os
import posixpath
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path, PurePosixPath
from urllib.parse import unquote, urlsplit

# The build writes these, and sources include them without a folder.
GENERATED = {"checkout_paths.hpp"}
SOURCE_FILE = re.compile(r"[^/.]\.(cpp|hpp|capnp|cmake|py|sh|tsx?|mjs|md)$")
EXTENSION = re.compile(r"\.\w+")
FILE_COLUMN = re.compile(r"files?|folder|source|(in|beside) `.+/`")
CODE_SPAN = re.compile(r"(`+)(.+?)\1")
LINK = re.compile(r'(?:\]\(|\b(?:src|href)="|^\[[^]]+\]: +)([^\s()"]+)')
WORD = re.compile(r"(?:\{[^{}\s]*\}|<[\w-]+>|[^\s\"'`()\[\]=,;|<>])+")
BRACES = re.compile(r"\{([^{}]*,[^{}]*)\}")
PLACEHOLDER = re.compile(r"<[\w-]+>|\$?\{\w+\}|\$\w+|…|\.\.\.|(?<![A-Za-z])[A-Z]+(?![A-Za-z])")


@dataclass(frozen=True)
class Mention:
    line: int
    text: str
    is_link: bool = False
    table: int = 0  # In a column of files or folders, the line of the table's header.


class Tree:
    """The files and folders of the repository, by their paths from its root."""

    def __init__(self, root: Path) -> None:
        self.ignored = [r"(.*/)?\.git"]
        self.files = sorted(self.walk(root, ""))
        self.folders = {str(up) for file in self.files for up in PurePosixPath(file).parents}
        self.folder_names = {posixpath.basename(folder) for folder in self.folders}
        self.page_names = {Path(file).stem for file in self.files if file.endswith(".md")}
        self.listing = "\n".join([*self.files, *self.folders])

    def walk(self, folder: Path, prefix: str) -> Iterator[str]:
        if (folder / ".gitignore").is_file():
            for rule in (folder / ".gitignore").read_text("utf-8").splitlines():
                if rule and not rule.startswith(("#", "!")):
                    depth = "" if "/" in rule.rstrip("/") else "(.*/)?"
                    self.ignored.append(re.escape(prefix) + depth + glob_regex(rule.strip("/")))
        for entry in os.scandir(folder):
            if self.is_ignored(prefix + entry.name):
                continue
            if not entry.is_dir(follow_symlinks=False):
                yield prefix + entry.name
            elif not Path(entry, "CMakeCache.txt").exists():  # A build folder can have any name.
                yield from self.walk(Path(entry), f"{prefix}{entry.name}/")

    def is_ignored(self, path: str) -> bool:
        return re.fullmatch(f"({'|'.join(self.ignored)})(/.*)?", path) is not None

    def has(self, folder: str, pattern: str, any_depth: bool = False) -> bool:
        """Whether `pattern` names a file or folder in `folder`, perhaps without its extension."""
        path = posixpath.normpath(posixpath.join(folder, pattern))
        if self.is_ignored(path):
            return True
        regex = "^" + glob_regex(path)
        if any_depth and not pattern.startswith("../"):
            start = "" if folder == "." else f"^{re.escape(folder)}(?:/.*)?/"
            regex = (start or "(?:^|/)") + glob_regex(pattern.rstrip("/"))
        end = "/" if pattern.endswith("/") else r"(?:\.\w+)*$"
        return re.search(regex + end, self.listing, re.MULTILINE) is not None


def glob_regex(pattern: str) -> str:
    regex = re.escape(pattern).replace(r"\*\*/", "(?:.*/)?").replace(r"\*\*", ".*")
    return regex.replace(r"\*", r"[^/\n]*").replace(r"\?", r"[^/\n]")


def expand_braces(word: str) -> list[str]:
    found = BRACES.search(word)
    if not found:
        return [word]
    return [expanded for choice in found[1].split(",")
            for expanded in expand_braces(word[:found.start()] + choice + word[found.end():])]


def mentions(text: str) -> Iterator[Mention]:
    """Yields the links of a page, and the words of its code."""
    is_fenced = is_indented = False
    previous = ""
    file_columns: dict[int, int] = {}
    for number, line in enumerate(text.splitlines(), 1):
        is_indented = line.startswith("    ") and (is_indented or not previous.strip())
        cells = line.split("|") if line.startswith("|") else [line]
        if not (line.startswith("|") and previous.startswith("|")):
            file_columns = {column: number for column, cell in enumerate(cells)
                            if column and FILE_COLUMN.fullmatch(cell.strip())}
        previous = line
        if line.lstrip().startswith(("```", "~~~")):
            is_fenced = not is_fenced
        elif is_fenced or is_indented:
            yield from (Mention(number, word) for word in WORD.findall(line))
        else:
            for link in LINK.findall(CODE_SPAN.sub("", line)):
                yield Mention(number, link, is_link=True)
            for column, cell in enumerate(cells):
                for _, span in CODE_SPAN.findall(cell):
                    for word in WORD.findall(span):
                        yield Mention(number, word, table=file_columns.get(column, 0))


def is_broken_link(tree: Tree, folder: str, link: str) -> bool:
    url = urlsplit(link)
    if url.scheme or url.netloc or not url.path or url.path.startswith("/"):
        return False
    path = posixpath.normpath(posixpath.join(folder, unquote(url.path)))
    return path not in tree.folders and path not in tree.files


def is_missing(tree: Tree, folder: str, word: str, in_file_column: bool) -> bool:
    """Whether `word` is a path by the rules at the top of this file, and names nothing."""
    path = PLACEHOLDER.sub(lambda name: name[0] if name[0] in tree.page_names else "*", word)
    first, slash, _ = path.partition("/")
    if not first or ":" in path or path in GENERATED or EXTENSION.fullmatch(path):
        return False
    is_manual = f"{folder}/".startswith("docs/")
    is_beside_code = not is_manual and folder != "."
    is_for_developers = not is_manual or f"{folder}/".startswith("docs/dev/")
    if slash and first != "." and first in tree.folders:
        return not (tree.has(".", path) or is_beside_code and tree.has(folder, path, True))
    if is_beside_code and (in_file_column or first == ".."):
        return not tree.has(folder, path, True)
    if is_for_developers and SOURCE_FILE.search(path) and (not slash or first in tree.folder_names):
        return not tree.has(".", path, True)
    if is_beside_code and slash and f"{folder}/{first}" in tree.folders:
        return not tree.has(folder, path, True)
    return False


def missing_paths(tree: Tree, page: str, text: str) -> Iterator[tuple[int, str]]:
    folder = posixpath.dirname(page) or "."
    found = list(mentions(text))
    tables = {each.table for each in found if each.table and tree.has(folder, each.text, True)}
    for mention in found:
        if mention.is_link:
            if is_broken_link(tree, folder, mention.text):
                yield mention.line, mention.text
            continue
        # A line number, an anchor or a sentence's punctuation may follow a path.
        word = re.sub(r"(:\d[\d:-]*|#.*)?(:|(?<!\.)\.)?$", "", mention.text).removeprefix("./")
        for path in expand_braces(word):
            if is_missing(tree, folder, path, mention.table in tables):
                yield mention.line, path


def remedy(tree: Tree, path: str) -> str:
    name = PurePosixPath(path.partition("#")[0]).name
    namesakes = [other for other in (*tree.files, *sorted(tree.folders))
                 if fnmatchcase(posixpath.basename(other), name) or Path(other).stem == name]
    if 0 < len(namesakes) <= 3:
        return f"did you mean {' or '.join(namesakes)}?"
    return "correct or remove it, or write another project's path as PROJECT/PATH"


def main() -> int:
    root = Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).resolve().parents[2]
    tree = Tree(root)
    pages = [file for file in tree.files if file.endswith(".md")]
    if not pages:
        sys.exit(f"{root} has no Markdown page: name the root of the repository")
    faults = [f"{page}:{line}: {path} does not exist: {remedy(tree, path)}" for page in pages
              for line, path in missing_paths(tree, page, (root / page).read_text("utf-8"))]
    for fault in faults:
        print(fault, file=sys.stderr)
    print(f"paths: {len(pages)} pages checked, {'FAILED' if faults else 'clean'}")
    return int(bool(faults))


if __name__ == "__main__":
    sys.exit(main())
