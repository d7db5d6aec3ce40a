/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - subchain.list, subchain.ini, subchain.join, subchain.leave:
 * the chains registered below one of this node's, and whether this node runs
 * them.
 */
#include "api/methods.h"
#include "base/bytes.h"
#include "modules/governance/governance.h"
#include "modules/ownership/ownership.h"
#include "modules/subchains/subchains.h"

#include <stdio.h>
#include <string.h>

#define WORK_MS 60000u /* opening a chain may take long */

/* ---- subchain.list ------------------------------------------------------- */

static void put_names(struct vt_json_maker *m, const struct vt_subchain *s)
{
    struct vt_view guests = s->what.guests;
    struct vt_switch_member member;
    struct vt_tx_switch p;

    vt_json_open_array(m, "members");
    if (vt_tx_switch_decode(s->what.members, &p) == VT_OK) {
        for (uint32_t i = 0; i < p.member_count; i++) {
            vt_tx_switch_member(&p, i, &member);
            vt_json_put_view(m, NULL, member.name);
        }
    }
    vt_json_close(m);
    vt_json_open_array(m, "guests");
    for (struct vt_view name; vt_guest_take(&guests, &name);) {
        vt_json_put_view(m, NULL, name);
    }
    vt_json_close(m);
}

/* What this node does about it, in a word, and why. */
static void put_here(const struct vt_call *call, struct vt_json_maker *m,
                     const char *name, const struct vt_subchain *s)
{
    struct vt_api_node *node = call->node;
    const int is_visible = vt_caller_sees(&call->batch->caller, name);
    const struct vt_api_chain *own = vt_api_chain_find(node, name);
    const char *here = "no";
    char why[256] = "";

    if (is_visible && own != NULL && vt_hash_eq(&own->id, &s->what.chain)) {
        here = "runs";
    } else if (s->is_archived) {
        here = "archived";
    } else if (vt_subchain_admits(s, vt_view_str(node->args.config->name))) {
        here = "invited";
    }
    if (strcmp(here, "runs") != 0 && node->args.hosting.why != NULL) {
        node->args.hosting.why(node->args.hosting.ctx, name, why);
    }
    /* A hidden chain that runs reads like one that was declined. Only while the
     * node decides is there no reason, which `chain create` waits for. */
    if (!is_visible) {
        const int is_decided = own != NULL ? own->is_attached : why[0] != '\0';

        (void)snprintf(why, sizeof why, "%s",
                       is_decided && strcmp(here, "invited") == 0
                           ? "details need the right to read that chain"
                           : "");
    }
    vt_json_put_text(m, "here", here);
    vt_show_words(m, "why", "why_hex", vt_view_str(why));
}

static void put_subchain(struct vt_answer *a, const struct vt_api_chain *parent,
                         const char *name, const struct vt_subchain *s)
{
    struct vt_json_maker *m = &a->json;

    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "name", name);
    vt_json_put_hash(m, "id", &s->what.chain);
    vt_json_put_hash(m, "params", &s->what.params);
    vt_show_address(m, "owner", parent->rules, &s->owner);
    vt_describe_offer(&a->d, VT_TX_SUBCHAIN_OWNERSHIP, vt_view_str(name));
    vt_show_u64(m, "since", s->since);
    vt_json_put_bool(m, "archived", s->is_archived);
    vt_json_put_view(m, "plugins", s->what.plugins);
    vt_json_put_view(m, "ui", s->what.ui);
    vt_json_put_bool(m, "has_ini", s->what.ini.len > 0);
    put_names(m, s);
    put_here(a->call, m, name, s);
    vt_json_close(m);
}

void vt_compute_subchain_list(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_state *state = args->snap->state;
    struct vt_subchain s;
    uint64_t count = 0;

    (void)vt_subchain_count_get(state, &count);
    for (uint64_t i = vt_answer_page(a, count); i < a->page.end; i++) {
        char name[VT_CHAIN_NAME_MAX + 1];
        struct vt_view view;

        if (vt_subchain_name_get(state, i, &view) == VT_OK &&
            vt_subchain_get(state, view, &s) == VT_OK) {
            (void)snprintf(name, sizeof name, "%.*s", (int)view.len,
                           (const char *)view.ptr);
            put_subchain(a, args->chain, name, &s);
        }
    }
}

/* ---- subchain.ini -------------------------------------------------------- */

