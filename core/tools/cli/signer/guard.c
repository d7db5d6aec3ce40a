/* SPDX-License-Identifier: Apache-2.0
 *
 * guard.c - the votes in memory, and a log of fixed-size records that is
 * rewritten when most of it is obsolete.
 */
#include "cli/signer/guard.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/status.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

/* The chain id, the epoch digest, the vote's digest, epoch, major, minor, role,
 * and a checksum. The size divides that of a disk sector. */
#define RECORD_LEN 128u
#define CHECKSUM_AT 124u
#define SLACK_RECORDS 16384u
#define FILE_MAX (UINT32_C(1) << 31)

struct vote {
    uint64_t major, minor;
    uint8_t digest[32];
};

/* The last votes of one role in one epoch of one chain, in ascending order. */
struct history {
    uint8_t chain_id[32], epoch_digest[32];
    uint64_t epoch;
    uint32_t role;
    struct vote *votes;
    size_t count, capacity;
    int has_inherited;
    struct vote inherited; /* the last one before the current process began */
};

struct vt_signer_guard {
    char path[PATH_MAX];
    int lock;
    int fd; /* -1: the file must be rewritten before the next vote */
    struct history *histories;
    size_t count, capacity;
    size_t kept, written; /* votes in memory and in the file */
};

static int compare(const struct vote *old, const struct vt_sign_request *vote)
{
    if (old->major != vote->major) {
        return old->major < vote->major ? -1 : 1;
    }
    return old->minor < vote->minor ? -1 : old->minor > vote->minor;
}

static const struct vote *vote_at(const struct history *history,
                                  const struct vt_sign_request *vote)
{
    for (size_t i = history->count; i-- > 0;) {
        const int order = compare(&history->votes[i], vote);

        if (order <= 0) {
            return order == 0 ? &history->votes[i] : NULL;
        }
    }
    return NULL;
}

static int is_same_epoch(const struct history *history,
                         const struct vt_sign_request *vote)
{
    return memcmp(history->chain_id, vote->chain_id, 32) == 0 &&
           memcmp(history->epoch_digest, vote->epoch_digest, 32) == 0;
}

static struct history *history_of(const struct vt_signer_guard *guard,
                                  const struct vt_sign_request *vote)
{
    for (size_t i = 0; i < guard->count; i++) {
        struct history *history = &guard->histories[i];

        if (history->role == vote->role && is_same_epoch(history, vote)) {
            return history;
        }
    }
    return NULL;
}

static int is_obsolete(uint64_t epoch, uint64_t newer)
{
    return newer > epoch && newer - epoch >= VT_SIGNER_GUARD_EPOCHS;
}

static int is_exclusive(const struct vt_sign_request *vote, uint32_t role)
{
    return role < 64 && (vote->exclusive_roles >> role & 1) != 0;
}

/* Returns why this history forbids a vote that is no repetition, or NULL. */
static const char *conflict_with(const struct history *history,
                                 const struct vt_sign_request *vote)
{
    if (memcmp(history->chain_id, vote->chain_id, 32) == 0 &&
        is_obsolete(vote->epoch, history->epoch)) {
        return "a much later epoch has begun";
    }
    if (!is_same_epoch(history, vote) || history->count == 0) {
        return NULL;
    }
    if (history->epoch != vote->epoch) {
        return "this epoch had another number before";
    }
    if (history->role == vote->role) {
        const int order = compare(&history->votes[history->count - 1], vote);

        return order < 0 ? NULL
               : vote_at(history, vote) != NULL
                   ? "a different vote was signed at this position"
                   : "a later position was signed already";
    }
    if (!is_exclusive(vote, vote->role) || !is_exclusive(vote, history->role)) {
        return NULL;
    }
    if (history->has_inherited && compare(&history->inherited, vote) >= 0) {
        return "an earlier vote of another role excludes it";
    }
    if (history->count == VT_SIGNER_GUARD_KEEP &&
        compare(&history->votes[0], vote) > 0) {
        return "the position is too old to be checked";
    }
    return vote_at(history, vote) != NULL
               ? "a vote that excludes it was signed at this position"
               : NULL;
}

