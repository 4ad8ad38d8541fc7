#!/usr/bin/env bash
# Makes the tarball and the Debian packages from a build of the targets hearth, hearth-drill and
# hearth-home, and from the site of `./dev docs`.
# Needs the tools of .ci/packages/package.txt, but not root. DEBFULLNAME and DEBEMAIL name the
# maintainer, and HEARTH_HOMEPAGE the site that software centres show.
#
#   deploy/package.sh BUILD_DIR OUT_DIR    replaces the older files of that architecture in OUT_DIR
set -euo pipefail
umask 022

die() {
  echo "package: $*" >&2
  exit 2
}

[[ $# -eq 2 ]] || die "usage: package.sh BUILD_DIR OUT_DIR"
[[ -x $1/hearth && -x $1/hearth-drill && -e $1/libhearth-home.so ]] ||
  die "build hearth, hearth-drill and hearth-home in $1 first"
hash dpkg-gencontrol patchelf pigz || die "run '.ci/install package' first"
deploy="$(dirname "$(realpath "${BASH_SOURCE[0]}")")"
site="$deploy/../build/manual"
[[ -f $site/index.html ]] || die "run './dev docs' first"
build="$(realpath "$1")"
out="$(realpath -m "$2")"
maintainer="${DEBFULLNAME:-Hearth maintainers} <${DEBEMAIL:-maintainers@hearth.invalid}>"

cached() { sed -n "s/^$1:[A-Z]*=//p" "$build/CMakeCache.txt"; }

sysroot="$(cached HEARTH_SYSROOT)"
strip="$(cached CMAKE_STRIP)"
# A toolchain file keeps the compiler out of the cache.
compiler="$(sed -n 's/^set(CMAKE_CXX_COMPILER "\(.*\)")$/\1/p' \
  "$build"/CMakeFiles/*/CMakeCXXCompiler.cmake | sort -u)"
triplet="$(sed -n 's/^set(CMAKE_C_LIBRARY_ARCHITECTURE "\(.*\)")$/\1/p' \
  "$build"/CMakeFiles/*/CMakeCCompiler.cmake | sort -u)"
DEB_HOST_ARCH="$(CC=true dpkg-architecture -f -t"$triplet" -qDEB_HOST_ARCH 2>/dev/null)"
export DEB_HOST_ARCH

# The time of the commit is part of the version, so that apt takes a later build as an upgrade.
: "${SOURCE_DATE_EPOCH:=$(git -c safe.directory="${deploy%/*}" -C "$deploy" log -1 --format=%ct \
  2>/dev/null || date +%s)}"
export SOURCE_DATE_EPOCH
release="$(cached CMAKE_PROJECT_VERSION)"
version="$release+$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d.%H%M%S)"
tree="hearth-$release-linux-$DEB_HOST_ARCH"
results=("$tree.tar.gz" "hearth-server_${version}_all.deb"
  {hearth,libhearth-home1,libhearth-home-dev}"_${version}_$DEB_HOST_ARCH.deb")

mkdir -p "$out"
work="$(mktemp -d "$out/.work.XXXXXX")"
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir debian
sed "1a Maintainer: $maintainer" "$deploy/debian/control" >debian/control
cat >debian/changelog <<EOF
hearth ($version) unstable; urgency=medium

  * Built from the source tree. NEWS.gz lists the changes.

 -- $maintainer  $(date -u -R -d "@$SOURCE_DATE_EPOCH")
EOF

for package in hearth hearth-server libhearth-home1 libhearth-home-dev; do
  DESTDIR="$work/debian/$package" cmake --install "$build" --prefix /usr --component "$package" \
    >/dev/null
done
[[ -z ${HEARTH_HOMEPAGE:-} ]] ||
  sed -i "s|https://hearth.invalid/|$HEARTH_HOMEPAGE|" debian/hearth/usr/share/metainfo/*
cp -r "$site" debian/hearth/usr/share/doc/hearth/html
chmod -R u=rwX,go=rX debian/hearth/usr/share/doc/hearth/html

# Compression takes most of the time, so it is skipped if it would give the same files.
inputs="$(find debian "$deploy" "$deploy/../CHANGELOG.md" "$sysroot/var/lib/dpkg/status" -type f \
  -print0 | sort -z | xargs -0 b2sum | b2sum)"
stamp="$out/.inputs-$DEB_HOST_ARCH"
if [[ -f $stamp && $(<"$stamp") == "$inputs" ]] && ls "${results[@]/#/$out/}" &>/dev/null; then
  printf '%s\n' "${results[@]/#/$out/}"
  exit 0
fi

make_tarball() {
  mkdir "$tree"
  cp -a debian/{hearth,libhearth-home1,libhearth-home-dev}/usr/. "$tree"
  # Units name an absolute path. `hearth autostart` writes one for wherever the tree is.
  rm -r "$tree/lib/systemd"
  cp "$deploy/debian/copyright" "$deploy/../CHANGELOG.md" "$tree/share/doc/hearth"
  cp "$deploy/desktop/add-to-menu" "$tree"
  cp "$build"/deploy/libhearth-{loader,glibc}.so .
  "$strip" --strip-unneeded --remove-section=.comment --remove-section=.note "$tree"/bin/* \
    "$tree"/lib/libhearth-home.so.*.* libhearth-{loader,glibc}.so
  glibc="$(python3 -B "$deploy/bundle/bundle.py" "$tree" --root "$sysroot/" --built . \
    --compiler "$compiler" --strip "$strip" \
    --arch "$DEB_HOST_ARCH" --triplet "$triplet" --web "$build/nodes/home/api/page/web")"
  echo "package: these files need glibc $glibc or later" >&2
  dpkg --compare-versions "$glibc" le 2.35 ||
    echo "package: to run on Debian 12, and on Ubuntu 22.04 with glibc 2.35, build on Debian 12" >&2
  tar --create --sort=name --owner=0 --group=0 --numeric-owner --mode=u+w,go=u-w \
    --mtime="@$SOURCE_DATE_EPOCH" "$tree" | pigz --best --no-name >"$tree.tar.gz"
}

pack() {
  local doc="debian/$1/usr/share/doc/$1"
  install -D -m 0644 "$deploy/debian/copyright" "$doc/copyright"
  gzip -9n <debian/changelog >"$doc/changelog.gz"
  gzip -9n <"$deploy/../CHANGELOG.md" >"$doc/NEWS.gz"
  [[ ! -f $deploy/debian/$1.lintian ]] ||
    install -D -m 0644 "$deploy/debian/$1.lintian" "debian/$1/usr/share/lintian/overrides/$1"
  (cd "debian/$1" && find . -type f ! -path './DEBIAN/*' ! -path './etc/*' -printf '%P\0' |
    sort -z | xargs -0 md5sum >DEBIAN/md5sums)
  dpkg-gencontrol "-p$1" "-Pdebian/$1" "-Vglibc:Version=$glibc"
  dpkg-deb --root-owner-group -Zxz -z0 --build "debian/$1" . >/dev/null
}

# Debian keeps libraries one folder deeper, where programs find them without a run path.
pack_library() {
  local package lib
  for package in libhearth-home1 libhearth-home-dev; do
    mv "debian/$package/usr/lib" "$triplet"
    mkdir "debian/$package/usr/lib"
    mv "$triplet" "debian/$package/usr/lib"
  done

  lib="debian/libhearth-home1/usr/lib/$triplet"
  mv "$tree"/lib/libhearth-home.so.* "$lib"
  patchelf --set-rpath /usr/lib/hearth/lib/embedded "$lib"/libhearth-home.so.*.*
  chmod 0644 "$lib"/libhearth-home.so.*.*
  echo "libhearth-home 1 libhearth-home1 (>= $version)" >debian/libhearth-home1/DEBIAN/shlibs
  echo "activate-noawait ldconfig" >debian/libhearth-home1/DEBIAN/triggers
  pack libhearth-home1

  lib="debian/libhearth-home-dev/usr/lib/$triplet"
  rm -r "$tree"/lib/{libhearth-home.so,cmake,pkgconfig}
  sed -i "s|^prefix=.*|prefix=/usr|; s|^libdir=.*|&/$triplet|; s| -Wl,-rpath,[^ ]*||" \
    "$lib/pkgconfig/hearth-home.pc"
  sed -i 's|/\.\./include|/..&|' "$lib/cmake/hearth-home/hearth-home-config.cmake"
  pack libhearth-home-dev
}

# Takes what pack_library has left in the tree.
pack_programs() {
  local usr=debian/hearth/usr program
  mkdir -p "$usr/lib/hearth/share/doc"
  mv "$tree"/{bin,lib,libexec} "$usr/lib/hearth"
  mv "$tree/share/doc/hearth/bundled" "$usr/share/doc/hearth"
  ln -sr "$usr/share/hearth" "$usr/lib/hearth/share"
  ln -sr "$usr/share/doc/hearth" "$usr/lib/hearth/share/doc"
  for program in "$usr"/lib/hearth/bin/*; do
    # The loader needs /proc for a program's $ORIGIN, and a chroot may lack it.
    patchelf --force-rpath --set-rpath /usr/lib/hearth/lib/bundled "$program"
    ln -sfr "$program" "$usr/bin"
  done
  gzip -9n "$usr"/share/man/man1/*
  mv "$usr"/share/zsh/{site-functions,vendor-completions}
  install "$deploy/debian/hearth.postinst" debian/hearth/DEBIAN/postinst
  pack hearth
}

pack_server() {
  local script
  install -D -m 0644 "$deploy/systemd/hearth.default" debian/hearth-server/etc/default/hearth
  echo /etc/default/hearth >debian/hearth-server/DEBIAN/conffiles
  for script in postinst prerm postrm; do
    install "$deploy/debian/hearth-server.$script" "debian/hearth-server/DEBIAN/$script"
  done
  pack hearth-server
}

make_tarball
mkdir debian/{hearth,hearth-server,libhearth-home1,libhearth-home-dev}/DEBIAN
pack_library
pack_programs
pack_server

rm -f "$stamp" "$out"/hearth-*-linux-"$DEB_HOST_ARCH".tar.gz "$out"/hearth-server_*.deb \
  "$out"/{hearth,libhearth-home*}_*_"$DEB_HOST_ARCH".deb
mv "${results[@]}" "$out"
echo "$inputs" >"$stamp"
printf '%s\n' "${results[@]/#/$out/}"
