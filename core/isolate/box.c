/* SPDX-License-Identifier: Apache-2.0
 *
 * box.c - the walls around a plugin's process; the one door to libseccomp.
 *
 * Both filters are lists of what is allowed. The second one is laid over the
 * first, so it can only take away.
 */
#include "config.h"

#include "isolate/box.h"

#include "base/status.h"

#include <seccomp.h>

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

/* A sanitizer asks the system for much, and about what it found. */
#ifdef VT_SANITIZER
#define OTHERWISE SCMP_ACT_ERRNO(EPERM)
#else
#define OTHERWISE SCMP_ACT_KILL_PROCESS
#endif

/* Memory, the end, and what the C library needs for both: qsort() asks how much
 * memory there is. Clocks are system calls where the vDSO lacks them. */
static const char *const always[] = {"brk",
                                     "munmap",
                                     "mremap",
                                     "madvise",
                                     "futex",
                                     "futex_time64",
                                     "exit",
                                     "exit_group",
                                     "sigreturn",
                                     "rt_sigreturn",
                                     "rt_sigaction",
                                     "rt_sigprocmask",
                                     "getpid",
                                     "gettid",
                                     "restart_syscall",
                                     "sysinfo",
                                     "getrandom", /* OpenSSL's blinding */
                                     "clock_gettime",
                                     "clock_gettime64",
                                     "clock_getres",
                                     "clock_getres_time64",
                                     "gettimeofday",
                                     "time"};

/* The dynamic loader, the checks of core/plugin, OpenSSL's first steps, and the
 * second filter. */
static const char *const loading[] = {
    "read",       "pread64",           "close",      "lseek",   "fstat",
    "fstat64",    "newfstatat",        "fstatat64",  "stat",    "stat64",
    "lstat",      "lstat64",           "statx",      "access",  "faccessat",
    "faccessat2", "readlink",          "readlinkat", "getcwd",  "getrandom",
    "getuid",     "geteuid",           "getgid",     "getegid", "getuid32",
    "geteuid32",  "getgid32",          "getegid32",  "uname",   "prlimit64",
    "getrlimit",  "ugetrlimit",        "setrlimit",  "prctl",   "seccomp",
    "getdents64", "sched_getaffinity", "fcntl",      "fcntl64", "mmap",
    "mmap2",      "mprotect",          "_llseek"};

static int allow_all(scmp_filter_ctx box, const char *const *names,
                     size_t count)
{
    int failed = 0;

    for (size_t i = 0; i < count && failed == 0; i++) {
        int number = seccomp_syscall_resolve_name(names[i]);

        /* every machine lacks some of them */
        if (number != __NR_SCMP_ERROR) {
            failed = seccomp_rule_add(box, SCMP_ACT_ALLOW, number, 0);
        }
    }
    return failed;
}

/* Its socket, and abort() for itself. Before that the C library says why: there
 * is nobody to read it, but the end is to look like what it is.
 *
 * send() and recv() are system calls of their own on armhf and ppc64el. On i386
 * they go through socketcall, for which libseccomp adds rules that cannot see
 * the descriptor; the process has no other socket and cannot open one. */
static int allow_talk(scmp_filter_ctx box)
{
    const struct {
        int call;
        scmp_datum_t first; /* argument */
    } rows[] = {{SCMP_SYS(sendto), VT_BOX_SOCKET},
                {SCMP_SYS(recvfrom), VT_BOX_SOCKET},
                {SCMP_SYS(send), VT_BOX_SOCKET},
                {SCMP_SYS(recv), VT_BOX_SOCKET},
                {SCMP_SYS(write), STDERR_FILENO},
                {SCMP_SYS(writev), STDERR_FILENO},
                {SCMP_SYS(tgkill), (scmp_datum_t)getpid()}};
    int failed = 0;

    for (size_t i = 0; i < sizeof rows / sizeof rows[0] && failed == 0; i++) {
        failed = seccomp_rule_add(box, SCMP_ACT_ALLOW, rows[i].call, 1,
                                  SCMP_A0(SCMP_CMP_EQ, rows[i].first, 0));
    }
    return failed;
}

