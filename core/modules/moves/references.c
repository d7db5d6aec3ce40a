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

/* Who is on the other chain, and which chain that is. */
struct far_end {
    const struct vt_address *party; /* may be NULL */
    struct vt_hash chain;
    struct vt_view name; /* empty: the state may know it */
};

/* Gives the chain's id if its name is not known. The register accepts a
 * subchain that has the name of its parent, so such a name is never shown. */
static void name_chain(struct vt_exec *x, struct far_end end,
                       char out[CHAIN_TEXT_SIZE])
{
    const char *parent =
        x->rules->is_subchain ? x->rules->parent_name : x->rules->chain_name;

    if (x->rules->is_subchain && vt_move_route_is_parent(x, &end.chain)) {
        (void)snprintf(out, CHAIN_TEXT_SIZE, "%s", parent);
    } else if ((end.name.len > 0 ||
                vt_subchain_by_id_load(x->store, &end.chain, &end.name)) &&
               !vt_view_eq(end.name, vt_view_str(parent))) {
        (void)snprintf(out, CHAIN_TEXT_SIZE, "%.*s", (int)end.name.len,
                       (const char *)end.name.ptr);
    } else {
        vt_hex_encode(end.chain.b, VT_HASH_LEN, out);
    }
}

static struct vt_posting_cause cause_of(struct vt_exec *x, const char *what,
                                        struct far_end end,
                                        struct vt_reference *memory)
{
    const bool is_on_parent = x->rules->is_subchain && end.name.len == 0;
    char name[CHAIN_TEXT_SIZE];
    char address[91] = "";

    if (x->rules->version < VT_RULES_MOVE_REFERENCES) {
        return VT_CAUSE(MOVE);
    }
    name_chain(x, end, name);
    if (end.party != NULL) {
        (void)vt_address_format(is_on_parent ? "vt" : "vs", end.party, address);
    }
    (void)snprintf(memory->text, sizeof memory->text, "%s %s%s%s", what,
                   address, end.party != NULL ? " on " : "", name);
    return (struct vt_posting_cause){VT_REASON_MOVE, vt_view_str(memory->text)};
}

/* Returns the leg that the step's posting tells of, or 0. An arrival counts
 * only from the parent, because a subchain could name any far end. */
static unsigned read_leg(struct vt_exec *x, const struct vt_tx_move *p,
                         const struct vt_moved *m, struct vt_onward *out)
{
    if (m->onward.len == 0 || vt_onward_decode(m->onward, out) != VT_OK) {
        return 0;
    }
    if (!x->rules->is_subchain) {
        return out->leg == VT_ONWARD_BACK && vt_move_is_send(p) ? out->leg : 0;
    }
    return p->act != VT_MOVE_CLAIM || vt_move_route_is_parent(x, &p->chain)
               ? out->leg
               : 0;
}

struct vt_posting_cause vt_move_cause(struct vt_exec *x,
                                      const struct vt_tx_move *p,
                                      uint64_t number, const struct vt_moved *m,
                                      struct vt_reference *memory)
{
    struct vt_onward onward;
    const unsigned leg = read_leg(x, p, m, &onward);
    const bool is_way_back = leg == VT_ONWARD_BACK;
    /* The way back refunds the first transfer, which went the other way. */
    const bool is_incoming = (p->act == VT_MOVE_CLAIM) != is_way_back;
    struct far_end end = {.party = is_incoming ? &m->sender : &m->to,
                          .chain = p->chain};
    char what[48];

    if (leg != 0 && x->rules->is_subchain) {
        end = (struct far_end){is_incoming ? &m->sender : &onward.to,
                               onward.chain, onward.name};
    }
    (void)snprintf(what, sizeof what, "%stransfer %" PRIu64 " %s",
                   p->act == VT_MOVE_RETURN || is_way_back ? "refund of " : "",
                   is_way_back ? onward.number : number,
                   is_incoming ? "from" : "to");
    return cause_of(x, what, end, memory);
}

struct vt_posting_cause vt_exit_cause(struct vt_exec *x,
                                      const struct vt_tx_exit *p,
                                      struct vt_reference *memory)
{
    const bool is_release = p->act == VT_EXIT_RELEASE;
    const struct far_end end = {.party = is_release ? NULL : &p->owner,
                                .chain = p->chain};

    return cause_of(x, is_release ? "release from" : "exit of", end, memory);
}
