/* SPDX-License-Identifier: Apache-2.0
 *
 * token.c - the storage of contract/Token.sol, which is the bank's.
 *
 * The contract is real code with real slots, so tools can simulate it on a copy
 * of the state. A transfer lowers one balance and then raises another; the
 * second store makes the bank's payment.
 */
#include "base/bytes.h"
#include "modules/evm/private.h"
#include "modules/moves/moves.h"
#include "modules/permissions/permissions.h"

/* A slot below 2^160 is a holder's balance. From 2^160 come the facts, and from
 * 2^161 the number of each holder's changes of key. */
#define HOLDER_AT (32u - VT_ETH_ADDRESS_LEN)
enum fact { SUPPLY, DECIMALS, SYMBOL, NAME, BURN_RATE, BURN_MAX, FACTS };

static const uint8_t zeros[VT_ETH_ADDRESS_LEN];

static int is_balance(const uint8_t slot[32])
{
    return memcmp(slot, zeros, HOLDER_AT) == 0;
}

static int is_key_changes(const uint8_t slot[32])
{
    return memcmp(slot, zeros, HOLDER_AT - 1) == 0 && slot[HOLDER_AT - 1] == 2;
}

int vt_evm_token_maps(const uint8_t slot[32])
{
    return is_balance(slot) || is_key_changes(slot) ||
           (memcmp(slot, zeros, HOLDER_AT - 1) == 0 &&
            slot[HOLDER_AT - 1] == 1 &&
            memcmp(slot + HOLDER_AT, zeros, VT_ETH_ADDRESS_LEN - 1) == 0 &&
            slot[31] < FACTS);
}

static void put_text(const char *text, uint8_t out[32])
{
    memset(out, 0, 32);
    memcpy(out, text, strnlen(text, 32));
}

static void load_fact(struct vt_exec *x, const struct vt_hash *id,
                      enum fact fact, uint8_t out[32])
{
    const struct vt_amount zero = {0, 0};
    const int burns = vt_hash_eq(id, &vt_asset_token);
    struct vt_asset asset;

    if (fact == BURN_RATE || fact == BURN_MAX) {
        vt_run_amount(!burns             ? zero
                      : fact == BURN_MAX ? x->rules->burn_max
                                         : vt_amount_u64(x->rules->burn_rate),
                      out);
        return;
    }
    (void)vt_bank_asset(x, id, &asset);
    if (fact == SYMBOL || fact == NAME) {
        put_text(fact == SYMBOL ? asset.symbol : asset.name, out);
    } else if (fact == DECIMALS) {
        vt_run_amount(vt_amount_u64(asset.decimals), out);
    } else {
        vt_run_amount(
            vt_hash_eq(id, &vt_asset_gas)
                ? vt_economy_gas_supply(x->rules, x->block.parent_time_ms)
                : asset.supply,
            out);
    }
}

void vt_evm_token_load(struct vt_exec *x, const struct vt_hash *asset,
                       const uint8_t slot[32], uint8_t out[32])
{
    if (is_balance(slot)) {
        const struct vt_address holder = vt_evm_owner(x, slot + HOLDER_AT);

        vt_run_amount(vt_bank_total(x, &holder, asset), out);
    } else if (is_key_changes(slot)) {
        const struct vt_address holder = vt_evm_owner(x, slot + HOLDER_AT);
        uint64_t changes;

        vt_key_changes_load(x->store, &holder, &changes);
        vt_run_amount(vt_amount_u64(changes), out);
    } else {
        load_fact(x, asset, (enum fact)slot[31], out);
    }
}

/* An allowance acts for its holder, so it ends with the holder's own rights. */
static int may_be_spent_from(struct vt_exec *x,
                             const struct vt_evm_place *holder)
{
    const enum vt_standing standing =
        vt_address_standing(x->store, &holder->owner);

    return standing == VT_STANDING_NONE ? vt_may_transact(x, &holder->owner)
                                        : standing == VT_STANDING_ACTIVE;
}

/* Returns NULL, or why the payment was not made. */
static const char *pay(struct vt_evm_session *s, const struct vt_hash *asset,
                       const uint8_t to[20])
{
    const struct vt_posting_cause cause = {VT_REASON_CONTRACT,
                                           vt_view_str(VT_EVM_TOKEN_REFERENCE)};
    const struct vt_evm_frame *frame = vt_evm_frame_at(s, vt_evm_depth(s) - 1);
    const uint8_t *from = s->debit.slot + HOLDER_AT;
    const struct vt_address recipient = vt_evm_owner(s->x, to);
    struct vt_run *run = s->context.run;
    struct vt_amount burned = {0, 0};
    struct vt_evm_place holder;
    const struct vt_address caller = vt_evm_owner(s->x, frame->caller);
    /* Solidity contracts expect ERC-20 tokens to arrive unannounced. */
    uint32_t code =
        recipient.b[0] == 0
            ? vt_exec_check_payment(s->x, &caller, &recipient, asset)
            : vt_exec_check_recipient(s->x, &recipient);

    vt_evm_find(s->x, from, &holder);
    /* Multicall3 makes any call for anybody. */
    if (s->x->rules->version >= VT_RULES_MULTICALL &&
        vt_evm_is_reserved(s->x->rules, &holder)) {
        return "only the governors can pay out what this address holds";
    }
    if (memcmp(from, frame->caller, VT_ETH_ADDRESS_LEN) != 0 &&
        !may_be_spent_from(s->x, &holder)) {
        return "the holder is paused, or may not transact on this chain";
    }
    if (code == VT_TX_DONE) {
        code = vt_bank_send(s->x, &holder.owner, &recipient, asset,
                            s->debit.amount, &burned, cause);
    }
    run->burned = vt_amount_add_or_max(run->burned, burned);
    return code == VT_TX_DONE ? NULL : vt_tx_code_text(code);
}

void vt_evm_token_store(struct vt_evm_session *s, const struct vt_hash *asset,
                        const uint8_t slot[32], const uint8_t value[32],
                        struct vt_evm_ending *answer)
{
    const char *obstacle = NULL;
    struct vt_amount before;
    struct vt_amount after;
    uint8_t word[32];

    if (s->debit.is_open) {
        s->debit.is_open = 0;
        obstacle = pay(s, asset, slot + HOLDER_AT);
    } else {
        vt_evm_token_load(s->x, asset, slot, word);
        memcpy(s->debit.slot, slot, sizeof s->debit.slot);
        s->debit.is_open = is_balance(slot) &&
                           vt_run_read_amount(word, &before) &&
                           vt_run_read_amount(value, &after) &&
                           vt_amount_sub(before, after, &s->debit.amount);
        obstacle =
            s->debit.is_open ? NULL : "only the bank can raise a balance";
    }
    if (obstacle != NULL) {
        vt_evm_refuse(s, answer, obstacle);
    }
}
