/* SPDX-License-Identifier: Apache-2.0
 *
 * check_pages.c - a stored state with a tiny cache against the same state in
 * memory, through forks, old readers, damage, power loss and full disks.
 */
#include "unit/suite.h"

#include "base/bytes.h"
#include "base/status.h"
#include "ledger/tree_page.h"
#include "support/state_disks.h"

#include <stdlib.h>

#define KEYS 600u
#define STEPS 120u
#define KEPT 4u
#define VALUE_MAX 5000u

/* One version in both forms. */
struct twin {
    struct vt_state *stored, *memory;
};

struct kept {
    struct twin twin;
    struct vt_view borrowed, expected; /* from the two forms */
};

struct world {
    struct vt_rng rng;
    struct state_disks disks;
    struct vt_pages pages;
    struct vt_hash keys[KEYS];
    struct twin tip;
    struct kept kept[KEPT];
    uint64_t height;
    uint64_t durable;                  /* a checkpoint that surely survives */
    struct vt_state *past[STEPS + 20]; /* in memory, by height */
};

static uint8_t noise[2 * VALUE_MAX];
static struct vt_err err = VT_ERR_INIT;

/* A passing ck_assert writes to a file, which is too slow for the loops. */
#define REQUIRE(condition)                                                     \
    do {                                                                       \
        if (!(condition)) {                                                    \
            ck_abort_msg("%s (%s)", #condition, err.text);                     \
        }                                                                      \
    } while (0)

static size_t below(struct world *w, size_t count)
{
    return (size_t)vt_rng_below(&w->rng, count);
}

static void twin_free(struct twin *twin)
{
    vt_state_unref(twin->stored);
    vt_state_unref(twin->memory);
    *twin = (struct twin){0};
}

/* ---- the root, computed without pages ------------------------------------ */

struct leaves {
    struct vt_hash key[KEYS], hash[KEYS];
    size_t count;
};

static int add_leaf(void *ctx, const struct vt_hash *key, struct vt_view value)
{
    struct leaves *l = ctx;

    l->key[l->count] = *key;
    vt_leaf_hash(key, value, &l->hash[l->count++]);
    return 0;
}

static struct vt_hash plain_root(const struct leaves *l, size_t from, size_t to,
                                 unsigned depth)
{
    struct vt_hash side[2] = {{{0}}};
    size_t split = from;

    if (to - from < 2) {
        return to > from ? l->hash[from] : side[0];
    }
    while (split < to && !vt_key_bit(&l->key[split], depth)) {
        split++;
    }
    side[0] = plain_root(l, from, split, depth + 1);
    side[1] = plain_root(l, split, to, depth + 1);
    vt_inner_hash(&side[0], &side[1], &side[0]);
    return side[0];
}

/* ---- comparing ----------------------------------------------------------- */

static void compare_key(const struct twin *t, enum vt_ledger_kind ledger,
                        const struct vt_hash *key)
{
    struct vt_buf out[2] = {VT_BUF_INIT(SIZE_MAX), VT_BUF_INIT(SIZE_MAX)};
    const struct vt_state *state[2] = {t->stored, t->memory};
    struct vt_view value[2] = {{NULL, 0}, {NULL, 0}};

    for (int i = 0; i < 2; i++) {
        struct vt_page *lease;

        (void)vt_buf_put_u32(
            &out[i],
            (uint32_t)vt_state_lease(state[i], ledger, key, &value[i], &lease));
        (void)vt_buf_put_var(&out[i], value[i]);
        vt_state_end_lease(lease);
        REQUIRE(vt_state_prove(state[i], ledger, key, &out[i]) == VT_OK);
        REQUIRE(vt_state_part(state[i], ledger, key, 900, &out[i]) == VT_OK);
    }
    REQUIRE(vt_view_eq(vt_buf_view(&out[0]), vt_buf_view(&out[1])));
    vt_buf_fini(&out[0]);
    vt_buf_fini(&out[1]);
}

static void compare(struct world *w, const struct twin *t)
{
    static struct leaves leaves;

    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        struct vt_hash expected;
        struct vt_hash root;

        vt_state_read_ahead(t->stored, i, w->keys + w->height,
                            VT_READ_AHEAD_MAX);
        leaves.count = 0;
        vt_state_walk(t->stored, i, add_leaf, &leaves);
        root = plain_root(&leaves, 0, leaves.count, 0);
        vt_state_ledger_root(t->memory, i, &expected);
        REQUIRE(vt_state_failure(t->stored) == VT_OK);
        REQUIRE(vt_hash_eq(&root, &expected));
        compare_key(t, i, &w->keys[below(w, KEYS)]);
    }
}

