/* SPDX-License-Identifier: Apache-2.0
 *
 * st.h - helpers of the storage suite: a folder of its own for each test,
 * the table with and without the validating host, short forms of calls that
 * must succeed. Private to core/tools/conform.
 */
#ifndef VT_CONFORM_ST_H
#define VT_CONFORM_ST_H

#include "conform/st_model.h"
#include "conform/trial.h"
#include "plugin/host.h"

#include <string.h>

/* Of the test that runs. */
struct vt_st_context {
    const struct vt_storage *table;
    const struct vt_host *host;
    struct vt_db *db;
    char dir[64];
    int way; /* see vt_st_use */
    struct vt_trial *t;
    struct vt_module validated; /* the module behind the validating host */
    const struct vt_host *plain_host, *validated_host;
};
extern struct vt_st_context vt_st;

/* Which way in: 0 the plugin's own table, 1 through the validating host. Every
 * test is run with both. */
void vt_st_use(int validated);
/* Opens vt_st.dir, or another folder. */
void vt_st_open(void);
struct vt_db *vt_st_open_at(const char *dir);
/* A host that grants x.dryrun/1, for vt_host_free. */
const struct vt_host *vt_st_dry_run_host(void);
void vt_st_close(void);
void vt_st_reopen(void);
/* A new folder below st.dir's parent; Returns a static text. */
const char *vt_st_folder(const char *name);

struct vt_db_tx *vt_st_begin(uint32_t flags);
void vt_st_commit(struct vt_db_tx *tx, uint32_t flags);
void vt_st_put(struct vt_db_tx *tx, uint32_t space, const char *key,
               const char *val);
void vt_st_del(struct vt_db_tx *tx, uint32_t space, const char *key);
/* The value as text, "(none)" when absent. */
const char *vt_st_get(struct vt_db_tx *tx, uint32_t space, const char *key);
struct vt_db_cursor *vt_st_cursor(struct vt_db_tx *tx, uint32_t space);
/* "key=value" of a move, "(end)" past an end. */
const char *vt_st_seek(struct vt_db_cursor *cur, const char *key);
const char *vt_st_step(struct vt_db_cursor *cur, int32_t dir);

int vt_st_is_volatile(void);
/* Do the changes of commit n. */
void vt_st_chain_commit(uint64_t seed, uint64_t n);

/* Closes and begins again with an empty folder. */
void vt_st_renew(void);
/* The test both ways. */
void vt_st_both(struct vt_trial *t, void (*test)(void));

/* A test of the suite, run as run_<name>. */
#define STORE_TEST(name)                                                       \
    static void name(void);                                                    \
    static void run_##name(struct vt_trial *t)                                 \
    {                                                                          \
        vt_st_both(t, name);                                                   \
    }                                                                          \
    static void name(void)
#define STORE_ROW(test)                                                        \
    {                                                                          \
        .name = #test, .rule = "R42", .level = 5,                              \
        .kinds = VT_FOR(VT_KIND_STORAGE), .limit_s = 300, .run = run_##test    \
    }

#define EXPECT_THAT(cond, ...) VT_EXPECT(vt_st.t, cond, __VA_ARGS__)
/* A step of the test itself, which says nothing about the plugin. */
#define SET_UP(cond)                                                           \
    EXPECT_THAT(cond, "the test cannot be set up: %s is false", #cond)
/* `what` names the call, as in "put with an empty key". */
void vt_st_expect_status(vt_status have, vt_status want, const char *what);
/* `have` is what vt_st_get, vt_st_seek or vt_st_step has given. */
#define EXPECT_TEXT(have, want) vt_st_text(#have, have, want)
void vt_st_text(const char *call, const char *have, const char *want);
/* The error of the call `what` must name this folder. */
void vt_st_expect_folder(const struct vt_err *err, const char *dir,
                         const char *what);

#endif
