/* SPDX-License-Identifier: Apache-2.0
 *
 * settler.c - see settler.h.
 */
#include "node/settler.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/file.h"
#include "base/log.h"
#include "base/queue.h"
#include "base/status.h"
#include "base/utf8.h"
#include "net/forks.h"
#include "net/loop.h"

#include <inttypes.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>

#define NS_MS UINT64_C(1000000)
#define LOOK_NS (1000u * NS_MS) /* for a block, once one is due */
#define PAUSE_MIN_NS (100u * NS_MS)
/* After a failure; each one more doubles it. */
#define AGAIN_MIN_NS (1000u * NS_MS)
#define AGAIN_MAX_NS (300000u * NS_MS)
#define RETRY_MAX_NS (86400000u * NS_MS)
#define WHY_MAX 256u

struct vt_settler {
    struct vt_settler_args args;
    pthread_t thread;
    int is_started;
    struct vt_queue *stop; /* stays empty; closing it ends the thread's wait */
    /* the thread's */
    struct vt_st *st; /* NULL: to be made */
    uint64_t position, again_ns;
    int is_open, is_sent; /* `asked` waits to be settled; was handed over */
    char dir[PATH_MAX];   /* of the chain that `asked` is about */
    pthread_mutex_t lock; /* of what follows; the thread alone changes the two
                             in the middle */
    struct vt_outer_anchor newest; /* the block it could be next */
    bool is_idle;                  /* whether the last final block was */
    struct vt_outer_anchor asked, settled;
    char why[WHY_MAX];
    /* The last anchor of an earlier run, until the chain has that block. */
    struct vt_fork unconfirmed;
    char chain_name[33];
};

/* ---- anchors of another history ------------------------------------------ */

/* With the lock held. A block that a snapshot has skipped is not compared. */
static void compare(struct vt_settler *s, const struct vt_block *block)
{
    struct vt_fork *fork = &s->unconfirmed;

    if (!vt_hash_is_zero(&fork->id) || block->header.height < fork->height) {
        return;
    }
    if (block->header.height > fork->height ||
        vt_hash_eq(&block->id, &fork->other_id)) {
        fork->height = 0;
        return;
    }
    fork->id = block->id;
    vt_fork_report(s->chain_name, fork,
                   "to settle this history, move the settlement's folder away "
                   "and restart");
}

static void dir_of(const struct vt_settler *s, const struct vt_hash *chain,
                   char out[PATH_MAX])
{
    char hex[13];

    vt_hex_encode(chain->b, sizeof hex / 2, hex);
    (void)snprintf(out, PATH_MAX, "%.4000s/%s", s->args.dir, hex);
}

void vt_settler_compare(struct vt_settler *s, struct vt_chain *chain)
{
    struct vt_outer_anchor last = {.proof = VT_BUF_INIT(VT_OUTER_PROOF_MAX)};
    struct vt_fork fork = {.effect = VT_FORK_STOPS_READER};
    struct vt_err err = VT_ERR_INIT;
    struct vt_block *block = NULL;
    char dir[PATH_MAX];

    dir_of(s, vt_chain_id(chain), dir);
    if (vt_outer_anchor_last(dir, UINT64_MAX, &last, &err) == VT_OK) {
        fork.height = last.height;
        fork.other_id = last.block;
    }
    vt_buf_fini(&last.proof);
    (void)snprintf(fork.other, sizeof fork.other, "settlement %.60s",
                   s->args.name);
    (void)pthread_mutex_lock(&s->lock);
    (void)snprintf(s->chain_name, sizeof s->chain_name, "%s",
                   vt_chain_conf(chain)->name);
    s->unconfirmed = fork;
    if (fork.height > 0 &&
        vt_chain_block(chain, fork.height, &block, NULL) == VT_OK) {
        compare(s, block);
    }
    (void)pthread_mutex_unlock(&s->lock);
    vt_block_unref(block);
}

