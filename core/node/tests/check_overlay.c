/* SPDX-License-Identifier: Apache-2.0
 *
 * check_overlay.c - an overlay answers like a plain store with the same
 * commits, and never writes to its base.
 */
#include "node/overlay.h"

#include <vt/plugin.h>

#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "unit/suite.h"

#include <stdio.h>

#define OK(call) ck_assert_int_eq(call, VT_OK)

extern const struct vt_plugin memory_LTX_vt_plugin_v1;

enum { PLAIN, OVERLAID, STORES };

static const struct vt_storage *memory;
static struct vt_rng rng;

static uint64_t size_limit(const struct vt_cfg *cfg, uint32_t key)
{
    (void)cfg, (void)key;
    return UINT64_C(1) << 24;
}

static struct vt_store new_store(void)
{
    const struct vt_cfg cfg = {.u64 = size_limit};
    struct vt_store store = {memory, NULL};

    OK(memory->open(NULL, &cfg, "/", &store.db, NULL));
    return store;
}

static vt_status begin_reading(struct vt_db *db, uint32_t flags,
                               struct vt_db_tx **out, struct vt_err *err)
{
    ck_assert_uint_eq(flags, VT_TX_RO);
    return memory->begin(db, flags, out, err);
}

/* Few keys, of which some begin with others. */
static struct vt_view random_key(char text[8])
{
    (void)snprintf(text, 8, "%u", (unsigned)vt_rng_below(&rng, 24));
    return vt_view_str(text);
}

static void read_both(const struct vt_store *stores, struct vt_db_tx **txs)
{
    const uint32_t space = (uint32_t)vt_rng_below(&rng, 2);
    struct vt_db_cursor *cursors[STORES];

    for (int i = 0; i < STORES; i++) {
        OK(stores[i].table->cursor(txs[i], space, &cursors[i]));
    }
    for (int move = 0; move < 60; move++) {
        const uint64_t kind = vt_rng_below(&rng, 8);
        char text[8];
        const struct vt_view key = random_key(text);
        struct vt_view keys[STORES] = {key, key};
        struct vt_view values[STORES];
        vt_status status[STORES];

        for (int i = 0; i < STORES; i++) {
            const struct vt_storage *t = stores[i].table;

            status[i] = kind == 0 ? t->get(txs[i], space, key, &values[i])
                        : kind == 1
                            ? t->seek(cursors[i], key, &keys[i], &values[i])
                            : t->step(cursors[i], kind < 5 ? 1 : -1, &keys[i],
                                      &values[i]);
        }
        ck_assert_int_eq(status[OVERLAID], status[PLAIN]);
        ck_assert(status[PLAIN] != VT_OK ||
                  (vt_view_eq(keys[OVERLAID], keys[PLAIN]) &&
                   vt_view_eq(values[OVERLAID], values[PLAIN])));
    }
    for (int i = 0; i < STORES; i++) {
        stores[i].table->cursor_close(cursors[i]);
    }
}

static void change_both(const struct vt_store *stores, struct vt_db_tx **txs)
{
    const uint32_t space = (uint32_t)vt_rng_below(&rng, 2);
    const int deletes = vt_rng_chance(&rng, 2, 5);
    uint8_t bytes[2];
    char text[8];
    const struct vt_view key = random_key(text);
    const struct vt_view value = {bytes, (size_t)vt_rng_below(&rng, 3)};

    vt_rng_fill(&rng, bytes, sizeof bytes);
    for (int i = 0; i < STORES; i++) {
        OK(deletes ? stores[i].table->del(txs[i], space, key)
                   : stores[i].table->put(txs[i], space, key, value));
    }
}

/* A reader from before the transaction must not see it. */
static void transact(const struct vt_store *stores)
{
    const int commits = vt_rng_chance(&rng, 4, 5);
    struct vt_db_tx *readers[STORES];
    struct vt_db_tx *writers[STORES];

    for (int i = 0; i < STORES; i++) {
        OK(stores[i].table->begin(stores[i].db, VT_TX_RO, &readers[i], NULL));
        OK(stores[i].table->begin(stores[i].db, VT_TX_RW, &writers[i], NULL));
    }
    for (int i = 0; i < 6; i++) {
        change_both(stores, writers);
    }
    read_both(stores, writers);
    for (int i = 0; i < STORES; i++) {
        if (commits) {
            OK(stores[i].table->commit(writers[i], VT_COMMIT_SYNC, NULL));
        } else {
            stores[i].table->abort(writers[i]);
        }
    }
    read_both(stores, readers);
    for (int i = 0; i < STORES; i++) {
        stores[i].table->abort(readers[i]);
    }
}

START_TEST(it_equals_a_plain_store)
{
    struct vt_store stores[STORES] = {new_store(), new_store()};
    struct vt_storage read_only = *memory;

    vt_rng_init(&rng, (uint64_t)_i);
    for (int i = 0; i < 3 * _i; i++) {
        transact(stores);
    }
    read_only.begin = begin_reading;
    OK(vt_overlay_new((struct vt_store){&read_only, stores[OVERLAID].db},
                      new_store(), &stores[OVERLAID], NULL));
    for (int i = 0; i < 25; i++) {
        transact(stores);
    }
    for (int i = 0; i < STORES; i++) {
        stores[i].table->close(stores[i].db);
    }
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("overlay");
    TCase *seeded = tcase_create("seeded");

    memory = VT_AT(struct vt_iface, memory_LTX_vt_plugin_v1.ifaces, 0)->table;
    tcase_set_timeout(seeded, 60);
    tcase_add_loop_test(seeded, it_equals_a_plain_store, 0, 6);
    suite_add_tcase(suite, seeded);
    return vt_suite_run(suite);
}
