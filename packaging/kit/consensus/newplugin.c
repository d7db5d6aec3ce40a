/* SPDX-License-Identifier: Apache-2.0
 *
 * newplugin.c - a consensus engine: its descriptor, its options, its birth.
 * README.md says what it promises; steps.c is the protocol.
 */
#include "engine.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- options ------------------------------------------------------------- */

enum { KEY_TIMEOUT, KEY_SETTLE };
static const struct vt_key keys[] = {
    {"timeout", VT_T_DURATION_NS, 0, "1s", "20ms..1h",
     "Time before a silent leader is replaced.", "0.1"},
    {"settle", VT_T_DURATION_NS, 0, "500ms", "0ms..1h",
     "Idle time before one empty block puts the latest state root into a "
     "header, 0 for never.",
     "0.1"},
};

/* ---- life ---------------------------------------------------------------- */

static vt_status refuse(struct vt_err *err, vt_status status, const char *why)
{
    err->code = status;
    (void)snprintf(err->text, sizeof err->text, "%s", why);
    return status;
}

static vt_status check_members(const struct vt_cs_epoch *epoch,
                               struct vt_err *err)
{
    if (epoch->members.count == 0 || epoch->members.count > MEMBERS_MAX) {
        return refuse(err, VT_E_INVALID, "members: 1 to 64 are possible");
    }
    for (uint32_t i = 1; i < epoch->members.count; i++) {
        if (VT_AT(struct vt_member, epoch->members, i)->weight !=
            VT_AT(struct vt_member, epoch->members, 0)->weight) {
            return refuse(err, VT_E_INVALID,
                          "members: all must have the same weight here");
        }
    }
    return VT_OK;
}

/* The one slot there is. Of a height that is final by now only the view still
 * counts. */
static vt_status take_slots(struct vt_cs *c, struct vt_tab slots,
                            struct vt_err *err)
{
    for (uint32_t i = 0; i < slots.count; i++) {
        const struct vt_slot *slot = VT_AT(struct vt_slot, slots, i);
        struct promise p;

        if (slot->slot != PROMISE_SLOT || !get_promise(slot->bytes, &p) ||
            p.height > c->mine.height) {
            return refuse(err, VT_E_CORRUPT,
                          "what this member promised cannot be read: restore "
                          "the chain's log, or join with a new key");
        }
        c->mine.view = p.view;
        if (p.height == c->mine.height) {
            c->mine = p;
        }
    }
    if (c->mine.kept == c->mine.view + 1) {
        engine_take(c, c->mine.id);
    }
    return VT_OK;
}

static void destroy(struct vt_cs *c)
{
    free(c);
}

static vt_status create(const struct vt_host *host, const struct vt_cfg *cfg,
                        const struct vt_cs_start *start, struct vt_cs **out,
                        struct vt_err *err)
{
    vt_status status = check_members(start->epoch, err);
    struct vt_cs *c;

    *out = NULL;
    if (status != VT_OK) {
        return status;
    }
    c = (struct vt_cs *)calloc(1, sizeof *c);
    if (c == NULL) {
        return refuse(err, VT_E_NOMEM, "no memory for the engine");
    }
    c->host = host;
    c->log = (const struct vt_svc_log *)host->service(
        host, VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put));
    c->crypto = (const struct vt_svc_crypto *)host->service(
        host, VT_SVC_CRYPTO, VT_UPTO(struct vt_svc_crypto, verify));
    c->timeout_ns = cfg->u64(cfg, KEY_TIMEOUT);
    c->settle_ns = cfg->u64(cfg, KEY_SETTLE);
    c->self = start->self;
    c->n = start->epoch->members.count;
    c->quorum = c->n / 2 + 1;
    c->last_height = UINT64_MAX;
    c->is_settled = 1;
    c->applied = start->final_height;
    engine_begin(c, start->final_height + 1, start->final_id);
    status = c->crypto == NULL
                 ? refuse(err, VT_E_UNSUPPORTED, "vt.crypto/1 is not granted")
                 : take_slots(c, start->slots, err);
    if (status != VT_OK) {
        destroy(c);
        return status;
    }
    if (start->final_proof.len > 0 && start->final_proof.len <= PROOF_MAX) {
        memcpy(c->proof, start->final_proof.ptr, start->final_proof.len);
        c->proof_len = (uint32_t)start->final_proof.len;
        c->proven = start->final_height;
    }
    *out = c;
    return VT_OK;
}

/* ---- descriptor ---------------------------------------------------------- */

static const struct vt_consensus table = {
    .size = VT_UPTO(struct vt_consensus, quorum),
    .finality = VT_FIN_INSTANT,
    .members_min = 1,
    .members_max = MEMBERS_MAX,
    .create = create,
    .destroy = destroy,
    .step = engine_step,
    .digest = engine_digest,
    .check_proof = engine_check_proof,
    /* The simulator injects these faults; nodes watch for this quorum. */
    .faults = VT_FAULT_CRASH | VT_FAULT_PARTITION,
    .quorum = VT_QUORUM_MAJORITY,
};
static const struct vt_iface ifaces[] = {{VT_IF_CONSENSUS, &table}};

/* Services, and every effect the engine emits. */
static const struct vt_need needs[] = {
    {VT_SVC_CRYPTO, VT_UPTO(struct vt_svc_crypto, verify), 0},
    {VT_SVC_LOG, VT_UPTO(struct vt_svc_log, put), 1},
    {VT_NEED_PERSIST, VT_UPTO(struct vt_eff_persist, bytes), 0},
    {VT_NEED_SEND, VT_UPTO(struct vt_eff_send, msg), 0},
    {VT_NEED_TIMER, VT_UPTO(struct vt_eff_timer, delay_ns), 0},
    {VT_NEED_BUILD, VT_UPTO(struct vt_eff_build, payload), 0},
    {VT_NEED_VALIDATE, VT_UPTO(struct vt_eff_block, id), 0},
    {VT_NEED_FETCH, VT_UPTO(struct vt_eff_fetch, holders), 0},
    {VT_NEED_STORE, VT_UPTO(struct vt_eff_block, id), 0},
    {VT_NEED_REQUEUE, VT_UPTO(struct vt_eff_block, id), 0},
    {VT_NEED_SIGN, VT_UPTO(struct vt_eff_sign, msg), 0},
    {VT_NEED_VERIFY, VT_UPTO(struct vt_eff_verify, items), 0},
    {VT_NEED_COMMIT, VT_UPTO(struct vt_eff_commit, proof), 0},
    {VT_NEED_SEALED, VT_UPTO(struct vt_eff_commit, proof), 0},
    {VT_NEED_SYNC, VT_UPTO(struct vt_eff_head, id), 0},
};

VT_PLUGIN_DEFINE(newplugin) = {
    .magic = VT_PLUGIN_MAGIC,
    .size = VT_UPTO(struct vt_plugin, self_test),
    .abi_major = VT_ABI_MAJOR,
    .abi_minor = 0,
    .flags = VT_PF_DETERMINISTIC,
    .protocol = 1, /* raise it when messages, blocks or rules change */
    .id = "com.example.newplugin",
    .name = "newplugin",
    .version = "0.1",
    .vendor = "Example Vendor",
    .license = "LicenseRef-newplugin",
    .url = "https://example.com/newplugin",
    .build = "",
    .ifaces = VT_TAB(ifaces),
    .needs = VT_TAB(needs),
    .keys = VT_TAB(keys),
};
