/* SPDX-License-Identifier: Apache-2.0
 *
 * files.c - what owners do with files, and their rent. Rent is collected
 * whenever a transaction touches a file, which each holder does once a period.
 */
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/hosting/private.h"
#include "modules/moves/moves.h"

#define MIB (UINT64_C(1) << 20)

struct vt_hash vt_file_id(const struct vt_address *owner,
                          const struct vt_hash *root, uint64_t size)
{
    uint8_t number[8];
    const struct vt_view parts[] = {{owner->b, sizeof owner->b},
                                    {root->b, sizeof root->b},
                                    {number, sizeof number}};
    struct vt_hash id;

    vt_put_u64(number, size);
    vt_hash_tagged("VTC/fileid/1", parts, 3, &id);
    return id;
}

/* ---- rent ---------------------------------------------------------------- */

/* The ranges of the price and the size rule out an overflow. */
uint64_t vt_rent_daily(const struct vt_rules *rules, uint64_t size,
                       uint32_t copies)
{
    return rules->fees.rent * ((size + MIB - 1) / MIB) * copies;
}

int64_t vt_rent_due_ms(const struct vt_hosted_file *file)
{
    struct vt_amount ms;

    if (file->daily_rent == 0 ||
        !vt_amount_mul_div(file->deposit, VT_DAY_MS, file->daily_rent, &ms) ||
        ms.hi != 0 || ms.lo >= (uint64_t)INT64_MAX - file->charged_ms) {
        return INT64_MAX;
    }
    return (int64_t)(file->charged_ms + ms.lo);
}

enum vt_rent_state vt_rent_state(const struct vt_rules *rules,
                                 const struct vt_hosted_file *file,
                                 int64_t time_ms)
{
    const int64_t left_ms = vt_rent_due_ms(file) - time_ms;

    if (file->copies == 0) {
        return VT_RENT_ERASED;
    }
    if (left_ms >= 0) {
        return left_ms < rules->fees.warning_ms ? VT_RENT_WARNING
                                                : VT_RENT_PAID;
    }
    return -left_ms <= rules->fees.grace_ms ? VT_RENT_GRACE : VT_RENT_SUSPENDED;
}

/* 128 bits hold the product of any two 64-bit numbers. */
static struct vt_amount rent_for(uint64_t daily_rent, uint64_t ms)
{
    struct vt_amount rent = {0, 0};

    (void)!vt_amount_mul_div(vt_amount_u64(daily_rent), ms, VT_DAY_MS, &rent);
    return rent;
}

/* Takes at most the deposit. */
static void take_rent(struct vt_exec *x, struct vt_hosted_file *file,
                      struct vt_amount rent)
{
    rent = vt_amount_cmp(rent, file->deposit) < 0 ? rent : file->deposit;
    (void)!vt_amount_sub(file->deposit, rent, &file->deposit);
    vt_rewards_add(x, rent);
}

void vt_rent_collect(struct vt_exec *x, struct vt_hosted_file *file)
{
    const int64_t now_ms = x->block.time_ms;
    const int64_t due_ms = vt_rent_due_ms(file);
    const uint64_t until_ms = (uint64_t)(due_ms < now_ms ? due_ms : now_ms);
    struct vt_amount rent = {0, 0};

    if (until_ms > file->charged_ms) {
        /* Both ends are rounded, not their distance: frequent collections
         * would otherwise each round the rent down to nothing. */
        (void)!vt_amount_sub(rent_for(file->daily_rent, until_ms),
                             rent_for(file->daily_rent, file->charged_ms),
                             &rent);
        take_rent(x, file, rent);
        file->charged_ms = until_ms;
    }
    file->daily_rent = vt_rent_daily(x->rules, file->size, file->copies);
}

/* A copy that was proven in this period earns the period's reward, so dropping
 * it costs a period's rent. Otherwise a node could store, prove and erase its
 * own file over and over, and take the whole pool without paying rent. */
