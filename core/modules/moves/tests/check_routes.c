/* SPDX-License-Identifier: Apache-2.0
 *
 * check_routes.c - the routes, ids and labels of assets on a main chain and two
 * subchains, which have one validator.
 */
#include "base/rng.h"
#include "chain/log/logstore.h"
#include "duty_fixture.h"
#include "routes_fixture.h"

#include <strings.h>

/* ---- routes -------------------------------------------------------------- */

START_TEST(an_asset_has_one_id_and_the_parent_backs_it)
{
    struct vt_hash on_gold, first, second;

    begin(3, "silver");
    tell_parent();
    first = move(MAIN, SILVER, vt_asset_token, 5);
    on_gold = move(MAIN, GOLD, vt_asset_token, 30);
    ck_assert_uint_eq(send_out(GOLD, SILVER, on_gold, 7), VT_TX_MOVE_ROUTE);
    ck_assert_uint_eq(send_out(GOLD, SILVER, vt_asset_token, 7),
                      VT_TX_MOVE_ROUTE);
    second = move(MAIN, SILVER, move(GOLD, MAIN, on_gold, 7), 7);
    ck_assert(vt_hash_eq(&first, &second));
    ck_assert_uint_eq(balance(SILVER, &people[ALICE], first), 12);
    ck_assert_uint_eq(locked_for(SILVER, vt_asset_token), 12);
    ck_assert_uint_eq(locked_for(GOLD, vt_asset_token), 23);
}
END_TEST

START_TEST(a_direct_transfer_from_older_rules_is_refunded)
{
    begin(3, "silver");
    tell_parent();
    chains[GOLD].rules->version = 2;
    ck_assert_uint_eq(send_out(GOLD, SILVER, vt_asset_token, 7), VT_TX_DONE);
    ck_assert_uint_eq(relay(SILVER, GOLD, VT_MOVE_CLAIM), VT_TX_MOVE_ROUTE);
    now_ms += LIFETIME_MS;
    ck_assert_uint_eq(relay(GOLD, SILVER, VT_MOVE_RETURN), VT_TX_DONE);
    ck_assert_uint_eq(balance(GOLD, &people[ALICE], vt_asset_token), 1000);
}
END_TEST

START_TEST(what_came_the_long_way_under_version_2_goes_home)
{
    struct vt_hash direct, id;

    begin(2, "silver");
    tell_parent();
    direct = move(MAIN, SILVER, vt_asset_token, 5);
    id = move(GOLD, SILVER, move(MAIN, GOLD, vt_asset_token, 30), 30);
    ck_assert(!vt_hash_eq(&id, &direct));
    expect_label(SILVER, direct, "BVC@main", "BVC");
    expect_label(SILVER, id, "BVC@0xa1000000#", NULL);
    for (int i = 0; i < CHAINS; i++) {
        chains[i].rules->version = 3;
    }
    ck_assert_uint_eq(send_out(SILVER, MAIN, id, 30), VT_TX_MOVE_ROUTE);
    id = move(GOLD, MAIN, move(SILVER, GOLD, id, 30), 30);
    ck_assert(vt_hash_eq(&id, &vt_asset_token));
    ck_assert_uint_eq(balance(MAIN, &people[ALICE], id), 995);
}
END_TEST

START_TEST(an_arrival_earns_one_free_send_from_version_3)
{
    struct vt_hash id;

    begin(_i, "silver");
    id = move(GOLD, MAIN, vt_asset_token, 9);
    ck_assert_uint_eq(send_with_fee(MAIN, SILVER, vt_asset_token, 1, 0),
                      VT_TX_FEE_TOO_LOW);
    ck_assert_uint_eq(send_with_fee(MAIN, SILVER, id, 10, 0),
                      VT_TX_FEE_TOO_LOW);
    ck_assert_uint_eq(send_out(MAIN, SILVER, id, 1), VT_TX_DONE);
    ck_assert_uint_eq(send_with_fee(MAIN, SILVER, id, 1, 0),
                      _i >= 3 ? VT_TX_DONE : VT_TX_FEE_TOO_LOW);
    ck_assert_uint_eq(send_with_fee(MAIN, SILVER, id, 1, 0), VT_TX_FEE_TOO_LOW);
}
END_TEST

