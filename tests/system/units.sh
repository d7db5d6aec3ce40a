#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Does systemd understand every line of the units, and is what a broken node could
# reach little? 1.5 of 10 is the most that `systemd-analyze security` may say.
set -eu
limit=1.5
if ! systemd-analyze security --help 2>/dev/null | grep -q -e --offline; then
    echo "no systemd-analyze that reads unit files"
    exit 77
fi
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
trap 'exit 130' INT TERM
make -s -C "$VT_TEST_BUILD_DIR" packaging/systemd/vtchaind.service \
    packaging/systemd/vtchaind@.service \
    packaging/systemd/vtchain-operator@.service \
    packaging/systemd/vtchain-feeder@.service \
    packaging/systemd/vtchain-signer.service MAKEFLAGS= >"$tmp/log" 2>&1 || {
    cat "$tmp/log"
    exit 1
}
failed=0
for name in vtchaind.service vtchaind@.service vtchain-signer.service \
    vtchain-operator@.service vtchain-feeder@.service; do
    unit=$tmp/$(echo "$name" | sed 's/@/@one/')
    # the program is not installed here, nor is its manual
    sed 's,^ExecStart=[^ ]*,ExecStart=/bin/true,' \
        "$VT_TEST_BUILD_DIR/packaging/systemd/$name" >"$unit"
    systemd-analyze verify --man=no "$unit" >"$tmp/log" 2>&1 || failed=1
    [ ! -s "$tmp/log" ] || failed=1
    cat "$tmp/log"
    if ! systemd-analyze security --offline=yes --no-pager \
        --threshold="$(echo "$limit" | tr -d .)" "$unit" >"$tmp/log" 2>&1; then
        grep '^✗\|Overall' "$tmp/log" || cat "$tmp/log"
        failed=1
    fi
done
exit $failed