/* ---- steps --------------------------------------------------------------- */

/* Some updates mostly delete, so that pages merge again. */
static struct twin change(struct world *w, const struct twin *parent)
{
    static struct vt_state_change changes[KEYS];
    const enum vt_ledger_kind ledger = (enum vt_ledger_kind)below(w, 4);
    const size_t count = below(w, below(w, 4) == 0 ? KEYS : 12);
    const size_t deletes = below(w, 5) == 0 ? 10 : 1;
    const size_t start = below(w, KEYS);
    struct twin next;

    for (size_t i = 0; i < count; i++) {
        const size_t len = 1 + below(w, below(w, 40) == 0 ? VALUE_MAX : 90);
        const uint8_t *value = noise + below(w, VALUE_MAX);

        /* An entry begins with its tag; a zero would announce a salt. */
        while (*value == 0) {
            value = value == noise ? noise + VALUE_MAX : value - 1;
        }
        changes[i].key = w->keys[(start + 7 * i) % KEYS];
        changes[i].value = vt_view_of(value, below(w, 10) < deletes ? 0 : len);
    }
    REQUIRE(vt_state_update(parent->stored, ledger, changes, count,
                            &next.stored) == VT_OK);
    REQUIRE(vt_state_update(parent->memory, ledger, changes, count,
                            &next.memory) == VT_OK);
    return next;
}

static void release(struct world *w, struct kept *kept)
{
    if (kept->twin.stored != NULL) {
        compare(w, &kept->twin);
        REQUIRE(vt_view_eq(kept->borrowed, kept->expected));
        twin_free(&kept->twin);
    }
}

/* Takes the twin, and checks the one that it replaces. */
static void keep(struct world *w, struct twin twin)
{
    struct kept *kept = &w->kept[below(w, KEPT)];
    const struct vt_hash *key = &w->keys[below(w, KEYS)];

    release(w, kept);
    *kept = (struct kept){.twin = twin};
    (void)vt_state_get(twin.stored, VT_LEDGER_ASSET, key, &kept->borrowed);
    (void)vt_state_get(twin.memory, VT_LEDGER_ASSET, key, &kept->expected);
}

static void set_past(struct world *w)
{
    vt_state_unref(w->past[w->height]);
    w->past[w->height] = vt_state_ref(w->tip.memory);
}

static void advance(struct world *w)
{
    struct twin middle = change(w, &w->tip);
    const struct twin next = change(w, &middle);

    if (below(w, 8) == 0) {
        keep(w, change(w, below(w, 2) ? &middle : &w->tip)); /* a lost fork */
    } else if (below(w, 8) == 0) {
        keep(w, (struct twin){vt_state_reader(w->tip.stored),
                              vt_state_ref(w->tip.memory)});
    }
    twin_free(&middle);
    twin_free(&w->tip);
    w->tip = next;
    REQUIRE(vt_pager_accept(w->pages.pager, next.stored) == VT_OK);
    w->height++;
    set_past(w);
}

static void write_at(struct world *w, struct vt_state *state, uint64_t height,
                     enum vt_batch_scope scope)
{
    const struct vt_checkpoint point = {
        .tip = {.height = height, .state = state}};
    const vt_status status = vt_pages_write(&w->pages, &point, scope, &err);

