/* SPDX-License-Identifier: Apache-2.0
 *
 * st_sync.c - whether a commit with VT_COMMIT_SYNC waits for the disk.
 *
 * A system call filter makes every way to flush a file fail, in all threads and
 * libraries. A commit that still succeeds did not flush, or ignored the result.
 */
#include "conform/st.h"

#include "base/status.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define DESCRIPTORS_MAX 1024
#define COMMITS_BEFORE_MAX 3u

#define LOAD(offset) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offset)
#define FAIL BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EIO)
#define FAIL_CALL(number)                                                      \
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, number, 0, 1), FAIL
/* The low half of openat's third argument. */
#define OPEN_FLAGS                                                             \
    (offsetof(struct seccomp_data, args[2]) +                                  \
     (__BYTE_ORDER__ == __ORDER_BIG_ENDIAN__ ? 4 : 0))

/* Returns 0 if that is impossible here, as under an emulator. */
static int make_flushes_fail(void)
{
    struct sock_filter code[] = {
        LOAD(offsetof(struct seccomp_data, nr)),
        FAIL_CALL(SYS_fsync),
        FAIL_CALL(SYS_fdatasync),
        FAIL_CALL(SYS_msync),
        FAIL_CALL(SYS_syncfs),
        /* These can carry a request to flush. */
        FAIL_CALL(SYS_pwritev2),
        FAIL_CALL(SYS_io_submit),
        FAIL_CALL(SYS_io_uring_enter),
        FAIL_CALL(SYS_connect),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_openat, 0, 3),
        LOAD(OPEN_FLAGS),
        BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, O_DSYNC, 0, 1),
        FAIL,
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    const struct sock_fprog program = {sizeof code / sizeof code[0], code};

    /* The last call shows whether a preloaded library replaces fsync. */
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
                   SECCOMP_FILTER_FLAG_TSYNC, &program) == 0 &&
           fsync(STDOUT_FILENO) != 0 && errno == EIO;
}

/* Counts the descriptors on which a plain write can be durable. */
static int count_write_through(void)
{
    struct stat info;
    int count = 0;

    for (int fd = 0; fd < DESCRIPTORS_MAX; fd++) {
        count += fstat(fd, &info) == 0 && (S_ISSOCK(info.st_mode) ||
                                           (fcntl(fd, F_GETFL) & O_DSYNC) != 0);
    }
    return count;
}

/* Runs in a process of its own, because a filter cannot be removed. */
static void commit_without_flush(struct vt_trial *t, void *ctx)
{
    const uint32_t *commits_before = ctx;
    const int inherited = count_write_through();
    struct vt_err err = VT_ERR_INIT;
    struct vt_db_tx *tx;

    vt_st_open();
    for (uint32_t n = 1; n <= *commits_before; n++) {
        vt_st_chain_commit(t->args->seed, n);
    }
    tx = vt_st_begin(VT_TX_RW);
    vt_st_put(tx, 0, "vote", "must survive a power cut");
    if (!make_flushes_fail()) {
        vt_trial_skip(t, "flushes cannot be intercepted on this system");
    }
    if (vt_st.table->commit(tx, VT_COMMIT_SYNC, &err) != VT_OK) {
        return;
    }
    if (count_write_through() > inherited) {
        vt_trial_skip(t, "it writes to a server or to a file with O_DSYNC");
    }
    vt_trial_fail(
        t,
        "commit %u with VT_COMMIT_SYNC succeeded although no file could be "
        "flushed, so a power cut would lose it: call fdatasync before "
        "returning, and return VT_E_IO if that fails",
        *commits_before + 1);
}

/* The first commit alone proves little: it may flush only to create a file. */
STORE_TEST(a_synced_commit_waits_for_the_disk)
{
    for (uint32_t n = 0; n <= COMMITS_BEFORE_MAX && !vt_st_is_volatile(); n++) {
        vt_trial_apart(vt_st.t, commit_without_flush, &n);
        vt_st_renew();
    }
}

const struct vt_conform_test vt_tests_store_sync[] = {
    STORE_ROW(a_synced_commit_waits_for_the_disk), {0}};
