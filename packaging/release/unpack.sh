# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2034
#
# unpack.sh - how build-deb and build-rpm begin; sourced. It reads their arguments,
# and leaves them in a temporary copy of the release.
if [ $# -lt 2 ] || [ $# -gt 3 ] || [ ! -f "$2" ] || [ ! -f "${3:-$2}" ]; then
    echo "usage: $0 FOLDER TARBALL [PREBUILT], with the archives of \`make dist\`" >&2
    exit 2
fi
mkdir -p "$1"
out=$(realpath "$1")
tarball=$(realpath "$2")
prebuilt=${3:+$(realpath "$3")}
name=$(basename "$tarball" .tar.xz)
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
trap 'exit 130' INT TERM
unset MAKEFLAGS MFLAGS MAKELEVEL DESTDIR

tar xf "$tarball" -C "$tmp"
[ -z "$prebuilt" ] || tar xf "$prebuilt" -C "$tmp"
cd "$tmp/$name" || exit
if [ -n "$prebuilt" ] && [ ! -f PREBUILT.md ]; then
    echo "$0: $prebuilt is not the prebuilt archive of $name" >&2
    exit 1
fi

# The packages depend on the system's Python, which need not be first on PATH.
describe()
{
    /usr/bin/python3 -B packaging/bundled/describe.py "$@"
}
