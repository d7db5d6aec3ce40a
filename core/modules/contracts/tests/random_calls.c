/* SPDX-License-Identifier: Apache-2.0
 *
 * random_calls.c - see random_calls.h. What a contract reads decides what it
 * writes and returns, so a stale read shows. No expression draws two random
 * numbers, because compilers would order them differently.
 */
#include "modules/contracts/tests/random_calls.h"

#include "ledger/module.h"
#include "modules/compound/compound.h"
#include "modules/sponsor/sponsor.h"
#include "support/workload.h"

#define FEE 5000000u
#define CONTRACTS 4u

/* The contracts of both VMs take this, the draft one without the mode. */
struct input {
    uint8_t mode; /* COUNT, or the number of keys to choose from */
    uint8_t seed[8];
    struct vt_address contracts[CONTRACTS];
};
#define COUNT 0u /* The seed is a key, and above it the gas to use. */

static struct vt_address contracts[CONTRACTS];

static uint64_t digest(uint64_t seen, struct vt_view bytes)
{
    for (size_t i = 0; i < bytes.len; i++) {
        seen = seen * 31 + bytes.ptr[i];
    }
    return seen * 31 + bytes.len;
}

/* ---- the stable contracts ------------------------------------------------ */

static uint64_t change(const struct vt_vm_host *host, struct vt_vm_frame *frame,
                       uint8_t key, uint64_t seen)
{
    struct vt_view value = {NULL, 0};
    uint8_t next[200] = {0};

    (void)host->get(frame, vt_view_of(&key, 1), &value);
    seen = digest(seen, value);
    vt_put_u64(next, seen);
    /* The store copies short values, and leases the pages of long ones. */
    (void)host->put(frame, vt_view_of(&key, 1),
                    vt_view_of(next, key % 2 == 0 ? 8 : sizeof next));
    return seen;
}

static uint64_t call_other(const struct vt_vm_host *host,
                           struct vt_vm_frame *frame, uint64_t r)
{
    struct vt_vm_message message = {.size = sizeof message,
                                    .flags = VT_VM_ALLOW_REENTRY,
                                    .gas = frame->gas / 2};
    const size_t callee = r % CONTRACTS;
    const size_t skip = callee == CONTRACTS - 1;
    struct vt_view output = {NULL, 0};
    uint32_t outcome = 0;
    struct input input;

    memcpy(&input, frame->input.ptr, sizeof input);
    vt_put_u64(input.seed, r);
    memcpy(message.to, contracts[callee].b, VT_ADDRESS_LEN);
    message.amount_be[31] = r % 5 == 0;
    message.input = vt_view_of(&input.mode + skip, sizeof input - skip);
    (void)host->call(frame, &message, &outcome, &output);
    return digest(outcome, output);
}

static uint64_t act(const struct vt_vm_host *host, struct vt_vm_frame *frame,
                    uint64_t r, uint64_t seen)
{
    const uint8_t key = (uint8_t)((r >> 8) % frame->input.ptr[0]);
    const struct vt_view name = {&key, 1};
    const struct vt_view none = {NULL, 0};
    const uint8_t asset[32] = {r >> 16 & 1};
    struct vt_view found = none;
    struct vt_view value = none;
    uint8_t amount[32] = {0};
    uint64_t id = 0;

    switch (r % 16) {
    case 0:
        (void)host->put(frame, name, none);
        return seen;
    case 1:
    case 2:
        (void)host->next(frame, none, name, &found, &value);
        return digest(digest(seen, found), value);
    case 3:
        (void)host->balance(frame, frame->caller, asset, amount);
        return digest(seen, vt_view_of(amount, sizeof amount));
    case 4:
        (void)host->schedule(frame, frame->time_ms + key % 3, name, 90000, &id);
        return seen + id;
    case 5:
    case 6:
        return seen + call_other(host, frame, r >> 8);
    case 7:
    case 8:
        vt_put_u64(amount, seen);
        (void)host->event(frame, (struct vt_tab){0}, vt_view_of(amount, 8));
        return seen;
    case 9:
    case 10:
    case 11:
        (void)host->get(frame, name, &value);
        return digest(seen, value);
    default:
        return change(host, frame, key, seen);
    }
}

