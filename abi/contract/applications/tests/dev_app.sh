#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# shellcheck disable=SC2317
#
# dev_app.sh - `vtchain dev --app` sets an application up once, serves it, and
# stops with a clear error if its script fails.
# shellcheck source=tests/contracts/lib.sh
. "$VT_TEST_SRC_DIR/tests/contracts/lib.sh"
port=$(reserve_ports)

dev()
{
    vtchain dev --nodes 1 --port "$port" --for 1s --json "$@"
}

refused 4 "give lending or auction" vtchain dev --app nothing
expect 0 vtchain app new "my shop"
refused 4 "has no dev.sh" vtchain dev --app "my shop"

cat >"my shop/dev.sh" <<'END'
set -eu
echo set-up >>"$APP_SOURCE/runs"
cp -R "$APP_SOURCE" copy
"$VTCHAIN" app prepare --chain market --consensus raft --keys "$APP_KEYS"
"$VTCHAIN" app publish copy --chain market --key alice --keys "$APP_KEYS"
echo market/my-shop
END
cat >"my shop/serve.sh" <<'END'
echo serve >>"$APP_SOURCE/runs"
exec sleep 600
END
for _ in first resumed; do
    expect 0 dev --app "my shop" --keep network
    same "$(json '.application.url == .web.apps + "#/market/my-shop"')" true "the address in $out"
done
same "$(xargs <"my shop/runs")" "set-up serve serve" "the scripts that ran"

echo 'echo "no such compiler" >&2; exit 1' >"my shop/dev.sh"
expect 1 dev --app "my shop" --keep broken
has "$out$err" "no such compiler" "its dev.sh failed"
expect 1 dev --app "my shop" --keep broken
has "$out" "give --keep a new folder"
finish
