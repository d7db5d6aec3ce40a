# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2034
#
# lib.sh - describes the Debian architecture in $1, and unpacks its libraries
# below cross/ in the build folder unless they are there.
architecture=${1:-}
case $architecture in
armhf) triplet=arm-linux-gnueabihf processor=arm ;;
arm64) triplet=aarch64-linux-gnu processor=aarch64 ;;
ppc64el) triplet=powerpc64le-linux-gnu processor=ppc64le ;;
i386) triplet=i686-linux-gnu processor=i386 ;;
*)
    echo "usage: $0 armhf|arm64|ppc64el|i386" >&2
    exit 2
    ;;
esac
folder=$VT_TEST_BUILD_DIR/cross/$architecture
sysroot=$folder/sysroot
# Debian's cross GCC is too old, and gives only the linker and the start files.
compiler="clang-22 --target=$triplet --gcc-toolchain=/usr --sysroot=$sysroot"

say()
{
    echo "$architecture: $*"
}

# need PROGRAM PACKAGES
need()
{
    if ! command -v "$1" >/dev/null; then
        say "$1 is missing: apt install $2" >&2
        exit 2
    fi
}

# unpack FOLDER [PACKAGE...]
unpack()
{
    [ ! -f "$1/.unpacked" ] || return 0
    say "downloading packages into $1"
    "$VT_TEST_SRC_DIR/tests/cross/sysroot" "$architecture" "$@"
    touch "$1/.unpacked"
}

need "$triplet-gcc" "gcc-$triplet libc6-dev-$architecture-cross"
unpack "$sysroot"
