/* SPDX-License-Identifier: Apache-2.0
 *
 * check_salt.c - what a customer can learn from the proof of a place beside
 * somebody's balance, and the salting of entries from older rules.
 */
#include "ledger/internal.h"
#include "ledger/salt.h"
#include "modules/bank/schema.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#define OLD_ACCOUNTS 8000u

static struct vt_ledger_box box;

static void begin(void)
{
    vt_box_begin(&box, NULL, 0);
    box.rules->version = VT_RULES_SALTS;
}

static void end(void)
{
    vt_box_end(&box);
}

static void run_empty_block(void)
{
    vt_box_open(&box);
    vt_box_close(&box);
}

/* The box's own transactions have no signed bytes. */
static void pay(uint32_t from, uint32_t to, uint64_t amount, const char *raw)
{
    const struct vt_tx_transfer transfer = {.to = box.people[to],
                                            .amount = vt_amount_u64(amount)};
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.version = 1,
                       .scheme = 1,
                       .nonce = box.nonces[from]++,
                       .kind = VT_TX_TRANSFER,
                       .sender = box.people[from],
                       .raw = vt_view_str(raw)};
    uint32_t code;

    ck_assert_int_eq(vt_tx_transfer_encode(&transfer, &payload), VT_OK);
    tx.payload = vt_buf_view(&payload);
    vt_box_open(&box);
    ck_assert_int_eq(vt_exec_tx(box.exec, &tx, &code), VT_OK);
    ck_assert_uint_eq(code, VT_TX_DONE);
    vt_box_close(&box);
    vt_buf_fini(&payload);
}

/* The proof that the next key is absent ends with the hash of this value. */
static struct vt_hash revealed_hash(const struct vt_address *victim)
{
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_hash key;
    struct vt_hash out;

    vt_account_key(victim, &key);
    key.b[VT_HASH_LEN - 1] ^= 1;
    ck_assert_int_eq(vt_state_prove(box.state, VT_LEDGER_ASSET, &key, &proof),
                     VT_OK);
    memcpy(out.b, proof.data + proof.len - VT_HASH_LEN, VT_HASH_LEN);
    vt_buf_fini(&proof);
    return out;
}

/* Whether the hash confirms the right guess of an account without a nonce. */
static bool is_confirmed(const struct vt_address *victim, uint64_t tokens)
{
    const struct vt_account guess = {.token = vt_amount_u64(tokens)};
    const struct vt_hash revealed = revealed_hash(victim);
    struct vt_buf bytes = VT_BUF_INIT(VT_STATE_VALUE_MAX);
    struct vt_account stored;
    struct vt_hash hash;

    ck_assert_int_eq(vt_account_get(box.state, victim, &stored), VT_OK);
    ck_assert_uint_eq(stored.token.lo, tokens);
    ck_assert_int_eq(vt_account_encode(&guess, &bytes), VT_OK);
    vt_hash_bytes("VTC/value/1", bytes.data, bytes.len, &hash);
    vt_buf_fini(&bytes);
    return vt_hash_eq(&hash, &revealed);
}

START_TEST(a_balance_can_be_guessed_only_under_older_rules)
{
    box.rules->version = (uint32_t)_i;
    pay(0, 1, 700, "signed");
    ck_assert_int_eq(is_confirmed(&box.people[1], 700), _i < 4);
}
END_TEST

/* The customer knows all of her own payment, but not the one before it. */
START_TEST(salts_depend_on_the_transactions_of_others)
{
    static const char *const others[] = {"signature 1", "signature 1",
                                         "signature 2"};
    struct vt_hash revealed[3];

    for (size_t i = 0; i < 3; i++) {
        end();
        begin();
        pay(0, 2, 50, others[i]);
        pay(2, 1, 7, "her own");
        revealed[i] = revealed_hash(&box.people[1]);
    }
    ck_assert(vt_hash_eq(&revealed[0], &revealed[1]));
    ck_assert(!vt_hash_eq(&revealed[0], &revealed[2]));
}
END_TEST

/* This follows core/ledger/README.md, because the salts are part of the rules.
 */
