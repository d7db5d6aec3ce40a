/* SPDX-License-Identifier: Apache-2.0
 *
 * ending.h - contracts that are paused or have ended, and the notice with which
 * modules learn of such a change. docs/endings.md has the rules. Ownership,
 * threads and errors are as in module.h.
 */
#ifndef VT_LEDGER_ENDING_H
#define VT_LEDGER_ENDING_H

#include "ledger/ledger.h"

/* The first rule version with notices and with the test of recipients. */
#define VT_RULES_ENDINGS 3u
/* The first in which what a key granted ends when that key is replaced. */
#define VT_RULES_GRANTS_END 4u

struct vt_ledger_store;

enum vt_standing {
    VT_STANDING_NONE, /* No module has code at this address. */
    VT_STANDING_ACTIVE,
    VT_STANDING_PAUSED,
    VT_STANDING_RETIRED
};

/* For an address of scheme 0 or of Ethereum. Returns VT_STANDING_NONE unless
 * the address is one of the module's. */
typedef enum vt_standing vt_standing_hook(struct vt_ledger_store *store,
                                          const struct vt_address *address);
/* Runs when a contract is paused, resumed or retired, and again if that is
 * repeated. The store has the new standing already. The module settles what
 * depends on the address, with a bounded amount of work, or returns an error
 * that names what is in the way and undoes the change. It must not refuse a
 * pause. */
typedef uint32_t vt_notice_hook(struct vt_exec *x,
                                const struct vt_address *address,
                                enum vt_standing standing);

/* Runs when another key has taken over the account, from VT_RULES_GRANTS_END.
 * The module ends what the previous key granted, with a bounded amount of work.
 * It cannot refuse. */
typedef void vt_end_grants_hook(struct vt_exec *x,
                                const struct vt_address *account);

/* Asks the modules. An address of any other scheme costs no read. */
enum vt_standing vt_address_standing(struct vt_ledger_store *store,
                                     const struct vt_address *address);
/* Whether what the address has set up, such as an order, must not act for it
 * now. That is never so before VT_RULES_ENDINGS. */
int vt_address_is_stopped(uint32_t version, struct vt_ledger_store *store,
                          const struct vt_address *address);

/* Tells every module the standing that the caller has just stored. Returns the
 * first refusal. It does nothing before VT_RULES_ENDINGS. */
uint32_t vt_exec_announce(struct vt_exec *x, const struct vt_address *address);
/* Runs the end_grants hook of every module. */
vt_end_grants_hook vt_exec_end_grants;

#endif
