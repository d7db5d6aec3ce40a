/* SPDX-License-Identifier: Apache-2.0
 *
 * votes.c - signatures of members: what is signed, and checking them. A few
 * are checked at once, because handing them to another thread costs more than
 * the check; many go to the pool.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/consensus/consensus.h"
#include "plugin/external_key.h"
#include "plugin/fault_model.h"

#include <string.h>

#define INLINE_MAX 4u
#define VRF_ROOM 256u

static struct vt_sign_request request_for(uint32_t purpose,
                                          const struct vt_cs_epoch *epoch,
                                          uint32_t role, struct vt_view msg)
{
    struct vt_sign_request request = {.purpose = purpose,
                                      .message = msg,
                                      .epoch = epoch->epoch,
                                      .role = role};

    memcpy(request.chain_id, epoch->chain_id, 32);
    memcpy(request.epoch_digest, epoch->digest, 32);
    return request;
}

void vt_vote_hash(const struct vt_cs_epoch *epoch, uint32_t role,
                  struct vt_view msg, struct vt_hash *out)
{
    struct vt_sign_request request =
        request_for(VT_SIGN_VOTE, epoch, role, msg);

    (void)vt_sign_request_complete(&request);
    memcpy(out->b, request.digest, 32);
}

static int needs_vrf(const struct vt_plugin *plugin)
{
    for (uint32_t i = 0; i < plugin->needs.count; i++) {
        const struct vt_need *need = VT_AT(struct vt_need, plugin->needs, i);

        if (!need->optional && strcmp(need->id, VT_NEED_PROVE) == 0) {
            return 1;
        }
    }
    return 0;
}

vt_status vt_engine_check_signer(const struct vt_engine *engine,
                                 struct vt_err *err)
{
    const struct vt_signer *signer = engine->ctx->args.signer;
    struct vt_signer_health health;

    /* If the scheme itself has no VRF, the plugin decides what that means. */
    if (signer == NULL || signer->external == NULL ||
        engine->self == VT_PEER_NONE || !vt_scheme_has_vrf(signer->scheme) ||
        !needs_vrf(&engine->of->parts->module->desc)) {
        return VT_OK;
    }
    vt_external_key_health(signer->external, &health);
    return health.has_vrf
               ? VT_OK
               : vt_err_set(err, VT_E_UNSUPPORTED,
                            "the consensus plugin %s needs a verifiable random "
                            "function, which the signer %s lacks; use a key "
                            "file or the remote signer",
                            engine->of->parts->module->stem, health.name);
}

static void on_answer(void *owner, uint64_t token, vt_status status,
                      const struct vt_sign_request *request,
                      struct vt_view output)
{
    struct vt_engine *engine = owner;
    struct vt_err err = VT_ERR_INIT;

    /* A signer that was absent at the start is only known by now. */
    if (status == VT_E_UNSUPPORTED &&
        vt_engine_check_signer(engine, &err) != VT_OK) {
        vt_ctx_fail_with(engine->ctx, "this node cannot vote", &err);
        return;
    }
    vt_engine_done(
        engine, request->purpose == VT_SIGN_VRF ? VT_EV_PROVED : VT_EV_SIGNED,
        token, status, output);
}

struct vt_signing *vt_engine_vote_new(struct vt_engine *engine,
                                      const struct vt_eff_sign *vote)
{
    struct vt_sign_request request =
        request_for(VT_SIGN_VOTE, &engine->epoch, vote->role, vote->msg);

    request.major = vote->major;
    request.minor = vote->minor;
    request.exclusive_roles = vt_fault_model_of(engine->table).exclusive_roles;
    return vt_signing_new(engine->ctx, &request, on_answer, engine);
}

/* One value per key and question: the guard has nothing to guard here. */
void vt_engine_prove(struct vt_engine *engine, const struct vt_eff_prove *prove)
{
    const struct vt_signer *signer = engine->ctx->args.signer;
    const struct vt_sign_request request =
        request_for(VT_SIGN_VRF, &engine->epoch, prove->role, prove->msg);
    uint8_t proof[VRF_ROOM];
    uint32_t len = 0;
    vt_status status;

    if (signer == NULL || engine->self == VT_PEER_NONE) {
        status = VT_E_DENIED;
    } else if (!vt_scheme_has_vrf(signer->scheme) ||
               signer->scheme->vrf_len > sizeof proof) {
        status = VT_E_UNSUPPORTED;
    } else if (signer->external == NULL) {
        status = vt_signer_sign(signer, &request, proof, &len, NULL);
    } else {
        struct vt_signing *signing =
            vt_signing_new(engine->ctx, &request, on_answer, engine);

        if (signing != NULL) {
            vt_sign_queue_add(signing, prove->h.token);
            return;
        }
        status = VT_E_NOMEM;
    }
    vt_engine_done(engine, VT_EV_PROVED, prove->h.token, status,
                   vt_view_of(proof, status == VT_OK ? len : 0));
}

