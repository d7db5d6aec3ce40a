/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - read policies in the ledger simulation. Simulated nodes have no
 * certificates, so a policy keeps nobody out.
 */
#include "modules/channels/schema.h"

#include "sim/parts.h"

struct model {
    int is_listed;
};

static void set_policy(struct vt_lsim_chain *c)
{
    struct vt_buf names = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_channel p = {0};

    if (vt_lsim_is(c, "access", "listed")) {
        (void)vt_channel_organisation_encode(vt_view_str("example"), &names);
        p = (struct vt_tx_channel){.is_listed = 1,
                                   .organisations_count = 1,
                                   .organisations = vt_buf_view(&names)};
    }
    (void)vt_lsim_propose(c, VT_TX_CHANNEL, &p);
    vt_buf_fini(&names);
}

const struct vt_lsim_generator vt_channel_generators[] = {
    {"set-read-policy", "access:open|listed", .run = set_policy, .rarity = 2},
    {0}};

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = vt_lsim_data(c, &vt_channels_sim);
    const struct vt_tx_channel *p = o->payload;

    if (o->kind == VT_TX_CHANNEL &&
        vt_lsim_tally_governors(c, o->tx, "the read policy")) {
        m->is_listed = p->is_listed;
    }
}

static void check(struct vt_lsim_chain *c)
{
    const struct model *m = vt_lsim_data(c, &vt_channels_sim);
    struct vt_tx_channel policy = {0};
    struct vt_view payload;

    if (vt_channel_policy_load(c->store, &payload)) {
        (void)vt_tx_channel_decode(payload, &policy);
    }
    if (policy.is_listed != m->is_listed) {
        vt_lsim_violation(c, "wrong read policy: %s ignores its majority",
                          c->name);
    }
}

const struct vt_lsim_part vt_channels_sim = {
    .data_size = sizeof(struct model), .predict = predict, .check = check};