static void contract(const struct vt_vm_host *host, struct vt_vm_frame *frame)
{
    uint64_t seen = 0;
    struct vt_rng rng;
    uint8_t output[8];
    uint64_t seed;

    if (frame->input.len != sizeof(struct input)) {
        (void)change(host, frame, 0, 0); /* a deployment or a timer */
        return;
    }
    seed = vt_get_u64(frame->input.ptr + 1);
    if (frame->input.ptr[0] == COUNT) {
        frame->gas -= (int64_t)(seed >> 8);
        (void)change(host, frame, (uint8_t)seed, 0);
        return;
    }
    vt_rng_init(&rng, seed);
    for (uint64_t steps = 1 + seed % 4; steps > 0; steps--) {
        seen = act(host, frame, vt_rng_u64(&rng), seen);
    }
    vt_put_u64(output, seen);
    (void)host->finish(frame,
                       seen % 11 == 1   ? VT_OUT_REVERTED
                       : seen % 11 == 2 ? VT_OUT_TRAP
                                        : VT_OUT_DONE,
                       vt_view_of(output, sizeof output));
}

/* ---- transactions -------------------------------------------------------- */

static struct vt_tx *add(struct block *b, uint32_t who, uint16_t kind,
                         const void *record)
{
    struct vt_buf bytes = VT_BUF_INIT(sizeof b->payloads[0]);
    struct vt_tx *tx = &b->txs[b->count];
    struct vt_account sender;

    ck_assert(b->count < BLOCK_TXS_MAX &&
              vt_record_encode(vt_tx_type_find(kind)->record, record, &bytes) ==
                  VT_OK &&
              vt_account_get(h.box.state, &h.box.people[who], &sender) ==
                  VT_OK);
    memcpy(b->payloads[b->count], bytes.data, bytes.len);
    *tx = (struct vt_tx){.version = 1,
                         .scheme = 1,
                         .id = {{(uint8_t)b->count}},
                         .nonce = sender.nonce + b->sent[who]++,
                         .kind = kind,
                         .fee = vt_amount_u64(FEE),
                         .sender = h.box.people[who],
                         .payload = {b->payloads[b->count], bytes.len}};
    b->count++;
    vt_buf_fini(&bytes);
    return tx;
}

static struct vt_tx_invoke call_of(struct input *input, size_t callee,
                                   uint8_t mode, uint64_t seed)
{
    const size_t skip = callee == CONTRACTS - 1;

    input->mode = mode;
    vt_put_u64(input->seed, seed);
    memcpy(input->contracts, contracts, sizeof contracts);
    return (struct vt_tx_invoke){
        .act = VT_INVOKE_CALL,
        .contract = contracts[callee],
        .input = vt_view_of(&input->mode + skip, sizeof *input - skip)};
}

void add_count(struct block *b, uint8_t key, uint64_t gas)
{
    struct input input;
    const struct vt_tx_invoke p = call_of(&input, 0, COUNT, gas << 8 | key);

    add(b, 0, VT_TX_INVOKE, &p)->gas_limit = gas + 1000000;
}

void add_transfer(struct block *b, uint32_t from, uint32_t to)
{
    (void)add(b, from, VT_TX_TRANSFER,
              &(struct vt_tx_transfer){.to = h.box.people[to],
                                       .amount = vt_amount_u64(50000)});
}

/* A sponsored call, and then a transfer that may fail. */
static struct vt_tx *add_compound(struct block *b, uint32_t who,
                                  const struct vt_tx_invoke *call, uint64_t r)
{
    const struct vt_tx_transfer transfer = {
        .to = contracts[0], .amount = vt_amount_u64(r % 3 == 0 ? ~r : 9)};
    struct vt_buf part = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf actions = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx *tx;

    (void)vt_tx_invoke_encode(call, &part);
    (void)vt_action_encode(&(struct vt_action){.kind = VT_TX_INVOKE,
                                               .payload = vt_buf_view(&part)},
                           &actions);
    vt_buf_clear(&part);
    (void)vt_tx_transfer_encode(&transfer, &part);
    (void)vt_action_encode(&(struct vt_action){.kind = VT_TX_TRANSFER,
                                               .payload = vt_buf_view(&part)},
                           &actions);
    tx = add(b, who, VT_TX_COMPOUND,
             &(struct vt_tx_compound){.sponsor = h.box.people[1],
                                      .count = 2,
                                      .actions = vt_buf_view(&actions)});
    vt_buf_fini(&part);
    vt_buf_fini(&actions);
    return tx;
}

