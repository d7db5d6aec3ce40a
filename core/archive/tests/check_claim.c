/* SPDX-License-Identifier: Apache-2.0
 *
 * check_claim.c - writers on a store in memory that overwrites whatever it is
 * given. Two threads take turns, one request at a time, as a schedule says.
 */
#include "archive/claim.h"

#include "base/bytes.h"
#include "base/status.h"
#include "net/loop.h"
#include "unit/suite.h"

#include <pthread.h>
#include <stdio.h>

#define OBJECTS_MAX 16u
#define SCHEDULED_STEPS 13u /* an uncontested create takes seven */
#define HOUR_NS UINT64_C(3600000000000)

struct writer {
    struct vt_bucket bucket;
    struct vt_claim_writer claimant;
    unsigned index;
    vt_status status;
};

static struct object {
    char name[64];
    uint8_t bytes[16];
    size_t len;
} objects[OBJECTS_MAX];
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t turned = PTHREAD_COND_INITIALIZER;
static unsigned schedule; /* its lowest bit says whose turn it is */
static bool is_running[2];
static _Atomic int stop;

/* Takes the lock, and gives the object or a free place for it. */
static struct object *begin_request(struct vt_bucket *bucket, const char *name)
{
    const unsigned self = ((struct writer *)bucket)->index;
    struct object *o = objects;

    (void)pthread_mutex_lock(&lock);
    while (is_running[!self] && (schedule & 1) != self) {
        (void)pthread_cond_wait(&turned, &lock);
    }
    while (o->name[0] != '\0' && strcmp(o->name, name) != 0) {
        o++;
    }
    return o;
}

static void end_request(void)
{
    schedule >>= 1;
    (void)pthread_cond_broadcast(&turned);
    (void)pthread_mutex_unlock(&lock);
}

static vt_status get(struct vt_bucket *bucket, const char *name, uint64_t,
                     size_t len, struct vt_buf *out, struct vt_err *)
{
    const struct object *o = begin_request(bucket, name);
    const vt_status status =
        o->name[0] == '\0'
            ? VT_E_NOTFOUND
            : vt_buf_put(out, o->bytes, len < o->len ? len : o->len);

    end_request();
    return status;
}

static vt_status put(struct vt_bucket *bucket, const char *name,
                     struct vt_view bytes, struct vt_err *)
{
    struct object *o = begin_request(bucket, name);

    (void)snprintf(o->name, sizeof o->name, "%s", name);
    memcpy(o->bytes, bytes.ptr, o->len = bytes.len);
    end_request();
    return VT_OK;
}

static void set_up_writer(struct writer *w, unsigned index, uint64_t upload_ns)
{
    *w = (struct writer){.bucket = {.read = get, .replace = put},
                         .claimant = {.bucket = &w->bucket,
                                      .stop = &stop,
                                      .upload_ns = upload_ns},
                         .index = index};
}

static vt_status claim(struct writer *w, const char *text,
                       uint64_t *deadline_ns)
{
    struct vt_err err = VT_ERR_INIT;

    return vt_claim(&w->claimant, "name", vt_view_str(text), deadline_ns, &err);
}

static void *create(void *writer)
{
    struct writer *w = writer;
    const char *text = w->index == 0 ? "a" : "b";
    uint64_t deadline_ns;

    w->status = claim(w, text, &deadline_ns);
    if (w->status == VT_OK) {
        (void)put(&w->bucket, "name", vt_view_str(text), nullptr);
    }
    (void)pthread_mutex_lock(&lock);
    is_running[w->index] = false;
    (void)pthread_cond_broadcast(&turned);
    (void)pthread_mutex_unlock(&lock);
    return nullptr;
}

/* `stop` makes a writer give up where it would wait. */
START_TEST(no_order_of_requests_lets_two_writers_win)
{
    unsigned wins[2] = {};

    stop = 1;
    for (unsigned bits = 0; bits < 1u << SCHEDULED_STEPS; bits++) {
        struct writer w[2];
        pthread_t thread;

        memset(objects, 0, sizeof objects);
        schedule = bits;
        for (unsigned i = 0; i < 2; i++) {
            set_up_writer(&w[i], i, HOUR_NS);
            is_running[i] = true;
        }
        ck_assert_int_eq(pthread_create(&thread, nullptr, create, &w[1]), 0);
        (void)create(&w[0]);
        ck_assert_int_eq(pthread_join(thread, nullptr), 0);
        ck_assert_msg(w[0].status != VT_OK || w[1].status != VT_OK,
                      "both won under the schedule %u", bits);
        wins[0] += w[0].status == VT_OK;
        wins[1] += w[1].status == VT_OK;
    }
    ck_assert(wins[0] > 0 && wins[1] > 0);
}
END_TEST

START_TEST(only_the_same_upload_repeats_without_waiting)
{
    struct writer w;
    uint64_t first_ns;
    uint64_t second_ns;

    stop = 1;
    memset(objects, 0, sizeof objects);
    set_up_writer(&w, 0, HOUR_NS);
    ck_assert_int_eq(claim(&w, "a", &first_ns), VT_OK);
    ck_assert_int_eq(claim(&w, "a", &second_ns), VT_OK);
    ck_assert_uint_eq(first_ns, second_ns);
    ck_assert_int_eq(claim(&w, "b", &second_ns), VT_E_IO);
    (void)put(&w.bucket, "name", vt_view_str("a"), nullptr);
    ck_assert_int_eq(claim(&w, "a", &second_ns), VT_E_STATE);
}
END_TEST

START_TEST(the_claim_of_a_killed_writer_ends_after_its_deadline)
{
    const uint64_t upload_ns = 100'000'000;
    uint64_t earlier_ns = 0;

    stop = 0;
    memset(objects, 0, sizeof objects);
    for (int i = 0; i < 3; i++) {
        struct writer w;
        uint64_t deadline_ns;

        set_up_writer(&w, 0, upload_ns);
        ck_assert_int_eq(claim(&w, "a", &deadline_ns), VT_OK);
        ck_assert_uint_gt(deadline_ns - upload_ns, earlier_ns);
        earlier_ns = deadline_ns;
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        no_order_of_requests_lets_two_writers_win,
        only_the_same_upload_repeats_without_waiting,
        the_claim_of_a_killed_writer_ends_after_its_deadline};
    Suite *suite = suite_create("claim");

    VT_SUITE_ADD(suite, "writers", tests);
    return vt_suite_run(suite);
}
