#!/usr/bin/env bash
# Makes the OCI image of Hearth's servers from the Debian package `hearth`. Run it as root. Needs
# mmdebstrap and umoci, and no container engine.
#
#   deploy/image.sh PACKAGE_DIR OUT_DIR      replaces the OCI image layout in OUT_DIR
#
# The image has two layers: Debian with the package's dependencies, and the package. The first is
# kept in HEARTH_IMAGE_CACHE [~/.cache/hearth/image] until the dependencies change or a week has
# passed. HEARTH_IMAGE_MIRROR replaces Debian's mirrors.
set -euo pipefail
umask 022

die() {
  echo "image: $*" >&2
  exit 2
}

[[ $# -eq 2 ]] || die "usage: image.sh PACKAGE_DIR OUT_DIR"
[[ $EUID -eq 0 ]] || die "run it as root, because it installs packages in a chroot"
for tool in mmdebstrap umoci; do
  command -v "$tool" >/dev/null || die "install the Debian package $tool first"
done
packages=("$1"/hearth_*.deb)
[[ ${#packages[@]} -eq 1 && -f ${packages[0]} ]] ||
  die "$1 must have exactly one hearth_*.deb: run ./dev package"
package="${packages[0]}"
out="$(realpath -m "$2")"
[[ ! -e $out || -f $out/oci-layout || (-d $out && -z $(ls -A "$out")) ]] ||
  die "$out exists and is not an image: give another folder"

user_id=24370
version="$(dpkg-deb --field "$package" Version)"
architecture="$(dpkg-deb --field "$package" Architecture)"
# The newest version of each dependency satisfies its bound. A store needs the CAs.
depends="$(dpkg-deb --field "$package" Depends | sed -E 's/ *(\([^)]*\)|\|[^,]*)//g; s/ //g')"
depends+=",ca-certificates"
cache="${HEARTH_IMAGE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/hearth/image}"
base="$cache/base-$(echo "$architecture $depends" | sha256sum | cut -c1-16)"

mkdir -p "$cache"
exec 9>"$cache/lock"
flock 9
work="$(mktemp -d "$cache/work.XXXXXX")"
trap 'rm -rf --one-file-system "$work"' EXIT

make_base() {
  mmdebstrap --quiet --variant=apt --architectures="$architecture" --include="$depends" \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-include=/usr/share/doc/*/copyright' \
    --customize-hook="rm \"\$1/etc/resolv.conf\" \"\$1/etc/hostname\"" \
    bookworm "$work/base.tar" ${HEARTH_IMAGE_MIRROR:+"$HEARTH_IMAGE_MIRROR"}
  umoci init --layout "$work/base"
  umoci new --image "$work/base:base"
  umoci raw add-layer --image "$work/base:base" --history.created_by mmdebstrap "$work/base.tar"
  rm -rf "$work/base.tar" "$cache"/base-*
  mv "$work/base" "$base"
}

[[ -n $(find "$base/oci-layout" -mtime -7 2>/dev/null) ]] || make_base

# A tag cannot have a plus sign.
tag="${version//[^A-Za-z0-9._-]/-}"
image="$work/image"
root="$work/bundle/rootfs"
cp -a "$base" "$image"
umoci unpack --image "$image:base" "$work/bundle"
dpkg --root="$root" --log=/dev/null --install "$package" >/dev/null
echo "hearth:x:$user_id:$user_id:Hearth:/var/lib/hearth:/usr/sbin/nologin" >>"$root/etc/passwd"
echo "hearth:x:$user_id:" >>"$root/etc/group"
install -d -o "$user_id" -g "$user_id" "$root/var/lib/hearth"
umoci repack --image "$image:$tag" --history.created_by "dpkg --install" "$work/bundle"
umoci config --image "$image:$tag" --no-history --os linux --architecture "$architecture" \
  --config.user "$user_id:$user_id" --config.workingdir /var/lib/hearth \
  --config.env PATH=/usr/sbin:/usr/bin:/sbin:/bin --config.env HOME=/var/lib/hearth \
  --config.entrypoint /usr/bin/hearth --config.cmd=--help \
  --config.label org.opencontainers.image.title=Hearth \
  --config.label "org.opencontainers.image.version=$version"
umoci tag --image "$image:$tag" latest
umoci rm --image "$image:base"
umoci gc --layout "$image"
chmod -R go+rX "$image"

rm -rf "$out"
mkdir -p "$(dirname "$out")"
mv "$image" "$out"
echo "$out:$tag"
