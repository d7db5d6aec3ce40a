/* SPDX-License-Identifier: Apache-2.0
 *
 * files.c - what owners do with files, and their rent. Rent is collected
 * whenever a transaction touches a file, which each holder does once a period.
 */
#include "base/bytes.h"
#include "modules/bank/bank.h"
#include "modules/hosting/private.h"

#define DAY_MS UINT64_C(86400000)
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
        !vt_amount_mul_div(file->deposit, DAY_MS, file->daily_rent, &ms) ||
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

void vt_rent_collect(struct vt_exec *x, struct vt_hosted_file *file)
{
    const int64_t now_ms = x->block.time_ms;
    const int64_t due_ms = vt_rent_due_ms(file);
    const uint64_t until_ms = (uint64_t)(due_ms < now_ms ? due_ms : now_ms);
    struct vt_amount rent = {0, 0};

    if (until_ms > file->charged_ms) {
        /* By the definition of due_ms, the deposit covers this. */
        (void)!vt_amount_mul_div(vt_amount_u64(file->daily_rent),
                                 until_ms - file->charged_ms, DAY_MS, &rent);
        (void)!vt_amount_sub(file->deposit, rent, &file->deposit);
        vt_rewards_add(x, rent);
        file->charged_ms = until_ms;
    }
    file->daily_rent = vt_rent_daily(x->rules, file->size, file->copies);
}

/* Rent is owed for the grace period, but not for the suspension after it. */
static uint32_t add_deposit(struct vt_exec *x, const struct vt_address *from,
                            struct vt_hosted_file *file,
                            struct vt_amount amount)
{
    const int64_t earliest_ms = x->block.time_ms - x->rules->fees.grace_ms;
    const int is_suspended =
        vt_rent_state(x->rules, file, x->block.time_ms) == VT_RENT_SUSPENDED;

    if (vt_bank_debit(x, from, &vt_asset_gas, amount) != VT_TX_DONE) {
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

static uint32_t load_own(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_hash *id, struct vt_hosted_file *out)
{
    if (!vt_hosted_file_load(x->store, id, out)) {
        return VT_TX_NO_HOSTED_FILE;
    }
    return vt_address_eq(&out->owner, &tx->sender) ? VT_TX_DONE
                                                   : VT_TX_NOT_FILE_OWNER;
}

uint32_t vt_file_store_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_file_store *p)
{
    const struct vt_hash id = vt_file_id(&tx->sender, &p->root, p->size);
    struct vt_hosted_file file;

    if (vt_hosted_file_load(x->store, &id, &file) && file.copies > 0) {
        vt_rent_collect(x, &file);
    } else {
        file =
            (struct vt_hosted_file){.id = id,
                                    .owner = tx->sender,
                                    .size = p->size,
                                    .root = p->root,
                                    .charged_ms = (uint64_t)x->block.time_ms};
    }
    file.copies = p->copies;
    file.daily_rent = vt_rent_daily(x->rules, p->size, p->copies);
    if (file.holder_count > p->copies) {
        file.holder_count = p->copies;
    }
    /* Otherwise the grace period would be a free lease for everybody. */
    if (file.holder_count == 0 && vt_amount_is_zero(file.deposit) &&
        vt_amount_cmp(p->deposit, vt_amount_u64(file.daily_rent)) < 0) {
        return VT_TX_DEPOSIT_TOO_LOW;
    }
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
                               const struct vt_hash *id)
{
    struct vt_hosted_file file;
    uint32_t code = load_own(x, tx, id, &file);

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_rent_collect(x, &file);
    code = vt_bank_credit(x, &file.owner, &vt_asset_gas, file.deposit);
    file.deposit = vt_amount_u64(0);
    file.daily_rent = file.holder_count = file.copies = 0;
    vt_hosted_file_save(x->store, &file.id, &file);
    return code;
}

uint32_t vt_reader_key_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_hash *key)
{
    vt_reader_key_save(x->store, &tx->sender, key);
    return VT_TX_DONE;
}

uint32_t vt_read_grant_execute(struct vt_exec *x, const struct vt_tx *tx,
                               const struct vt_tx_read_grant *p)
{
    struct vt_hosted_file file;
    const uint32_t code = load_own(x, tx, &p->file, &file);

    if (code == VT_TX_DONE && p->wrapped_key.len == 0) {
        vt_read_grant_delete(x->store, &p->file, &p->reader);
    } else if (code == VT_TX_DONE) {
        vt_read_grant_save(x->store, &p->file, &p->reader, p);
    }
    return code;
}
