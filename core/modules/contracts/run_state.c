/* SPDX-License-Identifier: Apache-2.0
 *
 * run_state.c - what machines see of a chain, struct vt_vm_state. Every look
 * counts towards the bounds of its call tree and of the block.
 */
#include "base/bytes.h"
#include "modules/contracts/run.h"

#include <string.h>

void vt_run_account(const struct vt_address *address, uint8_t out[32])
{
    memset(out, 0, 32);
    memcpy(out, address->b, VT_ADDRESS_LEN);
}

void vt_run_amount(struct vt_amount amount, uint8_t out_be[32])
{
    memset(out_be, 0, 16);
    vt_put_u64be(out_be + 16, amount.hi);
    vt_put_u64be(out_be + 24, amount.lo);
}

int vt_run_read_account(const uint8_t account[32], struct vt_address *out)
{
    static const uint8_t none[32 - VT_ADDRESS_LEN];

    memcpy(out->b, account, VT_ADDRESS_LEN);
    return memcmp(account + VT_ADDRESS_LEN, none, sizeof none) == 0;
}

int vt_run_read_amount(const uint8_t word_be[32], struct vt_amount *out)
{
    out->hi = vt_get_u64be(word_be + 16);
    out->lo = vt_get_u64be(word_be + 24);
    return vt_get_u64(word_be) == 0 && vt_get_u64(word_be + 8) == 0;
}

static vt_status refuse(struct vt_xctx *x, vt_status status)
{
    x->refused = status;
    return status;
}

static vt_status over(struct vt_xctx *x)
{
    x->run->is_over = 1;
    return refuse(x, VT_E_LIMIT);
}

static vt_status no_memory(struct vt_run *run)
{
    vt_store_fail(run->x->store, VT_E_NOMEM);
    return VT_E_NOMEM;
}

/* ---- entries ------------------------------------------------------------- */

struct slot {
    struct vt_hash key, value;
    struct vt_slot_usage *usage;
};

static vt_status find_slot(struct vt_xctx *ctx,
                           const struct vt_address *address,
                           const uint8_t key[32], struct slot *out,
                           uint32_t *warm)
{
    struct vt_run *run = ctx->run;
    struct vt_block_usage *block = run->block;
    uint8_t id[VT_ADDRESS_LEN + 32];

    memcpy(id, address->b, VT_ADDRESS_LEN);
    memcpy(id + VT_ADDRESS_LEN, key, 32);
    out->usage = vt_map_get(block->slots, id);
    *warm = out->usage != NULL && out->usage->seen_in == block->runs;
    if (!*warm && run->slots >= VT_RUN_SLOTS_MAX) {
        return over(ctx);
    }
    run->slots += *warm == 0;
    if (out->usage == NULL && (out->usage = vt_block_slot(block, id)) == NULL) {
        return no_memory(run);
    }
    out->usage->seen_in = block->runs;
    memcpy(out->key.b, key, 32);
    vt_slot_load(run->x->store, address, &out->key, &out->value);
    return run->x->store->failed;
}

static vt_status set_slot(struct vt_xctx *ctx, struct slot *slot,
                          const uint8_t word[32])
{
    struct vt_run *run = ctx->run;
    const size_t end = slot->usage->kept_at;
    const size_t size = sizeof(void *);

    if (run->changes.len / size >= VT_RUN_UNDOS_MAX) {
        return over(ctx);
    }
    /* A slot counts once for the innermost call. */
    if (end <= run->floor || end > run->changes.len ||
        memcmp(run->changes.data + end - size, &slot->usage, size) != 0) {
        vt_run_count_changes(run, slot->usage, 1);
        slot->usage->kept_at = run->changes.len;
    }
    memcpy(slot->value.b, word, 32);
    if (vt_hash_is_zero(&slot->value)) {
        vt_slot_delete(run->x->store, &ctx->self, &slot->key);
    } else {
        vt_slot_save(run->x->store, &ctx->self, &slot->key, &slot->value);
    }
    return run->x->store->failed;
}

static vt_status state_load(struct vt_xctx *x, const uint8_t account[32],
                            const uint8_t key[32], uint8_t out[32],
                            uint32_t *warm)
{
    struct vt_address address;
    struct slot slot;
    vt_status status;

    memset(out, 0, 32);
    if (!vt_run_read_account(account, &address)) {
        *warm = 1;
        return VT_OK;
    }
    status = find_slot(x, &address, key, &slot, warm);
    if (status == VT_OK) {
        memcpy(out, slot.value.b, 32);
    }
    return status;
}