static int is_superseded(const struct history *history,
                         const struct vt_sign_request *vote)
{
    return memcmp(history->chain_id, vote->chain_id, 32) == 0 &&
           is_obsolete(history->epoch, vote->epoch);
}

/* Histories that the vote supersedes make room for its own. */
static int has_room_for(const struct vt_signer_guard *guard,
                        const struct vt_sign_request *vote)
{
    size_t staying = 0;

    for (size_t i = 0; i < guard->count; i++) {
        staying += !is_superseded(&guard->histories[i], vote);
    }
    return staying < VT_SIGNER_GUARD_ROLES;
}

/* The last history takes its place. */
static void drop_history(struct vt_signer_guard *guard, struct history *history)
{
    guard->kept -= history->count;
    vt_free(history->votes);
    *history = guard->histories[--guard->count];
}

static void forget_old_epochs(struct vt_signer_guard *guard,
                              const struct vt_sign_request *vote)
{
    for (size_t i = guard->count; i-- > 0;) {
        if (is_superseded(&guard->histories[i], vote)) {
            drop_history(guard, &guard->histories[i]);
        }
    }
}

static struct history *add_history(struct vt_signer_guard *guard,
                                   const struct vt_sign_request *vote)
{
    struct history *all = vt_grow(guard->histories, sizeof *all, guard->count,
                                  &guard->capacity, 8);
    struct history *history;

    if (all == NULL) {
        return NULL;
    }
    guard->histories = all;
    history = &all[guard->count++];
    *history = (struct history){.epoch = vote->epoch, .role = vote->role};
    memcpy(history->chain_id, vote->chain_id, 32);
    memcpy(history->epoch_digest, vote->epoch_digest, 32);
    forget_old_epochs(guard, vote);
    return history_of(guard, vote); /* It may have moved. */
}

static vt_status remember(struct vt_signer_guard *guard,
                          const struct vt_sign_request *vote)
{
    struct history *history = history_of(guard, vote);
    struct vote *votes;

    if (history == NULL && (history = add_history(guard, vote)) == NULL) {
        return VT_E_NOMEM;
    }
    if (history->count == VT_SIGNER_GUARD_KEEP) {
        history->count--;
        guard->kept--;
        memmove(history->votes, history->votes + 1,
                history->count * sizeof *votes);
    }
    votes = vt_grow(history->votes, sizeof *votes, history->count,
                    &history->capacity, 8);
    if (votes == NULL) {
        return VT_E_NOMEM;
    }
    history->votes = votes;
    votes[history->count] = (struct vote){vote->major, vote->minor, {0}};
    memcpy(votes[history->count++].digest, vote->digest, 32);
    guard->kept++;
    return VT_OK;
}

/* ---- the file ------------------------------------------------------------ */

static uint32_t checksum(const uint8_t *record)
{
    struct vt_hash hash;

    vt_hash_bytes("VTC/signer-guard/1", record, CHECKSUM_AT, &hash);
    return vt_get_u32(hash.b);
}

static void encode(const struct history *history, const struct vote *vote,
                   uint8_t out[RECORD_LEN])
{
    memcpy(out, history->chain_id, 32);
    memcpy(out + 32, history->epoch_digest, 32);
    memcpy(out + 64, vote->digest, 32);
    vt_put_u64(out + 96, history->epoch);
    vt_put_u64(out + 104, vote->major);
    vt_put_u64(out + 112, vote->minor);
    vt_put_u32(out + 120, history->role);
    vt_put_u32(out + CHECKSUM_AT, checksum(out));
}

static vt_status replay(struct vt_signer_guard *guard, const uint8_t *record)
{
    struct vt_sign_request vote = {.epoch = vt_get_u64(record + 96),
                                   .major = vt_get_u64(record + 104),
                                   .minor = vt_get_u64(record + 112),
                                   .role = vt_get_u32(record + 120)};

    memcpy(vote.chain_id, record, 32);
    memcpy(vote.epoch_digest, record + 32, 32);
    memcpy(vote.digest, record + 64, 32);
    return vt_get_u32(record + CHECKSUM_AT) == checksum(record)
               ? remember(guard, &vote)
               : VT_E_CORRUPT;
}

