#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# usage: devnet.sh VTCHAIN NETWORK NODE PLUGINS APPLICATION SETTLEMENT
#
# `vtchain dev --app` carries this script. It runs the application's dev.sh once
# for each network, prints one line of JSON, and then runs its serve.sh.
set -eu
export VTCHAIN="$1" APP_NETWORK="$2" APP_KEYS="$2/keys" VTCHAIN_NODE="$3" APP_SOURCE="$5"
[ -z "$4" ] || export VT_PLUGIN_PATH="$4"
[ -z "$6" ] || export APP_SETTLEMENT=1
unset VTCHAIN_TOKEN VTCHAIN_TOKEN_FILE VTCHAIN_PASSWORD_FILE
work=$2/apps/${5##*/}

refuse()
{
    printf '{"error": {"message": "%s"}}\n' "$1"
    exit 1
}

# In the background, because a shell handles signals only between commands.
set_up()
{
    sh "$APP_SOURCE/dev.sh" >"$work.out" &
    child=$!
    trap 'kill $child 2>/dev/null; exit 1' TERM INT
    wait $child || refuse "its dev.sh failed, as shown above"
    trap - TERM INT
    tail -n 1 "$work.out" | grep -Ex '[a-z0-9-]+/[a-z0-9-]+' >"$work.ready" ||
        refuse "its dev.sh must print CHAIN/NAME as its last line"
}

if [ -d "$work" ] && [ ! -s "$work.ready" ]; then
    refuse "an earlier start left it unfinished; give --keep a new folder"
fi
mkdir -p "$work"
cd "$work"
[ -s "$work.ready" ] || set_up
IFS=/ read -r chain name <"$work.ready"
printf '{"chain": "%s", "name": "%s"}\n' "$chain" "$name"
[ ! -f "$APP_SOURCE/serve.sh" ] || exec sh "$APP_SOURCE/serve.sh" >>"$work.log" 2>&1
