/* SPDX-License-Identifier: Apache-2.0
 *
 * dispatch.c - minimum fees, admission to the mempool, and calls into modules.
 */
#include "ledger/dispatch.h"

#include "base/bytes.h"
#include "ledger/missing.h"
#include "ledger/request.h"
#include "wire/listed.h"

static int is_upgrade(const struct vt_tx *tx)
{
    union vt_any_record payload;

    return tx->valid_until == VT_UPGRADE_VALID_UNTIL &&
           vt_tx_has_flag(tx, VT_KIND_UPGRADES_RULES) &&
           vt_record_decode(vt_tx_type_find(tx->kind)->record, tx->payload,
                            &payload) == VT_OK;
}

int vt_tx_is_past_height(const struct vt_tx *tx, uint64_t height)
{
    return tx->valid_until != 0 && tx->valid_until < height && !is_upgrade(tx);
}

/* A kind of a later rule version must behave exactly like an unknown one. */
static const struct vt_tx_type *type_of(const struct vt_rules *rules,
                                        const struct vt_tx *tx)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);

    return type != NULL && (type->since <= rules->version || is_upgrade(tx))
               ? type
               : NULL;
}

const char *vt_tx_kind_name(uint16_t kind)
{
    const struct vt_tx_type *type = vt_tx_type_find(kind);

    return type == NULL ? NULL : type->record->name;
}

uint16_t vt_tx_kind_find(struct vt_view name)
{
    for (uint16_t kind = 1; kind != 0; kind++) {
        const char *known = vt_tx_kind_name(kind);

        if (known != NULL && vt_view_eq(name, vt_view_str(known))) {
            return kind;
        }
    }
    return 0;
}

int vt_tx_has_flag(const struct vt_tx *tx, enum vt_kind_flag flag)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);

    return type != NULL && (type->flags & (uint32_t)flag) != 0;
}

enum vt_ledger_kind vt_tx_ledger(const struct vt_tx *tx)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    const struct vt_missing_module *missing = vt_missing_kind(tx->kind);

    if (missing != NULL) {
        return missing->ledger;
    }
    return type == NULL ? VT_LEDGER_LOG : type->ledger;
}

uint32_t vt_batch_tx_max(const struct vt_tx *tx)
{
    return vt_tx_has_flag(tx, VT_KIND_QUOTES_TX) ? VT_BATCH_EVIDENCE_MAX
                                                 : VT_BATCH_TX_MAX;
}

uint64_t vt_tx_fee_times(const struct vt_tx *tx)
{
    return vt_tx_sig_count(tx) + (vt_tx_has_flag(tx, VT_KIND_PAYS_PER_KIB)
                                      ? tx->payload.len / 1024
                                      : 0);
}

struct vt_amount vt_tx_gas_price(const struct vt_rules *rules,
                                 const struct vt_tx *tx, uint64_t gas)
{
    struct vt_amount sum = {0, 0};

    if (vt_tx_has_flag(tx, VT_KIND_METERED) && type_of(rules, tx) != NULL) {
        (void)!vt_amount_mul_u64(vt_amount_u64(gas), rules->gas_price, &sum);
    }
    return sum;
}

struct vt_amount vt_tx_charge(const struct vt_rules *rules,
                              const struct vt_tx *tx)
{
    const struct vt_tx_type *type = type_of(rules, tx);

    return type == NULL || type->charge == NULL ? vt_amount_u64(0)
                                                : type->charge(rules, tx);
}

struct vt_amount vt_tx_fee_min(const struct vt_rules *rules,
                               const struct vt_tx *tx)
{
    const uint64_t times =
        type_of(rules, tx) == NULL ? vt_tx_sig_count(tx) : vt_tx_fee_times(tx);
    struct vt_amount sum = rules->fee_min;

    /* The ranges of fee_min and gas_price rule out an overflow. */
    (void)!vt_amount_mul_u64(rules->fee_min, times, &sum);
    (void)!vt_amount_add(sum, vt_tx_gas_price(rules, tx, tx->gas_limit), &sum);
    return vt_amount_add_or_max(sum, vt_tx_charge(rules, tx));
}

void vt_dispatch_init(struct vt_dispatch *d, const struct vt_rules *rules,
                      const struct vt_tx *tx)
{
    d->tx = tx;
    d->type = type_of(rules, tx);
    d->is_decoded =
        d->type != NULL &&
        vt_record_decode(d->type->record, tx->payload, &d->payload) == VT_OK;
}

int vt_tx_is_action(const struct vt_rules *rules, const struct vt_tx *tx)
{
    const struct vt_tx_type *type =
        rules == NULL ? vt_tx_type_find(tx->kind) : type_of(rules, tx);
    union vt_any_record payload;

    return type != NULL && (type->flags & VT_KIND_ACTION) != 0 &&
           vt_record_decode(type->record, tx->payload, &payload) == VT_OK;
}

