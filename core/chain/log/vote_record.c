/* SPDX-License-Identifier: Apache-2.0
 *
 * vote_record.c - see vote_record.h; README.md has the stored form.
 */
#include "chain/log/vote_record.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "chain/log/guard.h"
#include "chain/log/logstore.h"
#include "chain/restored.h"

#include <string.h>

/* A key of the guard is epoch, role, major and minor as big-endian u64, so
 * memcmp() orders the positions of one role. */
#define KEY_LEN 32u
#define EPOCH_LEN 8u
#define POSITION_AT 16u

/* The count starts at a random multiple of this, so that a log taken from
 * another node is not mistaken for a newer one of this node. */
#define COUNT_RANGE (UINT64_C(1) << 40)

/* A ninth byte after the count marks a restored log, until its next commit. */
#define COUNT_LEN 8u
#define MARKED_LEN 9u

struct vote {
    uint8_t key[KEY_LEN];
    struct vt_hash message;
    uint8_t is_lost;
};

struct vt_vote_record {
    const struct vt_vote_store *store;
    enum vt_vote_loss loss;
    uint64_t commits, first_count, height;
    int has_new_votes;
    struct vt_buf staged; /* only read while a commit is under way */
    uint32_t vote_count;
    struct vote votes[VT_GUARD_ROLES_MAX]; /* the last one of each role */
};

/* Bytes may follow the record: a shorter one overwrites a longer one. */
static int decode(struct vt_vote_record *record, struct vt_view bytes)
{
    struct vt_rd rd;
    uint8_t loss;

    vt_rd_init(&rd, bytes);
    record->commits = vt_rd_u64(&rd);
    record->height = vt_rd_u64(&rd);
    loss = vt_rd_u8(&rd);
    record->vote_count = vt_rd_u32(&rd);
    if (loss > VT_LOSS_RESTORED || record->vote_count > VT_GUARD_ROLES_MAX) {
        return 0;
    }
    record->loss = (enum vt_vote_loss)loss;
    vt_rd_copy(&rd, record->votes, record->vote_count * sizeof(struct vote));
    return !rd.failed;
}

static void encode(struct vt_vote_record *record)
{
    struct vt_buf *out = &record->staged;

    _Static_assert(sizeof(struct vote) == 65, "votes are stored as they are");
    vt_buf_clear(out);
    (void)vt_buf_put_u64(out, record->commits);
    (void)vt_buf_put_u64(out, record->height);
    (void)vt_buf_put_u8(out, (uint8_t)record->loss);
    (void)vt_buf_put_u32(out, record->vote_count);
    (void)vt_buf_put(out, record->votes,
                     record->vote_count * sizeof(struct vote));
}

uint64_t vt_vote_store_height(const struct vt_vote_store *store)
{
    struct vt_rd rd;

    vt_rd_init(&rd, store->stored);
    (void)vt_rd_u64(&rd);
    return vt_rd_u64(&rd);
}

/* ---- comparing the record with the log ----------------------------------- */

struct log_summary {
    int has_count; /* logs of release 0.1.0 have none */
    uint64_t commits;
    int is_used, is_restored;
};

static vt_status found(void *ctx, struct vt_view key, struct vt_view value,
                       struct vt_err *err)
{
    (void)key;
    (void)value;
    (void)err;
    *(int *)ctx = 1;
    return VT_E_NOTFOUND;
}

static vt_status summarise(const struct vt_store *log, struct log_summary *out,
                           struct vt_err *err)
{
    static const uint32_t spaces[] = {VT_LOG_FINAL, VT_LOG_SLOT, VT_LOG_GUARD};
    struct vt_buf count = VT_BUF_INIT(MARKED_LEN);
    vt_status status =
        vt_log_read(log, VT_LOG_META, vt_view_str(VT_LOG_VOTE_COUNT), &count);

