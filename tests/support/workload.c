/* SPDX-License-Identifier: Apache-2.0
 *
 * workload.c - fills payload templates with values from small pools, so that
 * transactions often meet the same entries. No expression draws two random
 * numbers, because compilers would order them differently.
 */
#include "support/workload.h"

#include "base/bytes.h"
#include "base/status.h"

#include <stdio.h>
#include <stdlib.h>

#define REMOTE_TRANSFERS 40u

/* A digit is that byte; the put_ functions below explain the letters. */
static const struct {
    uint16_t kind;
    const char *fields;
} templates[] = {{1, "aAmn"},       {1, "aAmz"},      {2, "Sn2m"},
                 {3, "Aam"},        {4, "Hzzz"},      {4, "HvzV"},
                 {4, "zzzzz"},      {5, "D"},         {5, "D"},
                 {6, "m"},          {7, "m"},         {8, "a"},
                 {9, "n"},          {9, "z"},         {10, "cqczzzzzzzzzz"},
                 {11, "Eb000nn"},   {12, "10hqzn"},   {12, "2bhqzn"},
                 {13, "1a"},        {13, "2aa"},      {16, "1nzchvvvM"},
                 {16, "bn2000nn"},  {16, "4nz"},      {20, "0zzz"},
                 {20, "1z2000nnz"}, {20, "11000vzz"}, {21, "1caAmT"},
                 {21, "2c"},        {21, "3cRz"},     {21, "3cRz"},
                 {21, "3cRM"},      {21, "4cP"},      {21, "5cQ"},
                 {24, "1vnmI"},     {24, "2vnCmI"},   {24, "2nnCmI"},
                 {24, "3C"},        {24, "4CmI"},     {24, "4CzzzzI"},
                 {25, "hn"},        {99, "n"}};

static const char *const names[] = {"n0", "n1", "n2", "n3", "n4", "n5"};
static const struct vt_hash remote_id = {{1}};

static void must(vt_status status)
{
    if (status != VT_OK) {
        abort();
    }
}

static uint64_t below(struct vt_workload *w, uint64_t n)
{
    return vt_rng_below(&w->rng, n);
}

static void put_asset(struct vt_workload *w, struct vt_buf *out)
{
    const uint64_t r = below(w, 6);
    struct vt_hash id = {{(uint8_t)(r == 1)}};

    if (r == 2) {
        vt_moved_asset(&remote_id, &vt_asset_token, &id);
    } else if (r > 3) {
        vt_asset_id(&w->people[r - 4], vt_view_str("GOLD"), &id);
    }
    (void)vt_buf_put(out, id.b, 32);
}

static void put_validators(struct vt_workload *w, struct vt_buf *out)
{
    (void)vt_buf_put_u32(out, 2);
    for (size_t i = 0; i < 2; i++) {
        (void)vt_buf_put_var(out, vt_view_str(names[i]));
        (void)vt_buf_put_var(out, w->keys[i]);
        (void)vt_buf_put_u64(out, i + 1);
    }
}

/* P proves a transfer on the other chain, and Q that one did not arrive. */
static void put_proof(struct vt_workload *w, char field, struct vt_buf *out)
{
    const uint64_t number = below(w, REMOTE_TRANSFERS + 4);
    struct vt_buf proof = VT_BUF_INIT(VT_PROOF_MAX);
    struct vt_hash key;

    (field == 'P' ? vt_moved_key : vt_moved_arrived_key)(&w->block.chain_id,
                                                         number, &key);
    must(vt_state_prove(w->remote, VT_LEDGER_LOG, &key, &proof));
    (void)vt_buf_put_u64(out, w->block.height / 20 - below(w, 3));
    (void)vt_buf_put_u64(out, number);
    (void)vt_buf_put_var(out, vt_buf_view(&proof));
    vt_buf_fini(&proof);
}