/* Returns VT_E_STATE with the reason while the last anchor is in doubt. */
static vt_status check_history(struct vt_settler *s, struct vt_err *err)
{
    char text[VT_FORK_TEXT_SIZE];
    struct vt_fork fork;

    (void)pthread_mutex_lock(&s->lock);
    fork = s->unconfirmed;
    (void)pthread_mutex_unlock(&s->lock);
    if (fork.height == 0) {
        return VT_OK;
    }
    vt_fork_describe(&fork, text);
    return vt_hash_is_zero(&fork.id)
               ? vt_err_set(err, VT_E_STATE,
                            "it waits for the chain to reach block %" PRIu64
                            ", which it has anchored",
                            fork.height)
               : vt_err_set(err, VT_E_STATE, "%s", text);
}

/* ---- what others see ----------------------------------------------------- */

void vt_settler_on_block(struct vt_settler *s, const struct vt_block *block,
                         bool is_idle)
{
    const struct vt_header *h = &block->header;

    (void)pthread_mutex_lock(&s->lock);
    compare(s, block);
    if (!is_idle || !s->is_idle) {
        s->newest.chain = h->chain_id;
        s->newest.block = block->id;
        s->newest.state_root = h->state_root;
        s->newest.height = h->height;
        s->newest.epoch = h->epoch;
        s->newest.time_ms = h->time_ms;
    }
    s->is_idle = is_idle;
    (void)pthread_mutex_unlock(&s->lock);
}

static void show_anchor(struct vt_json_maker *m, const char *key,
                        const struct vt_outer_anchor *anchor)
{
    if (anchor->height == 0) {
        vt_json_put_null(m, key);
    } else {
        vt_outer_anchor_put(m, key, anchor);
    }
}

void vt_settler_show(struct vt_settler *s, struct vt_json_maker *m)
{
    (void)pthread_mutex_lock(&s->lock);
    show_anchor(m, "asked", &s->asked);
    show_anchor(m, "settled", &s->settled);
    if (s->why[0] == '\0') {
        vt_json_put_null(m, "trouble");
    } else {
        vt_json_put_text(m, "trouble", s->why);
    }
    (void)pthread_mutex_unlock(&s->lock);
}

/* Says each problem once, and when it is over. */
static void set_why(struct vt_settler *s, const char *text)
{
    char why[WHY_MAX]; /* the plugin's words may be anything */
    int is_new;

    vt_utf8_clean(vt_view_str(text), why, sizeof why);
    (void)pthread_mutex_lock(&s->lock);
    is_new = strcmp(s->why, why) != 0;
    (void)snprintf(s->why, sizeof s->why, "%s", why);
    (void)pthread_mutex_unlock(&s->lock);
    if (is_new) {
        vt_log("node", why[0] == '\0' ? VT_LOG_INFO : VT_LOG_WARN,
               "settlement %s: %s", s->args.name,
               why[0] == '\0' ? "goes on" : why);
    }
}

/* ---- failures ------------------------------------------------------------ */

static void drop_instance(struct vt_settler *s)
{
    if (s->st != NULL) {
        s->args.table->destroy(s->st);
        s->st = NULL;
    }
    s->is_sent = 0;
    s->position = 0;
}

/* The request stays; an instance that is beyond words is made anew. */
static void fail(struct vt_settler *s, vt_status status,
                 const struct vt_err *err)
{
    set_why(s, err->text[0] == '\0' ? vt_status_text(status) : err->text);
    s->again_ns = s->again_ns == 0 ? AGAIN_MIN_NS : s->again_ns * 2;
    s->again_ns = s->again_ns > AGAIN_MAX_NS ? AGAIN_MAX_NS : s->again_ns;
    if (status == VT_E_INTERNAL) {
        drop_instance(s);
    }
}

/* ---- one anchor ---------------------------------------------------------- */

/* What is known of the chain from an earlier life: the last block that was
 * asked for, and the last one that was settled. */
