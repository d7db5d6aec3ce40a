/* SPDX-License-Identifier: Apache-2.0
 *
 * tx_proof.c - the document of a proof, read and checked.
 */
#include "light/tx_proof.h"

#include "base/bytes.h"
#include "base/status.h"
#include "light/inclusion.h"

#include <inttypes.h>
#include <string.h>

/* A word nobody checks could say anything. */
static vt_status only(const struct vt_json *object, const char *what,
                      const char *const *names, struct vt_err *err)
{
    for (size_t i = 0; i < vt_json_count(object); i++) {
        const char *key = NULL;
        size_t k = 0;

        (void)vt_json_member(object, i, &key);
        while (names[k] != NULL && key != NULL && strcmp(names[k], key) != 0) {
            k++;
        }
        if (names[k] == NULL) {
            return vt_err_set(err, VT_E_CORRUPT, "'%.60s' does not belong %s",
                              key == NULL ? "" : key, what);
        }
    }
    return VT_OK;
}

static vt_status same_u64(const struct vt_json *json, const char *path,
                          uint64_t want, struct vt_err *err)
{
    uint64_t have = 0;
    vt_status status = vt_json_get_u64(json, path, &have, err);

    return status == VT_OK && have != want
               ? vt_err_set(err, VT_E_CORRUPT,
                            "'%s' is %" PRIu64 ", it should be %" PRIu64, path,
                            have, want)
               : status;
}

static vt_status same_text(const struct vt_json *json, const char *path,
                           const char *want, struct vt_err *err)
{
    const char *have = NULL;
    vt_status status = vt_json_get_text(json, path, &have, err);

    return status == VT_OK && strcmp(have, want) != 0
               ? vt_err_set(err, VT_E_CORRUPT,
                            "'%s' is '%.60s', it should be '%.60s'", path, have,
                            want)
               : status;
}

static vt_status same_hash(const struct vt_json *json, const char *path,
                           const struct vt_hash *want, struct vt_err *err)
{
    struct vt_hash have;
    vt_status status = vt_json_get_hash(json, path, &have, err);

    return status == VT_OK && !vt_hash_eq(&have, want)
               ? vt_err_set(err, VT_E_CORRUPT, "'%s' is of something else",
                            path)
               : status;
}

/* A header with its seal, and the bytes it borrows from. */
struct sealed {
    struct vt_buf bytes, seal;
    struct vt_header header;
    struct vt_hash id;
};

static void sealed_init(struct sealed *s)
{
    vt_buf_init(&s->bytes, VT_HEADER_MAX);
    vt_buf_init(&s->seal, VT_SEAL_MAX);
}

static void sealed_fini(struct sealed *s)
{
    vt_buf_fini(&s->bytes);
    vt_buf_fini(&s->seal);
}

/* stage: enum vt_cs_stage, 0 for final. */
static vt_status read_sealed(const struct vt_json *json, uint32_t stage,
                             const struct vt_follow *follow, struct sealed *s,
                             struct vt_err *err)
{
    vt_status status = vt_json_get_hex(json, "header", &s->bytes, err);

    if (status == VT_OK) {
        status = vt_json_get_hex(json, "seal", &s->seal, err);
    }
    if (status == VT_OK && stage > 0) {
        return vt_follow_stage(follow, stage, vt_buf_view(&s->bytes),
                               vt_buf_view(&s->seal), &s->header, &s->id, err);
    }
    return status == VT_OK ? vt_follow_header(follow, vt_buf_view(&s->bytes),
                                              vt_buf_view(&s->seal), &s->header,
                                              &s->id, err)
                           : status;
}

/* ---- epochs -------------------------------------------------------------- */

static vt_status cross(const struct vt_json *border, struct vt_follow *follow,
                       struct vt_err *err)
{
    static const char *const names[] = {"epoch", "last", "handoff", NULL};
    struct vt_buf last = VT_BUF_INIT(VT_HEADER_MAX);
    struct vt_buf handoff = VT_BUF_INIT(VT_HANDOFF_MAX);
    vt_status status = only(border, "in an epoch boundary", names, err);