static uint32_t send_onward(struct vt_hash next, struct vt_address to,
                            struct vt_hash asset)
{
    return submit(
        GOLD, ALICE, 0, VT_TX_MOVE_ONWARD,
        &(struct vt_tx_move_onward){.parent = chains[MAIN].id,
                                    .chain = next,
                                    .name = vt_view_str("silver"),
                                    .to = to,
                                    .asset = asset,
                                    .amount = {40, 0},
                                    .until_ms = now_ms + LIFETIME_MS});
}

static void expect_reference(int on, const char *what, int party,
                             const char *chain)
{
    char wanted[VT_POSTING_REFERENCE_MAX];
    char address[91];

    (void)vt_address_format("vs", &people[party], address);
    (void)snprintf(wanted, sizeof wanted, "%s %s on %s", what, address, chain);
    ck_assert_str_eq(chains[on].reference, wanted);
}

START_TEST(the_postings_of_an_onward_transfer_name_its_far_ends)
{
    begin(VT_RULES_ONWARD_MOVES, "silver");
    tell_parent();
    ck_assert_uint_eq(
        send_onward(chains[SILVER].id, people[VALIDATOR], vt_asset_token),
        VT_TX_DONE);
    expect_reference(GOLD, "transfer 0 to", VALIDATOR, "silver");
    ck_assert_uint_eq(relay(MAIN, GOLD, VT_MOVE_CLAIM), VT_TX_DONE);
    expect_reference(MAIN, "transfer 0 to", VALIDATOR, "silver");
    ck_assert_uint_eq(relay(SILVER, MAIN, VT_MOVE_CLAIM), VT_TX_DONE);
    expect_reference(SILVER, "transfer 0 from", ALICE, "gold");
    ck_assert_uint_eq(
        send_onward(chains[SILVER].id, people[VALIDATOR], vt_asset_token),
        VT_TX_DONE);
    now_ms += LIFETIME_MS;
    ck_assert_uint_eq(relay(GOLD, MAIN, VT_MOVE_RETURN), VT_TX_DONE);
    expect_reference(GOLD, "refund of transfer 1 to", VALIDATOR, "silver");
}
END_TEST

START_TEST(an_onward_transfer_under_a_false_name_returns)
{
    begin(VT_RULES_ONWARD_MOVES, "copper");
    tell_parent();
    ck_assert_uint_eq(
        send_onward(chains[SILVER].id, people[VALIDATOR], vt_asset_token),
        VT_TX_DONE);
    ck_assert_uint_eq(relay(MAIN, GOLD, VT_MOVE_CLAIM), VT_TX_DONE);
    ck_assert_uint_eq(relay(GOLD, MAIN, VT_MOVE_CLAIM), VT_TX_DONE);
    ck_assert_uint_eq(balance(GOLD, &people[ALICE], vt_asset_token), 1000);
}
END_TEST

/* The asset is the parent's in odd runs. The parent refuses the second transfer
 * in the first two runs, and refunds it in the others. */
START_TEST(an_onward_transfer_that_cannot_arrive_returns_to_its_source)
{
    const bool is_refused = _i < 2;
    struct vt_hash here;
    struct vt_hash asset;

    begin(VT_RULES_ONWARD_MOVES, "silver");
    tell_parent();
    if (_i % 2 == 0) {
        asset = issue(GOLD, "ORE", "Ore");
        vt_moved_asset(&chains[GOLD].id, &asset, &here);
    } else {
        here = issue(MAIN, "ORE", "Ore");
        asset = move(MAIN, GOLD, here, 100);
    }
    /* These make the number of the first transfer differ from the others. */
    (void)move(GOLD, MAIN, vt_asset_token, 1);
    (void)move(GOLD, MAIN, vt_asset_token, 1);
    ck_assert_uint_eq(
        send_onward(is_refused ? (struct vt_hash){{7}} : chains[SILVER].id,
                    people[VALIDATOR], asset),
        VT_TX_DONE);
    ck_assert_uint_eq(relay(MAIN, GOLD, VT_MOVE_CLAIM), VT_TX_DONE);
    if (!is_refused) {
        ck_assert_uint_eq(locked_for(SILVER, here), 40);
        chains[SILVER].rules->version = 3;
        ck_assert_uint_eq(relay(SILVER, MAIN, VT_MOVE_CLAIM), VT_TX_BAD_PROOF);
        now_ms += LIFETIME_MS;
        ck_assert_uint_eq(relay(MAIN, SILVER, VT_MOVE_RETURN), VT_TX_DONE);
    }
    expect_reference(MAIN, "refund of transfer 2 from", ALICE, "gold");
    ck_assert_uint_eq(balance(GOLD, &people[ALICE], asset), 60);
    ck_assert_uint_eq(relay(GOLD, MAIN, VT_MOVE_CLAIM), VT_TX_DONE);
    expect_reference(GOLD, "refund of transfer 2 to", VALIDATOR, "silver");
    ck_assert_uint_eq(balance(GOLD, &people[ALICE], asset), 100);
    ck_assert_uint_eq(balance(MAIN, &people[ALICE], here), 0);
    ck_assert_uint_eq(locked_for(SILVER, here), 0);
    ck_assert_uint_eq(send_with_fee(MAIN, GOLD, here, 1, 0), VT_TX_FEE_TOO_LOW);
}
END_TEST

