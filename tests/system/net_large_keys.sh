#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# net_large_keys.sh - an account whose keys and signatures have the sizes of
# ML-DSA-44 pays, once the governors have raised the chain to rule version 3.
# The scheme is the plugin template's Ed448, padded with zeros.
# shellcheck source=tests/system/cli_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/cli_lib.sh"
# shellcheck source=tests/system/net_lib.sh
. "$VT_TEST_SRC_DIR/tests/system/net_lib.sh"

cat >padding.c <<'END'
static struct vt_view unpad(struct vt_view v, size_t len, size_t padded)
{
    static const uint8_t zeros[2420];

    v.len = v.len == padded && !memcmp(v.ptr + len, zeros, padded - len) ? len : 0;
    return v;
}
static vt_status padded_keypair(const uint8_t *seed, uint8_t *sk, uint8_t *pk)
{
    memset(sk, 0, 2560);
    memset(pk, 0, 1312);
    return scheme_keypair(seed, sk, pk);
}
static vt_status padded_sign(const uint8_t *sk, const uint8_t *msg, uint8_t *sig,
                             uint32_t *len)
{
    vt_status status;

    memset(sig, 0, 2420);
    status = scheme_sign(sk, msg, sig, len);
    *len = 2420;
    return status;
}
static vt_status padded_verify(struct vt_view pk, const uint8_t *msg,
                               struct vt_view sig, uint32_t *verdict)
{
    return scheme_verify(unpad(pk, KEY_LEN, 1312), msg, unpad(sig, SIG_LEN, 2420),
                         verdict);
}
static vt_status padded_pk_check(struct vt_view pk, uint32_t *verdict)
{
    return scheme_pk_check(unpad(pk, KEY_LEN, 1312), verdict);
}
END
mkdir vendor
sed -E -e 's/newplugin/roomy/g' -e 's/scheme_verify\(item/padded_verify(item/' \
    -e 's/^static vt_status scheme_verify_many/#include "padding.c"\n&/' \
    -e 's/= scheme_(keypair|sign|verify|pk_check),/= padded_\1,/' \
    -e 's/(\.sk_len =).*/\1 2560,/; s/(\.pk_len =).*/\1 1312,/; s/(\.sig_max =).*/\1 2420,/' \
    "$VT_TEST_SRC_DIR/packaging/kit/signature/newplugin.c" >roomy.c
$VT_TEST_CC -std=gnu11 -O1 -shared -fPIC -fvisibility=hidden -I"$VT_TEST_SRC_DIR/abi" \
    roomy.c -Wl,-z,relro,-z,now,-z,nodelete -lcrypto -o vendor/roomy.so 2>cc.log ||
    fail "cannot compile the scheme: $(cat cc.log)"
chmod 755 vendor vendor/roomy.so
cp "$VT_PLUGIN_PATH"/*.so vendor
VT_PLUGIN_PATH=$work/vendor
expect 0 vtchain plugin check vendor/roomy.so

start_single_node
expect 0 vtchain key new quinn --scheme roomy --no-password
quinn=$(vtchain key address quinn)
bob=$(vtchain key address bob)

# used by until_true
# shellcheck disable=SC2317
is_in_epoch()
{
    vtchain chain status main --json | satisfies ".epoch == $1"
}

expect 0 vtchain chain set main chain.signatures=schnorr,roomy chain.request_memory=3d \
    --key alice
until_true 60 is_in_epoch 1
expect 0 vtchain chain params main --json
same "$(json '.parameters[] | select(.name == "chain.request_memory") | .value')" 3d \
    "the governed memory"

expect 0 vtchain tx send "$quinn" 10 --key alice
expect 0 vtchain tx send "$bob" 1 --key quinn --nonce 0 --json
expect 0 vtchain tx show "$(json .id)" --json
same "$(json '.tx | [.nonce, (.public_key, .signature | length / 2)] | tojson')" \
    '[0,1312,2420]' "nonce and sizes"
expect 0 vtchain tx send "$bob" 2 --key quinn --request-id one --request-expiry 2d
expect 0 vtchain tx send "$bob" 2 --key quinn --request-id one
expect 0 vtchain account show "$quinn" --json
same "$(json '.balances[0].amount')" 6.9999 "the balance after two payments"

# ---- where there is no room for such keys ------------------------------------

sed 's/^signatures .*/signatures = roomy, schnorr/' main.ini >votes.ini
expect 4 vtchain config check votes.ini
has "$out$err" "the first scheme signs votes"
expect 4 vtchain key multisig pair quinn quinn --scheme roomy --threshold 2
has "$err" "too large for a multisig account"
finish