    REQUIRE(status == VT_OK || w->disks.has_failed);
    if (scope == VT_WRITE_CHECKPOINT && !w->disks.has_failed) {
        w->durable = height;
    }
}

static void close_state(struct world *w)
{
    for (size_t i = 0; i < KEPT; i++) {
        release(w, &w->kept[i]);
    }
    twin_free(&w->tip);
    vt_pages_close(&w->pages);
}

static void reopen(struct world *w)
{
    struct vt_checkpoint point;

    close_state(w);
    state_disks_restart(&w->disks, &w->rng);
    REQUIRE(vt_checkpoint_read(w->disks.ledger, &point) == VT_OK);
    REQUIRE(point.tip.height >= w->durable);
    REQUIRE(vt_pages_open(&w->pages, &point, &err) == VT_OK);
    REQUIRE(vt_pages_roll_back(&w->pages, &err) == VT_OK);
    w->durable = w->height = point.tip.height;
    w->tip = (struct twin){point.tip.state, vt_state_ref(w->past[w->height])};
    compare(w, &w->tip);
}

/* As in a chain, the writes stay one version behind. */
static void step(struct world *w)
{
    struct vt_state *before = vt_state_ref(w->tip.stored);

    advance(w);
    write_at(w, before, w->height - 1, (enum vt_batch_scope)below(w, 4));
    vt_state_unref(before);
    if (w->disks.has_failed) {
        reopen(w);
    }
}

static struct world *world_new(uint64_t seed, unsigned disks, uint64_t cache)
{
    struct world *w = calloc(1, sizeof *w);

    REQUIRE(w != NULL);
    vt_rng_init(&w->rng, seed);
    vt_rng_fill(&w->rng, noise, sizeof noise);
    for (size_t i = 0; i < VALUE_MAX / 2; i++) { /* for packed leaves */
        noise[i] = noise[i] < 200 ? 0 : noise[i];
    }
    for (size_t i = 0; i < KEYS; i++) {
        vt_rng_fill(&w->rng, w->keys[i].b, 32);
        if (i % 100 < 20 && i > 0) { /* shared prefixes make deep trees */
            memcpy(w->keys[i].b, w->keys[i - 1].b, 1 + below(w, 24));
        }
    }
    state_disks_init(&w->disks, disks);
    w->pages = (struct vt_pages){.ledger = w->disks.ledger,
                                 .cache_bytes = cache,
                                 .slack_per_entry = (uint32_t)(seed % 7 * 100)};
    REQUIRE(vt_pages_create(&w->pages, &err) == VT_OK);
    w->tip = (struct twin){vt_pager_newest(w->pages.pager), vt_state_new()};
    set_past(w);
    write_at(w, w->tip.stored, 0, VT_WRITE_CHECKPOINT);
    return w;
}

static void world_free(struct world *w)
{
    close_state(w);
    for (size_t i = 0; i < sizeof w->past / sizeof(struct vt_state *); i++) {
        vt_state_unref(w->past[i]);
    }
    state_disks_fini(&w->disks);
    free(w);
}

static int is_sweeping(const struct vt_pages *pages)
{
    for (int i = 0; i < VT_LEDGER_COUNT; i++) {
        if (pages->sweeps[i].holder != 0) {
            return 1;
        }
    }
    return 0;
}