START_TEST(a_proof_has_the_documented_salt)
{
    static const char raw[] = "a transaction of more than thirty-two bytes";
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_salt_source source;
    uint8_t input[72] = {};
    struct vt_view stored;
    struct vt_view value;
    struct vt_hash root;
    struct vt_hash hash;
    struct vt_hash key;
    int is_present;

    run_empty_block();
    ck_assert_int_eq(vt_salt_source_get(box.state, &source), VT_OK);
    pay(0, 1, 700, raw);
    memcpy(input, source.secret.b, 32);
    for (size_t i = 0; raw[i] != '\0'; i++) {
        input[32 + i % 32] ^= (uint8_t)raw[i];
    }
    input[64] = 2;
    vt_hash_bytes("VTC/saltsecret/1", input, sizeof input, &hash);
    vt_account_key(&box.people[1], &key);
    memcpy(input, hash.b, 16);
    memcpy(input + 16, key.b, 32);
    vt_hash_bytes("VTC/salt/1", input, 48, &hash);

    vt_state_root(box.state, &root);
    (void)vt_state_prove(box.state, VT_LEDGER_ASSET, &key, &proof);
    ck_assert_int_eq(vt_state_check_stored(&root, VT_LEDGER_ASSET, &key,
                                           vt_buf_view(&proof), &is_present,
                                           &stored),
                     VT_OK);
    ck_assert_int_eq(vt_state_get(box.state, VT_LEDGER_ASSET, &key, &value), 0);
    ck_assert_uint_eq(stored.len, 13 + value.len);
    ck_assert_uint_eq(stored.ptr[0], 0);
    ck_assert_mem_eq(stored.ptr + 1, hash.b, 12);
    ck_assert_mem_eq(stored.ptr + 13, value.ptr, value.len);
    vt_buf_fini(&proof);
}
END_TEST

static struct vt_address old_account(uint32_t i)
{
    return (struct vt_address){{1, (uint8_t)i, (uint8_t)(i >> 8)}};
}

static void store_old_accounts(void)
{
    static const uint8_t seed[16];
    struct vt_state_change *changes;
    struct vt_ledger_store store;
    struct vt_state *next;
    size_t count;

    vt_store_init(&store, box.state, seed);
    for (uint32_t i = 0; i < OLD_ACCOUNTS; i++) {
        const struct vt_address address = old_account(i);

        vt_account_save(&store, &address,
                        &(struct vt_account){.token = vt_amount_u64(i + 1)});
    }
    count = vt_store_changes(&store, VT_LEDGER_ASSET, &changes);
    ck_assert_int_eq(
        vt_state_update(box.state, VT_LEDGER_ASSET, changes, count, &next), 0);
    vt_store_fini(&store);
    vt_state_unref(box.state);
    box.state = next;
}

static uint32_t count_guessable(void)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < OLD_ACCOUNTS; i++) {
        const struct vt_address address = old_account(i);

        count += is_confirmed(&address, i + 1);
    }
    return count;
}

static bool asks_for_a_block(void)
{
    uint64_t time_ms;

    return vt_block_request_get(box.state, &time_ms) == VT_OK;
}

START_TEST(an_idle_chain_salts_older_balances_in_bounded_steps)
{
    struct vt_hash before;
    struct vt_hash after;

    store_old_accounts();
    ck_assert_uint_eq(count_guessable(), OLD_ACCOUNTS);
    run_empty_block();
    ck_assert_uint_gt(count_guessable(), OLD_ACCOUNTS / 2);
    while (asks_for_a_block()) {
        run_empty_block();
    }
    ck_assert_uint_eq(box.height, 3);
    ck_assert_uint_eq(count_guessable(), 0);

    vt_state_root(box.state, &before);
    run_empty_block();
    vt_state_root(box.state, &after);
    ck_assert(vt_hash_eq(&before, &after));
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("core/ledger salts");
    TCase *tcase = tcase_create("salts");

    tcase_add_checked_fixture(tcase, begin, end);
    tcase_set_timeout(tcase, 120);
    tcase_add_loop_test(tcase, a_balance_can_be_guessed_only_under_older_rules,
                        3, 5);
    tcase_add_test(tcase, salts_depend_on_the_transactions_of_others);
    tcase_add_test(tcase, a_proof_has_the_documented_salt);
    tcase_add_test(tcase, an_idle_chain_salts_older_balances_in_bounded_steps);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
