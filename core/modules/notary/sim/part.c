/* SPDX-License-Identifier: Apache-2.0
 *
 * part.c - the notary in the ledger simulation.
 */
#include "modules/notary/schema.h"

#include "sim/parts.h"

#define DOCUMENTS 4u

struct model {
    uint64_t heights[DOCUMENTS]; /* of the first record; 0 for none */
};

static void notarize(struct vt_lsim_chain *c)
{
    const struct vt_tx_notarize p = {
        .hash = {{(uint8_t)vt_lsim_number(c, "document")}}};

    (void)vt_lsim_offer(c, vt_lsim_user(c, "by"), VT_TX_NOTARIZE, &p);
}

const struct vt_lsim_generator vt_notarize_generators[] = {
    {"notarize", "by:user document:0|1|2|3", .run = notarize, .rarity = 2},
    {0}};

static void predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o)
{
    struct model *m = vt_lsim_data(c, &vt_notary_sim);
    const struct vt_tx_notarize *p = o->payload;

    if (o->kind == VT_TX_NOTARIZE && m->heights[p->hash.b[0]] == 0) {
        m->heights[p->hash.b[0]] = c->height;
    }
}

static void check(struct vt_lsim_chain *c)
{
    const struct model *m = vt_lsim_data(c, &vt_notary_sim);

    for (uint8_t i = 0; i < DOCUMENTS; i++) {
        struct vt_document document;

        vt_document_load(c->store, &(struct vt_hash){{i}}, &document);
        if (document.height != m->heights[i]) {
            vt_lsim_violation(c, "wrong record: document %u on %s", i, c->name);
        }
    }
}

const struct vt_lsim_part vt_notary_sim = {
    .data_size = sizeof(struct model), .predict = predict, .check = check};