/* With no old version left, the stores have only the pages of the tip. */
static void require_no_garbage(struct world *w)
{
    struct vt_pager_usage usage;
    uint64_t rows;

    for (size_t i = 0; i < KEPT; i++) {
        release(w, &w->kept[i]);
    }
    w->disks.fuse = 0;
    w->pages.slack_per_entry = 0;
    write_at(w, w->tip.stored, w->height, VT_WRITE_CHECKPOINT);
    do {
        write_at(w, w->tip.stored, w->height, VT_WRITE_NOTHING);
    } while (is_sweeping(&w->pages));
    ck_assert_uint_eq(state_disks_rows(&w->disks, STATE_DEAD), 0);
    rows = state_disks_rows(&w->disks, STATE_PAGE) - 2 * VT_LEDGER_COUNT;
    close_state(w);
    w->pages.cache_bytes = UINT64_MAX;
    {
        struct vt_checkpoint point;

        REQUIRE(vt_checkpoint_read(w->disks.ledger, &point) == VT_OK);
        REQUIRE(vt_pages_open(&w->pages, &point, &err) == VT_OK);
        w->tip.stored = point.tip.state;
    }
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        (void)vt_state_count(w->tip.stored, i); /* reads each page once */
    }
    vt_pager_usage(w->pages.pager, &usage);
    ck_assert_uint_eq(rows, usage.reads);
}

START_TEST(it_equals_the_state_in_memory_through_faults)
{
    static const uint64_t caches[] = {0, 8192, 200000};
    const uint64_t seed = (uint64_t)_i;
    struct world *w = world_new(seed, 1 + (unsigned)_i % 4, caches[_i % 3]);

    for (unsigned i = 0; i < STEPS; i++) {
        if (w->disks.fuse == 0 && seed % 5 > 0) {
            w->disks.fault = (enum state_fault)below(w, 2);
            w->disks.fuse = 1 + below(w, 40);
        }
        step(w);
    }
    compare(w, &w->tip);
    require_no_garbage(w);
    world_free(w);
}
END_TEST

static struct world *filled_world(uint64_t cache)
{
    struct world *w = world_new(1, 2, cache);

    for (unsigned i = 0; i < 40; i++) {
        step(w);
    }
    write_at(w, w->tip.stored, w->height, VT_WRITE_CHECKPOINT);
    return w;
}

/* Returns how many pages an empty cache reads for the first keys. */
static uint64_t reads_in_groups_of(struct world *w, size_t group)
{
    struct vt_pager_usage opened;
    struct vt_pager_usage usage;
    struct vt_checkpoint point;

    close_state(w);
    REQUIRE(vt_checkpoint_read(w->disks.ledger, &point) == VT_OK);
    REQUIRE(vt_pages_open(&w->pages, &point, &err) == VT_OK);
    w->tip =
        (struct twin){point.tip.state, vt_state_ref(w->past[point.tip.height])};
    vt_pager_usage(w->pages.pager, &opened);
    for (enum vt_ledger_kind i = 0; i < VT_LEDGER_COUNT; i++) {
        for (size_t k = 0; k < VT_READ_AHEAD_MAX; k++) {
            if (k % group == 0) {
                vt_state_read_ahead(w->tip.stored, i, &w->keys[k], group);
            }
            REQUIRE(vt_state_is_cached(w->tip.stored, i, &w->keys[k]));
        }
    }
    vt_pager_usage(w->pages.pager, &usage);
    return usage.reads - opened.reads;
}

START_TEST(reading_ahead_takes_each_page_of_the_keys_once)
{
    struct world *w = filled_world(UINT64_C(1) << 24);
    const uint64_t alone = reads_in_groups_of(w, 1);

    ck_assert_uint_gt(alone, VT_READ_AHEAD_MAX);
    ck_assert_uint_eq(reads_in_groups_of(w, VT_READ_AHEAD_MAX), alone);
    compare(w, &w->tip);
    world_free(w);
}
END_TEST

/* Appends a subtree of links. One node in 16 has a single child or ends early.
 */
static void put_branch(struct vt_rng *rng, unsigned levels, struct vt_buf *out)
{
    const struct vt_page_link link = {
        .head = {.kind = VT_NODE_LINK, .weight = 1}, .to.id = 1};
    const uint64_t kind = levels == 0 ? 0 : vt_rng_below(rng, 48);

    if (kind == 0 && out->len > 0) {
        vt_page_link_put(&link, out);
    } else if (kind == VT_NODE_LEFT || kind == VT_NODE_RIGHT) {
        (void)vt_buf_put_u8(out, (uint8_t)kind);
        put_branch(rng, levels - 1, out);
    } else {
        (void)vt_buf_put_u8(out, VT_NODE_LEFT | VT_NODE_RIGHT);
        put_branch(rng, levels - 1, out);
        put_branch(rng, levels - 1, out);
    }
}

