/* SPDX-License-Identifier: Apache-2.0
 *
 * audit.c - see audit.h.
 */
#include "chain/audit.h"

#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/disk.h"
#include "chain/params.h"

#include <inttypes.h>

#define COMMIT_BYTES (4u << 20)

static vt_status read_parameters(const struct vt_store *log, struct vt_buf *out)
{
    return vt_log_read(log, VT_LOG_META, vt_view_str("canonical"), out);
}

vt_status vt_audit_parameters(const struct vt_store *log,
                              struct vt_view canonical, struct vt_err *err)
{
    struct vt_buf stored = VT_BUF_INIT(VT_PARAMS_MAX);
    char diff[160] = "";

    if (read_parameters(log, &stored) == VT_OK) {
        vt_chain_config_diff(canonical, vt_buf_view(&stored), diff,
                             sizeof diff);
    }
    vt_buf_fini(&stored);
    return diff[0] == '\0'
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "the INI is of another chain: %s", diff);
}

/* ---- the log ------------------------------------------------------------- */

static vt_status check_block(const struct vt_store *log, uint64_t height,
                             struct vt_audit *a)
{
    struct vt_block *block = NULL;
    const vt_status status = vt_log_read_at(log, height, &block, NULL, NULL);
    const struct vt_header *header;
    int is_linked;

    if (status != VT_OK) {
        return vt_err_set(&a->log, status, "block %" PRIu64 " is %s", height,
                          status == VT_E_NOTFOUND  ? "missing"
                          : status == VT_E_CORRUPT ? "damaged"
                                                   : "unreadable");
    }
    header = &block->header;
    is_linked = height == 1 ? vt_hash_eq(&header->parent, &header->chain_id)
                            : a->whole_height == 0 ||
                                  vt_hash_eq(&header->parent, &a->block);
    if (is_linked) {
        a->whole_height = height;
        a->block = block->id;
        a->chain_id = header->chain_id;
    }
    vt_block_unref(block);
    return is_linked
               ? VT_OK
               : vt_err_set(&a->log, VT_E_CORRUPT,
                            "block %" PRIu64 " does not follow its parent",
                            height);
}

static vt_status find_ends(const struct vt_store *log, struct vt_audit *a)
{
    struct vt_buf parameters = VT_BUF_INIT(VT_PARAMS_MAX);
    struct vt_base base;
    vt_status status = vt_log_last_final(log, &a->height, NULL);

    if (status == VT_E_NOTFOUND) {
        a->is_replayable = 1;
        return VT_OK;
    }
    if (status == VT_OK) {
        status = read_parameters(log, &parameters);
        vt_buf_fini(&parameters);
    }
    if (status == VT_OK) {
        status = vt_log_first(log, &a->first_height, NULL);
    }
    if (status == VT_OK) {
        status = vt_base_read(log, &base, NULL);
        a->is_replayable = status == VT_OK && a->first_height <= base.height;
    }
    return status == VT_OK ? VT_OK
                           : vt_err_set(&a->log, status,
                                        "the chain's parameters or the range "
                                        "of its blocks cannot be read");
}

/* ---- the state ----------------------------------------------------------- */

/* The root of a state stands in the header of the next block. */
static int fits_log(const struct vt_store *log, const struct vt_audit *a,
                    const struct vt_inspected *state)
{
    struct vt_block *next = NULL;
    int fits;

    if (state->height >= a->whole_height) {
        return a->log.code != VT_OK || a->whole_height + state->height == 0 ||
               vt_hash_eq(&state->block, &a->block);
    }
    fits = vt_log_read_at(log, state->height + 1, &next, NULL, NULL) == VT_OK &&
           vt_hash_eq(&next->header.parent, &state->block) &&
           vt_hash_eq(&next->header.state_root, &state->root);
    vt_block_unref(next);
    return fits;
}

static void check_state(const struct vt_store_set *stores,
                        void (*progress)(void *ctx, uint64_t done,
                                         uint64_t total),
                        void *ctx, struct vt_audit *a)
{
    const struct vt_store *log = &stores->at[VT_STORE_LOG];
    struct vt_inspected state;
    struct vt_err why = VT_ERR_INIT;
    const vt_status status = vt_inspect_state(&stores->at[VT_STORE_LEDGER],
                                              progress, ctx, &state, &why);

    if (status == VT_OK) {
        a->has_state = 1;
        a->state_height = state.height;
        a->state_root = state.root;
        if (log->db != NULL && !fits_log(log, a, &state)) {
            (void)vt_err_set(&a->state, VT_E_CORRUPT,
                             "the state after block %" PRIu64
                             " is not the one that the log names",
                             state.height);
        }
    } else if (status != VT_E_NOTFOUND) {
        (void)vt_err_set(&a->state, status, "%s", why.text);
    } else if (!a->is_replayable && a->height > 0) {
        (void)vt_err_set(&a->state, VT_E_CORRUPT,
                         "it is missing, and the log is pruned");
    }
}