static vt_status state_store(struct vt_xctx *x, const uint8_t account[32],
                             const uint8_t key[32], const uint8_t value[32],
                             uint32_t *how)
{
    static const uint8_t nothing[32];
    struct vt_address address;
    struct slot slot;
    uint32_t warm;
    vt_status status;

    if (x->is_read_only || !vt_run_read_account(account, &address) ||
        !vt_address_eq(&address, &x->self)) {
        return refuse(x, VT_E_DENIED);
    }
    status = find_slot(x, &address, key, &slot, &warm);
    if (status != VT_OK) {
        return status;
    }
    if (memcmp(slot.value.b, value, 32) == 0) {
        *how = VT_STORED_SAME;
        return VT_OK;
    }
    *how = memcmp(value, nothing, 32) == 0          ? VT_STORED_DELETED
           : memcmp(slot.value.b, nothing, 32) == 0 ? VT_STORED_NEW
                                                    : VT_STORED_CHANGED;
    return set_slot(x, &slot, value);
}

/* ---- accounts ------------------------------------------------------------ */

vt_status vt_run_count_account(struct vt_xctx *x)
{
    struct vt_run *run = x->run;

    if (run->accounts >= VT_RUN_ACCOUNTS_MAX) {
        return over(x);
    }
    run->accounts++;
    run->block->accounts++;
    return VT_OK;
}

static vt_status state_balance(struct vt_xctx *x, const uint8_t account[32],
                               uint8_t out_be[32])
{
    struct vt_account found;
    struct vt_address address;
    vt_status status = vt_run_count_account(x);

    memset(out_be, 0, 32);
    if (status != VT_OK || !vt_run_read_account(account, &address)) {
        return status;
    }
    vt_account_load(x->run->x->store, &address, &found);
    vt_run_amount(found.token, out_be);
    return x->run->x->store->failed;
}

static vt_status state_code(struct vt_xctx *x, const uint8_t account[32],
                            struct vt_view *out)
{
    struct vt_address address;
    vt_status status = vt_run_count_account(x);

    *out = vt_view_of(NULL, 0);
    return status == VT_OK && vt_run_read_account(account, &address)
               ? vt_run_code(x->run, &address, out)
               : status;
}

static vt_status state_call(struct vt_xctx *x, const struct vt_vm_call *call,
                            struct vt_vm_result *result, struct vt_sink *output)
{
    static const uint8_t nothing[32];
    struct vt_address address;
    vt_status status = vt_run_count_account(x);

    if (status != VT_OK) {
        return status;
    }
    if (memcmp(call->value_be, nothing, 32) != 0 &&
        (x->is_read_only || (call->flags & VT_CALL_READ_ONLY) != 0)) {
        return refuse(x, VT_E_DENIED);
    }
    if (!vt_run_read_account(call->self, &address) || call->gas < 0) {
        return refuse(x, VT_E_DENIED);
    }
    return vt_run_inner(x, call, result, output);
}

/* ---- events and the block ------------------------------------------------ */

static vt_status state_event(struct vt_xctx *x, const uint8_t account[32],
                             struct vt_tab topics, struct vt_view data)
{
    struct vt_run *run = x->run;
    struct vt_address address;
    size_t size = VT_ADDRESS_LEN + 5u + 32u * (size_t)topics.count + data.len;

    if (x->is_read_only || !vt_run_read_account(account, &address) ||
        !vt_address_eq(&address, &x->self)) {
        return refuse(x, VT_E_DENIED);
    }
    if (topics.count > VT_TOPICS_MAX || data.len > VT_RUN_DATA_MAX ||
        run->events.len + size > VT_RUN_DATA_MAX ||
        run->event_count >= VT_RUN_EVENTS_MAX) {
        return over(x);
    }
    (void)vt_buf_put(&run->events, address.b, VT_ADDRESS_LEN);
    (void)vt_buf_put_u8(&run->events, (uint8_t)topics.count);
    for (uint32_t i = 0; i < topics.count; i++) {
        (void)vt_buf_put(&run->events, VT_AT(uint8_t, topics, i), 32);
    }
    run->event_count++;
    return vt_buf_put_var(&run->events, data) == VT_OK ? VT_OK : no_memory(run);
}

static vt_status state_block(struct vt_xctx *x, uint32_t field, uint8_t out[32])
{
    const struct vt_exec_block *block = &x->run->x->block;

    memset(out, 0, 32);
    switch (field) {
    case VT_BLOCK_HEIGHT:
        vt_put_u64be(out + 24, block->height);
        return VT_OK;
    case VT_BLOCK_TIME_MS:
        vt_put_u64be(out + 24, (uint64_t)block->time_ms);
        return VT_OK;
    case VT_BLOCK_PROPOSER:
        vt_run_account(&block->proposer, out);
        return VT_OK;
    case VT_BLOCK_CHAIN:
        memcpy(out, block->chain_id.b, 32);
        return VT_OK;
    default:
        return refuse(x, VT_E_UNSUPPORTED);
    }
}

const struct vt_vm_state vt_run_state = {
    .size = VT_UPTO(struct vt_vm_state, block),
    .load = state_load,
    .store = state_store,
    .balance = state_balance,
    .code = state_code,
    .call = state_call,
    .event = state_event,
    .block = state_block,
};