void vt_compute_subchain_ini(struct vt_answer *a, const struct vt_args *args)
{
    struct vt_subchain s;

    if (vt_subchain_get(a->d.state, vt_view_str(args->name), &s) != VT_OK) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "no chain %.40s is registered on %s", args->name,
                       args->chain->name);
    } else if (s.what.ini.len == 0) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "chain %.40s was registered without its genesis file "
                       "(INI): ask its owner",
                       args->name);
    } else {
        vt_json_put_text(&a->json, "name", args->name);
        vt_json_put_view(&a->json, "ini", s.what.ini);
    }
}

/* ---- subchain.join, subchain.leave --------------------------------------- */

/* Goes over the parent's thread, for its state, to the node's and back. */
struct wish_hop {
    struct vt_hop hop;
    struct vt_api_wish wish;
    struct vt_buf ini;
    enum vt_rpc_code why_not; /* 0: it is done */
    char text[256];
};

static void on_done(struct vt_api_wish *wish, vt_status status,
                    const char *text)
{
    struct wish_hop *w = VT_CONTAINER(wish, struct wish_hop, wish);

    if (status != VT_OK) {
        w->why_not = status == VT_E_NOTFOUND ? VT_RPC_NOT_FOUND : VT_RPC_DENIED;
    }
    (void)snprintf(w->text, sizeof w->text, "%s", text);
    vt_hop_return(&w->hop);
}

static int ask_node(struct vt_hop *hop)
{
    const struct vt_api_hosting *node = &hop->chain->node->args.hosting;
    struct wish_hop *w = (struct wish_hop *)hop;
    uint64_t height;

    w->wish.parent_state = vt_chain_state(hop->chain->chain, &height);
    w->wish.done = on_done;
    if (node->ask(node->ctx, &w->wish) == VT_OK) {
        return 0; /* it may be done, and gone, already */
    }
    w->why_not = VT_RPC_BUSY;
    (void)snprintf(w->text, sizeof w->text,
                   "the node is busy with other subchains, or stopping");
    return 1;
}

static void tell_wish(struct vt_hop *hop)
{
    const struct wish_hop *w = (struct wish_hop *)hop;
    struct vt_json_maker m;

    if (w->why_not != 0) {
        vt_call_fail(hop->call, w->why_not, "%s", w->text);
        return;
    }
    vt_call_begin_object(hop->call, &m);
    vt_json_put_text(&m, "name", w->wish.name);
    vt_json_put_text(&m, "here", w->wish.is_leave ? "no" : "runs");
    vt_call_end(hop->call, &m);
}

static void free_wish(struct vt_hop *hop)
{
    struct wish_hop *w = (struct wish_hop *)hop;

    vt_state_unref(w->wish.parent_state);
    vt_buf_fini(&w->ini);
}

static void send_wish(struct vt_call *call, struct vt_args *args, int is_leave)
{
    const struct vt_api_node *node = call->node;
    struct wish_hop job = {
        .hop = {.ask = ask_node, .tell = tell_wish, .release = free_wish},
        .wish.is_leave = is_leave,
        .ini = VT_BUF_INIT(VT_SUBCHAIN_INI_MAX)};

    if (!vt_call_require(call, VT_RIGHT_ADMINISTER, args->name)) {
        return;
    }
    if (node->args.hosting.ask == NULL) {
        vt_call_fail(call, VT_RPC_DENIED, "this node does not host subchains");
        return;
    }
    /* nor could the way back end at a chain that was let go meanwhile */
    if (args->chain->config->parent[0] != '\0') {
        vt_call_fail(call, VT_RPC_NOT_FOUND,
                     "%s is a subchain itself: chains are registered on a main "
                     "chain",
                     args->chain->name);
        return;
    }
    (void)snprintf(job.wish.name, sizeof job.wish.name, "%s", args->name);
    (void)snprintf(job.wish.parent, sizeof job.wish.parent, "%s",
                   args->chain->name);
    if (args->has_ini) {
        (void)vt_buf_put(&job.ini, args->ini, strlen(args->ini));
    }
    job.wish.ini = vt_buf_view(&job.ini);
    call->timeout_ms = WORK_MS;
    vt_call_send(call, args->chain, &job.hop, sizeof job);
}

void vt_rpc_subchain_join(struct vt_call *call, struct vt_args *args)
{
    send_wish(call, args, 0);
}

void vt_rpc_subchain_leave(struct vt_call *call, struct vt_args *args)
{
    send_wish(call, args, 1);
}