static struct vt_amount gas_of_other_forms(struct vt_exec *x,
                                           const struct vt_address *address)
{
    struct vt_amount sum = {0, 0};
    struct vt_forms forms;

    vt_forms_load(x->rules, x->store, address, &forms);
    for (uint32_t i = 1; i < forms.count; i++) {
        struct vt_account account;

        vt_account_load(x->store, &forms.items[i], &account);
        sum = vt_amount_add_or_max(sum, account.gas);
    }
    return sum;
}

static uint32_t find_payer(struct vt_exec *x, const struct vt_dispatch *d,
                           const struct vt_account *sender)
{
    struct vt_account payer = *sender;
    uint32_t code = VT_TX_DONE;

    x->payer = d->tx->sender;
    if (d->is_decoded && d->type->choose_payer != NULL) {
        code = d->type->choose_payer(x, d->tx, &d->payload);
    }
    if (!vt_address_eq(&x->payer, &d->tx->sender)) {
        vt_account_load(x->store, &x->payer, &payer);
    } else if (vt_amount_cmp(payer.gas, d->tx->fee) < 0) {
        payer.gas = vt_amount_add_or_max(
            payer.gas, x->rules->version < VT_RULES_ADDRESSES
                           ? x->arriving
                           : gas_of_other_forms(x, &x->payer));
    }
    return code == VT_TX_DONE && vt_amount_cmp(payer.gas, d->tx->fee) < 0
               ? VT_TX_NO_FEE_FUNDS
               : code;
}

static uint32_t screen(struct vt_exec *x, const struct vt_dispatch *d)
{
    const void *payload = d->is_decoded ? &d->payload : NULL;
    uint32_t code = VT_TX_DONE;

    for (size_t i = 0; i < vt_ledger_module_count && code == VT_TX_DONE; i++) {
        if (vt_ledger_modules[i].screen != NULL) {
            code = vt_ledger_modules[i].screen(x, d->tx, payload);
        }
    }
    return code;
}

static int is_fee_waived(struct vt_exec *x, const struct vt_dispatch *d)
{
    return d->is_decoded && d->type->waive_fee != NULL &&
           d->type->waive_fee(x, d->tx, &d->payload) == VT_TX_DONE;
}

static uint32_t check_guard(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_account *sender)
{
    if (vt_tx_has_request_id(tx)) {
        /* The mempool calls vt_request_admit(), which allows for clocks. */
        return x->is_admission ? VT_TX_DONE : vt_request_check(x, tx);
    }
    if (tx->nonce < sender->nonce) {
        return VT_TX_REPLAY;
    }
    return vt_tx_is_past_height(tx, x->block.height) ? VT_TX_EXPIRED
                                                     : VT_TX_DONE;
}

static uint32_t authorize(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_account *sender)
{
    uint32_t code = VT_TX_DONE;

    if (tx->form == VT_FORM_KEY && !sender->is_rotated) {
        return VT_TX_DONE;
    }
    for (size_t i = 0; i < vt_ledger_module_count && code == VT_TX_DONE; i++) {
        if (vt_ledger_modules[i].authorize != NULL) {
            code = vt_ledger_modules[i].authorize(x, tx);
        }
    }
    return code;
}

uint32_t vt_dispatch_spend(struct vt_exec *x, const struct vt_tx *tx,
                           size_t from)
{
    const struct vt_buf *all = &x->store->postings;
    uint32_t code = VT_TX_DONE;

    if (tx->form == VT_FORM_KEY || from >= all->len) {
        return VT_TX_DONE;
    }
    for (size_t i = 0; i < vt_ledger_module_count && code == VT_TX_DONE; i++) {
        if (vt_ledger_modules[i].spend != NULL) {
            code = vt_ledger_modules[i].spend(
                x, tx, vt_view_of(all->data + from, all->len - from));
        }
    }
    return code;
}

uint32_t vt_dispatch_check_envelope(struct vt_exec *x,
                                    const struct vt_dispatch *d,
                                    const struct vt_account *sender)
{
    const struct vt_tx *tx = d->tx;
    uint32_t code;

    if (tx->version >= VT_TX_VERSION_3 &&
        x->rules->version < VT_RULES_REQUEST_IDS) {
        return VT_TX_BAD_ENCODING;
    }
    if (!vt_hash_eq(&tx->chain_id, &x->block.chain_id)) {
        return VT_TX_WRONG_CHAIN;
    }
    if (tx->scheme == 0) {
        return VT_TX_BAD_SCHEME;
    }
    code = check_guard(x, tx, sender);
    if (code != VT_TX_DONE) {
        return code;
    }
    /* From here on, the answer depends on the module. */
    if (!d->is_decoded && vt_exec_lacks(x, vt_missing_kind(tx->kind))) {
        return VT_TX_NODE_FAILURE;
    }
    x->arriving = vt_amount_u64(0);
    code = screen(x, d);
    if (code != VT_TX_DONE) {
        return code;
    }
    if (vt_amount_cmp(tx->fee, vt_tx_fee_min(x->rules, tx)) < 0 &&
        !is_fee_waived(x, d)) {
        return VT_TX_FEE_TOO_LOW;
    }
    code = find_payer(x, d, sender);
    return code == VT_TX_DONE ? authorize(x, tx, sender) : code;
}