START_TEST(a_way_back_that_is_refunded_ends_on_the_parent)
{
    struct vt_hash here;

    begin(VT_RULES_ONWARD_MOVES, "silver");
    vt_moved_asset(&chains[GOLD].id, &vt_asset_token, &here);
    ck_assert_uint_eq(
        send_onward(chains[SILVER].id, vt_address_black_hole, vt_asset_token),
        VT_TX_DEAD_RECIPIENT);
    ck_assert_uint_eq(
        send_onward((struct vt_hash){{7}}, people[ALICE], vt_asset_token),
        VT_TX_DONE);
    ck_assert_uint_eq(relay(MAIN, GOLD, VT_MOVE_CLAIM), VT_TX_DONE);
    now_ms += VT_SEND_BACK_MS + 1;
    ck_assert_uint_eq(relay(MAIN, GOLD, VT_MOVE_RETURN), VT_TX_DONE);
    ck_assert_uint_eq(balance(MAIN, &people[ALICE], here), 40);
}
END_TEST

START_TEST(a_refund_restores_only_a_free_send_and_only_once)
{
    struct vt_hash id;

    begin(3, "silver");
    id = move(GOLD, MAIN, vt_asset_token, 9);
    for (int i = 0; i < 3; i++) {
        ck_assert_uint_eq(
            send_with_fee(MAIN, SILVER, id, 1, i == 1 ? FEE_MIN : 0),
            VT_TX_DONE);
        now_ms += LIFETIME_MS;
        ck_assert_uint_eq(relay(MAIN, SILVER, VT_MOVE_RETURN), VT_TX_DONE);
    }
    ck_assert_uint_eq(send_with_fee(MAIN, SILVER, id, 1, 0), VT_TX_FEE_TOO_LOW);
    /* The next arrival earns a free send that is restored again. */
    (void)move(GOLD, MAIN, vt_asset_token, 9);
    ck_assert_uint_eq(send_with_fee(MAIN, SILVER, id, 1, 0), VT_TX_DONE);
    now_ms += LIFETIME_MS;
    ck_assert_uint_eq(relay(MAIN, SILVER, VT_MOVE_RETURN), VT_TX_DONE);
    ck_assert_uint_eq(send_with_fee(MAIN, SILVER, id, 1, 0), VT_TX_DONE);
    ck_assert_uint_eq(send_with_fee(MAIN, SILVER, id, 1, 0), VT_TX_FEE_TOO_LOW);
}
END_TEST

/* ---- the validator's duties ---------------------------------------------- */

static struct duty duty;

static void start_duty(int on)
{
    begin_duty(&duty, &chains[on].id, chains[on].rules, chains[on].state,
               &people[VALIDATOR]);
}

/* Returns the height that this block of silver attests, or 0. */
static uint64_t next_attestation(void)
{
    const struct vt_tx_move p = duty.pooled;

    if (p.act == 0) {
        return 0;
    }
    ck_assert_uint_eq(submit(SILVER, VALIDATOR, 0, VT_TX_MOVE, &p), VT_TX_DONE);
    duty.pooled.act = 0;
    duty.ctx.tip.state = chains[SILVER].state;
    vt_moves_follow(&duty.duties);
    return p.height;
}