static void put_compound(struct vt_workload *w, char field, struct vt_buf *out)
{
    static const uint8_t zeros[16];
    struct vt_switch pending = {0};
    struct vt_hash root;

    if (field == 'A') {
        put_asset(w, out);
    } else if (field == 'V') {
        put_validators(w, out);
    } else if (field == 'M') { /* a switch payload with only validators */
        (void)vt_buf_put_u32(out, 60);
        (void)vt_buf_put(out, zeros, sizeof zeros);
        put_validators(w, out);
    } else if (field == 'D') {
        (void)vt_switch_get(w->parent, &pending);
        (void)vt_buf_put(out, pending.digest.b, 32);
    } else if (field == 'R') { /* height, time and root of the other chain */
        vt_state_root(w->remote, &root);
        (void)vt_buf_put_u64(out, w->block.height / 20);
        (void)vt_buf_put_u64(out, (uint64_t)w->block.time_ms / 20000 * 20000);
        (void)vt_buf_put(out, root.b, 32);
    } else if (field == 'I') { /* input for vt_workload_vm */
        (void)vt_buf_put_u32(out, 8 + sizeof w->contracts);
        (void)vt_buf_put_u64(out, w->block.height > 495 ? 62 + below(w, 4)
                                                        : vt_rng_u64(&w->rng));
        (void)vt_buf_put(out, w->contracts, sizeof w->contracts);
    } else {
        put_proof(w, field, out);
    }
}

static vt_status put_field(struct vt_workload *w, char field,
                           struct vt_buf *out)
{
    const uint64_t r = vt_rng_u64(&w->rng) >> 1;
    const struct vt_hash hash = {{(uint8_t)(field == 'h' ? r % 40
                                            : r % 7 == 0 ? r % 4
                                                         : 1)}};
    const struct vt_amount amount = {r % 8 == 0 ? 0 : r >> (24 + r % 32),
                                     r % 11 == 0 ? UINT64_C(3) << 62 : 0};

    switch (field) {
    case 'a':
        return vt_buf_put(
            out, r % 7 == 6 ? &vt_address_black_hole : &w->people[r % 7],
            VT_ADDRESS_LEN);
    case 'C':
        return vt_buf_put(out, &w->contracts[r % 4], VT_ADDRESS_LEN);
    case 'c': /* a chain id */
    case 'h':
        return vt_buf_put(out, hash.b, 32);
    case 'm':
        return vt_buf_put_amount(out, amount);
    case 'n':
        return vt_buf_put_var(out, vt_view_str(names[r % 6]));
    case 'S':
        return vt_buf_put_var(out, vt_view_str(r % 4 == 0 ? "BVC" : "GOLD"));
    case 'v':
        return vt_buf_put_var(out, vt_view_str("vm"));
    case 'z':
        return vt_buf_put_u32(out, 0);
    case 'b':
        return vt_buf_put_u8(out, (uint8_t)(r % 5));
    case 'q':
        return vt_buf_put_u64(out, w->block.height + r % 30);
    case 'E':
        return vt_buf_put_u64(out, w->block.now.epoch + 1 - r % 5);
    case 'H':
        return vt_buf_put_u64(out, w->block.height / 60 * 60 + 55);
    case 'T':
        return vt_buf_put_u64(out,
                              (uint64_t)w->block.time_ms + r % 400000 - 20000);
    default:
        if (field <= '9') {
            return vt_buf_put_u8(out, (uint8_t)(field - '0'));
        }
        put_compound(w, field, out);
        return out->failed;
    }
}

static void fill(struct vt_workload *w, const char *fields, struct vt_buf *out)
{
    while (*fields != '\0') {
        must(put_field(w, *fields++, out));
    }
}

static struct vt_tx make_tx(struct vt_workload *w, size_t who,
                            struct vt_buf *payload)
{
    const size_t choice =
        (size_t)below(w, sizeof templates / sizeof *templates);
    struct vt_tx tx = {.version = 1,
                       .scheme = 1,
                       .pk = w->keys[who],
                       .sender = w->people[who],
                       .nonce = w->nonces[who],
                       .kind = templates[choice].kind};

