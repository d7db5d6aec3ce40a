/* SPDX-License-Identifier: Apache-2.0
 *
 * cut_parts.h - what the files behind chain/cut.h share. Arguments are
 * borrowed. Functions return VT_OK, VT_E_NOMEM or a store's failure.
 * Thread: that of the function in chain/cut.h.
 */
#ifndef VT_CHAIN_DRIVER_CUT_PARTS_H
#define VT_CHAIN_DRIVER_CUT_PARTS_H

#include "chain/cut.h"
#include "chain/driver/driver.h"
#include "config/node_config.h"
#include "modules/anchors/schema.h"
#include "modules/moves/attesters.h"
#include "modules/moves/moves.h"

struct vt_cut_validator {
    struct vt_view key;
    uint64_t weight;
};

/* One validator's statements about the other chain in the blocks above the
 * checkpoint. A height of 0 leaves it to the checkpoint. */
struct vt_cut_statements {
    struct vt_attestation attested[VT_VOUCHED_MAX];
    struct vt_anchor anchor;
};

/* A subchain's validators, as its parent knows them. */
struct vt_cut_validators {
    struct vt_buf list; /* from which the keys borrow */
    struct vt_cut_validator *at;
    uint32_t count;
    uint8_t quorum;
};

/* What one chain knows of another. */
struct vt_cut_link {
    struct vt_vouched attested; /* the highest state */
    uint64_t sends;
    struct vt_cut_statements *statements; /* NULL, or one for each validator */
};

struct vt_cut_member {
    const struct vt_cut_chain *chain;
    struct vt_hash id; /* zero while it is unknown */
    uint64_t first_height, height, state_height;
    struct vt_hash state_root; /* at state_height */
    uint8_t scheme;
    struct vt_pages pages;
    struct vt_state *state;
    const struct vt_cut_member *parent;
    struct vt_cut_validators validators;
    struct vt_cut_link links[VT_CHAINS_MAX];
};

struct vt_cut_run {
    struct vt_cut_member *members;
    size_t count;
    vt_conflict_fn *report;
    void *ctx;
    struct vt_err *err;
    struct vt_conflict conflict; /* of the pair whose moves are being named */
    const struct vt_cut_member *other; /* of that pair */
};

/* ---- cut_state.c --------------------------------------------------------- */

struct vt_vouched vt_cut_highest_attested(const struct vt_state *state,
                                          const struct vt_hash *other);
/* The state is NULL for a registration that it does not have yet. */
vt_status vt_cut_validators_init(struct vt_cut_validators *v,
                                 const struct vt_state *state,
                                 const struct vt_tx_subchain *registration);
void vt_cut_validators_fini(struct vt_cut_validators *v);
/* Gives the highest anchor that more than a third of the weight has reached.
 * `newer` may be NULL. */
vt_status vt_cut_highest_anchored(const struct vt_state *state,
                                  const struct vt_hash *other,
                                  const struct vt_cut_validators *v,
                                  uint8_t scheme,
                                  const struct vt_cut_statements *newer,
                                  struct vt_anchor *out);

/* ---- cut_links.c --------------------------------------------------------- */

/* Each step is taken for all members before the next. */
vt_status vt_cut_open_member(struct vt_cut_run *c, struct vt_cut_member *m);
vt_status vt_cut_find_subchains(struct vt_cut_run *c, struct vt_cut_member *m);
vt_status vt_cut_find_links(struct vt_cut_run *c, struct vt_cut_member *m);
void vt_cut_close_member(struct vt_cut_member *m);

const struct vt_store *vt_cut_log_of(const struct vt_cut_member *m);
/* The root of the state after a block, if the checkpoint or the next block's
 * header has it. */
vt_status vt_cut_root_at(const struct vt_cut_member *m, uint64_t height,
                         struct vt_hash *out, int *is_known,
                         struct vt_err *err);

enum vt_cut_outcome { VT_CUT_FAILED, VT_CUT_UNKNOWN, VT_CUT_DONE };

enum vt_cut_outcome vt_cut_outcome_of(const struct vt_cut_member *m,
                                      const struct vt_tx *tx);

typedef vt_status vt_cut_visit_fn(struct vt_cut_run *c, struct vt_cut_member *m,
                                  const struct vt_tx *tx);

/* Visits the transactions of the blocks above a height that the log has. */
vt_status vt_cut_scan(struct vt_cut_run *c, struct vt_cut_member *m,
                      uint64_t above, vt_cut_visit_fn *visit);

#endif