static void set_copies(struct vt_exec *x, struct vt_hosted_file *file,
                       uint8_t copies)
{
    struct vt_hosting_period period;
    uint32_t proven = 0;

    vt_hosting_period_load(x->store, &period);
    while (file->holder_count > copies) {
        proven += file->holders[--file->holder_count].period == period.number;
    }
    take_rent(x, file,
              rent_for(vt_rent_daily(x->rules, file->size, proven),
                       (uint64_t)x->rules->fees.period_ms));
    file->copies = copies;
    file->daily_rent = vt_rent_daily(x->rules, file->size, copies);
}

/* Rent is owed for the grace period, but not for the suspension after it. */
static uint32_t add_deposit(struct vt_exec *x, const struct vt_address *from,
                            struct vt_hosted_file *file,
                            struct vt_amount amount)
{
    const int64_t earliest_ms = x->block.time_ms - x->rules->fees.grace_ms;
    const int is_suspended =
        vt_rent_state(x->rules, file, x->block.time_ms) == VT_RENT_SUSPENDED;

    if (vt_bank_debit(x, from, &vt_asset_gas, amount, VT_CAUSE(RENT)) !=
        VT_TX_DONE) {
        return VT_TX_NO_FUNDS;
    }
    if (is_suspended && !vt_amount_is_zero(amount)) {
        file->charged_ms = (uint64_t)earliest_ms;
    }
    /* Both are parts of one supply. */
    (void)!vt_amount_add(file->deposit, amount, &file->deposit);
    vt_hosted_file_save(x->store, &file->id, file);
    return VT_TX_DONE;
}

/* ---- transactions -------------------------------------------------------- */

struct vt_address vt_file_keeper(struct vt_ledger_store *store,
                                 const struct vt_hosted_file *file)
{
    struct vt_address keeper;

    return vt_handed_file_load(store, &file->id, &keeper) ? keeper
                                                          : file->owner;
}

int vt_file_is_handed_over(struct vt_ledger_store *store,
                           const struct vt_hosted_file *file)
{
    const struct vt_address keeper = vt_file_keeper(store, file);

    return !vt_address_eq(&keeper, &file->owner);
}

void vt_file_hand_over(struct vt_exec *x, const struct vt_hash *id,
                       const struct vt_address *from,
                       const struct vt_address *to)
{
    struct vt_hosted_file file;
    struct vt_address keeper;

    vt_hosted_file_load(x->store, id, &file);
    keeper = vt_file_keeper(x->store, &file);
    if (file.copies == 0 || file.is_private || !vt_address_eq(&keeper, from)) {
        return;
    }
    if (vt_address_eq(to, &file.owner)) {
        vt_handed_file_delete(x->store, id);
    } else {
        vt_handed_file_save(x->store, id, to);
    }
}

/* Grants outlive an erasure. A new subject would inherit readers that it has
 * not chosen, and storing an erased file again would serve its old readers. */
static uint32_t check_subject(const struct vt_tx_file_store *p,
                              const struct vt_hosted_file *known)
{
    if (known == NULL) {
        return p->is_private || !vt_subject_is_set(&p->subject)
                   ? VT_TX_DONE
                   : VT_TX_WRONG_SUBJECT;
    }
    if (!vt_address_eq(&known->subject, &p->subject)) {
        return VT_TX_WRONG_SUBJECT;
    }
    return known->copies == 0 && vt_file_has_subject(known)
               ? VT_TX_ERASED_FOR_GOOD
               : VT_TX_DONE;
}

uint32_t vt_file_store_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_file_store *p)
{
    const struct vt_hash id = vt_file_id(&tx->sender, &p->root, p->size);
    struct vt_hosted_file file;
    const int is_known = vt_hosted_file_load(x->store, &id, &file);
    const uint32_t code = check_subject(p, is_known ? &file : NULL);

    if (code != VT_TX_DONE) {
        return code;
    }
    if (is_known && vt_file_is_handed_over(x->store, &file)) {
        return VT_TX_FILE_HANDED_OVER;
    }
    if (!is_known) {
        vt_file_index_add(x, &tx->sender, &id);
    }
    if (!is_known || file.copies == 0) {
        file =
            (struct vt_hosted_file){.id = id,
                                    .owner = tx->sender,
                                    .size = p->size,
                                    .subject = p->subject,
                                    .root = p->root,
                                    .charged_ms = (uint64_t)x->block.time_ms};
    }
    /* Otherwise the grace period would be a free lease for everybody. */
    if (p->copies > file.copies &&
        vt_amount_cmp(
            vt_amount_add_or_max(file.deposit, p->deposit),
            vt_amount_u64(vt_rent_daily(x->rules, p->size, p->copies))) < 0) {
        return VT_TX_DEPOSIT_TOO_LOW;
    }
    vt_rent_collect(x, &file);
    set_copies(x, &file, p->copies);
    file.is_private |= p->is_private;
    return add_deposit(x, &tx->sender, &file, p->deposit);
}

