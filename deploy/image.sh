#!/usr/bin/env bash
# Makes the OCI image of Hearth's servers and homes from the Debian package `hearth`. Run it as
# root. Needs mmdebstrap and umoci, and no container engine. For a foreign architecture, QEMU must
# be registered with binfmt_misc, which installing qemu-user-static does.
#
#   deploy/image.sh PACKAGE_DIR OUT_DIR [ARCH]
#
# It replaces the OCI image layout in OUT_DIR, and the archive for `podman load` and `docker load`
# in PACKAGE_DIR. The image has two layers: this machine's Debian release, and the package. The
# first is kept in HEARTH_IMAGE_CACHE [~/.cache/hearth/image] for a week. HEARTH_IMAGE_MIRROR
# replaces Debian's mirrors.
set -euo pipefail
umask 022

die() {
  echo "image: $*" >&2
  exit 2
}

[[ $# -eq 2 || $# -eq 3 ]] || die "usage: image.sh PACKAGE_DIR OUT_DIR [ARCH]"
[[ $EUID -eq 0 ]] || die "run it as root, because it installs packages in a chroot"
hash mmdebstrap umoci jq || die "run '.ci/install image' first"
deploy="$(dirname "$(realpath "${BASH_SOURCE[0]}")")"
architecture="${3:-$(dpkg --print-architecture)}"
packages=("$1"/hearth_*_"$architecture".deb)
[[ ${#packages[@]} -eq 1 && -f ${packages[0]} ]] ||
  die "$1 must have exactly one hearth_*_$architecture.deb: run ./dev package"
package="${packages[0]}"
out="$(realpath -m "$2")"
[[ ! -e $out || -f $out/oci-layout || (-d $out && -z $(ls -A "$out")) ]] ||
  die "$out exists and is not an image: give another folder"

user_id=24370
version="$(dpkg-deb --field "$package" Version)"
# A tag cannot have a plus sign.
tag="${version//[^A-Za-z0-9._-]/-}"
archive="$(realpath "$1")/hearth-${version%%+*}-image-$architecture.tar"
suite="$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)"
cache="${HEARTH_IMAGE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/hearth/image}"
base="$cache/base-$suite-$architecture"

mkdir -p "$cache"
exec 9>"$cache/lock"
flock 9
work="$(mktemp -d "$cache/work.XXXXXX")"
trap 'rm -rf --one-file-system "$work"' EXIT
image="$work/image"

make_base() {
  mmdebstrap --quiet --variant=apt --architectures="$architecture" \
    --include=ca-certificates,tzdata \
    --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-include=/usr/share/doc/*/copyright' \
    --dpkgopt='path-include=/usr/share/doc/hearth/*' \
    --customize-hook="rm \"\$1/etc/resolv.conf\" \"\$1/etc/hostname\"" \
    "$suite" "$work/base.tar" ${HEARTH_IMAGE_MIRROR:+"$HEARTH_IMAGE_MIRROR"}
  umoci init --layout "$work/base"
  umoci new --image "$work/base:base"
  umoci raw add-layer --image "$work/base:base" --history.created_by mmdebstrap "$work/base.tar"
  rm -rf "$work/base.tar" "$base"
  mv "$work/base" "$base"
}

make_image() {
  local root="$work/bundle/rootfs"
  cp -a "$base" "$image"
  umoci unpack --image "$image:base" "$work/bundle"
  cp "$package" "$root/hearth.deb"
  chroot "$root" dpkg --log=/dev/null --force-unsafe-io --install /hearth.deb >/dev/null
  rm "$root/hearth.deb"
  install "$deploy/hearth-healthy" "$root/usr/bin"
  echo "hearth:x:$user_id:$user_id:Hearth:/var/lib/hearth:/usr/sbin/nologin" >>"$root/etc/passwd"
  echo "hearth:x:$user_id:" >>"$root/etc/group"
  # A new volume gets this mode, so that any --user can make its own private folder there.
  install -d -m 1777 -o "$user_id" -g "$user_id" "$root/var/lib/hearth"
  umoci repack --image "$image:$tag" --history.created_by "dpkg --install" "$work/bundle"
  umoci config --image "$image:$tag" --no-history --os linux --architecture "$architecture" \
    --config.user "$user_id:$user_id" --config.workingdir /var/lib/hearth \
    --config.volume /var/lib/hearth --config.exposedports 24378/tcp \
    --config.env PATH=/usr/sbin:/usr/bin:/sbin:/bin --config.env HOME=/var/lib/hearth \
    --config.entrypoint /usr/bin/hearth --config.cmd=--help \
    --config.label org.opencontainers.image.title=Hearth \
    --config.label "org.opencontainers.image.version=$version"
  umoci tag --image "$image:$tag" latest
  umoci rm --image "$image:base"
  umoci gc --layout "$image"
  chmod -R go+rX "$image"
}

# The format of `docker save`, which unlike an OCI archive names the image for every engine.
make_archive() {
  local blob='def blob: "blobs/" + (.digest | sub(":"; "/"));'
  jq --arg tag "$tag" "$blob"'[{Config: (.config | blob), Layers: (.layers | map(blob)),
    RepoTags: ["localhost/hearth:" + ("latest", $tag)]}]' \
    "$image/$(jq -r "$blob .manifests[0] | blob" "$image/index.json")" >"$work/manifest.json"
  tar --create --file "$work/archive" -C "$work" manifest.json -C "$image" blobs
}

[[ -n $(find "$base/oci-layout" -mtime -7 2>/dev/null) ]] || make_base
if [[ ! -f $out/index.json || ! $archive -nt $package || ! $archive -nt $base/oci-layout ]]; then
  make_image
  make_archive
  rm -rf "$out" "${archive%/*}"/hearth-*-image-"$architecture".tar
  mkdir -p "$(dirname "$out")"
  mv "$image" "$out"
  mv "$work/archive" "$archive"
fi
printf '%s\n' "$out:$tag" "$archive"
