/* SPDX-License-Identifier: Apache-2.0
 *
 * check_bundle.c - the rules for a bundle's files, and its archive.
 */
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/rng.h"
#include "base/status.h"
#include "modules/applications/cli/bundle.h"
#include "unit/suite.h"

#include <stdio.h>
#include <time.h>

enum { FILES = 20 };

static struct vt_bundle bundle;
static struct vt_err err = VT_ERR_INIT;

static vt_status add(const char *path)
{
    return vt_bundle_add(&bundle, path, vt_view_str(path), &err);
}

/* Empties the bundle. */
static vt_status pack(struct vt_buf *out)
{
    vt_status status;

    vt_buf_init(out, VT_BUNDLE_BYTES_MAX);
    status = vt_bundle_pack(&bundle, out, &err);
    vt_bundle_fini(&bundle);
    return status;
}

START_TEST(a_path_that_could_escape_is_refused_by_name)
{
    static const char *const bad[] = {"../x", "/etc/x", "a/../../x", "a//b",
                                      "a/",   "./a",    ".. /x",     "a\\b",
                                      "c:x",  ""};

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        ck_assert_int_eq(add(bad[i]), VT_E_INVALID);
        ck_assert_ptr_nonnull(strstr(err.text, bad[i]));
    }
    ck_assert_int_eq(add("a\nb"), VT_E_INVALID);
    ck_assert_int_eq(add("a\xff"), VT_E_INVALID);
    ck_assert_int_eq(add("web/..a/\xe5\x9b\xbe 1.png"), VT_OK);
    vt_bundle_fini(&bundle);
}
END_TEST

START_TEST(two_files_in_one_place_are_refused_by_name)
{
    static const char *const others[] = {"web/a", "Web/A", "web/a/b"};

    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        struct vt_buf archive;

        ck_assert(add(others[i]) == VT_OK && add("web/a.js") == VT_OK &&
                  add("web/a") == VT_OK);
        ck_assert_int_eq(pack(&archive), VT_E_INVALID);
        ck_assert_ptr_nonnull(strcasestr(err.text, "'web/a' is in the bundle"));
    }
}
END_TEST

START_TEST(the_limit_is_the_size_of_the_archive)
{
    const size_t room = VT_BUNDLE_BYTES_MAX - 98 - 2 * strlen("big");
    uint8_t *bytes = vt_alloc(room + 1);
    struct vt_buf archive;

    ck_assert_int_eq(
        vt_bundle_add(&bundle, "big", vt_view_of(bytes, room + 1), &err),
        VT_E_LIMIT);
    ck_assert_ptr_nonnull(strstr(err.text, "'big' takes the bundle past"));
    ck_assert_int_eq(
        vt_bundle_add(&bundle, "big", vt_view_of(bytes, room), &err), VT_OK);
    ck_assert_int_eq(pack(&archive), VT_OK);
    ck_assert_uint_eq(archive.len, VT_BUNDLE_BYTES_MAX);
    vt_buf_fini(&archive);
    vt_free(bytes);
}
END_TEST

static void pack_at_random(uint64_t seed, const char *zone, int is_reversed,
                           struct vt_buf *out)
{
    ck_assert_int_eq(setenv("TZ", zone, 1), 0);
    tzset();
    for (uint64_t i = 0; i < FILES; i++) {
        const uint64_t number = is_reversed ? FILES - 1 - i : i;
        uint8_t bytes[300];
        struct vt_rng rng;
        char path[40];

        vt_rng_init(&rng, seed * FILES + number);
        vt_rng_fill(&rng, bytes, sizeof bytes);
        (void)snprintf(path, sizeof path, "%c/\xe5\x9b\xbe%u",
                       "aBc"[bytes[0] % 3], (unsigned)number);
        ck_assert_int_eq(vt_bundle_add(&bundle, path,
                                       vt_view_of(bytes, bytes[1] & 0xf0),
                                       &err),
                         VT_OK);
    }
    ck_assert_int_eq(pack(out), VT_OK);
}

START_TEST(the_same_files_give_the_same_archive)
{
    for (uint64_t seed = 0; seed < 50; seed++) {
        struct vt_buf first;
        struct vt_buf second;

        pack_at_random(seed, "UTC0", 0, &first);
        pack_at_random(seed, "CST-8", 1, &second);
        ck_assert(vt_view_eq(vt_buf_view(&first), vt_buf_view(&second)));
        vt_buf_fini(&second);
        ck_assert_int_eq(vt_bundle_unpack(vt_buf_view(&first), &bundle, &err),
                         VT_OK);
        ck_assert_uint_eq(bundle.count, FILES);
        ck_assert_int_eq(pack(&second), VT_OK);
        ck_assert(vt_view_eq(vt_buf_view(&first), vt_buf_view(&second)));
        vt_buf_fini(&first);
        vt_buf_fini(&second);
    }
}
END_TEST

int main(void)
{
    const TTest *const tests[] = {a_path_that_could_escape_is_refused_by_name,
                                  two_files_in_one_place_are_refused_by_name,
                                  the_limit_is_the_size_of_the_archive,
                                  the_same_files_give_the_same_archive};
    Suite *suite = suite_create("bundle");

    VT_SUITE_ADD(suite, "rules", tests);
    return vt_suite_run(suite);
}
