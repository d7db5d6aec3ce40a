/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc_epochs.c - chain.epochs: which engine decides from which height on.
 */
#include "api/methods.h"

#include "base/alloc.h"
#include "plugin/fault_model.h"

#include <stdio.h>

struct epochs_hop {
    struct vt_hop hop;
    struct vt_paging page;
    uint64_t count, newest;
    struct vt_epoch_info *list;
};

static int ask_epochs(struct vt_hop *hop)
{
    struct epochs_hop *e = (struct epochs_hop *)hop;
    struct vt_chain_status status;

    vt_chain_get_status(hop->chain->chain, &status);
    e->newest = status.epoch;
    vt_paging_select(&e->page, status.epoch + 1);
    e->list = vt_alloc_array((size_t)(e->page.end - e->page.first) + 1,
                             sizeof *e->list);
    for (uint64_t k = e->page.first; e->list != NULL && k < e->page.end; k++) {
        if (vt_chain_epoch(hop->chain->chain, k, &e->list[e->count]) == VT_OK) {
            e->count++;
        }
    }
    return 1;
}

/* Of the newest epoch: who wants to change its members needs them. */
static void put_keys(struct vt_json_maker *m, const struct vt_epoch_info *info)
{
    vt_json_open_array(m, "keys");
    for (uint32_t k = 0; k < info->member_count; k++) {
        vt_json_put_hex(m, NULL, info->member_keys[k]);
    }
    vt_json_close(m);
    vt_json_open_array(m, "weights");
    for (uint32_t k = 0; k < info->member_count; k++) {
        vt_show_u64(m, NULL, info->member_weights[k]);
    }
    vt_json_close(m);
}

static void tell_epochs(struct vt_hop *hop)
{
    const struct epochs_hop *e = (struct epochs_hop *)hop;
    struct vt_json_maker m;

    vt_call_begin(hop->call, &m);
    vt_paging_open(&m, &e->page);
    for (uint64_t i = 0; i < e->count; i++) {
        const struct vt_epoch_info *info = &e->list[i];

        vt_json_open_object(&m, NULL);
        vt_show_u64(&m, "epoch", info->epoch);
        vt_show_u64(&m, "start_height", info->start_height);
        vt_json_put_text(&m, "engine", info->engine);
        vt_json_put_text(&m, "version", info->version);
        vt_json_put_u64(&m, "protocol", info->protocol);
        vt_json_put_u64(&m, "rules", info->rules);
        vt_json_put_bool(&m, "recovered", info->is_recovered);
        if (info->is_recovered) {
            vt_json_put_hash(&m, "recovery", &info->parent);
        }
        vt_json_open_array(&m, "members");
        for (uint32_t k = 0; k < info->member_count; k++) {
            vt_json_put_text(&m, NULL, info->member_names[k]);
        }
        vt_json_close(&m);
        if (i + 1 == e->count && e->page.end > e->newest) {
            put_keys(&m, info);
            vt_json_put_text(&m, "attestation_quorum",
                             vt_quorum_name(info->attestation_quorum));
        }
        vt_json_close(&m);
    }
    vt_call_end(hop->call, &m);
}

static void free_epochs(struct vt_hop *hop)
{
    vt_free(((struct epochs_hop *)hop)->list);
}

void vt_rpc_chain_epochs(struct vt_call *call, struct vt_args *args)
{
    struct epochs_hop job = {
        .hop = {.ask = ask_epochs, .tell = tell_epochs, .release = free_epochs},
        .page = vt_paging_of(args)};

    vt_call_send(call, args->chain, &job.hop, sizeof job);
}