    vt_buf_clear(payload);
    fill(w, templates[choice].fields, payload);
    if (below(w, 8) == 0) {
        const size_t at = (size_t)below(w, payload->len);

        payload->data[at] ^= (uint8_t)(1u << below(w, 8));
    }
    /* Archiving and withdrawing are kept rare, or little else would succeed. */
    if (strcmp(templates[choice].fields, "4nz") == 0 ||
        strcmp(templates[choice].fields, "zzzzz") == 0) {
        payload->len -= below(w, 8) != 0;
    }
    tx.payload = vt_buf_view(payload);
    tx.nonce += below(w, 30) == 0 ? below(w, 3) - 1 : 0;
    tx.valid_until = below(w, 30) == 0 ? 100 : 0;
    tx.gas_limit = below(w, 10) == 0 ? 5 : below(w, 110000);
    tx.fee = vt_amount_u64(below(w, 10) == 0 ? 0 : 300000);
    vt_rng_fill(&w->rng, tx.id.b, sizeof tx.id.b);
    return tx;
}

static vt_status judge(void *ctx, const struct vt_tx_evidence *evidence,
                       int *is_good, uint32_t *member,
                       struct vt_address *offender)
{
    const struct vt_workload *w = ctx;

    *is_good = evidence->a.len == 2 && vt_view_eq(evidence->a, evidence->b);
    *member = *is_good ? evidence->a.ptr[1] % 2u * 2u : 0;
    *offender = w->people[*member];
    return VT_OK;
}

static void make_remote_chain(struct vt_workload *w)
{
    struct vt_buf *value = &w->payloads[0];

    w->remote = vt_state_new();
    for (uint64_t i = 0; i < REMOTE_TRANSFERS; i++) {
        struct vt_state *before = w->remote;
        struct vt_state_change change;

        vt_buf_clear(value);
        (void)vt_buf_put_u8(value, 40);
        fill(w, "baaAmT23", value);
        (void)vt_buf_put(value, "FAR", 3);
        change.value = vt_buf_view(value);
        vt_moved_key(&w->block.chain_id, i, &change.key);
        must(vt_state_update(before, VT_LEDGER_LOG, &change, 1, &w->remote));
        vt_state_unref(before);
    }
}

static void configure(struct vt_workload *w, uint64_t seed)
{
    struct vt_buf *ini = &w->payloads[0];
    struct vt_err err = VT_ERR_INIT;
    char address[91];

    (void)vt_buf_printf(
        ini,
        "[chain]\nname = t\nconsensus = pbft\n%sgenesis_time = "
        "1000000\nfee_min = 5\nswitch_freeze = 16\n"
        "[economy]\ntoken_supply = 30000\nburn_rate = 50000\n[election]\nseats "
        "= 3\ncandidate_stake = 10\njail = 2\nweights = %s\n[genesis]\n",
        seed % 3 == 0 ? "parent = main\n" : "",
        seed % 4 < 2 ? "stake" : "equal");
    for (size_t i = 0; i < VT_WORKLOAD_PEOPLE; i++) {
        must(vt_address_format("vt", &w->people[i], address));
        (void)vt_buf_printf(ini, "%s = 5000 BVC\n%s = 5000 BVG\n", address,
                            address);
    }
    (void)vt_buf_printf(ini, "[%s]\nlast = %s\n",
                        seed % 2 == 0 ? "governors" : "registrars", address);
    if (vt_chain_config_load_text("t.ini", vt_buf_text(ini), ini->len,
                                  &w->config, &err) != VT_OK) {
        (void)fprintf(stderr, "%s\n", err.text);
        abort();
    }
    /* Shorter than an INI file allows, so that short runs have many of each. */
    w->config->election.every = seed % 5 == 0 ? 0 : 82;
    w->config->election.unbond = 150;
    w->config->election.presence_percent = 60;
    w->config->gas_price = 2;
    w->config->block_gas = 100000;
    must(vt_rules_new(w->config, &w->rules, &err));
    must(vt_rules_genesis(w->rules, &w->state, &err));
}