/* Returns the payload, or `copy` with each address replaced by the account that
 * it means. A list is left alone, because its order is part of its encoding. */
static const void *name_accounts(struct vt_exec *x, const struct vt_dispatch *d,
                                 union vt_any_record *copy)
{
    const struct vt_record_type *record = d->type->record;
    const void *payload = &d->payload;

    if (!d->is_decoded || (d->type->flags & VT_KIND_NAMES_ACCOUNTS) == 0) {
        return payload;
    }
    for (uint32_t i = 0; i < record->field_count; i++) {
        const struct vt_field_type *field = &record->fields[i];
        struct vt_address named;
        struct vt_address account;

        if (field->layout != VT_LAYOUT_FIXED || field->size != sizeof named) {
            continue;
        }
        memcpy(&named, d->payload.bytes + field->offset, sizeof named);
        account = vt_exec_account(x, &named);
        if (vt_address_eq(&account, &named)) {
            continue;
        }
        if (payload != copy) {
            *copy = d->payload;
            payload = copy;
        }
        memcpy(copy->bytes + field->offset, &account, sizeof account);
    }
    return payload;
}

static uint32_t run_on(struct vt_exec *x, const struct vt_dispatch *d,
                       vt_payload_hook *hook, const void *payload)
{
    const struct vt_address outer = x->sender;
    uint32_t code =
        d->type->permit == NULL ? VT_TX_DONE : d->type->permit(x, d->tx);

    if (code != VT_TX_DONE) {
        return code;
    }
    x->sender = d->tx->sender;
    code = d->is_decoded ? hook(x, d->tx, payload) : VT_TX_BAD_PAYLOAD;
    x->sender = outer;
    code = code == VT_TX_DONE ? x->refusal : code;
    x->refusal = VT_TX_DONE;
    return code;
}

static uint32_t run_hook(struct vt_exec *x, const struct vt_dispatch *d,
                         vt_payload_hook *hook)
{
    union vt_any_record copy;

    return run_on(x, d, hook, name_accounts(x, d, &copy));
}

static uint32_t execute(struct vt_exec *x, const struct vt_dispatch *d)
{
    union vt_any_record copy;
    const void *payload;
    uint32_t code;

    if (d->type == NULL) {
        return vt_exec_lacks(x, vt_missing_kind(d->tx->kind))
                   ? VT_TX_NODE_FAILURE
                   : VT_TX_UNKNOWN_KIND;
    }
    if (d->type->charge != NULL &&
        (d->type->flags & VT_KIND_SPENDS_CHARGE) == 0) {
        x->listed =
            vt_amount_add_or_max(x->listed, d->type->charge(x->rules, d->tx));
    }
    payload = name_accounts(x, d, &copy);
    code = run_on(x, d, d->type->execute, payload);
    for (size_t i = 0; i < vt_ledger_module_count && code == VT_TX_DONE; i++) {
        if (vt_ledger_modules[i].on_done != NULL) {
            code = vt_ledger_modules[i].on_done(x, d->tx, payload);
        }
    }
    return code;
}

uint32_t vt_dispatch_execute(struct vt_exec *x, const struct vt_dispatch *d)
{
    const int had_invalid_write = x->store->has_invalid_write;
    const size_t posted = x->store->postings.len;
    uint32_t code;

    x->savepoint = vt_store_savepoint(x->store);
    x->listed = x->spent = vt_amount_u64(0);
    x->store->has_invalid_write = 0;
    code = execute(x, d);
    if (code == VT_TX_DONE) {
        code = x->store->has_invalid_write
                   ? VT_TX_INVALID_WRITE
                   : vt_dispatch_spend(x, d->tx, posted);
        if (code != VT_TX_DONE) {
            x->receipt.burned = vt_amount_u64(0);
            x->result.len = 0;
        }
    }
    x->store->has_invalid_write = had_invalid_write;
    if (code != VT_TX_DONE) {
        x->listed = x->spent = vt_amount_u64(0);
        vt_store_rollback(x->store, x->savepoint);
    }
    return code;
}

uint32_t vt_exec_action(struct vt_exec *x, const struct vt_tx *action)
{
    struct vt_dispatch d;

    vt_dispatch_init(&d, x->rules, action);
    return execute(x, &d);
}