static vt_status recall(struct vt_settler *s, struct vt_outer_anchor *asked,
                        struct vt_outer_anchor *settled, struct vt_err *err)
{
    vt_status status = vt_outer_anchor_last(s->dir, UINT64_MAX, asked, err);

    if (status == VT_OK && asked->settled_ms != 0) {
        *settled = *asked; /* with its proof */
        memset(&asked->proof, 0, sizeof asked->proof);
        return VT_OK;
    }
    settled->height = asked->height;
    while (status == VT_OK && settled->settled_ms == 0) {
        vt_buf_fini(&settled->proof);
        status = vt_outer_anchor_last(s->dir, settled->height, settled, err);
    }
    if (status == VT_E_NOTFOUND) {
        memset(settled, 0, sizeof *settled);
    }
    return status == VT_E_NOTFOUND ? VT_OK : status;
}

/* A chain that was not seen before: the first one, or another one of that name.
 */
static vt_status begin_chain(struct vt_settler *s, const struct vt_hash *chain,
                             struct vt_err *err)
{
    struct vt_outer_anchor asked = {.proof = VT_BUF_INIT(VT_OUTER_PROOF_MAX)};
    struct vt_outer_anchor settled = {.proof = VT_BUF_INIT(VT_OUTER_PROOF_MAX)};
    vt_status status;

    dir_of(s, chain, s->dir);
    status = vt_dir_make(s->dir, err);
    if (status == VT_OK) {
        status = recall(s, &asked, &settled, err);
    }
    if (status != VT_OK) {
        vt_buf_fini(&asked.proof);
        vt_buf_fini(&settled.proof);
        return status;
    }
    asked.chain = *chain;
    s->is_open = asked.height > 0 && asked.settled_ms == 0;
    s->is_sent = 0;
    (void)pthread_mutex_lock(&s->lock);
    vt_buf_fini(&s->settled.proof);
    s->asked = asked;
    s->settled = settled;
    (void)pthread_mutex_unlock(&s->lock);
    return VT_OK;
}

/* The newest final block; height 0: none was seen. */
static struct vt_outer_anchor newest(struct vt_settler *s)
{
    struct vt_outer_anchor copy;

    (void)pthread_mutex_lock(&s->lock);
    copy = s->newest;
    (void)pthread_mutex_unlock(&s->lock);
    return copy;
}

static int is_due(const struct vt_settler *s, uint64_t height)
{
    const int64_t since_ms = vt_clock_wall_ms() - s->asked.asked_ms;

    /* a clock that was set back must not stop it */
    return height > s->asked.height &&
           (since_ms < 0 || (uint64_t)since_ms >= s->args.every_ns / NS_MS);
}

/* It is on the disk before anybody else knows of it. */
static vt_status begin(struct vt_settler *s, struct vt_outer_anchor *next,
                       struct vt_err *err)
{
    vt_status status;

    next->asked_ms = vt_clock_wall_ms();
    status = vt_outer_anchor_save(s->dir, next, err);
    if (status == VT_OK) {
        (void)pthread_mutex_lock(&s->lock);
        s->asked = *next;
        (void)pthread_mutex_unlock(&s->lock);
        s->is_open = 1;
        s->is_sent = 0;
    }
    return status;
}

static vt_status check_fee(const struct vt_settler *s, const uint8_t fee[32],
                           struct vt_err *err)
{
    static const uint8_t none[24];
    const int is_small = memcmp(fee, none, sizeof none) == 0;
    const uint64_t low = is_small ? vt_get_u64be(fee + 24) : UINT64_MAX;

    return is_small && low <= s->args.fee_max
               ? VT_OK
               : vt_err_set(err, VT_E_LIMIT,
                            "the other ledger charges %" PRIu64
                            "%s for it, fee_max allows %" PRIu64,
                            low, is_small ? "" : " or more", s->args.fee_max);
}

