#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# private_libraries.sh - a node loads copies of the libraries that a plugin finds
# through $ORIGIN, and the plugin's signature covers them.
# shellcheck source=tests/operations/lib.sh disable=SC2016
. "$VT_TEST_SRC_DIR/tests/operations/lib.sh"

# link FILE ARGUMENT...
link()
{
    file=$1
    shift
    # shellcheck disable=SC2086 # The compiler may be two words.
    require $VT_TEST_CC -shared -fPIC -w -o "$file" -Wl,--no-as-needed "$@"
    chmod 755 "$file"
}

# refused WORDS
refused()
{
    run vtchain node "$net/node1/node.ini" --check
    [ "$code" != 0 ] || fail "the node would start"
    has "$err" "$1"
}

mkdir -m 755 vendor vendor/plugins vendor/lib vendor/lib/deep
echo 'int inner(void) { return 1; }' >inner.c
echo 'int inner(void); int outer(void) { return inner(); }' >outer.c
link vendor/lib/deep/libinner.so inner.c -Wl,-soname,libinner.so
link vendor/lib/libouter.so outer.c -Wl,-soname,libouter.so vendor/lib/deep/libinner.so \
    -Wl,-rpath,'${ORIGIN}/deep'
require vtchain plugin new consensus turbo
rm turbo/check_*.c
link vendor/plugins/turbo.so -I"$VT_TEST_SRC_DIR/abi" -fvisibility=hidden turbo/*.c \
    vendor/lib/libouter.so -Wl,-z,now,-z,nodelete -Wl,-rpath,'/nowhere:$ORIGIN/../lib'

make_chain turbo 1
require vtchain plugin publisher acme --no-password
require vtchain plugin trust add ./acme.pub --trusted trusted
for name in schnorr leveldb segment; do
    cp "$VT_TEST_PLUGIN_DIR/$name.so" vendor/plugins
done
for file in vendor/plugins/*.so; do
    require vtchain plugin sign "$file" --key acme.key
done
has "$(cat vendor/plugins/turbo.plugin)" \
    "library = $(sha256sum <vendor/lib/libouter.so | cut -c 1-64) ../lib/libouter.so" \
    " ../lib/deep/libinner.so"
set_option "$net/node1/node.ini" plugins path "$work/vendor/plugins"
set_option "$net/node1/node.ini" plugins trusted "$work/trusted"
set_option "$net/node1/node.ini" plugins signature enforce

echo "== the node maps only its own copies"
start_node 1
ready 1
require pay_bob 1 1
maps=/proc/$(pid_of 1)/maps
expect 0 grep -q "/data/plugins/.*/lib/deep/libinner.so" "$maps"
expect 1 grep "$work/vendor" "$maps"
stop_node TERM 1

echo "== so does a sandbox"
set_option "$net/main.ini" chain isolation process
start_node 1
ready 1
require pay_bob 1 1
stop_node TERM 1

echo "== a library that others can change, or have changed"
chmod o+w vendor/lib/deep/libinner.so
refused "others may write to it"
chmod o-w vendor/lib/deep/libinner.so
printf x >>vendor/lib/deep/libinner.so
refused "private libraries are not those in its manifest"
run vtchain plugin verify vendor/plugins/turbo.so --trusted trusted
has "$err" "private libraries are not those in its manifest"
finish
