"""Makes an installation of Hearth relocatable, by adding everything that it needs but glibc.

The parts come from the Debian packages of a root, which may have a foreign architecture: nothing
of it is run. Only libstdc++ and libgcc come from the compiler.
Prints the oldest glibc version with which the tree works.
"""

import argparse
import re
import shutil
import sys
from collections import defaultdict
from pathlib import Path

from debian_packages import BundleError, DebianPackages, Package, Source
from elf_edits import drop_libc_version, needed_by, output_of, read_elf, weaken_symbols
from licences import GCC_SOURCE, write_licences

PROGRAMS = ("ffmpeg", "lego")
# Loaded with dlopen(3). Debian 12's libheif has its decoders built in.
MODULES = ("vips-modules-*/vips-heif.so",)
HEIF_DECODERS = ("libheif/plugins/libheif-libde265.so", "libheif/plugins/libheif-dav1d.so")
# One header of each library that is compiled into Hearth's programs.
HEADERS = ("boost/version.hpp", "CLI/CLI.hpp", "nlohmann/json.hpp", "range/v3/version.hpp")
# The compiler's libraries, each with the Debian package from which its licence text is taken.
RUNTIME = {"libstdc++.so.6": "libstdc++6", "libgcc_s.so.1": "libgcc-s1"}
# The reference BLAS comes first, because the root's alternatives may lead to a far bigger one.
LIBRARY_FOLDERS = ("blas", "lapack", ".", "pulseaudio")
# Compiled-in folders from which a library would load the host's code, which may be too new for it.
# OpenSSL's holds openssl.cnf, which names providers. A variable would be inherited by children.
# Debian 13's compiler has put the end of GIO's path into instructions, so only its start is given.
HOST_FOLDERS = {"libgio-2.0.so.0": "/usr/lib/{triplet}/gio/", "libcrypto.so.3": "/usr/lib/ssl\0"}
# It is arc4random.c, and needs these parts of glibc. Its copy in lib/embedded needs none.
GLIBC_LINK = "libhearth-glibc.so"
GLIBC_PARTS = r"(ld-linux.*|lib(c|m|resolv|pthread|dl|rt))\.so\.\d"
RANDOM_FUNCTIONS = {"arc4random", "arc4random_buf"}
# FFmpeg reads the book of sample_library.sh with this voice. Its others would add 9 MB.
SAMPLE_VOICE = "slt"


def hide_folder(library: Path, folder: str) -> None:
    """Keeps the string's length and its end, which the linker may share with other strings."""
    old = folder.encode()
    content = library.read_bytes()
    if old not in content:
        raise BundleError(f"{library.name} does not name {folder!r}: correct HOST_FOLDERS")
    library.write_bytes(content.replace(old, old.replace(b"/usr/lib/", b"/nowhere/")))


def supply_random(file: Path) -> None:
    """Lets a file do without glibc 2.36, if it needs only the functions of arc4random.c from it."""
    used = set(read_elf(file, "--dyn-syms", r"(\w+)@GLIBC_2\.36"))
    if used and used <= RANDOM_FUNCTIONS:
        drop_libc_version(file, "GLIBC_2.36")
        for name in sorted(used):
            output_of("patchelf", "--clear-symbol-version", name, file)
        output_of("patchelf", "--add-needed", GLIBC_LINK, file)


def leave_out_voices(file: Path) -> None:
    """Drops the need for all voices but SAMPLE_VOICE. The loader lets a weak symbol be missing."""
    for library in needed_by(file):
        if voice := re.fullmatch(rf"libflite_(cmu_us_(?!{SAMPLE_VOICE})\w+)\.so\.1", library):
            weaken_symbols(file, rf"UND (?:un)?register_{voice[1]}\b")
            output_of("patchelf", "--remove-needed", library, file)