uint32_t vt_file_rent_execute(struct vt_exec *x, const struct vt_tx *tx,
                              const struct vt_tx_file_rent *p)
{
    struct vt_hosted_file file;

    if (vt_amount_is_zero(p->amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (!vt_hosted_file_load(x->store, &p->file, &file) || file.copies == 0) {
        return VT_TX_NO_HOSTED_FILE;
    }
    vt_rent_collect(x, &file);
    return add_deposit(x, &tx->sender, &file, p->amount);
}

uint32_t vt_file_erase_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_hash *p)
{
    struct vt_hosted_file file;
    struct vt_address keeper;
    uint32_t code;

    if (!vt_hosted_file_load(x->store, p, &file)) {
        return VT_TX_NO_HOSTED_FILE;
    }
    if (vt_handed_file_load(x->store, p, &keeper)) {
        if (!vt_address_eq(&keeper, &tx->sender)) {
            return VT_TX_FILE_HANDED_OVER;
        }
        vt_handed_file_delete(x->store, p);
    } else if (!vt_file_is_party(&file, &tx->sender)) {
        return VT_TX_NOT_FILE_OWNER;
    }
    vt_rent_collect(x, &file);
    set_copies(x, &file, 0);
    code = vt_bank_credit(x, &file.owner, &vt_asset_gas, file.deposit,
                          VT_CAUSE(RENT));
    file.deposit = vt_amount_u64(0);
    vt_hosted_file_save(x->store, &file.id, &file);
    return code;
}

/* ---- private files ------------------------------------------------------- */

int vt_subject_is_set(const struct vt_address *subject)
{
    return !vt_address_eq(subject, &(struct vt_address){{0}});
}

int vt_file_is_party(const struct vt_hosted_file *file,
                     const struct vt_address *account)
{
    return vt_address_eq(account, &file->owner) ||
           (vt_file_has_subject(file) &&
            vt_address_eq(account, &file->subject));
}

const struct vt_address *vt_file_grantor(const struct vt_hosted_file *file)
{
    return vt_file_has_subject(file) ? &file->subject : &file->owner;
}

/* After a failed read, the grant counts as ended. */
static int has_changed_key(const struct vt_state *state,
                           const struct vt_address *account, uint64_t known)
{
    uint64_t changes;

    return vt_key_changes_get(state, account, &changes) != VT_OK ||
           changes != known;
}

static enum vt_grant_state state_of_grant(const struct vt_state *state,
                                          const struct vt_hosted_file *file,
                                          const struct vt_address *reader)
{
    struct vt_grant_keys keys;

    if (vt_grant_keys_get(state, &file->id, reader, &keys) != VT_OK ||
        has_changed_key(state, reader, keys.reader_changes)) {
        return VT_GRANT_ENDED_BY_READER;
    }
    return !vt_file_is_party(file, reader) &&
                   has_changed_key(state, vt_file_grantor(file),
                                   keys.grantor_changes)
               ? VT_GRANT_ENDED_BY_GRANTOR
               : VT_GRANT_VALID;
}

const char *vt_grant_ended_by(const struct vt_describe *d,
                              const struct vt_tx_read_grant *grant)
{
    static const char *const names[] = {[VT_GRANT_VALID] = NULL,
                                        [VT_GRANT_ENDED_BY_READER] = "reader",
                                        [VT_GRANT_ENDED_BY_GRANTOR] =
                                            "grantor"};
    struct vt_hosted_file file;

    return d->tx == NULL && d->state != NULL &&
                   vt_hosted_file_get(d->state, &grant->file, &file) == VT_OK
               ? names[state_of_grant(d->state, &file, &grant->reader)]
               : NULL;
}

int vt_file_is_for(const struct vt_state *state,
                   const struct vt_hosted_file *file,
                   const struct vt_address *account)
{
    struct vt_tx_read_grant grant;
    struct vt_data_node node;

    return !file->is_private || vt_file_is_party(file, account) ||
           (vt_read_grant_get(state, &file->id, account, &grant) == VT_OK &&
            state_of_grant(state, file, account) == VT_GRANT_VALID) ||
           vt_data_node_get(state, account, &node) == VT_OK;
}

uint32_t vt_reader_key_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_hash *p)
{
    vt_reader_key_save(x->store, &tx->sender, p);
    return VT_TX_DONE;
}

