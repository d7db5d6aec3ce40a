/* SPDX-License-Identifier: Apache-2.0
 *
 * bank.c - balances, supplies and the block reward.
 */
#include "modules/bank/bank.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "ledger/internal.h"
#include "modules/bank/controls.h"
#include "modules/bank/internal.h"

const struct vt_address vt_address_outside = {{[VT_ADDRESS_LEN - 1] = 2}};

void vt_asset_id(const struct vt_address *issuer, struct vt_view symbol,
                 struct vt_hash *out)
{
    const struct vt_view parts[] = {vt_view_of(issuer, sizeof *issuer), symbol};

    vt_hash_tagged("VTC/asset/1", parts, 2, out);
}

void vt_concerns_new_asset(const struct vt_concerns *d, struct vt_view symbol)
{
    struct vt_hash id;

    vt_asset_id(&d->tx->sender, symbol, &id);
    vt_concerns_asset(d, id);
}

void vt_asset_native(const struct vt_rules *rules, const struct vt_hash *id,
                     struct vt_asset *out)
{
    const int is_gas = vt_hash_eq(id, &vt_asset_gas);

    *out = (struct vt_asset){
        .decimals = (uint8_t)vt_rules_asset_decimals(rules, is_gas),
        .supply = is_gas ? rules->gas_supply : rules->token_supply};
    out->supply_max = out->supply;
    memcpy(out->symbol, vt_rules_asset_name(rules, is_gas), VT_SYMBOL_MAX);
    memcpy(out->name, out->symbol, VT_SYMBOL_MAX);
}

void vt_balance_key(const struct vt_address *address,
                    const struct vt_hash *asset, struct vt_hash *out)
{
    if (vt_asset_is_native(asset)) {
        vt_account_key(address, out);
    } else {
        vt_holding_key(address, asset, out);
    }
}

vt_status vt_asset_find(const struct vt_rules *rules,
                        const struct vt_state *state, const struct vt_hash *id,
                        struct vt_asset *out)
{
    if (!vt_asset_is_native(id)) {
        return vt_asset_get(state, id, out);
    }
    vt_asset_native(rules, id, out);
    return VT_OK;
}

int vt_bank_asset(struct vt_exec *x, const struct vt_hash *id,
                  struct vt_asset *out)
{
    if (!vt_asset_is_native(id)) {
        return vt_asset_load(x->store, id, out);
    }
    vt_asset_native(x->rules, id, out);
    return 1;
}

/* Native balances are in the account; the others have an entry each. */
struct balance {
    struct vt_account account;
    struct vt_holding holding;
};

static struct vt_amount *amount_in(struct balance *b,
                                   const struct vt_hash *asset)
{
    return vt_hash_eq(asset, &vt_asset_token) ? &b->account.token
           : vt_hash_eq(asset, &vt_asset_gas) ? &b->account.gas
                                              : &b->holding.amount;
}

vt_status vt_balance_get(const struct vt_state *state,
                         const struct vt_address *address,
                         const struct vt_hash *asset, struct vt_amount *out)
{
    struct balance b = {0};
    const vt_status status =
        vt_asset_is_native(asset)
            ? vt_account_get(state, address, &b.account)
            : vt_holding_get(state, address, asset, &b.holding);

    *out = *amount_in(&b, asset);
    return status;
}

vt_status vt_balance_sum(const struct vt_state *state,
                         const struct vt_forms *forms,
                         const struct vt_hash *asset, struct vt_amount *out)
{
    vt_status status = VT_OK;

    *out = vt_amount_u64(0);
    for (uint32_t i = 0; i < forms->count && status == VT_OK; i++) {
        struct vt_amount part;

        status = vt_balance_get(state, &forms->items[i], asset, &part);
        *out = vt_amount_add_or_max(*out, part);
    }
    return status;
}

vt_status vt_balance_total(const struct vt_rules *rules,
                           const struct vt_state *state,
                           const struct vt_address *address,
                           const struct vt_hash *asset, struct vt_amount *out)
{
    struct vt_forms forms;

    vt_forms_get(rules, state, address, &forms);
    return vt_balance_sum(state, &forms, asset, out);
}