/* What the node brings over after a block of the main chain. */
static void bring_block(uint64_t move_count, uint64_t sample)
{
    struct vt_told_fact parent = {.value = chains[MAIN].id};
    struct vt_buf facts = VT_BUF_INIT(VT_FACTS_BYTES_MAX);

    vt_facts_of_transfers(chains[MAIN].state, &chains[SILVER].id, move_count,
                          sample, &facts);
    vt_fact_key(VT_FACT_PARENT, NULL, &parent.key);
    vt_facts_add(&facts, &parent);
    vt_moves_learn(&duty.duties, vt_buf_view(&facts));
    queue_attestation(&duty,
                      &(struct vt_tx_move){.act = VT_MOVE_VOUCH,
                                           .chain = chains[MAIN].id,
                                           .height = ++chains[MAIN].height,
                                           .time_ms = now_ms});
    vt_buf_fini(&facts);
}

static void pass_on_fresh_assets(size_t first, size_t count,
                                 struct vt_hash *ids)
{
    for (size_t i = first; i < first + count; i++) {
        const char symbol[] = {'X', (char)('A' + i / 26), (char)('A' + i % 26),
                               '\0'};

        ids[i] = move(GOLD, MAIN, issue(GOLD, symbol, "Fresh"), 1);
        ck_assert_uint_eq(send_with_fee(MAIN, SILVER, ids[i], 1, 0),
                          VT_TX_DONE);
    }
}

static size_t known_issuers(const struct vt_hash *ids, size_t count)
{
    struct vt_hash issuer;
    size_t known = 0;

    for (size_t i = 0; i < count; i++) {
        known += vt_fact_get(chains[SILVER].state, VT_FACT_ISSUER, &ids[i],
                             &issuer) &&
                 vt_hash_eq(&issuer, &chains[GOLD].id);
    }
    return known;
}

enum { LAST_CHANGE = 7 };

vt_status read_log(const struct vt_store *log, uint64_t height,
                   struct vt_block **out, struct vt_buf *seal,
                   struct vt_err *err) __asm__("__wrap_vt_log_read_at");

/* Only the block at LAST_CHANGE counts a transaction. */
vt_status read_log(const struct vt_store *log, uint64_t height,
                   struct vt_block **out, struct vt_buf *seal,
                   struct vt_err *err)
{
    struct vt_header header = {.version = VT_HEADER_VERSION,
                               .height = height,
                               .exec_height = height - 1};

    (void)log, (void)seal;
    ck_assert_int_eq(vt_block_make(&header, NULL, 0, out, err), VT_OK);
    (*out)->header.tx_count = height == LAST_CHANGE;
    return VT_OK;
}

START_TEST(an_idle_chain_attests_what_its_parent_has_forgotten)
{
    struct vt_exit_demand demand = {.is_active = 1, .attested_height = 20};

    begin(3, "silver");
    start_duty(SILVER);
    duty.ctx.tip.height = 10;
    vt_checkpoints_demand(&duty.duties, &demand);
    ck_assert_int_eq(vt_checkpoints_plan(&duty.duties, 0), 0);
    demand.attested_height = LAST_CHANGE;
    vt_checkpoints_demand(&duty.duties, &demand);
    ck_assert_int_eq(vt_checkpoints_plan(&duty.duties, 0), 0);
    demand.attested_height = LAST_CHANGE - 1;
    vt_checkpoints_demand(&duty.duties, &demand);
    ck_assert_int_eq(vt_checkpoints_plan(&duty.duties, 0),
                     chains[SILVER].rules->exits.attest_every_ms);
    vt_checkpoints_fini(&duty.duties);
}
END_TEST

/* The tip is as far above the payment as an hour of regular blocks puts it. */
START_TEST(a_restart_attests_a_payment_that_many_empty_blocks_have_followed)
{
    struct vt_exit_demand demand = {.is_active = 1,
                                    .attested_height = LAST_CHANGE - 1};

    begin(3, "silver");
    start_duty(SILVER);
    duty.ctx.tip.height = LAST_CHANGE + 1800;
    vt_checkpoints_demand(&duty.duties, &demand);
    ck_assert_int_eq(vt_checkpoints_plan(&duty.duties, 0),
                     chains[SILVER].rules->exits.attest_every_ms);
    demand.attested_height = duty.ctx.tip.height - 1;
    vt_checkpoints_demand(&duty.duties, &demand);
    ck_assert_int_eq(vt_checkpoints_plan(&duty.duties, 0), 0);
    vt_checkpoints_fini(&duty.duties);
}
END_TEST