    if (status == VT_OK) {
        status = same_u64(border, "epoch", vt_follow_epoch(follow) + 1, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_hex(border, "last", &last, err);
    }
    if (status == VT_OK) {
        status = vt_json_get_hex(border, "handoff", &handoff, err);
    }
    if (status == VT_OK) {
        status = vt_follow_next(follow, vt_buf_view(&last),
                                vt_buf_view(&handoff), err);
    }
    vt_buf_fini(&last);
    vt_buf_fini(&handoff);
    return status;
}

static vt_status cross_all(const struct vt_json *proof,
                           struct vt_follow *follow, struct vt_err *err)
{
    const struct vt_json *list = NULL;
    vt_status status = vt_json_get_array(proof, "borders", &list, err);

    for (size_t i = 0; i < vt_json_count(list) && status == VT_OK; i++) {
        status = cross(vt_json_item(list, i), follow, err);
    }
    return status == VT_OK
               ? same_u64(proof, "epoch", vt_follow_epoch(follow), err)
               : vt_err_wrap(err, "borders");
}

/* ---- the transaction and its receipt ------------------------------------- */

static vt_status check_block(const struct vt_json *block,
                             const struct vt_follow *follow, struct sealed *s,
                             struct vt_tx_proven *out, struct vt_err *err)
{
    static const char *const names[] = {"header", "seal", "index", "path",
                                        NULL};
    uint64_t index = 0;
    vt_status status = only(block, "beside the header", names, err);

    if (status == VT_OK) {
        status = read_sealed(block, out->stage, follow, s, err);
    }
    if (status == VT_OK) {
        status =
            vt_inclusion_check_tx(block, &s->header, &out->tx, &index, err);
    }
    if (status != VT_OK) {
        return status;
    }
    out->height = out->stage > 0 ? 0 : s->header.height;
    out->index = index;
    out->time_ms = s->header.time_ms;
    out->block_id = s->id;
    out->engine = vt_follow_engine(follow, s->header.epoch);
    return VT_OK;
}

/* The block above says what this one led to. */
static vt_status check_executed(const struct vt_json *json,
                                const struct vt_follow *follow,
                                const struct sealed *below, uint64_t index,
                                struct vt_tx_proven *out, struct vt_err *err)
{
    static const char *const names[] = {"header",    "seal",         "code",
                                        "fee_units", "burned_units", "gas_used",
                                        "result",    "path",         NULL};
    struct sealed s;
    vt_status status = only(json, "in executed", names, err);

    sealed_init(&s);
    if (status == VT_OK) {
        status = read_sealed(json, 0, follow, &s, err);
    }
    if (status == VT_OK) {
        out->receipt.tx = out->tx.id;
        status =
            vt_inclusion_check_receipt(json, &below->header, &below->id,
                                       &s.header, index, &out->receipt, err);
    }
    sealed_fini(&s);
    return status;
}

/* The word for it, and the parts that go with it. */
static vt_status check_stage(const struct vt_json *proof,
                             struct vt_tx_proven *out, struct vt_err *err)
{
    int is_early = vt_json_at(proof, "early") != NULL;

