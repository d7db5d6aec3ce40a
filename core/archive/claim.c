/* SPDX-License-Identifier: Apache-2.0
 *
 * claim.c - see claim.h. A name has numbered rounds, and each is a splitter
 * (Lamport, "A Fast Mutual Exclusion Algorithm"): a writer stores its id, finds
 * the round open, closes it, and wins if its id is still there. So at most one
 * wins. If the object does not appear, the next round begins once that writer's
 * time is over.
 */
#include "archive/claim.h"

#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "net/loop.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>

#define ID_LEN 16u
#define MARKER_NAME_MAX (VT_OBJECT_NAME_MAX + 48)
#define ROUNDS_MAX 1000u
#define STEP_MS 50
#define STEPS_PER_LOOK 40u
#define NS_PER_S UINT64_C(1000000000)

struct round {
    char writer[MARKER_NAME_MAX], closed[MARKER_NAME_MAX];
};

static struct round round_of(const char *name, uint64_t number)
{
    struct round r;

    (void)snprintf(r.writer, sizeof r.writer, "claims/%s.%" PRIu64 ".writer",
                   name, number);
    (void)snprintf(r.closed, sizeof r.closed, "claims/%s.%" PRIu64 ".closed",
                   name, number);
    return r;
}

/* Returns VT_OK if there is no such object, VT_E_STATE if there is, or
 * VT_E_IO. */
static vt_status expect_absent(struct vt_bucket *bucket, const char *name,
                               struct vt_err *err)
{
    struct vt_buf first = VT_BUF_INIT(1);
    const vt_status status = bucket->read(bucket, name, 0, 1, &first, err);

    vt_buf_fini(&first);
    if (status == VT_OK) {
        return vt_err_set(err, VT_E_STATE, "%s exists", name);
    }
    return status == VT_E_NOTFOUND ? VT_OK : VT_E_IO;
}

static vt_status find_open_round(struct vt_bucket *bucket, const char *name,
                                 uint64_t *number, struct vt_err *err)
{
    for (*number = 0; *number < ROUNDS_MAX; ++*number) {
        const struct round r = round_of(name, *number);
        const vt_status status = expect_absent(bucket, r.closed, err);

        if (status != VT_E_STATE) {
            return status;
        }
    }
    return vt_err_set(err, VT_E_IO,
                      "%u uploads of %s have failed; stop all writers and "
                      "delete the folder claims",
                      ROUNDS_MAX, name);
}

/* Returns VT_OK if it has won, VT_E_STATE if not, or VT_E_IO. */
static vt_status compete(struct vt_bucket *bucket, const struct round *r,
                         struct vt_err *err)
{
    struct vt_buf found = VT_BUF_INIT(ID_LEN);
    uint8_t random[ID_LEN];
    const struct vt_view id = vt_view_of(random, sizeof random);
    vt_status status = vt_random(random, sizeof random) == VT_OK
                           ? bucket->replace(bucket, r->writer, id, err)
                           : vt_err_set(err, VT_E_IO, "no random bytes");

    if (status == VT_OK) {
        status = expect_absent(bucket, r->closed, err);
    }
    if (status == VT_OK) {
        status = bucket->replace(bucket, r->closed, vt_view_str("1"), err);
    }
    if (status == VT_OK &&
        bucket->read(bucket, r->writer, 0, ID_LEN, &found, err) != VT_OK) {
        status = VT_E_IO;
    }
    if (status == VT_OK && !vt_view_eq(vt_buf_view(&found), id)) {
        status = VT_E_STATE;
    }
    vt_buf_fini(&found);
    return status;
}

/* Waits until an upload that was claimed at since_ns must have ended, and a
 * quarter of its time more for the server to finish it. Returns as
 * expect_absent does. */
static vt_status outwait(const struct vt_claim_writer *c, const char *name,
                         uint64_t since_ns, struct vt_err *err)
{
    const uint64_t wait_ns = c->upload_ns + c->upload_ns / 4;
    vt_status status = VT_OK;

    for (unsigned step = 1;
         status == VT_OK && vt_clock_mono_ns() - since_ns < wait_ns; step++) {
        if (*c->stop) {
            return vt_err_set(err, VT_E_IO,
                              "another upload of %s may be under way", name);
        }
        if (step == 1) {
            vt_log("archive", VT_LOG_WARN,
                   "another upload of %s has begun; waiting up to %" PRIu64
                   " seconds for it",
                   name, wait_ns / NS_PER_S);
        }
        (void)poll(nullptr, 0, STEP_MS);
        if (step % STEPS_PER_LOOK == 0) {
            status = expect_absent(c->bucket, name, err);
        }
    }
    return status == VT_OK ? expect_absent(c->bucket, name, err) : status;
}

static struct vt_hash subject_of(const char *name, struct vt_view bytes)
{
    struct vt_hash parts[2];
    struct vt_hash subject;

    vt_hash_plain(name, strlen(name), &parts[0]);
    vt_hash_plain(bytes.ptr, bytes.len, &parts[1]);
    vt_hash_plain(parts, sizeof parts, &subject);
    return subject;
}

vt_status vt_claim(struct vt_claim_writer *c, const char *name,
                   struct vt_view bytes, uint64_t *deadline_ns,
                   struct vt_err *err)
{
    const struct vt_hash subject = subject_of(name, bytes);
    const bool is_repeated = vt_hash_eq(&subject, &c->subject);
    vt_status status = expect_absent(c->bucket, name, err);
    bool is_won =
        is_repeated && vt_clock_mono_ns() - c->since_ns < c->upload_ns;

    while (status == VT_OK && !is_won) {
        uint64_t number;

        status = find_open_round(c->bucket, name, &number, err);
        if (status == VT_OK && number > 0) {
            const bool is_own = is_repeated && number == c->round + 1;

            status = outwait(c, name, is_own ? c->since_ns : vt_clock_mono_ns(),
                             err);
        }
        if (status == VT_OK) {
            const struct round r = round_of(name, number);
            const uint64_t since_ns = vt_clock_mono_ns();

            status = compete(c->bucket, &r, err);
            is_won = status == VT_OK;
            status = status == VT_E_STATE ? VT_OK : status;
            if (is_won) {
                c->subject = subject;
                c->round = number;
                c->since_ns = since_ns;
            }
        }
    }
    *deadline_ns = c->since_ns + c->upload_ns;
    return status;
}