static vt_status io_failed(const char *path, int error, struct vt_err *err)
{
    return vt_err_set(err, VT_E_IO, "%s: %s; check the disk and its folder",
                      path, strerror(error));
}

/* A crash during an append leaves a last record that is short or all zeros. Its
 * vote was never signed. Any other damage may hide a signed vote. */
static vt_status load(struct vt_signer_guard *guard, struct vt_err *err)
{
    static const uint8_t zeros[RECORD_LEN];
    struct vt_buf file = VT_BUF_INIT(FILE_MAX);
    const int error = vt_file_read(guard->path, &file);
    const struct vt_view bytes = vt_buf_view(&file);
    size_t end = bytes.len - bytes.len % RECORD_LEN;
    vt_status status = VT_OK;

    if (error == ENOENT) {
        vt_log("signer", VT_LOG_WARN,
               "%s is new, so no earlier vote of this key is known",
               guard->path);
    } else if (error != 0) {
        status = io_failed(guard->path, error, err);
    }
    if (end > 0 && end == bytes.len &&
        memcmp(bytes.ptr + end - RECORD_LEN, zeros, RECORD_LEN) == 0) {
        end -= RECORD_LEN;
    }
    for (size_t at = 0; at < end && status == VT_OK; at += RECORD_LEN) {
        status = replay(guard, bytes.ptr + at);
        if (status != VT_OK) {
            (void)vt_err_set(err, status,
                             "%s: byte %zu: %s; remove the file only when no "
                             "second node has this key's identity",
                             guard->path, at, vt_status_text(status));
        }
    }
    vt_buf_fini(&file);
    return status;
}

static void close_file(struct vt_signer_guard *guard)
{
    if (guard->fd >= 0) {
        (void)close(guard->fd);
        guard->fd = -1;
    }
}

static vt_status rewrite(struct vt_signer_guard *guard, struct vt_err *err)
{
    struct vt_buf file = VT_BUF_INIT(FILE_MAX);
    uint8_t record[RECORD_LEN];
    char fresh[PATH_MAX + 8];
    int error;

    close_file(guard);
    for (size_t i = 0; i < guard->count; i++) {
        const struct history *history = &guard->histories[i];

        for (size_t k = 0; k < history->count; k++) {
            encode(history, &history->votes[k], record);
            (void)vt_buf_put(&file, record, sizeof record);
        }
    }
    (void)snprintf(fresh, sizeof fresh, "%s.new", guard->path);
    (void)unlink(fresh);
    error = file.failed != VT_OK
                ? ENOMEM
                : vt_file_create(fresh, vt_buf_view(&file), 0600);
    vt_buf_fini(&file);
    if (error == 0) {
        error = rename(fresh, guard->path) == 0 ? vt_parent_sync(guard->path)
                                                : errno;
    }
    if (error == 0) {
        guard->fd = open(guard->path, O_WRONLY | O_APPEND | O_CLOEXEC);
        error = guard->fd < 0 ? errno : 0;
    }
    guard->written = guard->kept;
    return error == 0 ? VT_OK : io_failed(guard->path, error, err);
}

/* Makes the history's newest vote durable. After a failure the file's state is
 * unknown, so it is written anew from memory. */
static vt_status persist(struct vt_signer_guard *guard,
                         const struct history *history, struct vt_err *err)
{
    uint8_t record[RECORD_LEN];

    encode(history, &history->votes[history->count - 1], record);
    if (guard->fd < 0 || guard->written >= 2 * guard->kept + SLACK_RECORDS ||
        write(guard->fd, record, sizeof record) != (ssize_t)sizeof record ||
        fdatasync(guard->fd) != 0) {
        return rewrite(guard, err);
    }
    guard->written++;
    return VT_OK;
}

