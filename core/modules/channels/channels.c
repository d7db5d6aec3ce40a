/* SPDX-License-Identifier: Apache-2.0
 *
 * channels.c - the policy of a channel in the log ledger.
 */
#include "modules/channels/channels.h"

#include "base/bytes.h"
#include "base/status.h"
#include "modules/channels/internal.h"
#include "modules/governance/governance.h"

int vt_channel_needs_upgrade(const struct vt_tx_channel *policy,
                             struct vt_view *out)
{
    struct vt_view names = policy->organisations;

    while (vt_channel_organisation_take(&names, out)) {
        if (out->len > VT_CHANNEL_NAME_MAX || !vt_channel_name_is_good(*out)) {
            return 1;
        }
    }
    return 0;
}

vt_status vt_channels_configure(const struct vt_chain_config *config,
                                struct vt_rules *r, struct vt_err *err)
{
    const struct vt_channel_config *from = &config->access;
    const struct vt_channel_text text = {
        .is_listed = from->is_listed,
        .names = {from->organisations, from->roles, from->certificates},
        .is_literal = r->version < VT_CHANNEL_UTF8_SINCE};
    struct vt_tx_channel policy;
    struct vt_view name;
    vt_status status;

    vt_buf_init(&r->channel, VT_CHANNEL_POLICY_MAX);
    status = vt_channel_from_text(&text, &r->channel, err);
    if (status == VT_OK && text.is_literal &&
        vt_tx_channel_decode(vt_buf_view(&r->channel), &policy) == VT_OK &&
        vt_channel_needs_upgrade(&policy, &name)) {
        status = vt_err_set(
            err, VT_E_INVALID,
            "rule version 1 allows names of up to %u printable ASCII "
            "characters; set `rules = %u` in [chain] of a new chain for '%.*s'",
            VT_CHANNEL_NAME_MAX, VT_CHANNEL_UTF8_SINCE, (int)name.len,
            (const char *)name.ptr);
    }
    return status == VT_OK ? VT_OK : vt_err_wrap(err, "[channel]");
}

vt_status vt_channel_get(const struct vt_rules *rules,
                         const struct vt_state *state, struct vt_view *out)
{
    const vt_status status = vt_channel_policy_get(state, out);

    if (status != VT_E_NOTFOUND) {
        return status;
    }
    *out = vt_buf_view(&rules->channel);
    return VT_OK;
}

uint32_t vt_channel_admit(struct vt_exec *x, const struct vt_tx *tx,
                          const struct vt_tx_channel *p)
{
    struct vt_view name;

    /* In a block, rule version 1 must give the receipt that it gives for any
     * payload that it cannot decode. */
    if (x->rules->version < VT_CHANNEL_UTF8_SINCE &&
        vt_channel_needs_upgrade(p, &name)) {
        return x->is_admission ? VT_TX_NEEDS_UPGRADE : VT_TX_BAD_PAYLOAD;
    }
    return vt_require_governor(x, tx);
}

uint32_t vt_channel_execute(struct vt_exec *x, const struct vt_tx *tx,
                            const struct vt_tx_channel *p)
{
    const uint32_t code = vt_channel_admit(x, tx, p);
    struct vt_motion motion;

    if (code != VT_TX_DONE) {
        return code;
    }
    vt_channel_next_load(x->store, &motion);
    if (vt_motion_approve(x, tx, &motion)) {
        vt_channel_next_delete(x->store);
        vt_channel_policy_save(x->store, tx->payload);
    } else {
        vt_channel_next_save(x->store, &motion);
    }
    return VT_TX_DONE;
}