START_TEST(a_step_through_a_perfect_subtree_ends_where_single_steps_do)
{
    unsigned perfect = 0;
    struct vt_rng rng;

    vt_rng_init(&rng, 1);
    for (unsigned round = 0; round < 3000; round++) {
        const struct vt_hash key = {{(uint8_t)vt_rng_below(&rng, 256)}};
        struct vt_buf stored = VT_BUF_INIT(SIZE_MAX);
        struct vt_buf nodes = VT_BUF_INIT(VT_NODES_MAX);
        const struct vt_node *node;
        unsigned depth[2] = {2, 2};

        put_branch(&rng, 1 + round % 6, &stored);
        vt_nodes_decode(&nodes, vt_buf_view(&stored));
        REQUIRE(nodes.failed == VT_OK);
        node = vt_nodes_at(&nodes, 0);
        perfect += node->is_perfect;
        while (node != NULL && vt_node_is_inner(node)) {
            node = vt_node_child(node, vt_key_bit(&key, depth[0]++));
        }
        REQUIRE(vt_node_follow(vt_nodes_at(&nodes, 0), &key, &depth[1]) ==
                node);
        REQUIRE(depth[0] == depth[1]);
        vt_buf_fini(&stored);
        vt_buf_fini(&nodes);
    }
    ck_assert(perfect > 1000 && perfect < 2000);
}
END_TEST

START_TEST(a_failed_update_leaves_no_page_in_the_cache)
{
    static struct vt_state_change changes[KEYS];
    struct world *w = filled_world(UINT64_C(1) << 24);
    struct vt_pager_usage usage[2];
    struct vt_state *next;

    for (size_t i = 0; i < KEYS; i++) {
        changes[i] = (struct vt_state_change){w->keys[i], {noise, 9}};
    }
    /* The highest key comes twice, so the update fails at its end. */
    memset(&changes[0].key, 0xff, sizeof changes[0].key);
    changes[1] = changes[0];
    for (int i = 0; i < 2; i++) {
        ck_assert_int_eq(vt_state_update(w->tip.stored, VT_LEDGER_ASSET,
                                         changes, KEYS, &next),
                         VT_E_INVALID);
        vt_pager_usage(w->pages.pager, &usage[i]);
    }
    ck_assert_uint_eq(usage[1].bytes, usage[0].bytes);
    compare(w, &w->tip);
    world_free(w);
}
END_TEST

START_TEST(a_short_value_is_stored_without_its_zeros)
{
    const uint8_t plain[37 + 10] = {4, [33] = 10, [37] = 7, [46] = 9};
    const uint8_t packed[] = {5, [33] = 10, 0x01, 0x02, 7, 9};
    const struct vt_view forms[] = {{plain, sizeof plain},
                                    {packed, sizeof packed}};

    for (size_t i = 0; i < 2; i++) {
        struct vt_buf nodes = VT_BUF_INIT(VT_NODES_MAX);
        struct vt_buf stored = VT_BUF_INIT(SIZE_MAX);
        struct vt_page *page;

        vt_nodes_decode(&nodes, forms[i]);
        ck_assert_int_eq(nodes.failed, VT_OK);
        page = vt_page_new(1, vt_nodes_at(&nodes, 0));
        ck_assert(
            vt_view_eq(vt_node_value(page->root), vt_view_of(plain + 37, 10)));
        vt_page_encode(page, &stored);
        ck_assert(vt_view_eq(vt_buf_view(&stored), forms[1]));
        vt_page_unref(page);
        vt_buf_fini(&nodes);
        vt_buf_fini(&stored);
    }
}
END_TEST

