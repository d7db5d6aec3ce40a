/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.h - what a proposal would change, and which others it would end.
 *
 * No rule depends on this. Arguments are borrowed, and those of a callback are
 * valid only during it. Thread: any.
 */
#ifndef VT_MODULES_GOVERNANCE_CHANGES_H
#define VT_MODULES_GOVERNANCE_CHANGES_H

#include "config/option.h"
#include "modules/governance/parameters.h"
#include "modules/governance/proposal.h"

/* What is in force in one epoch. */
struct vt_epoch_terms {
    const struct vt_chain_config *config;
    const struct vt_rules *rules;
    const char *plugin; /* the stem of the consensus plugin */
    const struct vt_options *options;
    const struct vt_electorate *electorate;
};

struct vt_parameter_change {
    const char *name;
    struct vt_phrase meaning;
    /* NULL if it was not set, and if it is removed. */
    const struct vt_reading *before, *after;
};

/* `section` is empty for an option of the consensus plugin. */
typedef void vt_setting_fn(void *ctx, const char *section, const char *key,
                           const char *value);
typedef void vt_change_fn(void *ctx, const struct vt_parameter_change *change);
/* `fate` is the state that the rival would get. */
typedef void vt_rival_fn(void *ctx, uint64_t id, enum vt_proposal_state fate);

/* Reads the options of a switch as a chain does, apart from an amendment's rule
 * version. Returns false if a chain could not read them all. */
bool vt_switch_settings(const struct vt_tx_switch *p, vt_setting_fn *fn,
                        void *ctx);
/* Lists each setting of a switch, and whatever else it changes. */
void vt_switch_changes(const struct vt_epoch_terms *terms,
                       const struct vt_tx_switch *p, vt_change_fn *fn,
                       void *ctx);
/* Lists the proposals that end if this one passes. For one that is not sent
 * yet, give the id UINT64_MAX, the kind, and `at` or the subject. `ended` is
 * another subject that it ends, or zeros. */
void vt_proposal_rivals(const struct vt_polling *polling,
                        const struct vt_proposal_entry *p,
                        const struct vt_hash *ended, vt_rival_fn *fn,
                        void *ctx);
/* The subject that vt_motion_approve would give, or zeros for a bad payload. */
struct vt_hash vt_proposal_subject(uint16_t kind, struct vt_view payload);
/* The ledger's answer to a switch in the block of this height. */
uint32_t vt_switch_check(const struct vt_polling *polling, uint64_t height,
                         const struct vt_tx *tx);

#endif
