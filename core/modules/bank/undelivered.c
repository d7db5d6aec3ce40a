/* SPDX-License-Identifier: Apache-2.0
 *
 * undelivered.c - what contracts have paid to addresses that cannot spend.
 *
 * The funds stay in the address's balance, because a contract may still be
 * deployed there. The address may also be a module's, such as an escrow, so the
 * record limits what can be taken out again.
 */
#include "modules/bank/internal.h"

#include "ledger/ending.h"
#include "modules/bank/controls.h"

static const struct vt_hold_kind undelivered = {
    "undelivered", VT_HOLD_BY_ADDRESS,
    "contract award {owner} {id} {asset} {amount} --to RECIPIENT",
    "The contract paid it to an address that cannot spend. The governors can "
    "name another recipient."};

static int is_keyless(struct vt_exec *x, const struct vt_address *address)
{
    return vt_address_identify(x->rules, x->store, address).kind ==
           VT_ADDRESS_KEYLESS;
}

void vt_undelivered_add(struct vt_exec *x, const struct vt_posting *payment)
{
    const struct vt_address *from = &payment->from.address;
    const struct vt_address *to = &payment->to.address;
    struct vt_undelivered u = {
        .contract = *from, .paid_to = *to, .asset = payment->asset};
    struct vt_undelivered before;

    /* The last owner of a retired contract collects its balance, and a key can
     * spend once the chain has its scheme. */
    if (!is_keyless(x, to) || vt_amount_is_zero(payment->amount)) {
        return;
    }
    vt_undelivered_load(x->store, from, to, &u.asset, &before);
    u.amount = vt_amount_add_or_max(before.amount, payment->amount);
    vt_undelivered_save(x->store, from, to, &u.asset, &u);
}

/* Older rules kept no record of such payments, so the address stands in for
 * their payer. Scheme 0 is left out, because escrows have such addresses, and
 * so is an address that holds what a contract has declined, which has records.
 */
static int names_whole_balance(const struct vt_exec *x,
                               const struct vt_undelivered *part)
{
    struct vt_address contract = part->paid_to;

    contract.b[0] = 0;
    return x->rules->version >= VT_RULES_ADDRESSES && part->paid_to.b[0] != 0 &&
           vt_address_eq(&part->contract, &part->paid_to) &&
           (part->paid_to.b[0] != UINT8_MAX ||
            vt_address_standing(x->store, &contract) == VT_STANDING_NONE);
}

int vt_undelivered_covers(struct vt_exec *x, const struct vt_undelivered *part)
{
    struct vt_undelivered u;

    vt_undelivered_load(x->store, &part->contract, &part->paid_to, &part->asset,
                        &u);
    if (names_whole_balance(x, part)) {
        u.amount = vt_bank_balance(x, &part->paid_to, &part->asset);
    }
    return vt_amount_cmp(part->amount, u.amount) <= 0 &&
           (x->rules->version < VT_RULES_ADDRESSES
                ? vt_address_is_module_account(x, &part->paid_to)
                : is_keyless(x, &part->paid_to));
}

uint32_t vt_undelivered_check(struct vt_exec *x,
                              const struct vt_undelivered *part,
                              const struct vt_address *recipient)
{
    uint32_t code;

    if (vt_amount_is_zero(part->amount)) {
        return VT_TX_BAD_AMOUNT;
    }
    if (!vt_undelivered_covers(x, part)) {
        return VT_TX_NOT_UNDELIVERED;
    }
    code = vt_controls_check(x, &part->paid_to, recipient, &part->asset, 1);
    return code != VT_TX_DONE ? code
                              : vt_exec_check_payment(x, &part->paid_to,
                                                      recipient, &part->asset);
}

int vt_undelivered_lower(struct vt_exec *x, const struct vt_undelivered *part)
{
    struct vt_undelivered u;

    vt_undelivered_load(x->store, &part->contract, &part->paid_to, &part->asset,
                        &u);
    if (names_whole_balance(x, part)) {
        return vt_amount_cmp(vt_bank_balance(x, &part->paid_to, &part->asset),
                             part->amount) > 0;
    }
    (void)!vt_amount_sub(u.amount, part->amount, &u.amount);
    if (vt_amount_is_zero(u.amount)) {
        vt_undelivered_delete(x->store, &u.contract, &u.paid_to, &u.asset);
        return 0;
    }
    vt_undelivered_save(x->store, &u.contract, &u.paid_to, &u.asset, &u);
    return 1;
}

uint32_t vt_undelivered_redirect(struct vt_exec *x,
                                 const struct vt_undelivered *part,
                                 const struct vt_address *recipient,
                                 int *is_rest_left)
{
    *is_rest_left = vt_undelivered_lower(x, part);
    return vt_bank_send(x, &part->paid_to, recipient, &part->asset,
                        part->amount, NULL, VT_CAUSE(CONTRACT));
}

/* A payment has arrived after all once a contract exists at its address, which
 * can happen only under scheme 0. */
void vt_bank_list_holds(struct vt_hold_search *search)
{
    struct vt_undelivered u = {0};
    struct vt_scan scan;
    struct vt_view after;
    int has_room = vt_hold_source_begin(search, 0, &after);

    vt_undelivered_seek(&search->owner, &u.paid_to, &u.asset, VT_ADDRESS_LEN,
                        &scan);
    scan.key.len = VT_ADDRESS_LEN;
    scan.has_started = after.len > 0;
    vt_entry_key_add(&scan.key, after.ptr, after.len);
    while (has_room && vt_undelivered_next(search->store, &scan, &u)) {
        struct vt_holds holds = {0};

        if (u.paid_to.b[0] != 0 ||
            vt_address_standing(search->store, &u.paid_to) ==
                VT_STANDING_NONE) {
            vt_holds_add(&holds, (struct vt_hold){.kind = &undelivered,
                                                  .beneficiary = u.contract,
                                                  .asset = u.asset,
                                                  .amount = u.amount,
                                                  .address = u.paid_to});
        }
        has_room =
            vt_hold_source_add(search,
                               vt_view_of(scan.key.bytes + VT_ADDRESS_LEN,
                                          scan.key.len - VT_ADDRESS_LEN),
                               &holds);
    }
}