#define BALANCE_KEYS_MAX 3u

/* Returns the number of keys. */
static size_t balance_keys(const struct vt_tx *tx, struct vt_hash *out)
{
    struct vt_tx_transfer transfer;

    vt_account_key(&tx->sender, &out[0]);
    if (tx->kind != VT_TX_TRANSFER ||
        vt_tx_transfer_decode(tx->payload, &transfer) != VT_OK) {
        return 1;
    }
    if (vt_asset_is_native(&transfer.asset)) {
        vt_account_key(&transfer.to, &out[1]);
        return 2;
    }
    vt_holding_key(&transfer.to, &transfer.asset, &out[1]);
    vt_holding_key(&tx->sender, &transfer.asset, &out[2]);
    return BALANCE_KEYS_MAX;
}

void vt_bank_prefetch(const struct vt_state *state,
                      const struct vt_tx *const *txs, const uint8_t *verdicts,
                      size_t count)
{
    struct vt_hash keys[VT_READ_AHEAD_MAX];
    size_t used = 0;

    for (size_t i = 0; i < count; i++) {
        if (verdicts == NULL || verdicts[i] == VT_GOOD) {
            used += balance_keys(txs[i], keys + used);
        }
        if (used + BALANCE_KEYS_MAX > VT_READ_AHEAD_MAX || i + 1 == count) {
            vt_state_read_ahead(state, VT_LEDGER_ASSET, keys, used);
            used = 0;
        }
    }
}

static struct vt_amount *load(struct vt_exec *x, const struct vt_address *owner,
                              const struct vt_hash *asset, struct balance *out)
{
    if (vt_asset_is_native(asset)) {
        vt_account_load(x->store, owner, &out->account);
    } else {
        vt_holding_load(x->store, owner, asset, &out->holding);
    }
    return amount_in(out, asset);
}

struct vt_amount vt_bank_total(struct vt_exec *x,
                               const struct vt_address *owner,
                               const struct vt_hash *asset)
{
    struct vt_amount sum = {0, 0};
    struct vt_forms forms;
    struct balance b;

    vt_forms_load(x->rules, x->store, owner, &forms);
    for (uint32_t i = 0; i < forms.count; i++) {
        sum = vt_amount_add_or_max(sum, *load(x, &forms.items[i], asset, &b));
    }
    return sum;
}

struct vt_amount vt_bank_balance(struct vt_exec *x,
                                 const struct vt_address *owner,
                                 const struct vt_hash *asset)
{
    struct balance b;

    return vt_address_eq(owner, &x->sender) ? vt_bank_total(x, owner, asset)
                                            : *load(x, owner, asset, &b);
}

/* Adds to a party's balance or subtracts from it, and notes the result in the
 * party. Returns 0 if that is out of range. */
static int adjust(struct vt_exec *x, struct vt_party *party,
                  const struct vt_hash *asset, struct vt_amount amount,
                  int (*operation)(struct vt_amount, struct vt_amount,
                                   struct vt_amount *))
{
    const struct vt_address *owner = &party->address;
    struct balance b = {0};
    struct vt_amount *balance;

    if (party->kind != VT_PARTY_ADDRESS) {
        return 1;
    }
    balance = load(x, owner, asset, &b);
    if (!operation(*balance, amount, balance)) {
        return 0;
    }
    party->balance = *balance;
    if (vt_asset_is_native(asset)) {
        vt_account_save(x->store, owner, &b.account);
    } else if (vt_amount_is_zero(*balance)) {
        vt_holding_delete(x->store, owner, asset);
    } else {
        b.holding.asset = *asset;
        vt_holding_save(x->store, owner, asset, &b.holding);
    }
    return 1;
}

static struct vt_party party_of(const struct vt_address *address)
{
    return vt_party_at(address, vt_amount_u64(0));
}

