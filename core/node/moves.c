/* SPDX-License-Identifier: Apache-2.0
 *
 * moves.c - see moves.h. A note that finds the other chain's inbox full is
 * lost; `vtchain move finish` asks again.
 */
#include "node/moves.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "modules/governance/governance.h"
#include "modules/moves/moves.h"

#include <string.h>

/* A payload on its way to another chain's thread. */
struct note {
    struct vt_chain *to;
    size_t len;
    uint8_t payload[];
};

static void arrive(void *arg)
{
    struct note *note = arg;

    vt_chain_vouch(note->to, vt_view_of(note->payload, note->len));
    vt_free(note);
}

static void post(const struct vt_unit *unit, const struct vt_tx_move *p)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TX_MAX);
    struct note *note = NULL;

    if (vt_tx_move_encode(p, &payload) == VT_OK) {
        note = vt_alloc(sizeof *note + payload.len);
    }
    if (note != NULL) {
        note->to = vt_unit_chain(unit);
        note->len = payload.len;
        memcpy(note->payload, payload.data, payload.len);
        if (vt_runner_post(vt_unit_runner(unit), arrive, note) != VT_OK) {
            vt_free(note);
        }
    }
    vt_buf_fini(&payload);
}

/* What a chain is now. Thread: its own. */
static void describe(const struct vt_chain *chain, struct vt_tx_move *out)
{
    struct vt_chain_status status;
    struct vt_state *state;

    memset(out, 0, sizeof *out);
    out->act = VT_MOVE_VOUCH;
    out->chain = *vt_chain_id(chain);
    vt_chain_get_status(chain, &status);
    out->time_ms = (uint64_t)status.final_time_ms;
    state = vt_chain_state(chain, &out->height);
    vt_state_root(state, &out->state);
    vt_state_unref(state);
}

static void on_final(struct vt_unit *const *units, size_t count,
                     const struct vt_chain_event *event)
{
    struct vt_tx_move p = {.height = 0};

    for (size_t i = 0; i < count; i++) {
        if (vt_block_asks_vouch(event->block,
                                vt_chain_id(vt_unit_chain(units[i])))) {
            if (p.height == 0) {
                describe(event->chain, &p);
            }
            post(units[i], &p);
        }
    }
}

/* ---- other members ------------------------------------------------------- */

static vt_status put_members(const struct vt_chain *chain, struct vt_buf *out)
{
    struct vt_buf list = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_switch p = {.at = 0};
    struct vt_epoch_info info = {.member_count = 0};
    vt_status status;

    for (uint64_t epoch = 0; vt_chain_epoch(chain, epoch, &info) == VT_OK;) {
        epoch++;
    }
    for (uint32_t i = 0; i < info.member_count; i++) {
        const struct vt_switch_member m = {vt_view_str(info.member_names[i]),
                                           info.member_keys[i],
                                           info.member_weights[i]};

        (void)vt_switch_member_encode(&m, &list);
    }
    p.member_count = info.member_count;
    p.members = vt_buf_view(&list);
    status = list.failed != VT_OK ? list.failed : vt_tx_switch_encode(&p, out);
    vt_buf_fini(&list);
    return status;
}

/* The parent knows a subchain's members from its registration. */
static void on_epoch(struct vt_unit *const *units, size_t count,
                     const struct vt_chain *chain)
{
    const char *parent = vt_chain_conf(chain)->parent;
    struct vt_buf members = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_move p;

    for (size_t i = 0; i < count; i++) {
        if (parent[0] == '\0' || strcmp(vt_unit_name(units[i]), parent) != 0) {
            continue;
        }
        describe(chain, &p);
        if (put_members(chain, &members) == VT_OK) {
            p.members = vt_buf_view(&members);
            post(units[i], &p);
        }
    }
    vt_buf_fini(&members);
}

void vt_moves_event(struct vt_unit *const *units, size_t count,
                    const struct vt_chain_event *event)
{
    if (event->type == VT_CHAIN_FINAL) {
        on_final(units, count, event);
    } else if (event->type == VT_CHAIN_EPOCH) {
        on_epoch(units, count, event->chain);
    }
}