vt_status vt_signer_guard_allow(struct vt_signer_guard *guard,
                                const struct vt_sign_request *vote,
                                struct vt_err *err)
{
    const struct history *own = history_of(guard, vote);
    const struct vote *old = own == NULL ? NULL : vote_at(own, vote);

    if (old != NULL && memcmp(old->digest, vote->digest, 32) == 0) {
        return guard->fd >= 0 ? VT_OK : rewrite(guard, err);
    }
    for (size_t i = 0; i < guard->count; i++) {
        const char *conflict = conflict_with(&guard->histories[i], vote);

        if (conflict != NULL) {
            return vt_err_set(err, VT_E_STATE,
                              "the guard refuses the vote of role %" PRIu32
                              " at %" PRIu64 ".%" PRIu64 " in epoch %" PRIu64
                              ": %s; if the chain was rolled back, read "
                              "`vtchain help signer forget`",
                              vote->role, vote->major, vote->minor, vote->epoch,
                              conflict);
        }
    }
    if (own == NULL && !has_room_for(guard, vote)) {
        return vt_err_set(err, VT_E_STATE,
                          "the guard holds %u roles of all chains at most; "
                          "drop closed chains with `vtchain signer forget`, or "
                          "spread the chains over several keys",
                          VT_SIGNER_GUARD_ROLES);
    }
    if (remember(guard, vote) != VT_OK) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the guard");
    }
    return persist(guard, history_of(guard, vote), err);
}

void vt_signer_guard_hand_over(struct vt_signer_guard *guard)
{
    for (size_t i = 0; i < guard->count; i++) {
        struct history *history = &guard->histories[i];

        if (history->count > 0) {
            history->has_inherited = 1;
            history->inherited = history->votes[history->count - 1];
        }
    }
}

vt_status vt_signer_guard_forget(struct vt_signer_guard *guard,
                                 const uint8_t chain_id[32], struct vt_err *err)
{
    const size_t before = guard->count;

    for (size_t i = before; i-- > 0;) {
        if (memcmp(guard->histories[i].chain_id, chain_id, 32) == 0) {
            drop_history(guard, &guard->histories[i]);
        }
    }
    return guard->count < before
               ? rewrite(guard, err)
               : vt_err_set(
                     err, VT_E_NOTFOUND,
                     "%s has no vote on this chain; check the chain's id",
                     guard->path);
}

static vt_status lock(struct vt_signer_guard *guard, struct vt_err *err)
{
    char path[PATH_MAX + 8];

    (void)snprintf(path, sizeof path, "%s.lock", guard->path);
    guard->lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (guard->lock >= 0 && flock(guard->lock, LOCK_EX | LOCK_NB) == 0) {
        return VT_OK;
    }
    return errno == EWOULDBLOCK
               ? vt_err_set(err, VT_E_STATE,
                            "%s: this key is served already; stop the other "
                            "signer, or name the key only once",
                            guard->path)
               : io_failed(path, errno, err);
}

vt_status vt_signer_guard_open(const char *path, struct vt_signer_guard **out,
                               struct vt_err *err)
{
    struct vt_signer_guard *guard = vt_alloc(sizeof *guard);
    vt_status status;

    if (guard == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for the guard");
    }
    guard->fd = -1;
    (void)snprintf(guard->path, sizeof guard->path, "%s", path);
    status = lock(guard, err);
    if (status == VT_OK) {
        status = load(guard, err);
    }
    if (status == VT_OK) {
        status = rewrite(guard, err);
    }
    if (status != VT_OK) {
        vt_signer_guard_free(guard);
        return status;
    }
    vt_signer_guard_hand_over(guard);
    *out = guard;
    return VT_OK;
}

void vt_signer_guard_free(struct vt_signer_guard *guard)
{
    if (guard == NULL) {
        return;
    }
    close_file(guard);
    if (guard->lock >= 0) {
        (void)close(guard->lock);
    }
    for (size_t i = 0; i < guard->count; i++) {
        vt_free(guard->histories[i].votes);
    }
    vt_free(guard->histories);
    vt_free(guard);
}
