/* SPDX-License-Identifier: Apache-2.0
 *
 * switches.c - an operator who ends epochs while everything else goes on: asks
 * for the next engine of a list, again and again until the chain runs it, then
 * for the one after it. A rival may ask for another one at the same moments; it
 * insists, the operator agrees to whatever waits for its approval.
 */
#include "sim/cluster.h"

#include "base/bytes.h"
#include "base/text.h"
#include "modules/governance/amendment.h"

#include <inttypes.h>
#include <string.h>

#define LOOK_NS (150 * VT_SIM_MS)
#define LEAD 16u /* heights between a proposal and its freeze */
#define AHEAD 8u /* more than the least */
#define RIVAL 1u /* index of operators */

size_t vt_sim_switch_count(const struct sim_cluster *c)
{
    struct vt_sim_switch wish;
    size_t count = 0;

    while (vt_sim_switch_at(c->args->switches, count, &wish)) {
        count++;
    }
    return count;
}

uint32_t vt_sim_operator_count(const struct sim_cluster *c)
{
    return c->args->rivals == NULL ? 1u : VT_SIM_OPERATORS;
}

static void on_submitted(void *ctx, const struct vt_hash *id, uint32_t code,
                         const char *text)
{
    struct sim_node *node = ctx;

    (void)id;
    if (code != VT_TX_DONE) {
        vt_sim_say(node->cluster, "%s refuses a switch: %s", node->name, text);
        vt_sim_note(node, "switch refused");
    }
}

int vt_sim_sign(const struct sim_cluster *c, const struct sim_client *sender,
                struct vt_tx *tx, struct vt_buf *out)
{
    uint8_t sig[VT_TX_SIG_MAX];
    uint32_t sig_len = sizeof sig;
    struct vt_hash hash;

    tx->scheme = (uint8_t)c->scheme->code;
    tx->pk = vt_view_of(sender->pk, c->scheme->pk_len);
    (void)vt_tx_encode_unsigned(tx, out);
    vt_tx_sign_hash(vt_buf_view(out), &hash);
    return c->scheme->sign(sender->sk, hash.b, sig, &sig_len) == VT_OK &&
           vt_tx_append_sig(out, vt_view_of(sig, sig_len)) == VT_OK;
}

static void submit(struct sim_node *node, const struct sim_client *op,
                   struct vt_view payload)
{
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx tx = {.version = VT_TX_VERSION,
                       .chain_id = node->cluster->chain_id,
                       .nonce = vt_chain_next_nonce(node->chain, &op->address),
                       .kind = VT_TX_SWITCH,
                       .payload = payload};

    if (vt_sim_sign(node->cluster, op, &tx, &raw)) {
        vt_chain_submit(node->chain, vt_buf_view(&raw), on_submitted, node);
    }
    vt_buf_fini(&raw);
}

/* A height that is far enough ahead when it is in one of the next blocks. What
 * was named before stays until it is final that it came to nothing: another one
 * would undo it. */
static uint64_t choose_height(struct sim_node *node, uint32_t who,
                              uint64_t wished)
{
    struct sim_cluster *c = node->cluster;
    uint64_t more = c->config->switch_freeze + LEAD;
    uint64_t *at = &c->asked_at[who];
    struct vt_chain_status status;

    if (*at < node->final_height + more) {
        vt_chain_get_status(node->chain, &status);
        *at = wished > status.head_height + more
                  ? wished
                  : status.head_height + more + AHEAD;
    }
    return *at;
}