    out->has_count = status == VT_OK;
    out->is_restored = count.len == MARKED_LEN;
    out->commits = count.len >= COUNT_LEN ? vt_get_u64(count.data) : 0;
    vt_buf_fini(&count);
    if (status != VT_OK && status != VT_E_NOTFOUND) {
        return vt_err_set(err, status, "the log cannot be read: %s",
                          vt_status_text(status));
    }
    status = VT_OK;
    for (size_t i = 0; i < sizeof spaces / sizeof spaces[0] && status == VT_OK;
         i++) {
        status = vt_log_walk(log, spaces[i], vt_view_of(NULL, 0), found,
                             &out->is_used, err);
    }
    return status;
}

static int lacks_votes(const struct vt_vote_record *record,
                       const struct log_summary *log)
{
    /* A miner or a non-validator finalises blocks without a vote. */
    if (record->commits == 0) {
        return record->height != 0 && !log->is_used;
    }
    return log->commits < record->commits ||
           log->commits / COUNT_RANGE != record->commits / COUNT_RANGE;
}

static enum vt_vote_loss find_loss(const struct vt_vote_record *record,
                                   enum vt_vote_origin origin,
                                   const struct log_summary *log)
{
    if (lacks_votes(record, log) && origin == VT_VOTES_CURRENT) {
        return VT_LOSS_RECORDED;
    }
    /* Even a record that agrees with the backup proves nothing: the validator
     * may have run on another machine since. */
    if (log->is_restored) {
        return VT_LOSS_RESTORED;
    }
    if (lacks_votes(record, log)) {
        return VT_LOSS_UNKNOWN;
    }
    if (origin != VT_VOTES_COPIED) {
        return VT_LOSS_NONE;
    }
    if (!log->is_used) {
        return VT_LOSS_EMPTY;
    }
    return log->has_count ? VT_LOSS_UNKNOWN : VT_LOSS_NONE;
}

vt_status vt_vote_record_open(const struct vt_chain_args *args,
                              struct vt_vote_record **out, struct vt_err *err)
{
    const struct vt_vote_store *store = args->votes;
    struct log_summary summary = {0};
    enum vt_vote_origin origin = store->origin;
    enum vt_vote_loss loss;
    struct vt_vote_record *record;
    struct vt_restore_mark mark = {0};
    vt_status status = summarise(&args->log, &summary, err);

    if (status == VT_OK && summary.is_restored) {
        status = vt_restore_mark_read(&args->log, &mark, err);
    }
    if (status != VT_OK) {
        return status;
    }
    record = vt_alloc(sizeof *record);
    if (record == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the vote record");
    }
    if (!decode(record, store->stored)) {
        memset(record, 0, sizeof *record);
        origin = VT_VOTES_COPIED;
    }
    record->store = store;
    vt_buf_init(&record->staged, VT_VOTE_RECORD_MAX);
    loss = find_loss(record, origin, &summary);
    record->loss = loss > record->loss ? loss : record->loss;
    /* Such a restore or repair awaits the record's block by itself, or had the
     * operator's consent to undo it. */
    if (mark.custody_restored_ms != 0) {
        record->height = 0;
    }
    record->first_count = vt_get_u64(args->seed + 8) * COUNT_RANGE;
    if (lacks_votes(record, &summary)) {
        for (uint32_t i = 0; i < record->vote_count; i++) {
            record->votes[i].is_lost = 1;
        }
    } else {
        record->commits = summary.commits;
    }
    /* Stored at once: the next commit makes the log look complete. */
    encode(record);
    *out = record;
    return vt_vote_record_save(record, err);
}

vt_status vt_vote_record_mark_restored(const struct vt_store *log,
                                       struct vt_err *err)
{
    struct vt_writer w = {.store = log, .refusal = VT_LOG_REFUSAL, .err = err};
    struct log_summary summary = {0};
    uint8_t count[MARKED_LEN] = {[COUNT_LEN] = 1};

    w.status = summarise(log, &summary, err);
    vt_put_u64(count, summary.commits);
    vt_writer_put(&w, VT_LOG_META, vt_view_str(VT_LOG_VOTE_COUNT),
                  vt_view_of(count, sizeof count));
    return vt_writer_commit(&w, VT_COMMIT_SYNC);
}