void vt_workload_init(struct vt_workload *w, uint64_t seed)
{
    static const uint64_t weights[] = {1, 2, 1};
    static struct vt_judge the_judge = {.judge = judge};

    memset(w, 0, sizeof *w);
    vt_rng_init(&w->rng, seed);
    for (size_t i = 0; i < VT_WORKLOAD_TXS; i++) {
        vt_buf_init(&w->payloads[i], VT_TX_MAX);
    }
    for (size_t i = 0; i < VT_WORKLOAD_PEOPLE; i++) {
        w->keys[i] = vt_view_str(names[i]);
        vt_address_from_key(1, w->keys[i], &w->people[i]);
    }
    the_judge.ctx = w;
    w->block.time_ms = 1000000;
    w->block.now = (struct vt_electorate){.members = w->people,
                                          .weights = weights,
                                          .names = names,
                                          .keys = w->keys,
                                          .count = seed % 4 == 1 ? 2 : 3,
                                          .scheme = 1,
                                          .start_height = 1,
                                          .judge = &the_judge};
    configure(w, seed);
    make_remote_chain(w);
    if (seed % 7 != 0) {
        w->machines = vt_machines_new();
        must(vt_machines_add(w->machines,
                             &(struct vt_machine){.table = &vt_workload_vm}));
        vt_rules_run_on(w->rules, w->machines);
    }
}

void vt_workload_step(struct vt_workload *w)
{
    struct vt_exec_block *block = &w->block;
    const struct vt_receipt *receipts;
    struct vt_epoch_entry epoch;
    struct vt_exec *x;
    size_t count;

    vt_state_unref(w->parent);
    w->parent = w->state;
    if (vt_epoch_entry_get(w->parent, block->now.epoch + 1, &epoch) == VT_OK) {
        block->now.epoch++;
        block->now.start_height = epoch.start_height;
    }
    block->height++;
    block->parent_time_ms = block->time_ms;
    block->time_ms += 1000;
    block->proposer = w->people[below(w, 4)];
    block->has_random = (uint32_t)below(w, 2);
    vt_rng_fill(&w->rng, block->random, sizeof block->random);
    must(vt_exec_new(w->rules, w->parent, block, &x));
    for (size_t i = 0; i < VT_WORKLOAD_TXS; i++) {
        const size_t who = (size_t)below(w, 10) % VT_WORKLOAD_PEOPLE;
        struct vt_tx *tx = &w->txs[i];

        *tx = make_tx(w, who, &w->payloads[i]);
        must(vt_exec_tx(x, tx, &w->codes[i]));
        w->nonces[who] += !vt_tx_code_is_void(w->codes[i]);
        if (tx->kind == VT_TX_CONTRACT &&
            tx->payload.ptr[0] == VT_CONTRACT_PUBLISH &&
            w->codes[i] == VT_TX_DONE) {
            vt_contract_address(&tx->sender, tx->nonce,
                                &w->contracts[below(w, 4)]);
        }
    }
    must(vt_exec_finish(x, &w->state, &receipts, &count, &w->receipts_root));
    vt_exec_free(x);
}

void vt_workload_fini(struct vt_workload *w)
{
    for (size_t i = 0; i < VT_WORKLOAD_TXS; i++) {
        vt_buf_fini(&w->payloads[i]);
    }
    vt_state_unref(w->parent);
    vt_state_unref(w->state);
    vt_state_unref(w->remote);
    vt_rules_free(w->rules);
    vt_machines_free(w->machines);
    vt_chain_config_free(w->config);
}
