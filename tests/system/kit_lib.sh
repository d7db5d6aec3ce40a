# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2034,SC2154
#
# kit_lib.sh - a vendor's work, done with what `make install` leaves and nothing
# else; sourced after cli_lib.sh. The installation is made once for all tests
# that share it.
installation=$VT_TEST_BUILD_DIR/tests/system/installed
# this runs inside of a make that has other things to do
unset MAKEFLAGS MFLAGS MAKELEVEL DESTDIR CC CFLAGS CPPFLAGS LDFLAGS

(
    flock 9
    make -s -C "$VT_TEST_BUILD_DIR" tests/system/installed/.stamp >install.log 2>&1
) 9>"$VT_TEST_BUILD_DIR/tests/system/installed.lock" ||
    fail "make install: $(tail -n 5 install.log)"
pc=$(find "$installation" -name vtchain-1.pc)
m4=$(find "$installation" -name vtchain.m4)
vtchain=$(find "$installation" -type f -path '*/bin/vtchain')
PKG_CONFIG_PATH=${pc%/*}
PKG_CONFIG_SYSROOT_DIR=$installation
# the node would look for it where the installation is going to be
VT_PLUGIN_HOST=$(find "$installation" -type f -name vtchain-plugin-host)
export PKG_CONFIG_PATH PKG_CONFIG_SYSROOT_DIR VT_PLUGIN_HOST
ln -sf "$vtchain" bin/vtchain
plugindir=$(pkg-config --variable=plugindir vtchain-1)

# compile COMPILER FOLDER NAME [FLAGS...]: the one line of a project's README
compile()
{
    compiler=$1
    folder=$2
    name=$3
    shift 3
    language='c -std=c11'
    case $compiler in
    *++)
        language='c++ -std=gnu++20 -Wno-missing-field-initializers'
        set -- "-Wl,--version-script=$(pkg-config --variable=exports vtchain-1)" "$@"
        ;;
    esac
    libraries=
    ! grep -q openssl "$folder/$name.c" || libraries=libcrypto
    # in one word each: flags, and sources that are no test
    # shellcheck disable=SC2046,SC2086
    "$compiler" -O2 -shared -fPIC -x $language -Wall -Wextra -Wpedantic -Werror \
        $(pkg-config --cflags vtchain-1 $libraries) -fvisibility=hidden \
        -Wl,-z,now,-z,defs,-z,nodelete "$@" -o "$folder/$name.so" \
        $(find "$folder" -name '*.c' ! -name 'check_*') -x none -pthread \
        $([ -z "$libraries" ] || pkg-config --libs $libraries) >cc.log 2>&1 ||
        fail "$compiler $folder/$name.c: $(head -n 20 cc.log)"
    chmod 755 "$folder/$name.so"
}

# shown LANGUAGE: the lines of this block in abi/README.md
shown()
{
    sed -n "/^\`\`\`$1\$/,/^\`\`\`\$/p" "$VT_TEST_SRC_DIR/abi/README.md" |
        sed '1d;$d'
}

# one_symbol FILE NAME: the plugin's and no other
one_symbol()
{
    same "$(nm -D --defined-only "$1" | awk '{ print $NF }')" \
        "$2_LTX_vt_plugin_v1" "symbols of $1"
}

# follow_readme: runs the commands under "Build" in the README of the project in
# the current folder. Only the prefix and the libdir are changed, as it says, and
# `make install` goes to $work/root.
follow_readme()
{
    prefix=${m4%/share/aclocal/*}
    libdir=${pc%/pkgconfig/*}
    sed -n '/^## Build$/,/^## /s/^    //p' README.md |
        sed -e "s|^prefix=.*|prefix='$prefix'|" \
            -e "s|prefix/lib/|prefix${libdir#"$prefix"}/|" >../commands
    env -u ACLOCAL_PATH -u PKG_CONFIG_PATH DESTDIR="$work/staged" \
        sh -e ../commands >../log 2>&1 ||
        fail "the commands of README.md: $(tail -n 60 ../log)"
    mv "$work/staged$installation" "$work/root"
}

# kit KIND: a new project of this kind builds with every compiler and with
# autotools, keeps the contract, and is installed where nodes look for it.
kit()
{
    expect 0 vtchain plugin new "$1" acme --vendor 'Acme Ltd' --license MIT
    has "$out" "acme: $1 plugin in " "autoreconf"
    same "$(grep -rl 'newplugin\|Apache\|Example Vendor' acme)" "" \
        "files with words of the template"
    for compiler in gcc clang g++ clang++; do
        command -v $compiler >/dev/null || continue
        compile $compiler acme acme
        one_symbol acme/acme.so acme
        expect 0 vtchain plugin check --conformance acme/acme.so --level 3
    done
    expect 0 vtchain plugin check acme/acme.so --json
    same "$(json '.files[0] | .kind + " " + .license + " " + .vendor')" \
        "$1 MIT Acme Ltd" "its description"
    rm acme/acme.so
    if ! command -v autoreconf >/dev/null; then
        echo "no autoreconf: no autotools project"
        finish
    fi
    cd acme || exit 99
    follow_readme
    has "$(cat ../log)" " 0 failed, " "PASS: check_acme"
    cd ..
    one_symbol acme/acme.so acme
    one_symbol "root${plugindir#"$installation"}/acme.so" acme
}
