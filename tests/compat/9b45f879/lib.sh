# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154,SC2034
#
# lib.sh - what the writer and the readers of the fixture of 9b45f879 share;
# sourced after ../bac1b6e/lib.sh.

# Browsers allow passkeys only on a host that has a name.
wallet_host=localhost

# use_mldsa BUILD: if that build lacks the plugin, compiles it from the build's
# sources against the OpenSSL that packaging/install-tools fetches.
use_mldsa()
{
    [ ! -f "$1/plugins-built/mldsa.so" ] || return 0
    openssl=$current/servers/openssl
    if ! grep -qs ML_DSA "$openssl/include/openssl/obj_mac.h"; then
        echo "no OpenSSL 3.5 or later: skipped"
        exit 77
    fi
    cp -R "$(sources_of "$1")/plugins/signature/mldsa" "$(sources_of "$1")/plugins/signature/common" .
    chmod -R u+w mldsa common
    compile_plugin "$1" mldsa -I"$openssl/include" -L"$openssl/lib" -lcrypto
    mkdir openssl
    ln -s "$openssl/lib/libcrypto.so.3" "$openssl/lib/libssl.so.3" openssl
    export LD_LIBRARY_PATH="$work/openssl"
}

# as_client NAME ARGUMENT...: runs vtchain against node 1 with the token NAME.token.
as_client()
{
    token=$1.token
    shift
    on_node 1 "$@" --token-file "$token"
}

# restart_exposed BUILD on|off: only an exposed node tells its clients apart.
restart_exposed()
{
    stop_node TERM 1
    set_option "$net/node1/node.ini" api expose "$2"
    start_from "$1" 1
    eventually 120 on_node 1 chain status branch || finish
}