static void propose(struct sim_node *node, uint32_t who, size_t next)
{
    struct sim_cluster *c = node->cluster;
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf validators = VT_BUF_INIT(VT_TX_MAX);
    struct vt_buf amendment = VT_BUF_INIT(VT_SWITCH_OPTIONS_MAX);
    struct vt_tx_switch p;
    struct vt_sim_switch wish;

    if (!vt_sim_switch_at(who == RIVAL ? c->args->rivals : c->args->switches,
                          next, &wish)) {
        return;
    }
    vt_sim_roles_encode(c, wish.validators, &validators);
    p = (struct vt_tx_switch){.at = choose_height(node, who, wish.at),
                              .engine = wish.stem,
                              .options = wish.rows,
                              .member_count = wish.validators.count,
                              .members = vt_buf_view(&validators)};
    vt_sim_say(c, "%s: %.*s at %" PRIu64, who == RIVAL ? "rival" : "operator",
               (int)wish.stem.len, (const char *)wish.stem.ptr, p.at);
    if (vt_view_eq(wish.stem, vt_view_str("same"))) {
        p.engine = vt_view_of(NULL, 0);
    } else if (vt_view_eq(wish.stem, vt_view_str(VT_AMENDMENT_NAME))) {
        vt_amendment_begin(VT_RULES_NEWEST, &amendment);
        for (struct vt_view row; vt_text_next_line(&wish.rows, &row);) {
            (void)vt_amendment_add(row, &amendment, NULL);
        }
        p.options = vt_buf_view(&amendment);
    }
    if (vt_tx_switch_encode(&p, &payload) == VT_OK) {
        submit(node, &c->operators[who], vt_buf_view(&payload));
    }
    vt_buf_fini(&amendment);
    vt_buf_fini(&validators);
    vt_buf_fini(&payload);
}

/* The rival asks for its own until it is proposed, the operator agrees. */
static void settle(struct sim_node *node, uint32_t who, size_t next)
{
    struct sim_cluster *c = node->cluster;
    uint64_t height;
    struct vt_state *state = vt_chain_state(node->chain, &height);
    struct vt_tx_switch p;
    struct vt_switch sw;
    struct vt_sim_switch wish;

    if (vt_switch_get(state, &sw) == VT_OK && sw.phase == VT_SWITCH_PROPOSED &&
        vt_tx_switch_decode(sw.spec, &p) == VT_OK &&
        vt_sim_switch_at(c->args->rivals, next, &wish)) {
        int is_rivals =
            vt_view_eq(p.engine, wish.stem) && vt_view_eq(p.options, wish.rows);

        if (who == RIVAL && !is_rivals) {
            propose(node, who, next);
        } else if (who != RIVAL && is_rivals) {
            submit(node, &c->operators[who], sw.spec);
        }
    }
    vt_state_unref(state);
}

/* The validators must do the rest of an upgrade by themselves. */
static void install_release(struct sim_node *node)
{
    if (!node->is_upgraded) {
        vt_sim_say(node->cluster, "operator: new release on %s", node->name);
        node->is_upgraded = 1;
        node->away_ns = LOOK_NS;
        vt_sim_node_die(node);
    }
}

/* Returns 1 when all of the list has happened. */
static int look(struct sim_node *node, uint32_t who)
{
    struct vt_chain_status status;
    struct vt_sim_switch wish;

    if (!node->up) {
        return 0;
    }
    vt_chain_get_status(node->chain, &status);
    if (!vt_sim_switch_at(node->cluster->args->switches, (size_t)status.epoch,
                          &wish)) {
        return 1;
    }
    if (vt_view_eq(wish.stem, vt_view_str("recover"))) {
        vt_sim_recover(node->cluster, &wish, status.epoch);
    } else if (vt_view_eq(wish.stem, vt_view_str("upgrade"))) {
        install_release(node);
    } else if (status.switching.phase == 0) {
        propose(node, who, (size_t)status.epoch);
    } else if (status.switching.phase == VT_SWITCH_PROPOSED) {
        settle(node, who, (size_t)status.epoch);
    }
    return 0;
}

void vt_sim_switch_look(struct sim_cluster *c)
{
    uint32_t n = c->args->nodes;
    uint32_t i = (uint32_t)vt_rng_below(&c->load, n);

    if (look(&c->nodes[i], 0)) {
        c->is_switched = 1;
        return;
    }
    if (c->args->rivals != NULL) {
        (void)look(&c->nodes[(i + n / 2) % n], RIVAL);
    }
    (void)vt_sim_post(c, SIM_SWITCH, VT_SIM_NOBODY, c->now_ns + LOOK_NS, 0);
}
