/* SPDX-License-Identifier: Apache-2.0
 *
 * calls_other.c - the calls of stores and of signature schemes.
 */
#include "conform/calls_inside.h"

#include <inttypes.h>
#include <stdio.h>

/* ---- stores -------------------------------------------------------------- */

/* A key's first bytes, printable. */
struct shown {
    char text[40];
};

static struct shown show(struct vt_view key)
{
    struct shown out = {""};
    size_t len = key.len < 12 ? key.len : 12;
    int is_text = len > 0;

    for (size_t i = 0; i < len; i++) {
        is_text &= key.ptr[i] >= ' ' && key.ptr[i] < 127;
    }
    if (is_text) {
        (void)snprintf(out.text, sizeof out.text, "\"%.*s\"%s", (int)len,
                       (const char *)key.ptr, len < key.len ? ".." : "");
        return out;
    }
    for (size_t i = 0; i < len; i++) {
        (void)snprintf(out.text + 2 * i, 3, "%02x", key.ptr[i]);
    }
    return out;
}

static vt_status s_open(const struct vt_host *host, const struct vt_cfg *cfg,
                        const char *dir, struct vt_db **out, struct vt_err *err)
{
    vt_call(0, "open(%.80s)", dir);
    return vt_watched.storage->open(host, cfg, dir, out, err);
}

static void s_close(struct vt_db *db)
{
    vt_call(0, "close(%s)", db == NULL ? "NULL" : "");
    vt_watched.storage->close(db);
}

static vt_status s_begin(struct vt_db *db, uint32_t flags,
                         struct vt_db_tx **out, struct vt_err *err)
{
    vt_call(0, "begin(%s)", flags == VT_TX_RW ? "RW" : "RO");
    return vt_watched.storage->begin(db, flags, out, err);
}

static vt_status s_get(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                       struct vt_view *val)
{
    vt_call(0, "get(space %" PRIu32 ", key %s)", space, show(key).text);
    return vt_watched.storage->get(tx, space, key, val);
}

static vt_status s_put(struct vt_db_tx *tx, uint32_t space, struct vt_view key,
                       struct vt_view val)
{
    vt_call(0, "put(space %" PRIu32 ", key %s, %zu bytes)", space,
            show(key).text, val.len);
    return vt_watched.storage->put(tx, space, key, val);
}

static vt_status s_del(struct vt_db_tx *tx, uint32_t space, struct vt_view key)
{
    vt_call(0, "del(space %" PRIu32 ", key %s)", space, show(key).text);
    return vt_watched.storage->del(tx, space, key);
}

static vt_status s_cursor(struct vt_db_tx *tx, uint32_t space,
                          struct vt_db_cursor **out)
{
    vt_call(0, "cursor(space %" PRIu32 ")", space);
    return vt_watched.storage->cursor(tx, space, out);
}

static vt_status s_seek(struct vt_db_cursor *cur, struct vt_view key,
                        struct vt_view *k, struct vt_view *v)
{
    vt_call(0, "seek(key %s)", show(key).text);
    return vt_watched.storage->seek(cur, key, k, v);
}

static vt_status s_step(struct vt_db_cursor *cur, int32_t dir,
                        struct vt_view *k, struct vt_view *v)
{
    vt_call(0, "step(%+" PRId32 ")", dir);
    return vt_watched.storage->step(cur, dir, k, v);
}

static vt_status s_commit(struct vt_db_tx *tx, uint32_t flags,
                          struct vt_err *err)
{
    vt_call(0, "commit(%s)", (flags & VT_COMMIT_SYNC) != 0 ? "SYNC" : "");
    return vt_watched.storage->commit(tx, flags, err);
}

static void s_abort(struct vt_db_tx *tx)
{
    vt_call(0, "abort(%s)", tx == NULL ? "NULL" : "");
    vt_watched.storage->abort(tx);
}

static vt_status s_checkpoint(struct vt_db *db, const char *dir,
                              struct vt_err *err)
{
    vt_call(0, "checkpoint(%.80s)", dir);
    return vt_watched.storage->checkpoint(db, dir, err);
}

static vt_status s_verify(struct vt_db *db, uint32_t depth, struct vt_err *err)
{
    vt_call(0, "verify(depth %" PRIu32 ")", depth);
    return vt_watched.storage->verify(db, depth, err);
}

static vt_status s_stats(struct vt_db *db, struct vt_sink *out)
{
    vt_call(0, "stats()");
    return vt_watched.storage->stats(db, out);
}

const struct vt_storage *vt_watch_storage(const struct vt_storage *table)
{
    static struct vt_storage mine;

    vt_watched.storage = table;
    mine = *table;
    mine.open = s_open;
    mine.close = s_close;
    mine.begin = s_begin;
    mine.get = s_get;
    mine.put = s_put;
    mine.del = s_del;
    mine.cursor = s_cursor;
    mine.seek = s_seek;
    mine.step = s_step;
    mine.commit = s_commit;
    mine.abort = s_abort;
    mine.checkpoint = s_checkpoint;
    mine.verify = s_verify;
    mine.stats = s_stats;
    return &mine;
}

/* ---- schemes ------------------------------------------------------------- */

static vt_status g_keypair(const uint8_t *seed, uint8_t *sk, uint8_t *pk)
{
    vt_call(0, "keypair(seed %02x%02x%02x%02x..)", seed[0], seed[1], seed[2],
            seed[3]);
    return vt_watched.signature->keypair(seed, sk, pk);
}

static vt_status g_sign(const uint8_t *sk, const uint8_t msg[32], uint8_t *sig,
                        uint32_t *sig_len)
{
    vt_call(0, "sign(message %02x%02x%02x%02x..)", msg[0], msg[1], msg[2],
            msg[3]);
    return vt_watched.signature->sign(sk, msg, sig, sig_len);
}

static vt_status g_verify(struct vt_view pk, const uint8_t msg[32],
                          struct vt_view sig, uint32_t *verdict)
{
    vt_call(0, "verify(key of %zu bytes, message %02x%02x.., signature of %zu)",
            pk.len, msg[0], msg[1], sig.len);
    return vt_watched.signature->verify(pk, msg, sig, verdict);
}

static vt_status g_verify_many(struct vt_tab items, uint8_t *verdicts)
{
    vt_call(0, "verify_many(%" PRIu32 " items)", items.count);
    return vt_watched.signature->verify_many(items, verdicts);
}

static vt_status g_pk_check(struct vt_view pk, uint32_t *verdict)
{
    vt_call(0, "pk_check(%zu bytes)", pk.len);
    return vt_watched.signature->pk_check(pk, verdict);
}

const struct vt_signature *vt_watch_signature(const struct vt_signature *table)
{
    static struct vt_signature mine;

    vt_watched.signature = table;
    mine = *table;
    mine.keypair = g_keypair;
    mine.sign = g_sign;
    mine.verify = g_verify;
    mine.verify_many = g_verify_many;
    mine.pk_check = g_pk_check;
    return &mine;
}