START_TEST(facts_wait_for_states_except_for_the_parent)
{
    enum { BLOCKS = 12, PER_BLOCK = 6, COUNT = BLOCKS * PER_BLOCK };
    struct vt_hash ids[COUNT];
    struct vt_hash parent;
    size_t facts = 0;

    begin(3, "silver");
    start_duty(SILVER);
    for (size_t i = 0; i < BLOCKS; i++) {
        pass_on_fresh_assets(i * PER_BLOCK, PER_BLOCK, ids);
        bring_block(PER_BLOCK, 0);
        /* The fact that was in the mempool already goes first. */
        ck_assert_uint_eq(next_attestation(), VT_FACT_HEIGHT);
        ck_assert(
            vt_fact_get(chains[SILVER].state, VT_FACT_PARENT, NULL, &parent));
        ck_assert_uint_eq(next_attestation(), chains[MAIN].height);
    }
    while (next_attestation() != 0) {
        facts++;
    }
    /* Each was attested once, as were the parent and the name of gold. */
    ck_assert_uint_eq(BLOCKS + facts, COUNT + 2);
    ck_assert_uint_eq(known_issuers(ids, COUNT), COUNT);
    vt_moves_fini(&duty.duties);
}
END_TEST

START_TEST(facts_that_a_restart_has_lost_are_told_again)
{
    enum { COUNT = 3 * VT_FACTS_REVIEWED };
    struct vt_hash ids[COUNT];

    begin(3, "silver");
    pass_on_fresh_assets(0, COUNT, ids);
    start_duty(SILVER);
    for (size_t i = 0; i < 2; i++) {
        bring_block(0, 7 + i * VT_FACTS_REVIEWED);
        while (next_attestation() != 0) {
            ck_assert_uint_lt(chains[SILVER].height, 2 * (uint64_t)COUNT);
        }
        ck_assert_uint_eq(known_issuers(ids, COUNT),
                          (i + 2) * VT_FACTS_REVIEWED);
    }
    vt_moves_fini(&duty.duties);
}
END_TEST

/* ---- labels -------------------------------------------------------------- */

START_TEST(labels_name_the_issuing_chain)
{
    struct vt_hash fake, forwarded, real, found;

    begin(_i, "silver");
    fake = move(GOLD, MAIN, vt_asset_token, 9);
    expect_label(MAIN, fake, "BVC@gold", NULL);
    expect_label(MAIN, move(SILVER, MAIN, vt_asset_token, 9), "SLV@silver",
                 "SLV");
    expect_label(MAIN, move(GOLD, MAIN, issue(GOLD, "USD", "Dollar"), 9),
                 "USD@gold#", "USD");

    real = move(MAIN, SILVER, vt_asset_token, 9);
    expect_label(SILVER, real, "BVC@0xa0000000#", "BVC");
    tell_parent();
    expect_label(SILVER, real, "BVC@main", "BVC");
    expect_label(GOLD, move(MAIN, GOLD, vt_asset_token, 9), "BVC@main", NULL);

    forwarded = move(MAIN, SILVER, fake, 9);
    expect_label(SILVER, forwarded, "BVC@main#", NULL);
    tell(SILVER, VT_FACT_NAME, &chains[GOLD].id, (struct vt_hash){"gold"});
    tell(SILVER, VT_FACT_ISSUER, &fake, chains[GOLD].id);
    expect_label(SILVER, forwarded, "BVC@gold", NULL);

    expect_label(SILVER, issue(SILVER, "BVC", "BVC"), "BVC#", NULL);
    expect_label(SILVER, issue(SILVER, "GLD", "From chain a1000000"), "GLD#",
                 "GLD");
    expect_label(SILVER, issue(SILVER, "TEA", "Tea"), "TEA", "TEA");
    ck_assert(vt_asset_reserved(chains[SILVER].rules, chains[SILVER].state,
                                "BVC", &found));
    ck_assert(vt_hash_eq(&found, &real));
    ck_assert(!vt_asset_reserved(chains[MAIN].rules, chains[MAIN].state, "SLV",
                                 &found));
}
END_TEST