START_TEST(the_cache_keeps_its_limit_and_a_start_reads_only_the_top)
{
    struct world *w = filled_world(20000);
    struct vt_pager_usage usage;
    struct vt_checkpoint point;

    for (size_t i = 0; i < KEYS; i++) {
        compare_key(&w->tip, (enum vt_ledger_kind)(i % 4), &w->keys[i]);
    }
    for (size_t i = 0; i < KEPT; i++) {
        release(w, &w->kept[i]);
    }
    vt_pager_usage(w->pages.pager, &usage);
    ck_assert_uint_le(usage.bytes, 20000);
    ck_assert(vt_state_exceeds_cache(w->tip.stored));
    close_state(w);
    REQUIRE(vt_checkpoint_read(w->disks.ledger, &point) == VT_OK);
    REQUIRE(vt_pages_open(&w->pages, &point, &err) == VT_OK);
    w->tip.stored = point.tip.state;
    vt_pager_usage(w->pages.pager, &usage);
    ck_assert_uint_le(usage.reads, 3 * (uint64_t)VT_LEDGER_COUNT);
    ck_assert_uint_gt(state_disks_rows(&w->disks, STATE_PAGE), 200);
    world_free(w);
}
END_TEST

START_TEST(old_versions_outlive_a_clear_and_a_fork_is_not_accepted)
{
    struct world *w = filled_world(0);
    struct twin fork = change(w, &w->tip);

    keep(w, w->tip);
    ck_assert_int_eq(vt_pager_clear(w->pages.pager), VT_OK);
    w->tip = (struct twin){vt_pager_newest(w->pages.pager), vt_state_new()};
    ck_assert_int_eq(vt_pager_accept(w->pages.pager, fork.stored), VT_E_STATE);
    for (unsigned i = 0; i < 20; i++) {
        step(w);
    }
    compare(w, &fork);
    twin_free(&fork);
    require_no_garbage(w);
    world_free(w);
}
END_TEST

START_TEST(a_version_that_outlives_its_store_fails)
{
    struct world *w = filled_world(0);
    struct vt_state *reader = vt_state_reader(w->tip.stored);
    struct vt_view value;

    vt_state_cancel(reader);
    ck_assert_uint_eq(vt_state_count(reader, VT_LEDGER_ASSET), 0);
    ck_assert_int_eq(vt_state_failure(reader), VT_E_STATE);
    ck_assert_int_eq(vt_state_failure(w->tip.stored), VT_OK);
    vt_state_unref(reader);
    reader = vt_state_reader(w->tip.stored);
    world_free(w);
    ck_assert_int_eq(
        vt_state_get(reader, VT_LEDGER_ASSET, &(struct vt_hash){{0}}, &value),
        VT_E_STATE);
    vt_state_unref(reader);
}
END_TEST

/* ---- dead pages ---------------------------------------------------------- */

/* Rewrites all entries, and writes a checkpoint. */
static void rewrite(struct world *w, enum vt_batch_scope scope)
{
    static struct vt_state_change changes[KEYS];
    struct vt_state *next;

    for (size_t i = 0; i < KEYS; i++) {
        changes[i].key = w->keys[i];
        changes[i].value = vt_view_of(noise + below(w, VALUE_MAX), 2100);
    }
    REQUIRE(vt_state_update(w->tip.stored, VT_LEDGER_ASSET, changes, KEYS,
                            &next) == VT_OK &&
            vt_pager_accept(w->pages.pager, next) == VT_OK);
    vt_state_unref(w->tip.stored);
    w->tip.stored = next;
    write_at(w, next, 0, scope);
}

static vt_status add_bytes(void *sum, struct vt_view key, struct vt_view value,
                           struct vt_err *unused)
{
    (void)key;
    (void)unused;
    *(uint64_t *)sum += value.len;
    return VT_OK;
}

