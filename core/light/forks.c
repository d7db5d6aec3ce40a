/* SPDX-License-Identifier: Apache-2.0
 *
 * forks.c - a light node has only some headers, so it compares histories by
 * asking one data node for a height that it knows from another, or from before.
 */
#include "light/inside.h"

#include "base/status.h"
#include "net/forks.h"

#include <stdio.h>

#define COMPARE_EVERY_NS UINT64_C(1000000000)
#define CURE                                                                   \
    "remove the data nodes of the wrong history from [peers], move the "       \
    "chain's folder away, and restart"

/* `head` is the verified header of the other side. */
static vt_status report(struct vt_light *light, const struct vt_source *source,
                        const struct vt_head *head, struct vt_fork *fork,
                        struct vt_err *err)
{
    char text[VT_FORK_TEXT_SIZE];
    struct vt_fork earlier;

    (void)pthread_mutex_lock(&light->follow_lock);
    fork->effect = vt_follow_is_conclusive(light->follow, head->epoch)
                       ? VT_FORK_STOPS_CHAIN
                       : VT_FORK_OF_PEER;
    (void)pthread_mutex_unlock(&light->follow_lock);
    fork->is_first = fork->height == 1;
    (void)snprintf(fork->other, sizeof fork->other, "data node %s",
                   source->name);
    if (!vt_fork_of_chain(light->args.name, &earlier)) {
        vt_fork_report(light->args.name, fork, CURE);
    }
    vt_fork_describe(fork, text);
    return vt_err_set(err, VT_E_CORRUPT, "%s", text);
}

static vt_status compare_kept(struct vt_ask *ask, const struct vt_head *head,
                              uint64_t height, const struct vt_hash *id)
{
    struct vt_fork fork = {.height = height, .other_id = *id};

    return vt_heads_id_at(ask->light, height, &fork.id) &&
                   !vt_hash_eq(&fork.id, id)
               ? report(ask->light, ask->source, head, &fork, &ask->err)
               : VT_OK;
}

/* Replaces a head by the verified one of its height, which is not kept. Returns
 * VT_E_DENIED if the data node does not have it, and otherwise as vt_ask_block.
 */
static vt_status fetch(struct vt_ask *ask, void *what)
{
    struct vt_head *head = what;
    struct vt_head shown;
    struct vt_json_maker m;
    vt_status status;

    vt_ask_params(ask, &m);
    vt_json_put_u64(&m, "height", head->height);
    vt_json_put_u64(&m, "count", 0);
    ask->is_comparing = 1;
    status = vt_ask_block(ask, &m, &shown, NULL, NULL);
    ask->is_comparing = 0;
    if (status == VT_OK && shown.height != head->height) {
        return vt_err_set(&ask->err, VT_E_CORRUPT,
                          "asked for one block it showed another");
    }
    *head = status == VT_OK ? shown : *head;
    return status;
}

vt_status vt_forks_check_header(struct vt_ask *ask, const struct vt_head *head,
                                const struct vt_hash *parent)
{
    const uint64_t now_ns = vt_clock_mono_ns();
    struct vt_head newest;
    vt_status status = compare_kept(ask, head, head->height - 1, parent);

    if (status == VT_OK) {
        status = compare_kept(ask, head, head->height, &head->id);
    }
    if (status != VT_OK || !vt_heads_get(ask->light, NULL, &newest) ||
        newest.height == 0 || head->height <= newest.height + 1 ||
        now_ns < ask->source->compare_at_ns) {
        return status;
    }
    /* Only the epoch of the conflicting header says what its seal proves. */
    status = fetch(ask, &newest);
    if (status == VT_OK) {
        status = compare_kept(ask, &newest, newest.height, &newest.id);
    }
    if (status != VT_OK && status != VT_E_DENIED) {
        return status;
    }
    ask->source->compare_at_ns = now_ns + COMPARE_EVERY_NS;
    return VT_OK;
}

vt_status vt_forks_check_laggard(struct vt_ask *ask, const struct vt_head *head)
{
    struct vt_fork fork = {.height = head->height, .other_id = head->id};
    struct vt_head other = {.height = head->height};
    struct vt_far_answer refusal = {.code = 0};

    const vt_status status =
        head->height == 0 ? VT_E_NOTFOUND
                          : vt_sources_ask_other(ask->light, ask->source, fetch,
                                                 &other, &refusal);

    vt_far_forget(&refusal);
    if (status != VT_OK || vt_hash_eq(&other.id, &head->id)) {
        return VT_E_STATE;
    }
    fork.id = other.id;
    vt_heads_forget(ask->light, head->height);
    return report(ask->light, ask->source, head, &fork, &ask->err);
}

void vt_forks_note_agreement(const struct vt_ask *ask)
{
    char other[VT_FORK_OTHER_SIZE];

    (void)snprintf(other, sizeof other, "data node %s", ask->source->name);
    vt_fork_resolve(ask->light->args.name, VT_FORK_OF_PEER, other);
}

int vt_forks_fill_status(const struct vt_light *light,
                         struct vt_chain_status *out)
{
    char text[VT_FORK_TEXT_SIZE];
    struct vt_fork fork;

    if (vt_fork_of_chain(light->args.name, &fork)) {
        vt_fork_describe(&fork, text);
        (void)snprintf(out->halted_why, sizeof out->halted_why, "%.255s", text);
        out->halted = 1;
    }
    return out->halted;
}