static vt_status send_request(struct vt_settler *s, struct vt_err *err)
{
    struct vt_st_request request = {.size =
                                        VT_UPTO(struct vt_st_request, asset),
                                    .kind = VT_ST_ANCHOR,
                                    .epoch = s->asked.epoch,
                                    .first_height = s->asked.height,
                                    .last_height = s->asked.height};
    uint8_t fee[32] = {0};
    vt_status status;

    memcpy(request.idem, s->asked.block.b, 32);
    memcpy(request.state_root, s->asked.state_root.b, 32);
    status = s->args.table->cost(s->st, &request, fee, err);
    if (status == VT_OK) {
        status = check_fee(s, fee, err);
    }
    if (status == VT_OK) {
        status = s->args.table->submit(s->st, &request, err);
        s->is_open = status != VT_E_DENIED; /* the next block's turn */
    }
    s->is_sent = status == VT_OK;
    return status;
}

/* ---- what becomes of it -------------------------------------------------- */

struct look {
    struct vt_settler *settler;
    vt_status status; /* of what the notes say */
    struct vt_err err;
};

/* The proof must stand without the adapter's word. */
static vt_status settle(struct vt_settler *s, const struct vt_st_note *note,
                        struct vt_err *err)
{
    struct vt_outer_anchor done = s->asked;
    uint32_t verdict = VT_BAD;
    vt_status status = s->args.table->check_proof(s->args.host, s->args.cfg,
                                                  note, &verdict, err);

    if (status != VT_OK) {
        return status;
    }
    if (verdict != VT_GOOD) {
        return vt_err_set(err, VT_E_CORRUPT,
                          "the other ledger's proof of block %" PRIu64
                          " proves nothing: it is asked again",
                          done.height);
    }
    done.settled_ms = vt_clock_wall_ms();
    vt_utf8_clean(note->ref, done.ref, sizeof done.ref);
    vt_buf_init(&done.proof, VT_OUTER_PROOF_MAX);
    status = vt_buf_put(&done.proof, note->proof.ptr, note->proof.len);
    status = status == VT_OK
                 ? vt_outer_anchor_save(s->dir, &done, err)
                 : vt_err_set(err, status, "its proof of block %" PRIu64 ": %s",
                              done.height, vt_status_text(status));
    if (status != VT_OK) {
        vt_buf_fini(&done.proof);
        return status;
    }
    s->is_open = 0;
    (void)pthread_mutex_lock(&s->lock);
    vt_buf_fini(&s->settled.proof);
    s->settled = done;
    (void)pthread_mutex_unlock(&s->lock);
    set_why(s, "");
    vt_log("node", VT_LOG_INFO, "settlement %s has block %" PRIu64 ": %s",
           s->args.name, done.height, done.ref);
    return VT_OK;
}

static vt_status on_note(void *ctx, const struct vt_st_note *note)
{
    struct look *look = ctx;
    struct vt_settler *s = look->settler;

    if (!s->is_open || look->status != VT_OK || note->kind != VT_ST_ANCHOR ||
        memcmp(note->idem, s->asked.block.b, 32) != 0) {
        return VT_OK;
    }
    if (note->status == VT_E_DENIED) { /* for good: the next block's turn */
        s->is_open = 0;
        look->status = vt_err_set(
            &look->err, VT_E_DENIED,
            "the other ledger does not take block %" PRIu64 ": %.*s",
            s->asked.height, (int)note->ref.len, (const char *)note->ref.ptr);
    } else if (note->status == VT_OK && note->is_final != 0) {
        look->status = settle(s, note, &look->err);
    }
    return VT_OK;
}

static vt_status look_for_notes(struct vt_settler *s, struct vt_err *err)
{
    struct look look = {.settler = s, .err = VT_ERR_INIT};
    uint64_t next = s->position;
    vt_status status =
        s->args.table->poll(s->st, s->position, &next, on_note, &look);

    if (status != VT_OK) {
        return vt_err_set(err, status, "it cannot tell how it stands: %s",
                          vt_status_text(status));
    }
    s->position = next;
    if (look.status != VT_OK) {
        *err = look.err;
    }
    if (look.status != VT_OK && s->is_open) { /* the note is not told again */
        drop_instance(s);
    }
    return look.status;
}