/* The backend's own check names the file, and sees records that no block or
 * root covers. */
static void check_checksums(const struct vt_store *store, struct vt_err *damage)
{
    const struct vt_err before = *damage;
    struct vt_err why = VT_ERR_INIT;
    const vt_status status = store->table->verify(store->db, 1, &why);

    if (status != VT_OK) {
        (void)vt_err_set(damage, status, "%s%s%s", before.text,
                         before.code == VT_OK ? "" : ": ", why.text);
    }
}

vt_status vt_audit_run(const struct vt_store_set *stores,
                       void (*progress)(void *ctx, uint64_t done,
                                        uint64_t total),
                       void *ctx, struct vt_audit *out)
{
    const struct vt_store *log = &stores->at[VT_STORE_LOG];
    int has_ledgers = 1;

    *out = (struct vt_audit){.log = VT_ERR_INIT, .state = VT_ERR_INIT};
    if (log->db != NULL && find_ends(log, out) == VT_OK) {
        for (uint64_t h = out->first_height > 0 ? out->first_height : 1;
             h <= out->height && check_block(log, h, out) == VT_OK; h++) {
            progress(ctx, h - out->first_height,
                     out->height - out->first_height);
        }
    }
    for (uint32_t i = VT_STORE_LEDGER; i < VT_STORE_COUNT; i++) {
        has_ledgers &= stores->at[i].db != NULL;
    }
    if (has_ledgers) {
        check_state(stores, progress, ctx, out);
    }
    for (uint32_t i = 0; i < VT_STORE_COUNT; i++) {
        if (stores->at[i].db != NULL && vt_store_first(stores, i) == i) {
            check_checksums(&stores->at[i],
                            i == VT_STORE_LOG ? &out->log : &out->state);
        }
    }
    return out->log.code == VT_E_NOMEM || out->state.code == VT_E_NOMEM
               ? VT_E_NOMEM
               : VT_OK;
}

/* ---- salvage ------------------------------------------------------------- */

struct salvage {
    struct vt_writer to;
    uint32_t space;
};

static vt_status put(void *ctx, struct vt_view key, struct vt_view value,
                     struct vt_err *err)
{
    struct salvage *s = ctx;

    (void)err;
    /* Without the count, the vote record knows that all its votes are lost. */
    if (s->space != VT_LOG_META ||
        !vt_view_eq(key, vt_view_str(VT_LOG_VOTE_COUNT))) {
        vt_writer_put(&s->to, s->space, key, value);
    }
    return s->to.bytes >= COMMIT_BYTES ? vt_writer_commit(&s->to, 0)
                                       : s->to.status;
}

static vt_status copy_block(const struct vt_store *from, uint64_t height,
                            struct salvage *s)
{
    struct vt_buf final = VT_BUF_INIT(VT_HASH_LEN + VT_SEAL_MAX);
    struct vt_block *block = NULL;
    struct vt_log_key key;
    vt_status status =
        vt_buf_grow(&final, VT_HASH_LEN) == NULL
            ? VT_E_NOMEM
            : vt_log_read_at(from, height, &block, &final, s->to.err);

    if (status == VT_OK) {
        memcpy(final.data, block->id.b, VT_HASH_LEN);
        vt_log_key_final(height, &key);
        vt_writer_put(&s->to, VT_LOG_FINAL, vt_log_key_view(&key),
                      vt_buf_view(&final));
        s->space = vt_log_key_block(block, &key);
        status = put(s, vt_log_key_view(&key), block->raw, NULL);
        vt_block_unref(block);
    }
    vt_buf_fini(&final);
    return status;
}

vt_status vt_audit_salvage(const struct vt_store *from,
                           const struct vt_audit *audit,
                           const struct vt_store *to, struct vt_err *err)
{
    static const uint32_t spaces[] = {VT_LOG_META, VT_LOG_BORDER, VT_LOG_STATE};
    struct salvage s = {
        .to = {.store = to, .refusal = VT_LOG_REFUSAL, .err = err}};
    vt_status status = VT_OK;

    for (size_t i = 0; i < sizeof spaces / sizeof spaces[0] && status == VT_OK;
         i++) {
        s.space = spaces[i];
        status = vt_log_walk(from, s.space, vt_view_of(NULL, 0), put, &s, err);
    }
    for (uint64_t h = audit->first_height > 0 ? audit->first_height : 1;
         h <= audit->whole_height && status == VT_OK; h++) {
        status = copy_block(from, h, &s);
    }
    s.to.status = status;
    return vt_writer_commit(&s.to, 0) == VT_OK ? vt_audit_mark_restored(to, err)
                                               : s.to.status;
}

vt_status vt_audit_mark_restored(const struct vt_store *log, struct vt_err *err)
{
    return vt_vote_record_mark_restored(log, err);
}
