/* SPDX-License-Identifier: Apache-2.0
 *
 * references.c - see references.h.
 */
#include "modules/moves/references.h"

#include "base/bytes.h"
#include "modules/moves/route.h"
#include "modules/subchains/subchains.h"

#include <inttypes.h>
#include <stdio.h>

#define CHAIN_TEXT_SIZE (2 * VT_HASH_LEN + 1)
_Static_assert(VT_CHAIN_NAME_MAX < CHAIN_TEXT_SIZE,
               "a name fits as an id does");

/* Gives the chain's id if the state lacks its name. */
static void name_chain(struct vt_exec *x, const struct vt_hash *chain,
                       char out[CHAIN_TEXT_SIZE])
{
    struct vt_view name;

    if (x->rules->is_subchain && vt_move_route_is_parent(x, chain)) {
        (void)snprintf(out, CHAIN_TEXT_SIZE, "%s", x->rules->parent_name);
    } else if (vt_subchain_by_id_load(x->store, chain, &name)) {
        (void)snprintf(out, CHAIN_TEXT_SIZE, "%.*s", (int)name.len,
                       (const char *)name.ptr);
    } else {
        vt_hex_encode(chain->b, VT_HASH_LEN, out);
    }
}

/* `party` is an account on the other chain, or NULL. */
static struct vt_posting_cause cause_of(struct vt_exec *x, const char *what,
                                        const struct vt_address *party,
                                        const struct vt_hash *chain,
                                        struct vt_reference *memory)
{
    char name[CHAIN_TEXT_SIZE];
    char address[91] = "";

    if (x->rules->version < VT_RULES_MOVE_REFERENCES) {
        return VT_CAUSE(MOVE);
    }
    name_chain(x, chain, name);
    if (party != NULL) {
        (void)vt_address_format(x->rules->is_subchain ? "vt" : "vs", party,
                                address);
    }
    (void)snprintf(memory->text, sizeof memory->text, "%s %s%s%s", what,
                   address, party != NULL ? " on " : "", name);
    return (struct vt_posting_cause){VT_REASON_MOVE, vt_view_str(memory->text)};
}

struct vt_posting_cause vt_move_cause(struct vt_exec *x,
                                      const struct vt_tx_move *p,
                                      uint64_t number, const struct vt_moved *m,
                                      struct vt_reference *memory)
{
    const int is_arrival = p->act == VT_MOVE_CLAIM;
    char what[48];

    (void)snprintf(what, sizeof what, "%stransfer %" PRIu64 " %s",
                   p->act == VT_MOVE_RETURN ? "refund of " : "", number,
                   is_arrival ? "from" : "to");
    return cause_of(x, what, is_arrival ? &m->sender : &m->to, &p->chain,
                    memory);
}

struct vt_posting_cause vt_exit_cause(struct vt_exec *x,
                                      const struct vt_tx_exit *p,
                                      struct vt_reference *memory)
{
    return p->act == VT_EXIT_RELEASE
               ? cause_of(x, "release from", NULL, &p->chain, memory)
               : cause_of(x, "exit of", &p->owner, &p->chain, memory);
}