static uint64_t stored_bytes(const struct world *w)
{
    uint64_t sum = 0;

    REQUIRE(vt_log_walk(&w->disks.ledger[VT_LEDGER_ASSET], STATE_PAGE,
                        vt_view_of(NULL, 0), add_bytes, &sum, &err) == VT_OK);
    return sum;
}

/* Pages this large would exceed the slack if they were only counted. */
START_TEST(dead_pages_leave_the_cache_and_keep_to_their_slack)
{
    struct world *w = world_new(1, 1, UINT64_MAX);
    struct vt_pager_usage first;
    struct vt_pager_usage last;
    uint64_t living;
    uint64_t slack;

    w->pages.slack_per_entry = 2000;
    rewrite(w, VT_WRITE_CHECKPOINT);
    living = stored_bytes(w);
    vt_pager_usage(w->pages.pager, &first);
    slack = 2000 * vt_state_weight(w->tip.stored, VT_LEDGER_ASSET);
    for (unsigned i = 0; i < 30; i++) {
        rewrite(w, VT_WRITE_CHECKPOINT);
    }
    ck_assert_uint_gt(stored_bytes(w), living + slack / 2);
    ck_assert_uint_lt(stored_bytes(w), living + slack * 3 / 2);
    vt_pager_usage(w->pages.pager, &last);
    ck_assert_uint_eq(last.bytes, first.bytes);
    require_no_garbage(w);
    world_free(w);
}
END_TEST

START_TEST(a_sweep_over_several_writes_misses_no_page)
{
    struct world *w = world_new(1, 1, UINT64_MAX);

    for (unsigned i = 1; i <= 30; i++) {
        rewrite(w, i < 30 ? VT_WRITE_PAGES : VT_WRITE_CHECKPOINT);
    }
    write_at(w, w->tip.stored, 0, VT_WRITE_NOTHING);
    ck_assert_uint_gt(w->pages.sweeps[VT_LEDGER_ASSET].first, 0);
    require_no_garbage(w);
    world_free(w);
}
END_TEST

START_TEST(leaves_do_not_evict_the_branches_of_other_keys)
{
    struct world *w = world_new(1, 1, 800000);
    struct vt_pager_usage before;
    struct vt_pager_usage after;

    rewrite(w, VT_WRITE_CHECKPOINT);
    for (size_t i = 0; i < 20 * (size_t)KEYS; i++) {
        vt_state_read_ahead(w->tip.stored, VT_LEDGER_ASSET,
                            &w->keys[100 + i % (KEYS - 100)], 1);
    }
    vt_pager_usage(w->pages.pager, &before);
    vt_state_read_ahead(w->tip.stored, VT_LEDGER_ASSET, w->keys,
                        VT_READ_AHEAD_MAX);
    vt_pager_usage(w->pages.pager, &after);
    ck_assert_uint_eq(after.reads - before.reads, VT_READ_AHEAD_MAX);
    world_free(w);
}
END_TEST

/* ---- damage -------------------------------------------------------------- */

struct row {
    uint64_t skip;
    struct vt_buf key, value;
};

static vt_status pick_row(void *ctx, struct vt_view key, struct vt_view value,
                          struct vt_err *unused)
{
    struct row *row = ctx;

    (void)unused;
    if (value.len == 0 || row->skip-- > 0) {
        return VT_OK;
    }
    (void)vt_buf_put(&row->key, key.ptr, key.len);
    (void)vt_buf_put(&row->value, value.ptr, value.len);
    return VT_E_NOTFOUND;
}

/* Each key reads as before or fails, and is never absent instead. */
static void require_no_wrong_answer(struct world *w, struct vt_state *memory,
                                    enum vt_ledger_kind ledger)
{
    struct vt_checkpoint point;