/* The reader key is derived from the signing key. An account's grants have no
 * bound, so they end through `grant_keys` instead. */
void vt_hosting_end_grants(struct vt_exec *x, const struct vt_address *account)
{
    vt_reader_key_delete(x->store, account);
}

static struct vt_grant_keys current_keys(struct vt_exec *x,
                                         const struct vt_hosted_file *file,
                                         const struct vt_address *reader)
{
    struct vt_grant_keys keys;

    vt_key_changes_load(x->store, reader, &keys.reader_changes);
    vt_key_changes_load(x->store, vt_file_grantor(file), &keys.grantor_changes);
    return keys;
}

static uint32_t check_grant(struct vt_exec *x, const struct vt_address *sender,
                            const struct vt_hosted_file *file,
                            const struct vt_tx_read_grant *p)
{
    const int is_owner = vt_address_eq(sender, &file->owner);
    struct vt_tx_read_grant old;
    struct vt_grant_keys known;
    uint64_t changes;

    if (!vt_file_has_subject(file)) {
        return is_owner ? VT_TX_DONE : VT_TX_NOT_FILE_OWNER;
    }
    if (!vt_file_is_party(file, &p->reader)) {
        return vt_address_eq(sender, &file->subject) ? VT_TX_DONE
                                                     : VT_TX_NOT_FILE_SUBJECT;
    }
    /* Replacing a grant with a useless one would be as good as withdrawing it.
     */
    if (p->wrapped_key.len == 0) {
        return VT_TX_PERMANENT_READER;
    }
    if (!vt_read_grant_load(x->store, &p->file, &p->reader, &old)) {
        return is_owner ? VT_TX_DONE : VT_TX_NOT_FILE_OWNER;
    }
    vt_grant_keys_load(x->store, &p->file, &p->reader, &known);
    changes = current_keys(x, file, &p->reader).reader_changes;
    /* The owner may have renewed it first, with a useless key. */
    if (changes > 0 && vt_address_eq(sender, &p->reader)) {
        return VT_TX_DONE;
    }
    if (known.reader_changes == changes) {
        return VT_TX_PERMANENT_READER;
    }
    return is_owner ? VT_TX_DONE : VT_TX_NOT_FILE_OWNER;
}

/* No key has a counted change before VT_RULES_GRANTS_END, so older rules store
 * no `grant_keys`. */
static void save_grant(struct vt_exec *x, const struct vt_hosted_file *file,
                       const struct vt_tx_read_grant *p)
{
    const struct vt_grant_keys keys = current_keys(x, file, &p->reader);

    vt_read_grant_save(x->store, &p->file, &p->reader, p);
    if (keys.reader_changes > 0 || keys.grantor_changes > 0) {
        vt_grant_keys_save(x->store, &p->file, &p->reader, &keys);
    }
}

uint32_t vt_read_grant_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_read_grant *p)
{
    struct vt_hosted_file file;
    const uint32_t code = vt_hosted_file_load(x->store, &p->file, &file)
                              ? check_grant(x, &tx->sender, &file, p)
                              : VT_TX_NO_HOSTED_FILE;

    if (code == VT_TX_DONE && p->wrapped_key.len == 0) {
        vt_read_grant_delete(x->store, &p->file, &p->reader);
        vt_grant_keys_delete(x->store, &p->file, &p->reader);
    } else if (code == VT_TX_DONE) {
        save_grant(x, &file, p);
    }
    return code;
}
