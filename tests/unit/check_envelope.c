/* SPDX-License-Identifier: Apache-2.0
 *
 * check_envelope.c - the version-3 envelope against core/wire/vectors.json.
 */
#include "unit/suite.h"

#include "support/vectors.h"
#include "wire/tx.h"

static json_t *vectors;

static void load(void)
{
    vectors = vt_vectors_load("core/wire/vectors.json");
}

static void drop(void)
{
    json_decref(vectors);
}

static void check_request(json_t *v, const struct vt_tx *tx)
{
    struct vt_hash hash;

    vt_vector_equal(v, "request_id", vt_view_of(tx->request_id.b, 32));
    ck_assert_uint_eq(tx->expires_ms, vt_vector_u64(v, "expires_ms"));
    ck_assert_uint_eq(tx->nonce, VT_TX_NO_NONCE);
    vt_tx_intent(tx, &hash);
    vt_vector_equal(v, "intent", vt_view_of(hash.b, 32));
    if (tx->guard == VT_GUARD_REQUEST_KEY) {
        vt_request_id_of_key(vt_view_str(vt_vector_text(v, "request_key")),
                             &hash);
        ck_assert(vt_hash_eq(&hash, &tx->request_id));
    }
}

START_TEST(version_3_transactions)
{
    const char *list =
        _i == VT_FORM_KEY ? "version_3_transactions" : "form_1_transactions";
    json_t *v;
    size_t i;

    json_array_foreach (vt_vector_get(vectors, list), i, v) {
        struct vt_buf raw = vt_vector_bytes(v, "encoded");
        struct vt_buf again = VT_BUF_INIT(VT_TX_MAX);
        struct vt_tx tx;

        ck_assert_int_eq(vt_tx_decode(vt_buf_view(&raw), &tx, NULL), VT_OK);
        ck_assert_uint_eq(tx.guard, vt_vector_u64(v, "guard"));
        ck_assert_uint_eq(tx.gas_limit, vt_vector_u64(v, "gas_limit"));
        vt_vector_equal(v, "id", vt_view_of(tx.id.b, 32));
        vt_vector_equal(v, "sender", vt_view_of(tx.sender.b, VT_ADDRESS_LEN));
        vt_vector_equal(v, _i == VT_FORM_KEY ? "sender" : "signer",
                        vt_view_of(tx.signer.b, VT_ADDRESS_LEN));
        vt_vector_equal(v, "payload", tx.payload);
        vt_vector_equal(v, "signature", tx.sig);
        if (vt_tx_has_request_id(&tx)) {
            check_request(v, &tx);
        } else {
            ck_assert_uint_eq(tx.nonce, vt_vector_u64(v, "nonce"));
            ck_assert_uint_eq(tx.valid_until, vt_vector_u64(v, "valid_until"));
        }
        (void)vt_tx_encode_unsigned(&tx, &again);
        ck_assert_int_eq(vt_tx_append_sig(&again, tx.sig), VT_OK);
        vt_vector_equal(v, "encoded", vt_buf_view(&again));
        vt_buf_fini(&again);
        vt_buf_fini(&raw);
    }
}
END_TEST

START_TEST(wrong_transactions)
{
    json_t *v;
    size_t i;

    json_array_foreach (vt_vector_get(vectors, "wrong_transactions"), i, v) {
        struct vt_buf raw = vt_vector_bytes(v, "encoded");
        struct vt_tx tx;

        ck_assert_msg(vt_tx_decode(vt_buf_view(&raw), &tx, NULL) ==
                          VT_E_CORRUPT,
                      "%s", vt_vector_text(v, "why"));
        vt_buf_fini(&raw);
    }
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/wire envelope");
    TCase *tcase = tcase_create("vectors");

    tcase_add_checked_fixture(tcase, load, drop);
    tcase_add_loop_test(tcase, version_3_transactions, VT_FORM_KEY,
                        VT_FORM_ACCOUNT + 1);
    tcase_add_test(tcase, wrong_transactions);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