    REQUIRE(vt_checkpoint_read(w->disks.ledger, &point) == VT_OK);
    if (vt_pages_open(&w->pages, &point, &err) != VT_OK) {
        return;
    }
    for (size_t i = 0; i < KEYS; i++) {
        struct vt_view value[2] = {{NULL, 0}, {NULL, 0}};
        const vt_status status =
            vt_state_get(point.tip.state, ledger, &w->keys[i], &value[0]);

        if (i + VT_READ_AHEAD_MAX <= KEYS && i % 64 == 0) {
            vt_state_read_ahead(point.tip.state, ledger, &w->keys[i],
                                VT_READ_AHEAD_MAX);
        }
        REQUIRE(
            status == VT_E_CORRUPT ||
            (status == vt_state_get(memory, ledger, &w->keys[i], &value[1]) &&
             vt_view_eq(value[0], value[1])));
        REQUIRE(status != VT_E_CORRUPT ||
                vt_state_failure(point.tip.state) == VT_E_CORRUPT);
    }
    vt_state_unref(point.tip.state);
    vt_pages_close(&w->pages);
}

START_TEST(a_changed_cut_or_missing_page_is_found)
{
    struct world *w = filled_world(0);
    struct vt_writer out = {.store = &w->disks.ledger[0], .err = &err};

    require_no_garbage(w);
    close_state(w);
    for (unsigned round = 0; round < 90; round++) {
        struct row row = {below(w, 60), VT_BUF_INIT(64), VT_BUF_INIT(SIZE_MAX)};
        struct vt_view key;
        uint8_t bit = (uint8_t)(round % 3 == 0 ? 1u << below(w, 8) : 0);
        size_t at;

        REQUIRE(vt_log_walk(out.store, STATE_PAGE, vt_view_of(NULL, 0),
                            pick_row, &row, &err) == VT_OK &&
                row.value.len > 0);
        key = vt_buf_view(&row.key);
        at = below(w, row.value.len);
        row.value.data[at] ^= bit;
        vt_writer_put(&out, STATE_PAGE, key,
                      vt_view_of(row.value.data, bit ? row.value.len : at));
        if (round % 3 == 2) {
            vt_writer_del(&out, STATE_PAGE, key);
        }
        REQUIRE(vt_writer_commit(&out, 0) == VT_OK);
        ck_assert_int_eq(
            vt_checkpoint_verify(w->disks.ledger, NULL, NULL, &err),
            VT_E_CORRUPT);
        require_no_wrong_answer(w, w->past[w->height], row.key.data[0]);
        row.value.data[at] ^= bit;
        vt_writer_put_buf(&out, STATE_PAGE, key, &row.value);
        REQUIRE(vt_writer_commit(&out, 0) == VT_OK);
        vt_buf_fini(&row.key);
        vt_buf_fini(&row.value);
    }
    ck_assert_int_eq(vt_checkpoint_verify(w->disks.ledger, NULL, NULL, &err),
                     VT_OK);
    world_free(w);
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {
        reading_ahead_takes_each_page_of_the_keys_once,
        a_step_through_a_perfect_subtree_ends_where_single_steps_do,
        a_failed_update_leaves_no_page_in_the_cache,
        a_short_value_is_stored_without_its_zeros,
        the_cache_keeps_its_limit_and_a_start_reads_only_the_top,
        old_versions_outlive_a_clear_and_a_fork_is_not_accepted,
        a_version_that_outlives_its_store_fails,
        dead_pages_leave_the_cache_and_keep_to_their_slack,
        a_sweep_over_several_writes_misses_no_page,
        leaves_do_not_evict_the_branches_of_other_keys,
        a_changed_cut_or_missing_page_is_found};
    const char *seeds = getenv("VT_TEST_SEEDS");
    Suite *suite = suite_create("pages");
    TCase *seeded = tcase_create("seeded");

    tcase_set_timeout(seeded, 120);
    tcase_add_loop_test(seeded, it_equals_the_state_in_memory_through_faults, 0,
                        seeds == NULL ? 12 : (int)strtol(seeds, NULL, 10));
    suite_add_tcase(suite, seeded);
    VT_SUITE_ADD(suite, "pages", tests);
    return vt_suite_run(suite);
}