START_TEST(a_proof_of_origin_cannot_omit_the_issuer)
{
    struct vt_buf proofs = VT_BUF_INIT(VT_ORIGIN_PROOF_MAX);
    const struct chain *c = &chains[SILVER];
    struct vt_asset_label label;
    struct vt_hash on_main, id, root;
    struct vt_state *proven = nullptr;
    struct vt_asset asset;

    begin(3, "silver");
    tell_parent();
    on_main = move(GOLD, MAIN, vt_asset_token, 9);
    id = move(MAIN, SILVER, on_main, 9);
    tell(SILVER, VT_FACT_ISSUER, &on_main, chains[GOLD].id);
    ck_assert_int_eq(vt_asset_get(c->state, &id, &asset), VT_OK);
    ck_assert_int_eq(
        vt_asset_origin_prove(c->rules, c->state, &id, &asset, &proofs), VT_OK);
    vt_state_root(c->state, &root);
    for (size_t len = 1; len <= proofs.len; len++) {
        ck_assert_int_eq(vt_asset_origin_check(c->rules, &root, &id, &asset,
                                               vt_view_of(proofs.data, len),
                                               &proven),
                         len == proofs.len ? VT_OK : VT_E_CORRUPT);
    }
    vt_asset_label(c->rules, proven, &id, &asset, &label);
    ck_assert(vt_hash_eq(&label.origin_chain, &chains[GOLD].id));
    vt_state_unref(proven);
    vt_buf_fini(&proofs);
}
END_TEST

START_TEST(a_subchain_cannot_take_the_name_of_its_parent)
{
    begin(3, "main");
    expect_label(MAIN, move(SILVER, MAIN, vt_asset_token, 9), "SLV@0xa2000000#",
                 "SLV");
}
END_TEST

/* A chain that lies can send any bytes, and a light node has only the entry. */
START_TEST(no_symbol_forges_a_label)
{
    static const char alphabet[] = "BVCbvc@#/ main\n\xe9\x87\x91";
    const struct vt_hash id = {{7}};
    struct vt_rng rng;

    begin(3, "silver");
    vt_rng_init(&rng, 1);
    for (int i = 0; i < 20000; i++) {
        struct vt_asset asset = {.name = "from chain a1000000"};
        struct vt_asset_label label;

        for (uint64_t len = vt_rng_below(&rng, VT_SYMBOL_MAX + 1); len > 0;) {
            asset.symbol[--len] =
                alphabet[vt_rng_below(&rng, sizeof alphabet - 1)];
        }
        vt_asset_label(chains[MAIN].rules, NULL, &id, &asset, &label);
        if (strcmp(strpbrk(label.text, "@#/ \n"),
                   "@0xa1000000#0700000000000000") != 0 ||
            strcasecmp(label.symbol, "BVC") == 0 ||
            (strchr(label.symbol, '@') != NULL &&
             strcmp(label.symbol, label.text) != 0)) {
            ck_abort_msg("%s appears as %s", asset.symbol, label.text);
        }
    }
}
END_TEST

/* Queues an attestation of a state of gold on the main chain. */
static void queue_state(uint64_t height)
{
    const struct vt_tx_move p = {.act = VT_MOVE_VOUCH,
                                 .chain = chains[GOLD].id,
                                 .height = height,
                                 .time_ms = now_ms,
                                 .state = {{(uint8_t)height}}};

    queue_attestation(&duty, &p);
}

static void confirm(int chain, uint8_t height)
{
    confirm_root(&duty, &chains[chain].id, &(struct vt_hash){{height}});
}

/* The main chain accepts what waits in the mempool as its root. */
static void accept_pooled(uint64_t height)
{
    ck_assert(duty.pooled.act == VT_MOVE_VOUCH && duty.pooled.height == height);
    ck_assert_uint_eq(submit(MAIN, VALIDATOR, 0, VT_TX_MOVE, &duty.pooled),
                      VT_TX_DONE);
    duty.pooled.act = 0;
    duty.ctx.tip.state = chains[MAIN].state;
    vt_moves_follow(&duty.duties);
}