bool vt_exec_try_for_sender(struct vt_exec *x, const struct vt_tx *tx)
{
    const size_t before = vt_store_savepoint(x->store);
    struct vt_dispatch d;

    vt_dispatch_init(&d, x->rules, tx);
    if (screen(x, &d) == VT_TX_DONE && execute(x, &d) == VT_TX_DONE) {
        return true;
    }
    vt_store_rollback(x->store, before);
    return false;
}

void vt_exec_spend(struct vt_exec *x, struct vt_amount amount)
{
    x->spent = vt_amount_add_or_max(x->spent, amount);
}

const struct vt_refusal *vt_exec_guard_call(struct vt_exec *x,
                                            const struct vt_address *caller,
                                            const struct vt_address *callee,
                                            struct vt_view method)
{
    const struct vt_refusal *refusal = NULL;

    for (size_t i = 0; i < vt_ledger_module_count && refusal == NULL; i++) {
        if (vt_ledger_modules[i].guard_call != NULL) {
            refusal =
                vt_ledger_modules[i].guard_call(x, caller, callee, method);
        }
    }
    return refusal;
}

uint32_t vt_dispatch_failure(const struct vt_exec *x)
{
    return x->missing == NULL ? VT_TX_NODE_FAILURE : x->missing->code;
}

void vt_dispatch_release(struct vt_exec *x)
{
    for (size_t i = 0; i < vt_ledger_module_count; i++) {
        if (x->scratch[i] != NULL) {
            vt_ledger_modules[i].release(x->scratch[i]);
        }
    }
    vt_buf_fini(&x->result);
    vt_store_fini(x->store);
}

static uint32_t check_envelope(struct vt_exec *x, const struct vt_dispatch *d)
{
    struct vt_account sender;
    uint32_t code;

    /* Most admissions read nothing else, so this read bypasses the cache. */
    vt_store_fail(x->store,
                  vt_account_get(x->store->parent, &d->tx->sender, &sender));
    code = vt_dispatch_check_envelope(x, d, &sender);
    if (code == VT_TX_DONE && x->rules->version >= 3 && d->type != NULL &&
        (d->type->flags & VT_KIND_METERED) != 0 &&
        d->tx->gas_limit > x->rules->block_gas) {
        return VT_TX_GAS_LIMIT;
    }
    return code;
}

static uint32_t admit(struct vt_exec *x, const struct vt_dispatch *d)
{
    const uint32_t code = check_envelope(x, d);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (d->type == NULL) {
        return vt_tx_type_find(d->tx->kind) == NULL ? VT_TX_DONE
                                                    : VT_TX_NEEDS_UPGRADE;
    }
    if ((d->type->flags & VT_KIND_REHEARSED) != 0) {
        return run_hook(x, d, d->type->execute);
    }
    return d->type->admit == NULL ? VT_TX_DONE : run_hook(x, d, d->type->admit);
}

static uint32_t waive_fee(struct vt_exec *x, const struct vt_dispatch *d)
{
    return d->type == NULL || d->type->waive_fee == NULL
               ? VT_TX_FEE_TOO_LOW
               : run_hook(x, d, d->type->waive_fee);
}

/* Runs a check in a context that lives for this call only. */
static uint32_t inspect(
    const struct vt_rules *rules, const struct vt_state *state,
    const struct vt_exec_block *next, const struct vt_tx *tx,
    uint32_t (*check)(struct vt_exec *, const struct vt_dispatch *))
{
    struct vt_ledger_store store;
    struct vt_exec x = {
        .rules = rules, .block = *next, .is_admission = 1, .store = &store};
    struct vt_dispatch d;
    uint32_t code;

    vt_store_init(&store, state, next->chain_id.b);
    vt_dispatch_init(&d, rules, tx);
    code = check(&x, &d);
    vt_dispatch_release(&x);
    return store.failed == VT_OK ? code : vt_dispatch_failure(&x);
}

uint32_t vt_ledger_check_envelope(const struct vt_rules *rules,
                                  const struct vt_state *state,
                                  const struct vt_exec_block *next,
                                  const struct vt_tx *tx)
{
    return inspect(rules, state, next, tx, check_envelope);
}

uint32_t vt_ledger_admit_to(const struct vt_rules *rules,
                            const struct vt_state *state,
                            const struct vt_exec_block *next,
                            const struct vt_tx *tx)
{
    return inspect(rules, state, next, tx, admit);
}

uint32_t vt_ledger_waives_fee(const struct vt_rules *rules,
                              const struct vt_state *state,
                              const struct vt_exec_block *next,
                              const struct vt_tx *tx)
{
    return inspect(rules, state, next, tx, waive_fee);
}
