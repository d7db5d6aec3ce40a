/* SPDX-License-Identifier: Apache-2.0
 *
 * proof.c - bytes of messages, proofs of finality, and the digest of the state.
 */
#include "engine.h"

#include <string.h>

/* ---- bytes --------------------------------------------------------------- */

void put_number(uint8_t *p, uint64_t v)
{
    for (int i = 0; i < 8; i++) {
        p[i] = (uint8_t)(v >> (8 * i));
    }
}

uint64_t get_number(const uint8_t *p)
{
    uint64_t v = 0;

    for (int i = 7; i >= 0; i--) {
        v = v << 8 | p[i];
    }
    return v;
}

void put_head(uint8_t out[HEAD_LEN], uint64_t height, uint64_t view,
              const uint8_t id[32])
{
    put_number(out, height);
    put_number(out + 8, view);
    memcpy(out + 16, id, 32);
}

void put_promise(uint8_t out[PROMISE_LEN], const struct promise *p)
{
    put_head(out, p->height, p->view, p->id);
    put_number(out + HEAD_LEN, p->kept);
}

int get_promise(struct vt_view bytes, struct promise *out)
{
    if (bytes.len != PROMISE_LEN) {
        return 0;
    }
    out->height = get_number(bytes.ptr);
    out->view = get_number(bytes.ptr + 8);
    memcpy(out->id, bytes.ptr + 16, 32);
    out->kept = get_number(bytes.ptr + HEAD_LEN);
    return out->height > 0 && out->view < UINT64_MAX &&
           out->kept <= out->view + 1;
}

/* ---- proofs -------------------------------------------------------------- */

/*
 * A proof is the view and then, in the order of members, exactly a majority of
 * votes: member in one byte, length of the signature in two, signature. There
 * is one way to write it, so a proof with a bit turned is none.
 */
void make_proof(struct vt_cs *c)
{
    uint8_t *p = c->proof;
    uint32_t count = 0;

    put_number(p, c->mine.view);
    p += 8;
    for (uint32_t i = 0; i < c->n && count < c->quorum; i++) {
        const struct vote *v = &c->members[i].vote;

        if (v->sig_len > 0 && v->verifying == 0 &&
            memcmp(v->id, c->block.id, 32) == 0) {
            p[0] = (uint8_t)i;
            p[1] = (uint8_t)v->sig_len;
            p[2] = (uint8_t)(v->sig_len >> 8);
            memcpy(p + 3, v->sig, v->sig_len);
            p += 3 + v->sig_len;
            count++;
        }
    }
    c->proof_len = (uint32_t)(p - c->proof);
    c->proven = c->mine.height;
}

/* What the host signs for SIGN: see VT_VOTE_TAG in vt/consensus.h. */
static vt_status vote_hash(const struct vt_host *host,
                           const struct vt_svc_crypto *crypto,
                           const struct vt_cs_epoch *epoch,
                           const uint8_t head[HEAD_LEN], uint8_t out[32])
{
    const uint8_t role[4] = {VOTE_ROLE, 0, 0, 0};
    const struct vt_view parts[4] = {{epoch->chain_id, 32},
                                     {epoch->digest, 32},
                                     {role, sizeof role},
                                     {head, HEAD_LEN}};

    return crypto->hash(host, VT_VOTE_TAG, parts, 4, out);
}

vt_status engine_check_proof(const struct vt_host *host,
                             const struct vt_cs_epoch *epoch, uint64_t height,
                             const uint8_t id[32], struct vt_view proof,
                             uint32_t *verdict, struct vt_err *err)
{
    const struct vt_svc_crypto *crypto =
        (const struct vt_svc_crypto *)host->service(
            host, VT_SVC_CRYPTO, VT_UPTO(struct vt_svc_crypto, verify));
    const uint32_t quorum = epoch->members.count / 2 + 1;
    uint8_t head[HEAD_LEN];
    uint8_t hash[32];
    size_t at = 8;
    int last = -1;
    vt_status status;

    (void)err;
    *verdict = VT_BAD;
    if (proof.len < 8) {
        return VT_OK;
    }
    put_head(head, height, get_number(proof.ptr), id);
    status = vote_hash(host, crypto, epoch, head, hash);
    for (uint32_t i = 0; i < quorum && status == VT_OK; i++) {
        const uint8_t *p = proof.ptr + at;
        const struct vt_view msg = {hash, sizeof hash};
        struct vt_view sig;
        uint32_t is_good = VT_BAD;

        if (proof.len - at < 3 || p[0] <= last ||
            p[0] >= epoch->members.count) {
            return VT_OK;
        }
        sig.ptr = p + 3;
        sig.len = (size_t)p[1] | (size_t)p[2] << 8;
        if (sig.len > proof.len - at - 3) {
            return VT_OK;
        }
        status =
            crypto->verify(host, epoch->scheme,
                           VT_AT(struct vt_member, epoch->members, p[0])->pk,
                           msg, sig, &is_good);
        if (status != VT_OK || is_good != VT_GOOD) {
            return status;
        }
        last = p[0];
        at += 3 + sig.len;
    }
    if (status == VT_OK && at == proof.len) {
        *verdict = VT_GOOD;
    }
    return status;
}

/* ---- digest -------------------------------------------------------------- */

/* out = H(out, bytes) */
static void fold(const struct vt_cs *c, uint8_t out[32], const void *bytes,
                 size_t len)
{
    const struct vt_view parts[2] = {{out, 32}, {(const uint8_t *)bytes, len}};
    uint8_t next[32];

    if (c->crypto->hash(c->host, "newplugin/state/1", parts, 2, next) ==
        VT_OK) {
        memcpy(out, next, 32);
    }
}

static void fold_promise(const struct vt_cs *c, uint8_t out[32],
                         const struct promise *p)
{
    uint8_t bytes[PROMISE_LEN];

    put_promise(bytes, p);
    fold(c, out, bytes, sizeof bytes);
}

/* Member by member, because padding differs where nothing else does. */
vt_status engine_digest(const struct vt_cs *c, uint8_t out[32])
{
    const uint64_t numbers[] = {c->applied,
                                c->last_height,
                                c->waiting,
                                c->tokens,
                                c->asked,
                                c->asked_ns,
                                c->exec_since_ns,
                                c->exec_ns,
                                (uint64_t)c->is_executing,
                                c->since_ns,
                                c->tries,
                                c->sync_height,
                                c->proven,
                                (uint64_t)c->is_leading,
                                (uint64_t)c->is_settled,
                                (uint64_t)c->is_resting,
                                (uint64_t)c->block.is_there,
                                (uint64_t)c->block.is_held,
                                (uint64_t)c->block.is_valid,
                                (uint64_t)c->block.is_empty};

    memcpy(out, c->parent, 32);
    fold(c, out, numbers, sizeof numbers);
    fold(c, out, c->block.id, 32);
    fold(c, out, c->proof, c->proof_len);
    fold_promise(c, out, &c->mine);
    for (uint32_t i = 0; i < c->n; i++) {
        const struct vote *v = &c->members[i].vote;

        fold_promise(c, out, &c->members[i].said);
        fold(c, out, v->id, 32);
        fold(c, out, v->sig, v->sig_len);
        fold(c, out, &v->verifying, sizeof v->verifying);
    }
    return VT_OK;
}
