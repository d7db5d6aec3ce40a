/* SPDX-License-Identifier: Apache-2.0
 *
 * check_container.c - cgroup limits, read from folders that imitate /proc and
 * /sys, and the probes' answers in each state.
 */
#include "api/probes.h"
#include "base/bytes.h"
#include "base/cgroup.h"
#include "base/file.h"
#include "base/status.h"

#include <check.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#define V2 "30 20 0:26 / /cg rw shared:4 - cgroup2 cgroup2 rw,nsdelegate\n"
#define V1(top)                                                                \
    "31 20 0:27 " top " /cg/cpu rw - cgroup cgroup rw,cpu,cpuacct\n"           \
    "32 20 0:28 " top " /cg/memory rw - cgroup cgroup rw,memory\n"

static char root[32];

static void make_root(void)
{
    (void)snprintf(root, sizeof root, "/tmp/vt-container-XXXXXX");
    ck_assert_ptr_nonnull(mkdtemp(root));
}

static void remove_root(void)
{
    vt_dir_remove(root);
}

static void put(const char *name, const char *text)
{
    char path[256];

    (void)snprintf(path, sizeof path, "%s/%s", root, name);
    for (char *at = path + 1; (at = strchr(at, '/')) != NULL; *at++ = '/') {
        *at = '\0';
        (void)mkdir(path, 0700);
    }
    ck_assert_int_eq(vt_file_create(path, vt_view_str(text), 0600), 0);
}

static const struct machine {
    const char *mounts, *groups;
    const char *files[5][2];
    struct vt_cgroup_limits limits;
} machines[] = {
    /* A pod with its own cgroup namespace. */
    {V2,
     "0::/\n",
     {{"cg/cpu.max", "150000 100000\n"}, {"cg/memory.max", "4096\n"}},
     {2, 4096}},
    {V2,
     "0::/\n",
     {{"cg/cpu.max", "max 100000\n"}, {"cg/memory.max", "max\n"}},
     {0, 0}},
    /* A service whose slice has the lower quota. */
    {V2,
     "0::/a/b\n",
     {{"cg/a/cpu.max", "1000 100000\n"},
      {"cg/a/b/cpu.max", "800000 100000\n"},
      {"cg/a/memory.max", "9000\n"},
      {"cg/a/b/memory.high", "7000\n"},
      {"cg/c/memory.max", "1\n"}},
     {1, 7000}},
    /* A container that is shown only its own group. */
    {V1("/pods/p"),
     "5:memory:/pods/p\n3:cpu,cpuacct:/pods/p\n",
     {{"cg/cpu/cpu.cfs_quota_us", "300000\n"},
      {"cg/cpu/cpu.cfs_period_us", "100000\n"},
      {"cg/memory/memory.limit_in_bytes", "8192\n"}},
     {3, 8192}},
    /* Each controller has a group of its own. */
    {V1("/") V2,
     "5:memory:/m\n3:cpu,cpuacct:/c\n0::/\n",
     {{"cg/cpu/c/cpu.cfs_quota_us", "-1\n"},
      {"cg/cpu/c/cpu.cfs_period_us", "100000\n"},
      {"cg/memory/memory.limit_in_bytes", "9223372036854771712\n"},
      {"cg/memory/c/memory.limit_in_bytes", "1\n"}},
     {0, 0}},
    /* The mount shows another group. */
    {V1("/pods/p"),
     "5:memory:/pods/pq\n",
     {{"cg/memory/memory.limit_in_bytes", "1\n"}},
     {0, 0}},
    {"junk\n1 - cgroup2 \n" V2,
     "\n0\n0::/\n",
     {{"cg/cpu.max", "5 0\n"}, {"cg/memory.max", "\n"}},
     {0, 0}},
};

START_TEST(limits_are_read)
{
    const struct machine *machine = &machines[_i];
    struct vt_cgroup_limits found = vt_cgroup_read(root);

    ck_assert(found.cores == 0 && found.memory_bytes == 0);
    put("proc/self/mountinfo", machine->mounts);
    put("proc/self/cgroup", machine->groups);
    for (size_t i = 0; i < 5 && machine->files[i][0] != NULL; i++) {
        put(machine->files[i][0], machine->files[i][1]);
    }
    found = vt_cgroup_read(root);
    ck_assert_uint_eq(found.cores, machine->limits.cores);
    ck_assert_uint_eq(found.memory_bytes, machine->limits.memory_bytes);
}
END_TEST

static void expect_answer(const char *path, const char *status,
                          const char *body)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
    char text[1024] = "";

    (void)snprintf(address.sun_path, sizeof address.sun_path, "%s/probes",
                   root);
    ck_assert_int_eq(connect(fd, (struct sockaddr *)&address, sizeof address),
                     0);
    (void)dprintf(
        fd, "GET %s HTTP/1.1\r\nHost: pod\r\nConnection: close\r\n\r\n", path);
    ck_assert_int_gt(recv(fd, text, sizeof text - 1, MSG_WAITALL), 0);
    (void)close(fd);
    ck_assert_msg(strstr(text, status) != NULL && strstr(text, body) != NULL,
                  "%s: %s", path, text);
}

START_TEST(probes_follow_the_state)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_probes *probes = NULL;
    char listen[64];

    (void)snprintf(listen, sizeof listen, "unix:%s/probes", root);
    ck_assert_int_eq(vt_probes_new(listen, &probes, &err), VT_OK);
    expect_answer("/health", " 200 ", "starting");
    expect_answer("/ready", " 503 ", "starting");
    vt_probes_report(probes, VT_PROBE_READY, UINT64_MAX);
    expect_answer("/ready", " 200 ", "ready");
    vt_probes_report(probes, VT_PROBE_READY, 1);
    expect_answer("/health", " 503 ", "stalled");
    expect_answer("/ready", " 503 ", "stalled");
    vt_probes_report(probes, VT_PROBE_STOPPING, 0);
    expect_answer("/health", " 200 ", "stopping");
    expect_answer("/ready", " 503 ", "stopping");
    vt_probes_free(probes);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("container");
    TCase *cases = tcase_create("container");
    SRunner *runner = srunner_create(suite);
    int failed;

    tcase_set_timeout(cases, 60);
    tcase_add_checked_fixture(cases, make_root, remove_root);
    tcase_add_loop_test(cases, limits_are_read, 0,
                        (int)(sizeof machines / sizeof machines[0]));
    tcase_add_test(cases, probes_follow_the_state);
    suite_add_tcase(suite, cases);
    srunner_run_all(runner, CK_ENV);
    failed = srunner_ntests_failed(runner);
    srunner_free(runner);
    return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