/* Completes a posting whose sender has paid already. */
static uint32_t deliver(struct vt_exec *x, struct vt_posting *posting)
{
    if (!adjust(x, &posting->to, &posting->asset, posting->amount,
                vt_amount_add)) {
        return VT_TX_OVERFLOW;
    }
    vt_store_post(x->store, posting);
    return VT_TX_DONE;
}

/* Moves the balances of the sender's other forms to it. The holder stays the
 * same, so no control stops this. */
static void gather(struct vt_exec *x, const struct vt_hash *asset)
{
    struct vt_forms forms;

    vt_forms_load(x->rules, x->store, &x->sender, &forms);
    for (uint32_t i = 1; i < forms.count; i++) {
        struct vt_posting p = {.from = party_of(&forms.items[i]),
                               .to = party_of(&x->sender),
                               .asset = *asset,
                               .amount =
                                   vt_bank_balance(x, &forms.items[i], asset),
                               .cause = VT_CAUSE(TRANSFER)};

        /* Both balances are parts of one supply, so their sum fits. */
        if (!vt_amount_is_zero(p.amount) &&
            adjust(x, &p.from, asset, p.amount, vt_amount_sub)) {
            (void)deliver(x, &p);
        }
    }
}

/* Subtracts as adjust does. Most debits are covered, and read no other form. */
static int withdraw(struct vt_exec *x, struct vt_party *party,
                    const struct vt_hash *asset, struct vt_amount amount)
{
    if (adjust(x, party, asset, amount, vt_amount_sub)) {
        return 1;
    }
    if (!vt_party_is(party, &x->sender)) {
        return 0;
    }
    gather(x, asset);
    return adjust(x, party, asset, amount, vt_amount_sub);
}

static uint32_t post(struct vt_exec *x, struct vt_party from,
                     struct vt_party to, const struct vt_hash *asset,
                     struct vt_amount amount, struct vt_posting_cause cause)
{
    struct vt_posting posting = {.from = from,
                                 .to = to,
                                 .asset = *asset,
                                 .amount = amount,
                                 .cause = cause};

    return withdraw(x, &posting.from, asset, amount) ? deliver(x, &posting)
                                                     : VT_TX_NO_FUNDS;
}

uint32_t vt_bank_debit(struct vt_exec *x, const struct vt_address *from,
                       const struct vt_hash *asset, struct vt_amount amount,
                       struct vt_posting_cause cause)
{
    const uint32_t code = vt_controls_may_send(x, from, asset);

    return code != VT_TX_DONE
               ? code
               : post(x, party_of(from), VT_ESCROW, asset, amount, cause);
}

uint32_t vt_bank_credit(struct vt_exec *x, const struct vt_address *to,
                        const struct vt_hash *asset, struct vt_amount amount,
                        struct vt_posting_cause cause)
{
    return post(x, VT_ESCROW, party_of(to), asset, amount, cause);
}

uint32_t vt_bank_pay_out(struct vt_exec *x, const struct vt_address *to,
                         const struct vt_hash *asset, struct vt_amount amount,
                         struct vt_posting_cause cause)
{
    const uint32_t code = vt_controls_may_receive(x, to, asset);

    return code != VT_TX_DONE ? code
                              : vt_bank_credit(x, to, asset, amount, cause);
}

static uint32_t destroy(struct vt_exec *x, const struct vt_address *from,
                        const struct vt_hash *asset, struct vt_amount amount,
                        struct vt_posting_cause cause)
{
    struct vt_asset entry;

    if (!vt_asset_load(x->store, asset, &entry) ||
        !vt_amount_sub(entry.supply, amount, &entry.supply) ||
        post(x, party_of(from), VT_SUPPLY, asset, amount, cause) !=
            VT_TX_DONE) {
        return VT_TX_NO_FUNDS;
    }
    vt_asset_save(x->store, asset, &entry);
    return VT_TX_DONE;
}