class Bundle:
    def __init__(self, tree: Path, packages: DebianPackages, triplet: str) -> None:
        self.tree, self.packages, self.triplet = tree, packages, triplet
        self.libraries = packages.root / "usr/lib" / triplet
        self.uses: dict[Package, list[str]] = defaultdict(list)
        self.glibc_versions: set[tuple[int, ...]] = set()
        self.runtime: dict[str, tuple[Path, Package]] = {}

    def take_runtime(self, compiler: str, strip: str, work: Path) -> None:
        version = output_of(compiler, "-dumpfullversion").strip()
        for name, package in RUNTIME.items():
            original = output_of(compiler, f"-print-file-name={name}").strip()
            output_of(strip, "--strip-unneeded", "-o", work / name, original)
            self.runtime[name] = work / name, Package(package, version,
                                                      Source(GCC_SOURCE, version), ())

    def owner(self, file: Path) -> Package:
        if file.name in self.runtime:
            return self.runtime[file.name][1]
        return self.packages.owner(file)

    def find_library(self, name: str, user: Path) -> Path:
        if name in self.runtime:
            return self.runtime[name][0]
        folders = [self.libraries / folder for folder in LIBRARY_FOLDERS]
        for folder in (*folders, self.packages.root / "lib" / self.triplet):
            if (folder / name).exists():
                return folder / name
        raise BundleError(f"{user.name} needs {name}, which is not in {self.libraries}")

    def copy(self, original: Path, path: str) -> Path:
        self.uses[self.owner(original)].append(path)
        copied = self.tree / path
        copied.parent.mkdir(parents=True, exist_ok=True)
        return shutil.copyfile(original, copied)

    def add_needed(self, file: Path, run_path: str = "") -> None:
        """Copies the libraries that `file` needs, directly or not, and gives it `run_path`.

        Unlike DT_RUNPATH, a DT_RPATH also holds for the libraries' own needs, but only for those
        libraries that have no DT_RUNPATH.
        """
        leave_out_voices(file)
        headers = output_of("readelf", "--wide", "--dynamic", "--version-info", file)
        needed = {name: self.find_library(name, file) for name in needed_by(file)}
        if "GLIBC_2.36" in headers:
            supply_random(file)
        self.glibc_versions.update(tuple(map(int, version.split("."))) for version in
                                   read_elf(file, "--version-info", r"Name: GLIBC_([\d.]+) +Flags"))
        bundled = [name for name in needed if self.owner(needed[name]).name != "libc6"]
        if re.search(r"\((RPATH|RUNPATH)\)", headers):
            output_of("patchelf", "--remove-rpath", file)
        if run_path and bundled:
            output_of("patchelf", "--force-rpath", "--set-rpath", run_path, file)
        for name in bundled:
            if not (self.tree / "lib/bundled" / name).exists():
                self.add_needed(self.copy(needed[name], f"lib/bundled/{name}"))

    def find_modules(self) -> list[Path]:
        patterns = MODULES + (HEIF_DECODERS if (self.libraries / "libheif").exists() else ())
        modules = []
        for pattern in patterns:
            if not (found := sorted(self.libraries.glob(pattern))):
                raise BundleError(f"{self.libraries / pattern} is missing, which HEIC photos need")
            modules += found
        return modules

    def make_private(self, library: Path) -> None:
        """Gives all that `library` needs the form that loader.c wants: a second name that no host
        program uses, and no other way to glibc than through GLIBC_LINK."""
        # The loader shares a unique symbol in the whole process, even with the host's libstdc++.
        weaken_symbols(library, "(?:UNIQUE|<OS specific>: 10) +DEFAULT")
        names, renames = needed_by(library), []
        for name in sorted(set(names) - {GLIBC_LINK}):
            needed = self.tree / "lib/bundled" / name
            alias = needed.with_name(f"hearth-{name}")
            if not needed.exists():
                if not re.fullmatch(GLIBC_PARTS, name):
                    raise BundleError(f"{library.name} needs {name}: add it to loader.c")
                output_of("patchelf", "--remove-needed", name, library)
                continue
            renames += ["--replace-needed", name, alias.name]
            if not alias.exists():
                alias.symlink_to(name)
                output_of("patchelf", "--set-soname", alias.name, needed)
                self.make_private(needed)
        if renames:  # patchelf 0.14 damages a file if it gets several kinds of edit at once.
            output_of("patchelf", *renames, library)
        if GLIBC_LINK not in names:
            output_of("patchelf", "--add-needed", GLIBC_LINK, library)

    def fill(self, built: Path) -> None:
        # A compiler of conda-forge adds its own folder to whatever it links.
        output_of("patchelf", "--remove-rpath", built / GLIBC_LINK)
        for part in ("bundled", "embedded"):
            (self.tree / "lib" / part).mkdir()
            shutil.copyfile(built / GLIBC_LINK, self.tree / "lib" / part / GLIBC_LINK)
        for name in needed_by(built / GLIBC_LINK):
            output_of("patchelf", "--remove-needed", name, self.tree / "lib/embedded" / GLIBC_LINK)
        library = (self.tree / "lib/libhearth-home.so").resolve()
        self.add_needed(library, "$ORIGIN:$ORIGIN/../bundled")
        for name in PROGRAMS:
            self.copy(self.packages.root / "usr/bin" / name, f"libexec/{name}").chmod(0o755)
        for program in (*self.tree.glob("bin/*"), *self.tree.glob("libexec/*")):
            self.add_needed(program, "$ORIGIN/../lib/bundled")
        for module in self.find_modules():
            self.add_needed(self.copy(module, f"lib/bundled/{module.relative_to(self.libraries)}"))
        for name, folder in HOST_FOLDERS.items():
            hide_folder(self.tree / "lib/bundled" / name, folder.format(triplet=self.triplet))
        self.make_private(library.rename(self.tree / "lib/embedded/libhearth-core.so"))
        shutil.copyfile(built / "libhearth-loader.so", library)
        output_of("patchelf", "--set-rpath", "$ORIGIN/embedded", library)
        for header in HEADERS:
            owner = self.packages.owner(self.packages.root / "usr/include" / header)
            self.uses[owner].append("headers")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tree", type=Path, help="a prefix that `cmake --install` has filled")
    parser.add_argument("--root", type=Path, required=True, help="/ or a sysroot")
    parser.add_argument("--arch", required=True, help="Debian's name, such as arm64")
    parser.add_argument("--triplet", required=True, help="such as aarch64-linux-gnu")
    parser.add_argument("--web", type=Path, required=True, help="where the web app was built")
    parser.add_argument("--built", type=Path, required=True, help="has this folder's C, compiled")
    parser.add_argument("--compiler", required=True, help="the C++ compiler of the build")
    parser.add_argument("--strip", required=True, help="the strip program of that compiler")
    options = parser.parse_args()
    root = options.root.resolve()
    bundle = Bundle(options.tree, DebianPackages(root, options.arch), options.triplet)
    bundle.take_runtime(options.compiler, options.strip, options.built)
    bundle.fill(options.built)
    write_licences(root, bundle.uses, options.web, options.tree / "share/doc/hearth/bundled")
    print(*max(bundle.glibc_versions), sep=".")


if __name__ == "__main__":
    try:
        main()
    except (BundleError, FileNotFoundError) as error:
        sys.exit(f"bundle: {error}")