/* Files are there to be read. */
static int allow_reading(scmp_filter_ctx box)
{
    const scmp_datum_t writes = O_WRONLY | O_RDWR | O_CREAT | O_TRUNC;
    int failed = allow_all(box, loading, sizeof loading / sizeof loading[0]);

    if (failed == 0) {
        failed = seccomp_rule_add(box, SCMP_ACT_ALLOW, SCMP_SYS(openat), 1,
                                  SCMP_A2(SCMP_CMP_MASKED_EQ, writes, 0));
    }
    if (failed == 0) {
        failed = seccomp_rule_add(box, SCMP_ACT_ALLOW, SCMP_SYS(open), 1,
                                  SCMP_A1(SCMP_CMP_MASKED_EQ, writes, 0));
    }
    return failed;
}

/* Memory is there for data. */
static int allow_memory(scmp_filter_ctx box)
{
    /* The old mmap of i386 takes its arguments in memory, where a filter cannot
     * check them. A C library that has mmap2 never calls it. */
    static const int calls[] = {SCMP_SYS(mmap2) >= 0 ? SCMP_SYS(mmap2)
                                                     : SCMP_SYS(mmap),
                                SCMP_SYS(mprotect)};
    int failed = 0;

    for (size_t i = 0; i < sizeof calls / sizeof calls[0] && failed == 0; i++) {
        failed = seccomp_rule_add(box, SCMP_ACT_ALLOW, calls[i], 1,
                                  SCMP_A2(SCMP_CMP_MASKED_EQ, PROT_EXEC, 0));
    }
    return failed;
}

static vt_status close_box(int is_loading, struct vt_err *err)
{
    scmp_filter_ctx box = seccomp_init(OTHERWISE);
    int failed = box == NULL ? -ENOMEM : allow_talk(box);

    if (failed == 0) {
        failed = allow_all(box, always, sizeof always / sizeof always[0]);
    }
    if (failed == 0) {
        failed = is_loading ? allow_reading(box) : allow_memory(box);
    }
    if (failed == 0) {
        failed = seccomp_load(box);
    }
    if (box != NULL) {
        seccomp_release(box);
    }
    return failed == 0 ? VT_OK
                       : vt_err_set(err, VT_E_UNSUPPORTED,
                                    "no filter for system calls here: %s",
                                    strerror(-failed));
}

vt_status vt_box_begin(long parent, struct vt_err *err)
{
    const struct rlimit none = {0, 0};

    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || (long)getppid() != parent) {
        return vt_err_set(err, VT_E_STATE, "its node is gone");
    }
    closefrom(VT_BOX_SOCKET + 1);
    /* a service manager tells all of a node's processes to end: the node ends
     * this one, when it needs it no more */
    (void)signal(SIGTERM, SIG_IGN);
    (void)signal(SIGINT, SIG_IGN);
    (void)signal(SIGHUP, SIG_IGN);
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
        setrlimit(RLIMIT_CORE, &none) != 0) {
        return vt_err_set(err, VT_E_UNSUPPORTED, "its rights stay: %s",
                          strerror(errno));
    }
    return VT_OK;
}

vt_status vt_box_for_loading(struct vt_err *err)
{
    return close_box(1, err);
}

#ifndef VT_SANITIZER
/* Address space: it counts what malloc gets and what a plugin maps by itself.
 */
static vt_status limit_memory(uint64_t more, struct vt_err *err)
{
    struct rlimit limit;
    unsigned long pages = 0;
    char text[64] = "";
    FILE *file = fopen("/proc/self/statm", "re");
    int good = file != NULL && fgets(text, sizeof text, file) != NULL;

    if (file != NULL) {
        (void)fclose(file);
    }
    for (const char *p = text; *p >= '0' && *p <= '9'; p++) {
        pages = pages * 10u + (unsigned long)(*p - '0');
    }
    limit.rlim_cur = (rlim_t)pages * (rlim_t)sysconf(_SC_PAGESIZE) + more;
    limit.rlim_max = limit.rlim_cur;
    return good && pages > 0 && setrlimit(RLIMIT_AS, &limit) == 0
               ? VT_OK
               : vt_err_set(err, VT_E_UNSUPPORTED, "no limit of memory: %s",
                            strerror(errno));
}
#endif

vt_status vt_box_for_work(uint64_t memory_max_bytes, struct vt_err *err)
{
#ifdef VT_SANITIZER
    (void)memory_max_bytes; /* its shadow alone has terabytes */
#else
    vt_status status = limit_memory(memory_max_bytes, err);

    if (status != VT_OK) {
        return status;
    }
#endif
    return close_box(0, err);
}