uint32_t vt_bank_force(struct vt_exec *x, const struct vt_address *from,
                       const struct vt_address *to, const struct vt_hash *asset,
                       struct vt_amount amount, struct vt_posting_cause cause)
{
    vt_controls_end_holds(x, from, asset, &amount);
    if (x->refusal != VT_TX_DONE) {
        return x
            ->refusal; /* Such as a lack of gas, which is not one of funds. */
    }
    return to == NULL
               ? destroy(x, from, asset, amount, cause)
               : post(x, party_of(from), party_of(to), asset, amount, cause);
}

/* Two balances always add up to less than 2^128, but one balance counted twice
 * may not. The rules refuse such a transfer from an account to itself. */
static int covers_twice(struct vt_amount balance, struct vt_amount amount,
                        struct vt_amount *out)
{
    struct vt_amount sum;

    *out = balance;
    return vt_amount_cmp(balance, amount) < 0 ||
           vt_amount_add(balance, amount, &sum);
}

static uint32_t check_payee(struct vt_exec *x, const struct vt_address *from,
                            const struct vt_address *to,
                            const struct vt_hash *asset, enum vt_reason reason)
{
    return reason == VT_REASON_CONTRACT
               ? vt_exec_check_recipient(x, to)
               : vt_exec_check_payment(x, from, to, asset);
}

static uint32_t send_to(struct vt_exec *x, const struct vt_address *from,
                        const struct vt_address *to,
                        const struct vt_hash *asset, struct vt_amount amount,
                        struct vt_amount *burned, struct vt_posting_cause cause)
{
    const int is_payment = burned != NULL;
    const uint32_t refusal =
        is_payment ? check_payee(x, from, to, asset, cause.reason) : VT_TX_DONE;
    const int is_dead = refusal != VT_TX_DONE;
    const int burns = is_payment && vt_hash_eq(asset, &vt_asset_token);
    const struct vt_amount burn =
        burns ? vt_economy_burn(x->rules, amount) : vt_amount_u64(0);
    const int is_to_itself = vt_address_eq(from, to);
    struct vt_posting p = {.from = party_of(from),
                           .to = party_of(to),
                           .asset = *asset,
                           .cause = cause};
    const uint32_t code = vt_controls_check(x, from, to, asset, is_payment);
    struct vt_amount rest;

    if (code != VT_TX_DONE) {
        return code;
    }
    /* A contract pays addresses that its users chose, often in somebody else's
     * call. If that could fail, one user could stop the contract for all. */
    if (is_dead && vt_address_standing(x->store, from) == VT_STANDING_NONE) {
        return refusal;
    }
    if (is_to_itself && !adjust(x, &p.from, asset, amount, covers_twice)) {
        return VT_TX_OVERFLOW;
    }
    /* The sender pays both parts at once, but each posting shows the balances
     * as if the burn came second. */
    if (!withdraw(x, &p.from, asset, amount)) {
        return VT_TX_NO_FUNDS;
    }
    rest = p.from.balance;
    (void)!vt_amount_sub(amount, burn, &p.amount);
    (void)!vt_amount_add(rest, burn, &p.from.balance);
    if (!adjust(x, &p.to, asset, p.amount, vt_amount_add)) {
        return VT_TX_OVERFLOW;
    }
    if (is_to_itself) {
        rest = p.to.balance;
        (void)!vt_amount_add(rest, burn, &p.to.balance);
    }
    vt_store_post(x->store, &p);
    if (is_dead) {
        vt_undelivered_add(x, &p);
    }
    if (burns) {
        *burned = burn;
    }
    p.from.balance = rest;
    p.to = party_of(&vt_address_black_hole);
    p.amount = burn;
    p.cause.reason = VT_REASON_BURN;
    return vt_amount_is_zero(burn) ? VT_TX_DONE : deliver(x, &p);
}

uint32_t vt_bank_send(struct vt_exec *x, const struct vt_address *from,
                      const struct vt_address *to, const struct vt_hash *asset,
                      struct vt_amount amount, struct vt_amount *burned,
                      struct vt_posting_cause cause)
{
    const struct vt_address account = vt_exec_account(x, to);

    return send_to(x, from, &account, asset, amount, burned, cause);
}

