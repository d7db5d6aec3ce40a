/* SPDX-License-Identifier: Apache-2.0
 *
 * switch_list.h - the list of epochs that a simulated governor asks for.
 *
 * Entries are separated by commas: `NAME[@HEIGHT][:FIRST-LAST] [OPTIONS]`. NAME
 * is a consensus plugin or `same`, and nodes FIRST to LAST become the validator
 * set. `rules [SECTION.KEY=VALUE]` raises the rule version to the newest and
 * sets a parameter. `recover` loses all other nodes at that height and recovers
 * the chain. The functions are pure and may be called from any thread.
 */
#ifndef VT_SIM_SWITCH_LIST_H
#define VT_SIM_SWITCH_LIST_H

#include <vt/status.h>
#include <vt/types.h>

/* Consecutive nodes, counted from 0. */
struct vt_sim_range {
    uint32_t first, count;
};

/* The views borrow from the list. */
struct vt_sim_switch {
    struct vt_view head; /* everything before the options */
    struct vt_view stem, rows;
    uint64_t at;                    /* 0: as soon as possible */
    struct vt_sim_range validators; /* count 0: unchanged */
    int has_bad_range;
    int keeps_engine; /* the stem is not a plugin's name */
};

/* Reads entry `index` of a list, which may be NULL. Returns 0 past its end. */
int vt_sim_switch_at(const char *list, size_t index, struct vt_sim_switch *out);

/* Returns VT_OK, or VT_E_INVALID if a range does not lie within the nodes. */
vt_status vt_sim_switch_check(const char *list, uint32_t nodes,
                              struct vt_err *err);

#endif
