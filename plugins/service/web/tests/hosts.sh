#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# hosts.sh [PART...]: runs browser tests against four hosts from `net init`, with TLS,
# tokens and fees, at phone width and in both languages. Each part gets a fresh
# deployment. The parts are wallet, settlement and sign-in; by default all run.
set -u
# shellcheck source=tests/support/tool-path.sh
. "$VT_TEST_SRC_DIR/tests/support/tool-path.sh"
for tool in node chromium-headless-shell litecoind litecoin-cli anvil cast; do
    command -v $tool >/dev/null || { echo "FAIL: $tool is not installed" && exit 1; }
done
failed=

# browse VARIABLE=VALUE NAME...: runs those tests of these files that $only names. A
# skip fails too. The deadline also covers setting up the network and stopping it.
browse()
{
    setting=$1
    shift
    env VT_HOSTS=1 VT_ONLY="${VT_ONLY:-$only}" "$setting" timeout --kill-after 30 1200 \
        "$VT_TEST_SRC_DIR/plugins/service/web/tests/browser.sh" "$@" ||
        failed="$failed $part"
}

[ $# -gt 0 ] || set -- wallet settlement sign-in
for part; do
    case $part in
    wallet)
        only='^hosts:|it pays|multi-signature files|stake and vote|when subchains close'
        browse VT_PASSKEY_PAYMENTS=1 hosts passkey wallet wallet-signing wind-down
        ;;
    settlement)
        only='deposit LTC|too much LTC|ERC-20'
        browse VT_SETTLEMENT=1 checkout settlement
        ;;
    sign-in)
        only='a newcomer|staff use|a customer applies'
        browse VT_SIGN_IN=1 sign-in
        ;;
    *)
        echo "there is no part '$part'" >&2
        exit 2
        ;;
    esac
done
[ -z "$failed" ] || { echo "FAIL:$failed" && exit 1; }
