/* SPDX-License-Identifier: Apache-2.0
 *
 * terms.c - see chain/terms.h.
 */
#include "chain/terms.h"

#include "base/status.h"
#include "chain/driver/driver.h"

struct vt_epoch_terms vt_chain_terms(const struct vt_chain *chain,
                                     uint64_t height)
{
    size_t i = chain->epochs.count - 1;
    const struct vt_epoch *epoch;

    while (i > 0 && chain->epochs.list[i]->cs.start_height > height) {
        i--;
    }
    epoch = chain->epochs.list[i];
    return (struct vt_epoch_terms){epoch->config, epoch->rules,
                                   epoch->parts->module->stem,
                                   epoch->parts->options, &epoch->electorate};
}

vt_status vt_chain_try_switch(const struct vt_chain *chain,
                              struct vt_view payload, struct vt_err *err)
{
    struct vt_epoch *next = nullptr;
    struct vt_tx_switch p;
    const vt_status status =
        vt_tx_switch_decode(payload, &p) == VT_OK
            ? vt_epochs_try_next(&chain->epochs, p.at, payload, &next, err)
            : vt_err_set(err, VT_E_INVALID,
                         "it is not the payload of a switch");

    vt_epoch_free(next);
    return status;
}