void vt_bank_end_block(struct vt_exec *x)
{
    const struct vt_hash *gas = &vt_asset_gas;
    struct vt_amount reward = vt_economy_emission(
        x->rules, x->block.parent_time_ms, x->block.time_ms);

    post(x, VT_SUPPLY, VT_FEES, gas, reward, VT_CAUSE(EMISSION));
    post(x, VT_FEES, VT_ESCROW, gas, x->withheld, VT_CAUSE(REWARD));
    if (!vt_amount_add(reward, x->fees, &reward) ||
        !vt_amount_sub(reward, x->withheld, &reward) ||
        (!vt_amount_is_zero(reward) &&
         post(x, VT_FEES, party_of(&x->block.proposer), gas, reward,
              VT_CAUSE(REWARD)) != VT_TX_DONE)) {
        vt_store_fail(x->store, VT_E_INTERNAL);
    }
}

uint32_t vt_bank_register(struct vt_exec *x, const struct vt_hash *id,
                          const struct vt_asset *asset)
{
    struct vt_asset existing;

    if (vt_asset_load(x->store, id, &existing)) {
        return VT_TX_ASSET_EXISTS;
    }
    vt_asset_save(x->store, id, asset);
    return VT_TX_DONE;
}

uint32_t vt_bank_mint(struct vt_exec *x, const struct vt_address *to,
                      const struct vt_hash *id, struct vt_amount amount,
                      struct vt_posting_cause cause)
{
    struct vt_asset asset;

    if (!vt_asset_load(x->store, id, &asset)) {
        return VT_TX_NO_ASSET;
    }
    if (!vt_amount_add(asset.supply, amount, &asset.supply)) {
        return VT_TX_OVERFLOW;
    }
    if (!vt_amount_is_zero(asset.supply_max) &&
        vt_amount_cmp(asset.supply, asset.supply_max) > 0) {
        return VT_TX_SUPPLY_MAX;
    }
    vt_asset_save(x->store, id, &asset);
    return post(x, VT_SUPPLY, party_of(to), id, amount, cause);
}

uint32_t vt_bank_burn(struct vt_exec *x, const struct vt_address *from,
                      const struct vt_hash *id, struct vt_amount amount,
                      struct vt_posting_cause cause)
{
    const uint32_t code = vt_controls_may_send(x, from, id);

    return code != VT_TX_DONE ? code : destroy(x, from, id, amount, cause);
}

const char *vt_bank_invariants(const struct vt_rules *rules,
                               const struct vt_state *state)
{
    const struct vt_amount issued =
        rules->genesis_count > 0 ? rules->token_supply : vt_amount_u64(0);
    struct vt_amount total;

    if (vt_ledger_total(state, &vt_asset_token, &total) != VT_OK ||
        vt_amount_cmp(total, issued) != 0) {
        return "the token balances do not add up to the supply";
    }
    if (vt_ledger_total(state, &vt_asset_gas, &total) != VT_OK ||
        vt_amount_cmp(total, rules->gas_supply) > 0) {
        return "the gas balances exceed the supply";
    }
    return NULL;
}

void vt_describe_asset_amount(const struct vt_describe *d, const char *key,
                              struct vt_amount amount, struct vt_hash id)
{
    struct vt_asset asset;

    if (d->rules != NULL && (d->state != NULL || vt_asset_is_native(&id)) &&
        vt_asset_find(d->rules, d->state, &id, &asset) == VT_OK) {
        vt_describe_asset_symbol(d, "symbol", &id, &asset);
        vt_describe_decimal(d, key, amount, asset.decimals);
    } else {
        vt_describe_decimal(d, "units", amount, 0);
    }
}

int vt_bank_held_asset(const struct vt_record_type *record,
                       struct vt_view entry, struct vt_hash *out)
{
    struct vt_holding holding;

    if ((record != NULL && record != &vt_holding_record) ||
        vt_holding_decode(entry, &holding) != VT_OK) {
        return 0;
    }
    *out = holding.asset;
    return 1;
}
