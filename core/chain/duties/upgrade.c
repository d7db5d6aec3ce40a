/* SPDX-License-Identifier: Apache-2.0
 *
 * upgrade.c - moves a chain to the newest rules that all its validators run.
 *
 * Each validator names its newest rule version in its greeting. A node votes
 * only when all have a later one, because a release before 0.4.0 stops at the
 * block with the first vote.
 */
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "chain/duties/duties.h"
#include "ledger/rules.h"
#include "modules/governance/governance.h"
#include "modules/governance/upgrade.h"

#include <inttypes.h>

#define RETRY_NS (600000 * VT_MS)

/* Returns the newest version of all validators, or 0 with the obstacle. */
static uint32_t common_version(struct vt_duties *duties,
                               enum vt_switch_phase phase)
{
    const struct vt_epoch *epoch = duties->epochs->current;
    struct vt_world *world = duties->ctx->args.world;
    uint32_t common = VT_RULES_NEWEST;

    if (vt_upgrade_must_wait(epoch->rules, phase)) {
        (void)vt_err_set(&duties->upgrade.obstacle, VT_E_STATE,
                         "the governors have not decided a proposed change; "
                         "see `vtchain proposal list`");
        return 0;
    }
    for (uint32_t i = 0; i < epoch->cs.members.count; i++) {
        const uint32_t version = world->ops->rules_of(world, epoch->names[i]);

        if (version <= epoch->rules->version) {
            (void)vt_err_set(&duties->upgrade.obstacle, VT_E_STATE,
                             "validator %s is not connected, or runs a release "
                             "without rule version %u",
                             epoch->names[i], VT_RULES_NEWEST);
            return 0;
        }
        common = version < common ? version : common;
    }
    return common;
}

static vt_status try_epoch(struct vt_duties *duties, uint32_t version,
                           struct vt_err *err)
{
    const uint64_t at =
        duties->ctx->tip.height + duties->ctx->args.config->switch_freeze;
    struct vt_buf spec = VT_BUF_INIT(VT_TX_MAX);
    struct vt_epoch *next = NULL;
    const vt_status status =
        vt_upgrade_spec(version, at, &spec) == VT_OK
            ? vt_epochs_try_next(duties->epochs, at, vt_buf_view(&spec), &next,
                                 err)
            : vt_err_set(err, VT_E_NOMEM, "no memory for an epoch");

    vt_epoch_free(next);
    vt_buf_fini(&spec);
    return status;
}

static vt_status vote(struct vt_duties *duties, uint32_t version,
                      struct vt_err *err)
{
    const struct vt_exec_block next = vt_intake_next_block(duties->intake);
    uint8_t payload[4];
    const struct vt_tx tx = {.chain_id = duties->ctx->chain_id,
                             .sender = vt_say_address(duties->intake),
                             .valid_until = VT_UPGRADE_VALID_UNTIL,
                             .kind = VT_TX_UPGRADE,
                             .payload = vt_view_of(payload, sizeof payload)};
    uint32_t code = VT_TX_DONE;

    vt_put_u32(payload, version);
    if (vt_ledger_waives_fee(duties->epochs->current->rules,
                             duties->ctx->tip.state, &next,
                             &tx) == VT_TX_DONE) {
        code = vt_say(duties->intake, tx.kind, tx.payload, tx.valid_until);
    }
    return code == VT_TX_DONE
               ? VT_OK
               : vt_err_set(err, VT_E_STATE, "its vote was refused: %s",
                            vt_tx_code_text(code));
}

int vt_upgrade_follow(struct vt_duties *duties, enum vt_switch_phase phase)
{
    const struct vt_epoch *epoch = duties->epochs->current;
    struct vt_upgrade *upgrade = &duties->upgrade;
    struct vt_ctx *ctx = duties->ctx;
    uint32_t version;

    if (epoch->rules->version == VT_RULES_NEWEST || epoch->rules->is_pinned ||
        epoch->self == VT_PEER_NONE || ctx->closes_ms != 0 ||
        !duties->moves.has_caught_up) {
        return 0;
    }
    if (vt_ctx_now(ctx) < upgrade->retry_ns) {
        vt_say_within(duties->intake, upgrade->retry_ns - vt_ctx_now(ctx));
        return 0;
    }
    upgrade->obstacle = (struct vt_err)VT_ERR_INIT;
    version = common_version(duties, phase);
    if (version != 0 &&
        ((version != upgrade->version &&
          try_epoch(duties, version, &upgrade->obstacle) != VT_OK) ||
         vote(duties, version, &upgrade->obstacle) != VT_OK)) {
        VT_CTX_LOG(ctx, VT_LOG_WARN,
                   "this node cannot vote for rule version %" PRIu32 ": %s",
                   version, upgrade->obstacle.text);
        upgrade->retry_ns = vt_ctx_now(ctx) + RETRY_NS;
        vt_say_within(duties->intake, RETRY_NS);
        version = 0;
    }
    upgrade->version = version;
    return version != 0 && ctx->tip.height == 0;
}