struct votes {
    struct vt_job job;
    struct vt_engine *engine;
    uint64_t token;
    uint32_t count;
    struct vt_sig_item *items; /* point into hashes, sigs, members */
    struct vt_hash *hashes;
    uint8_t *sigs;
    uint8_t *verdicts;
    uint8_t *known; /* items[i] names a member */
    vt_status status;
};

static void votes_free(struct votes *v)
{
    vt_free(v->items);
    vt_free(v->hashes);
    vt_free(v->sigs);
    vt_free(v->verdicts);
    vt_free(v->known);
    vt_free(v);
}

static void votes_run(struct vt_job *job)
{
    struct votes *v = VT_CONTAINER(job, struct votes, job);
    struct vt_tab tab = {v->items, v->count, (uint32_t)sizeof v->items[0]};

    v->status =
        v->engine->ctx->args.schemes->scheme[0]->verify_many(tab, v->verdicts);
    for (uint32_t i = 0; i < v->count; i++) {
        if (!v->known[i]) {
            v->verdicts[i] = VT_BAD;
        }
    }
}

static void votes_done(struct vt_job *job)
{
    struct votes *v = VT_CONTAINER(job, struct votes, job);

    vt_engine_done(v->engine, VT_EV_VERIFIED, v->token, v->status,
                   vt_view_of(v->verdicts, v->status == VT_OK ? v->count : 0));
    votes_free(v);
}

static struct votes *votes_new(struct vt_engine *engine,
                               const struct vt_eff_verify *verify)
{
    struct votes *v = vt_alloc(sizeof *v);
    size_t sig_bytes = 1;

    if (v == NULL) {
        return NULL;
    }
    for (uint32_t i = 0; i < verify->items.count; i++) {
        sig_bytes += VT_AT(struct vt_verify_item, verify->items, i)->sig.len;
    }
    v->engine = engine;
    v->token = verify->h.token;
    v->count = verify->items.count;
    v->items = vt_alloc_array(v->count, sizeof *v->items);
    v->hashes = vt_alloc_array(v->count, sizeof *v->hashes);
    v->verdicts = vt_alloc_array(v->count, 1);
    v->known = vt_alloc_array(v->count, 1);
    v->sigs = vt_alloc(sig_bytes);
    if (v->items == NULL || v->hashes == NULL || v->verdicts == NULL ||
        v->known == NULL || v->sigs == NULL) {
        votes_free(v);
        return NULL;
    }
    return v;
}

void vt_engine_verify(struct vt_engine *engine,
                      const struct vt_eff_verify *verify)
{
    struct votes *v = votes_new(engine, verify);
    uint8_t *sig = v == NULL ? NULL : v->sigs;

    if (v == NULL) {
        vt_engine_done(engine, VT_EV_VERIFIED, verify->h.token, VT_E_NOMEM,
                       vt_view_of(NULL, 0));
        return;
    }
    for (uint32_t i = 0; i < v->count; i++) {
        const struct vt_verify_item *item =
            VT_AT(struct vt_verify_item, verify->items, i);

        vt_vote_hash(&engine->epoch, item->role, item->msg, &v->hashes[i]);
        if (item->sig.len > 0) {
            memcpy(sig, item->sig.ptr, item->sig.len);
        }
        v->items[i].msg = v->hashes[i].b;
        v->items[i].sig = vt_view_of(sig, item->sig.len);
        v->known[i] = item->member < engine->epoch.members.count;
        v->items[i].pk = engine->members[v->known[i] ? item->member : 0].pk;
        sig += item->sig.len;
    }
    if (v->count <= INLINE_MAX ||
        vt_ctx_run(engine->ctx, VT_LANE_POOL, &v->job, VT_STAGE_CONSENSUS,
                   votes_run, votes_done) != VT_OK) {
        votes_run(&v->job);
        votes_done(&v->job);
    }
}
