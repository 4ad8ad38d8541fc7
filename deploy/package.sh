#!/usr/bin/env bash
# Makes the Debian packages from a build of the targets hearth, hearth-drill and hearth-home. Needs
# dpkg-dev, but not root. DEBFULLNAME and DEBEMAIL name the maintainer.
#
#   deploy/package.sh BUILD_DIR OUT_DIR      replaces older packages of Hearth in OUT_DIR
set -euo pipefail
umask 022

die() {
  echo "package: $*" >&2
  exit 2
}

[[ $# -eq 2 ]] || die "usage: package.sh BUILD_DIR OUT_DIR"
[[ -x $1/hearth && -x $1/hearth-drill && -e $1/libhearth-home.so ]] ||
  die "build hearth, hearth-drill and hearth-home in $1 first"
command -v dpkg-shlibdeps >/dev/null || die "install the Debian package dpkg-dev first"
deploy="$(dirname "$(realpath "${BASH_SOURCE[0]}")")"
build="$(realpath "$1")"
out="$(realpath -m "$2")"
maintainer="${DEBFULLNAME:-Hearth maintainers} <${DEBEMAIL:-maintainers@hearth.invalid}>"

# The time of the commit is part of the version, so that apt takes a later build as an upgrade.
: "${SOURCE_DATE_EPOCH:=$(git -C "$deploy" log -1 --format=%ct 2>/dev/null || date +%s)}"
export SOURCE_DATE_EPOCH
release="$("$build/hearth" --version)"
version="${release#hearth }+$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d.%H%M%S)"

work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir debian
sed "1a Maintainer: $maintainer" "$deploy/debian/control" >debian/control
cat >debian/changelog <<EOF
hearth ($version) unstable; urgency=medium

  * Built from the source tree. NEWS.gz lists the changes.

 -- $maintainer  $(date -u -R -d "@$SOURCE_DATE_EPOCH")
EOF

stage() {
  local doc="debian/$1/usr/share/doc/$1"
  DESTDIR="$work/debian/$1" cmake --install "$build" --prefix /usr --component "$1" >/dev/null
  mkdir "debian/$1/DEBIAN"
  install -D -m 0644 "$deploy/debian/copyright" "$doc/copyright"
  gzip -9n <debian/changelog >"$doc/changelog.gz"
  gzip -9n <"$deploy/../CHANGELOG.md" >"$doc/NEWS.gz"
}

pack() {
  (cd "debian/$1" && find . -type f ! -path './DEBIAN/*' ! -path './etc/*' -printf '%P\0' |
    sort -z | xargs -0 md5sum >DEBIAN/md5sums)
  dpkg-gencontrol "-p$1" "-Pdebian/$1" "-Tdebian/$1.substvars"
  dpkg-deb --root-owner-group -Zxz -z1 --build "debian/$1" . >/dev/null
}

stage hearth
strip --remove-section=.comment --remove-section=.note debian/hearth/usr/bin/*
gzip -9n debian/hearth/usr/share/man/man1/*
mv debian/hearth/usr/share/zsh/{site-functions,vendor-completions}
dpkg-shlibdeps -Tdebian/hearth.substvars debian/hearth/usr/bin/*
pack hearth

stage hearth-server
# Debian 12 keeps system units in /lib.
mkdir debian/hearth-server/lib
mv debian/hearth-server/{usr/lib,lib}/systemd
install -D -m 0644 "$deploy/systemd/hearth.default" debian/hearth-server/etc/default/hearth
echo /etc/default/hearth >debian/hearth-server/DEBIAN/conffiles
for script in postinst prerm postrm; do
  install "$deploy/debian/hearth-server.$script" "debian/hearth-server/DEBIAN/$script"
done
pack hearth-server

# Debian keeps libraries one folder deeper, where programs find them without a run path.
triplet="$(dpkg-architecture -qDEB_HOST_MULTIARCH)"
for package in libhearth-home1 libhearth-home-dev; do
  stage "$package"
  mv "debian/$package/usr/lib" "$triplet"
  mkdir "debian/$package/usr/lib"
  mv "$triplet" "debian/$package/usr/lib"
done

library="$(realpath "debian/libhearth-home1/usr/lib/$triplet/libhearth-home.so.1")"
strip --strip-unneeded --remove-section=.comment --remove-section=.note "$library"
chmod 0644 "$library"
echo "libhearth-home 1 libhearth-home1 (>= $version)" >debian/libhearth-home1/DEBIAN/shlibs
echo "activate-noawait ldconfig" >debian/libhearth-home1/DEBIAN/triggers
dpkg-shlibdeps -Tdebian/libhearth-home1.substvars "$library"
pack libhearth-home1

lib="debian/libhearth-home-dev/usr/lib/$triplet"
sed -i "s|^prefix=.*|prefix=/usr|; s|^libdir=.*|&/$triplet|; s| -Wl,-rpath,[^ ]*||" \
  "$lib/pkgconfig/hearth-home.pc"
sed -i 's|/\.\./include|/..&|' "$lib/cmake/hearth-home/hearth-home-config.cmake"
pack libhearth-home-dev

mkdir -p "$out"
rm -f "$out"/hearth_*.deb "$out"/hearth-server_*.deb "$out"/libhearth-home*_*.deb
for package in *.deb; do
  mv "$package" "$out"
  echo "$out/$package"
done