/* ---- the thread ---------------------------------------------------------- */

static vt_status work(struct vt_settler *s, struct vt_err *err)
{
    struct vt_outer_anchor next = newest(s);
    vt_status status = VT_OK;

    if (next.height == 0) {
        return VT_OK;
    }
    if (s->dir[0] == '\0' || !vt_hash_eq(&next.chain, &s->asked.chain)) {
        status = begin_chain(s, &next.chain, err);
        if (status != VT_OK) {
            s->dir[0] = '\0';
        }
    }
    if (status == VT_OK) {
        status = check_history(s, err);
    }
    if (status == VT_OK && !s->is_open && is_due(s, next.height)) {
        status = begin(s, &next, err);
    }
    if (!s->is_open || status != VT_OK) {
        return status;
    }
    if (s->st == NULL) {
        status = s->args.table->create(s->args.host, s->args.cfg, &s->st, err);
    }
    if (status == VT_OK && !s->is_sent && *s->args.stop == 0) {
        status = send_request(s, err);
    }
    return status == VT_OK && s->is_sent && *s->args.stop == 0
               ? look_for_notes(s, err)
               : status;
}

/* How long there is nothing to do. */
static uint64_t pause_ns(const struct vt_settler *s)
{
    uint64_t retry_ns = s->args.table->retry_after_ns;

    if (!s->is_open && s->again_ns == 0) {
        return LOOK_NS;
    }
    retry_ns = retry_ns < PAUSE_MIN_NS   ? PAUSE_MIN_NS
               : retry_ns > RETRY_MAX_NS ? RETRY_MAX_NS
                                         : retry_ns;
    return s->again_ns > retry_ns ? s->again_ns : retry_ns;
}

static void turn(struct vt_settler *s)
{
    struct vt_err err = VT_ERR_INIT;
    vt_status status = work(s, &err);

    if (status != VT_OK) {
        fail(s, status, &err);
        return;
    }
    s->again_ns = 0;
    if (s->is_open) { /* a refusal stays until the next one goes well */
        set_why(s, "");
    }
}

static void *run(void *arg)
{
    struct vt_settler *s = arg;

    do {
        void *nothing;

        turn(s);
        (void)vt_queue_pop(s->stop, &nothing, 1,
                           vt_clock_mono_ns() + pause_ns(s));
    } while (!vt_queue_closed(s->stop));
    drop_instance(s);
    return NULL;
}

/* ---- life ---------------------------------------------------------------- */

vt_status vt_settler_new(const struct vt_settler_args *args,
                         struct vt_settler **out, struct vt_err *err)
{
    struct vt_settler *s = vt_alloc(sizeof *s);

    *out = s;
    if (s == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "no memory for a settlement");
    }
    s->args = *args;
    (void)pthread_mutex_init(&s->lock, NULL);
    return VT_OK;
}

vt_status vt_settler_start(struct vt_settler *s, struct vt_err *err)
{
    s->stop = vt_queue_new(1);
    s->is_started =
        s->stop != NULL && pthread_create(&s->thread, NULL, run, s) == 0;
    return s->is_started
               ? VT_OK
               : vt_err_set(err, VT_E_NOMEM, "no thread for settlement %s",
                            s->args.name);
}

void vt_settler_free(struct vt_settler *s)
{
    if (s == NULL) {
        return;
    }
    if (s->is_started) {
        vt_queue_close(s->stop);
        (void)pthread_join(s->thread, NULL);
    }
    vt_buf_fini(&s->settled.proof);
    vt_queue_free(s->stop);
    (void)pthread_mutex_destroy(&s->lock);
    vt_free(s);
}