void vt_vote_record_free(struct vt_vote_record *record)
{
    if (record != NULL) {
        vt_buf_fini(&record->staged);
        vt_free(record);
    }
}

/* ---- after a loss -------------------------------------------------------- */

enum vt_vote_loss vt_vote_record_loss(const struct vt_vote_record *record)
{
    return record == NULL ? VT_LOSS_NONE : record->loss;
}

uint64_t vt_vote_record_height(const struct vt_vote_record *record)
{
    return record == NULL ? 0 : record->height;
}

void vt_vote_record_resume(struct vt_vote_record *record, int discard)
{
    record->loss = VT_LOSS_NONE;
    if (discard) {
        record->vote_count = 0;
        record->height = 0;
    }
}

static int has_role(uint64_t roles, const uint8_t *key)
{
    const uint64_t role = vt_get_u64be(key + EPOCH_LEN);

    return role < 64 && (roles >> role & 1U) != 0;
}

int vt_vote_record_forbids(const struct vt_vote_record *record,
                           uint64_t exclusive_roles, struct vt_view key,
                           const struct vt_hash *message)
{
    const uint64_t rivals =
        has_role(exclusive_roles, key.ptr) ? exclusive_roles : 0;
    int is_forbidden = 0;

    for (uint32_t i = 0; i < record->vote_count; i++) {
        const struct vote *vote = &record->votes[i];

        if (!vote->is_lost || memcmp(vote->key, key.ptr, EPOCH_LEN) != 0) {
            continue;
        }
        if (memcmp(vote->key, key.ptr, KEY_LEN) == 0) {
            return !vt_hash_eq(message, &vote->message);
        }
        if (memcmp(vote->key, key.ptr, POSITION_AT) == 0 ||
            has_role(rivals, vote->key)) {
            is_forbidden |=
                memcmp(key.ptr + POSITION_AT, vote->key + POSITION_AT,
                       KEY_LEN - POSITION_AT) <= 0;
        }
    }
    return is_forbidden;
}

/* ---- following the log --------------------------------------------------- */

static void note_vote(struct vt_vote_record *record, struct vt_view key,
                      struct vt_view message)
{
    uint32_t i = 0;

    if (memcmp(record->votes[0].key, key.ptr, EPOCH_LEN) != 0) {
        record->vote_count = 0;
    }
    while (i < record->vote_count &&
           memcmp(record->votes[i].key, key.ptr, POSITION_AT) != 0) {
        i++;
    }
    if (i == VT_GUARD_ROLES_MAX) {
        return;
    }
    /* A lost vote that is repeated still stands for the ones before it. */
    record->votes[i].is_lost &=
        i < record->vote_count &&
        memcmp(record->votes[i].key, key.ptr, KEY_LEN) == 0;
    record->vote_count += i == record->vote_count;
    memcpy(record->votes[i].key, key.ptr, KEY_LEN);
    memcpy(record->votes[i].message.b, message.ptr, VT_HASH_LEN);
}

void vt_vote_record_note(struct vt_vote_record *record, uint32_t space,
                         struct vt_view key, struct vt_view value)
{
    if (space == VT_LOG_GUARD) {
        note_vote(record, key, value);
    }
    if (space == VT_LOG_FINAL && vt_get_u64be(key.ptr) > record->height) {
        record->height = vt_get_u64be(key.ptr);
    }
    /* Slots count, too: a vote in a Raft election is not signed. */
    record->has_new_votes |= space == VT_LOG_GUARD || space == VT_LOG_SLOT;
}

uint64_t vt_vote_record_stage(struct vt_vote_record *record)
{
    if (record->has_new_votes) {
        record->commits =
            1 + (record->commits == 0 ? record->first_count : record->commits);
    }
    record->has_new_votes = 0;
    encode(record);
    return record->commits;
}

vt_status vt_vote_record_save(const struct vt_vote_record *record,
                              struct vt_err *err)
{
    if (record->staged.failed != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the vote record");
    }
    return record->store->save(record->store->ctx, vt_buf_view(&record->staged),
                               err);
}