    out->is_executed = vt_json_at(proof, "executed") != NULL;
    if (!is_early) {
        out->stage_name = out->is_executed ? "executed" : "final";
        return same_text(proof, "stage", out->stage_name, err);
    }
    if (out->is_executed || vt_json_at(proof, "block") != NULL) {
        return vt_err_set(err, VT_E_CORRUPT, "'early' goes with no other part");
    }
    out->stage_name = "witnessed";
    out->stage = VT_CS_WITNESSED;
    if (strcmp(vt_json_text_or(proof, "stage", ""), "notarized") == 0) {
        out->stage_name = "notarized";
        out->stage = VT_CS_NOTARIZED;
    }
    return same_text(proof, "stage", out->stage_name, err);
}

static vt_status check_chain(const struct vt_json *proof,
                             const char *const *names, const char *name,
                             const struct vt_follow *follow, struct vt_err *err)
{
    vt_status status = only(proof, "in a proof", names, err);

    if (status == VT_OK) {
        status = same_u64(proof, "vtchain_proof", VT_TX_PROOF_FORM, err);
    }
    if (status == VT_OK) {
        status = same_text(proof, "chain", name, err);
    }
    if (status == VT_OK) {
        status = same_hash(proof, "chain_id", vt_follow_chain_id(follow), err);
    }
    return status;
}

static vt_status check_labels(const struct vt_json *proof, const char *name,
                              const struct vt_follow *follow,
                              struct vt_tx_proven *out, struct vt_err *err)
{
    static const char *const names[] = {
        "vtchain_proof", "chain",    "chain_id", "id", "stage",
        "height",        "epoch",    "borders",  "tx", "block",
        "early",         "executed", NULL};
    vt_status status = check_chain(proof, names, name, follow, err);

    if (status == VT_OK) {
        status = vt_json_get_hex(proof, "tx", &out->raw, err);
    }
    if (status == VT_OK) {
        status = vt_tx_decode(vt_buf_view(&out->raw), &out->tx, err);
    }
    if (status == VT_OK) {
        status = same_hash(proof, "id", &out->tx.id, err);
    }
    return status == VT_OK ? check_stage(proof, out, err) : status;
}

static vt_status check_inside(const struct vt_json *proof,
                              const struct vt_follow *follow, struct sealed *s,
                              struct vt_tx_proven *out, struct vt_err *err)
{
    const struct vt_json *block = NULL;
    const char *part = out->stage > 0 ? "early" : "block";
    vt_status status = vt_json_get_object(proof, part, &block, err);

    if (status == VT_OK && check_block(block, follow, s, out, err) != VT_OK) {
        return vt_err_wrap(err, "%s", part);
    }
    if (status == VT_OK) {
        status = same_u64(proof, "height", out->height, err);
    }
    if (status == VT_OK && out->is_executed &&
        check_executed(vt_json_at(proof, "executed"), follow, s,
                       vt_json_u64_or(block, "index", 0), out, err) != VT_OK) {
        return vt_err_wrap(err, "executed");
    }
    return status;
}

vt_status vt_tx_proof_check(const struct vt_json *proof, const char *name,
                            struct vt_follow *follow, struct vt_tx_proven *out,
                            struct vt_err *err)
{
    struct sealed s;
    vt_status status;

    memset(out, 0, sizeof *out);
    vt_buf_init(&out->raw, VT_TX_MAX);
    sealed_init(&s);
    status = check_labels(proof, name, follow, out, err);
    if (status == VT_OK) {
        status = cross_all(proof, follow, err);
    }
    if (status == VT_OK) {
        status = check_inside(proof, follow, &s, out, err);
    }
    sealed_fini(&s);
    return status;
}

void vt_tx_proven_fini(struct vt_tx_proven *proven)
{
    vt_buf_fini(&proven->raw);
}

vt_status vt_state_proof_header(const struct vt_json *proof, const char *name,
                                struct vt_follow *follow, struct vt_header *out,
                                struct vt_err *err)
{
    static const char *const names[] = {
        "vtchain_proof", "chain", "chain_id", "epoch", "borders",
        "header",        "seal",  "key",      "proof", NULL};
    struct sealed s = {.header = {.exec_height = 0}};
    vt_status status = check_chain(proof, names, name, follow, err);

    sealed_init(&s);
    if (status == VT_OK) {
        status = cross_all(proof, follow, err);
    }
    if (status == VT_OK) {
        status = read_sealed(proof, 0, follow, &s, err);
    }
    *out = s.header;
    out->payload = out->handoff = vt_view_of(NULL, 0);
    sealed_fini(&s);
    return status;
}