START_TEST(an_attestation_waits_for_the_current_root)
{
    begin(3, "silver");
    start_duty(MAIN);
    queue_state(7); /* These three have falling ranks. */
    queue_state(9);
    queue_state(11);
    ck_assert_uint_eq(duty.pooled.act, 0);
    duty.duties.moves.has_caught_up = 1;
    vt_moves_follow(&duty.duties);
    accept_pooled(7);
    confirm(SILVER, 7);
    confirm(GOLD, 4);
    ck_assert_uint_eq(duty.pooled.act, 0);
    confirm(GOLD, 7);
    accept_pooled(9);
    ck_assert_uint_eq(duty.pooled.act, 0);
    vt_moves_fini(&duty.duties);
}
END_TEST

static void keep_hold(void *out, const struct vt_hold *hold)
{
    *(struct vt_hold *)out = *hold;
}

START_TEST(a_move_home_is_held_under_the_local_id)
{
    struct vt_ledger_store store;
    struct vt_hold_peer peer;
    struct vt_hold hold = {0};
    struct vt_hold_search search = {.store = &store,
                                    .peers = &peer,
                                    .peer_count = 1,
                                    .handle = keep_hold,
                                    .ctx = &hold,
                                    .reads_left = VT_HOLD_READS_MAX};
    struct vt_hash id;

    begin(3, "silver");
    tell_parent();
    id = move(MAIN, SILVER, move(GOLD, MAIN, issue(GOLD, "OZ", "Ounce"), 9), 9);
    ck_assert_uint_eq(send_out(SILVER, MAIN, id, 4), VT_TX_DONE);
    peer = (struct vt_hold_peer){chains[MAIN].id, "main", chains[MAIN].state};
    search.chain_id = chains[SILVER].id;
    search.owner = people[ALICE];
    vt_store_init(&store, chains[SILVER].state, (const uint8_t[16]){0});
    ck_assert(!vt_holds_list(&search));
    vt_store_fini(&store);
    ck_assert(vt_hash_eq(&hold.asset, &id) && hold.amount.lo == 4);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("routes");
    TCase *tcase = tcase_create("three chains");

    tcase_add_checked_fixture(tcase, NULL, end);
    tcase_set_timeout(tcase, 120);
    tcase_add_test(tcase, an_asset_has_one_id_and_the_parent_backs_it);
    tcase_add_test(tcase, a_direct_transfer_from_older_rules_is_refunded);
    tcase_add_test(tcase, what_came_the_long_way_under_version_2_goes_home);
    tcase_add_loop_test(tcase, an_arrival_earns_one_free_send_from_version_3, 2,
                        4);
    tcase_add_test(tcase, a_refund_restores_only_a_free_send_and_only_once);
    tcase_add_loop_test(
        tcase, an_onward_transfer_that_cannot_arrive_returns_to_its_source, 0,
        4);
    tcase_add_test(tcase, the_postings_of_an_onward_transfer_name_its_far_ends);
    tcase_add_test(tcase, an_onward_transfer_under_a_false_name_returns);
    tcase_add_test(tcase, a_way_back_that_is_refunded_ends_on_the_parent);
    tcase_add_test(tcase, an_idle_chain_attests_what_its_parent_has_forgotten);
    tcase_add_test(
        tcase,
        a_restart_attests_a_payment_that_many_empty_blocks_have_followed);
    tcase_add_test(tcase, an_attestation_waits_for_the_current_root);
    tcase_add_test(tcase, facts_wait_for_states_except_for_the_parent);
    tcase_add_test(tcase, facts_that_a_restart_has_lost_are_told_again);
    tcase_add_loop_test(tcase, labels_name_the_issuing_chain, 2, 4);
    tcase_add_test(tcase, a_proof_of_origin_cannot_omit_the_issuer);
    tcase_add_test(tcase, a_subchain_cannot_take_the_name_of_its_parent);
    tcase_add_test(tcase, a_move_home_is_held_under_the_local_id);
    tcase_add_test(tcase, no_symbol_forges_a_label);
    suite_add_tcase(suite, tcase);
    return vt_suite_run(suite);
}
