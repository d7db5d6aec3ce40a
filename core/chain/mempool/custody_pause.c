/* SPDX-License-Identifier: Apache-2.0
 *
 * custody_pause.c - what a node does not admit after a restore has undone final
 * blocks. The rules of the chain are the same meanwhile. Kinds and codes are
 * named by their texts, because a build may lack the module custody.
 */
#include "chain/mempool/intake.h"

#include "ledger/module.h"
#include "modules/compound/compound.h"
#include "modules/governance/governance.h"

#include <stdio.h>
#include <string.h>

static int is_among(uint16_t kind, const char *const *names)
{
    const char *name = vt_tx_kind_name(kind);

    while (*names != NULL && (name == NULL || strcmp(*names, name) != 0)) {
        names++;
    }
    return *names != NULL;
}

int vt_tx_has_kind(const struct vt_tx *tx, const char *const *names)
{
    struct vt_tx_compound p;
    struct vt_tx action;

    if (tx->kind != VT_TX_COMPOUND ||
        vt_tx_compound_decode(tx->payload, &p) != VT_OK) {
        return is_among(tx->kind, names);
    }
    while (vt_compound_take(tx, &p.actions, &action)) {
        if (is_among(action.kind, names)) {
            return 1;
        }
    }
    return 0;
}

/* A new deposit address would be an undone one, which may have been paid.
 * Governors may ask, so that they can give it back to its owner. */
static int may_take_undone_slot(const struct vt_intake *in,
                                const struct vt_tx *tx)
{
    static const char *const opening[] = {"deposit_open", "checkout_create",
                                          NULL};

    return vt_tx_has_kind(tx, opening) &&
           vt_governor_index(vt_epochs_rules(in->epochs),
                             &in->epochs->current->electorate,
                             &tx->sender) == UINT32_MAX;
}

/* A new payout would take the number of an undone one, and a cancellation might
 * refund one that was paid outside. Approvals pass: a payout must have started
 * before the operators can report it as paid. */
uint32_t vt_custody_pause_check(const struct vt_intake *in,
                                const struct vt_tx *tx, char text[200])
{
    static const char *const refused[] = {
        "withdraw",        "withdraw_cancel", "custody_sweep",
        "payout_sign",     "batch_start",     "stray_claim",
        "checkout_refund", "checkout_claim",  NULL};
    const struct vt_tx_error *error = vt_tx_errors;

    if (in->epochs->disk->mark.custody_paused_ms == 0 ||
        (!vt_tx_has_kind(tx, refused) && !may_take_undone_slot(in, tx))) {
        return VT_TX_DONE;
    }
    while (error->code != UINT32_MAX &&
           strcmp(error->name, "asset_paused") != 0) {
        error++;
    }
    (void)snprintf(text, 200,
                   "custody is paused after a restore, until this node's "
                   "operator has run `vtchain settlement reconcile`");
    return error->code == UINT32_MAX ? VT_TX_UNKNOWN_KIND : error->code;
}