static void add_random_call(struct block *b, struct vt_rng *rng, uint32_t who,
                            uint8_t keys)
{
    const uint64_t r = vt_rng_u64(rng);
    struct input input;
    struct vt_tx_invoke p =
        call_of(&input, r % CONTRACTS, keys, vt_rng_u64(rng));
    struct vt_tx *tx;

    p.amount = vt_amount_u64(vt_rng_chance(rng, 1, 8) ? 70000 : 0);
    tx = vt_rng_chance(rng, 1, 8) ? add_compound(b, who, &p, r >> 8)
                                  : add(b, who, VT_TX_INVOKE, &p);
    tx->gas_limit = vt_rng_chance(rng, 1, 6) ? (r >> 16) % 60000 : 600000;
    if (vt_rng_chance(rng, 1, 20)) {
        tx->nonce += r >> 40 & 1 ? 9 : UINT64_MAX;
        b->sent[who]--;
    }
}

void fill_randomly(struct block *b, struct vt_rng *rng)
{
    const uint8_t keys = vt_rng_chance(rng, 1, 2) ? 3 : BLOCK_TXS_MAX;
    const size_t count = 1 + (size_t)vt_rng_below(rng, BLOCK_TXS_MAX);

    while (b->count < count) {
        const uint32_t who = (uint32_t)vt_rng_below(rng, VT_BOX_PEOPLE);

        if (vt_rng_chance(rng, 1, 5)) {
            add_transfer(b, who, (uint32_t)vt_rng_below(rng, VT_BOX_PEOPLE));
        } else {
            add_random_call(b, rng, who, keys);
        }
    }
}

/* ---- the ledger ---------------------------------------------------------- */

static void must_send(uint32_t who, uint16_t kind, const void *record)
{
    ck_assert_uint_eq(vt_box_send(&h.box, who, kind, record, NULL), VT_TX_DONE);
}

static void deploy_all(void)
{
    const struct vt_hash code = upload_package("", "code");
    struct input input;

    for (int i = 0; i < 3; i++) {
        ck_assert_uint_eq(invoke(0, VT_INVOKE_DEPLOY, i, &code, ""),
                          VT_TX_DONE);
        contracts[i] = h.contracts[i];
    }
    vt_contract_address(&h.box.people[0], h.box.nonces[0], &contracts[3]);
    must_send(0, VT_TX_CONTRACT,
              &(struct vt_tx_contract){.act = VT_CONTRACT_PUBLISH,
                                       .bytecode = vt_view_str("vm"),
                                       .code = vt_view_str("code")});
    for (uint64_t key = 0; key < BLOCK_TXS_MAX; key++) {
        const struct vt_tx_invoke p = call_of(&input, 0, COUNT, key);

        must_send(0, VT_TX_INVOKE, &p);
    }
}

void random_calls_begin(void)
{
    struct vt_account rich;

    harness_begin();
    h.raw = contract;
    ck_assert_int_eq(
        vt_machines_add(h.machines,
                        &(struct vt_machine){.table = &vt_workload_vm}),
        VT_OK);
    deploy_all();
    h.box.gap_ms = 10000000; /* to mint gas for all fees */
    idle();
    ck_assert_int_eq(vt_account_get(h.box.state, h.box.people, &rich), VT_OK);
    for (uint32_t i = 1; i < VT_BOX_PEOPLE; i++) {
        struct vt_tx_transfer gift = {.to = h.box.people[i],
                                      .amount = {.lo = rich.token.lo / 8}};

        must_send(0, VT_TX_TRANSFER, &gift);
        gift.asset = vt_asset_gas;
        gift.amount.lo = rich.gas.lo / 8;
        must_send(0, VT_TX_TRANSFER, &gift);
    }
    must_send(1, VT_TX_SPONSOR, &(struct vt_tx_sponsor){.budget = rich.gas});
    h.box.rules->gas_price = 1;
}
