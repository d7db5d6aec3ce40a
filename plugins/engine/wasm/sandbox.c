/* SPDX-License-Identifier: Apache-2.0
 *
 * sandbox.c - Landlock for files, and seccomp for the rest. Both belong to a
 * thread, so the plugin needs neither fork nor a helper program.
 */
#include "sandbox.h"

#include "runtime.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <linux/sockios.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

/* ---- Files ---- */

#define READ LANDLOCK_ACCESS_FS_READ_FILE
#define WRITE LANDLOCK_ACCESS_FS_WRITE_FILE
#define RUN (READ | LANDLOCK_ACCESS_FS_EXECUTE)
#define BROWSE (RUN | LANDLOCK_ACCESS_FS_READ_DIR)
#define WORK                                                                   \
    (READ | WRITE | LANDLOCK_ACCESS_FS_READ_DIR |                              \
     LANDLOCK_ACCESS_FS_MAKE_REG | LANDLOCK_ACCESS_FS_REMOVE_FILE)
#define ALL_OF_VERSION_1 ((LANDLOCK_ACCESS_FS_MAKE_SYM << 1) - 1)
/* From version 3. Older headers lack the name. */
#define TRUNCATE (UINT64_C(1) << 14)

static long landlock_version(void)
{
    return syscall(SYS_landlock_create_ruleset, NULL, (size_t)0,
                   LANDLOCK_CREATE_RULESET_VERSION);
}

bool wasm_compiler_can_hide_files(void)
{
    return landlock_version() > 0;
}

/* A path that does not exist needs no rule. */
static void allow(int rules, const char *path, uint64_t access)
{
    const struct landlock_path_beneath_attr rule = {
        .allowed_access = access, .parent_fd = open(path, O_PATH | O_CLOEXEC)};

    if (rule.parent_fd >= 0) {
        (void)syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH,
                      &rule, 0);
        (void)close(rule.parent_fd);
    }
}

/* Not the whole prefix, because its etc and var may hold a node's keys. */
static void allow_prefix(int rules, const char *prefix)
{
    static const char *const folders[] = {
        "bin", "lib", "lib32", "lib64", "libexec", "include", "*-linux-*"};

    for (size_t i = 0; i < COUNT(folders); i++) {
        char pattern[PATH_MAX + 16];
        glob_t found = {0};

        (void)snprintf(pattern, sizeof pattern, "%s/%s", prefix, folders[i]);
        if (glob(pattern, GLOB_NOSORT, NULL, &found) == 0) {
            for (size_t j = 0; j < found.gl_pathc; j++) {
                allow(rules, found.gl_pathv[j], BROWSE);
            }
        }
        globfree(&found);
    }
}

static void allow_program(int rules, const char *program)
{
    char path[PATH_MAX];
    char *folder;

    if (realpath(program, path) == NULL) {
        return;
    }
    allow(rules, path, RUN);
    *strrchr(path, '/') = '\0';
    folder = strrchr(path, '/');
    if (folder != NULL && strcmp(folder, "/bin") == 0) {
        *folder = '\0';
        allow_prefix(rules, path);
    }
}

static bool drop_privileges(void)
{
    return prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0;
}

int wasm_sandbox_files(const char *program, const char *folder)
{
    const long version = landlock_version();
    const uint64_t truncate = version >= 3 ? TRUNCATE : 0;
    const struct landlock_ruleset_attr handled = {
        .handled_access_fs = ALL_OF_VERSION_1 | truncate};
    int rules;
    int failure = 0;

    if (version <= 0) {
        return 0;
    }
    rules =
        (int)syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0);
    if (rules < 0) {
        return errno;
    }
    allow_prefix(rules, "");
    allow_prefix(rules, "/usr");
    allow_prefix(rules, "/usr/local");
    allow_prefix(rules, "/opt/*"); /* `cc` may be a script for one there. */
    allow(rules, "/nix/store", BROWSE);
    allow(rules, "/gnu/store", BROWSE);
    allow(rules, "/etc/ld.so.cache", READ);
    allow(rules, "/dev/null", READ | WRITE);
    allow_program(rules, program);
    allow(rules, folder, WORK | truncate);
    if (!drop_privileges() ||
        syscall(SYS_landlock_restrict_self, rules, 0) != 0) {
        failure = errno;
    }
    (void)close(rules);
    return failure;
}

/* ---- System calls ---- */

#if defined(__x86_64__) && !defined(__ILP32__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__i386__)
#define ARCHITECTURE AUDIT_ARCH_I386
#elif defined(__AARCH64EL__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#elif defined(__ARMEL__)
#define ARCHITECTURE AUDIT_ARCH_ARM
#elif defined(__powerpc64__) && defined(__LITTLE_ENDIAN__)
#define ARCHITECTURE AUDIT_ARCH_PPC64LE
#elif defined(__riscv) && defined(__LP64__)
#define ARCHITECTURE AUDIT_ARCH_RISCV64
#elif defined(__s390x__)
#define ARCHITECTURE AUDIT_ARCH_S390X
#else
#define ARCHITECTURE 0u
#endif

/* The calls of the x32 ABI have the same architecture, and this bit. */
#define X32_BIT 0x40000000u
/* Newer than some headers, and the same on all these architectures. */
#define CALL_FCHMODAT2 452
/* The lower half of an argument. */
#define ARGUMENT(index)                                                        \
    (offsetof(struct seccomp_data, args) + (index) * sizeof(uint64_t) +        \
     (__BYTE_ORDER__ == __ORDER_BIG_ENDIAN__ ? 4 : 0))

#define FETCH(offset) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offset)
#define ALLOW BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
#define REFUSE BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM)
#define SKIP_IF(value, count) BPF_JUMP(BPF_JMP | BPF_JEQ, value, count, 0)
#define SKIP_UNLESS(value, count) BPF_JUMP(BPF_JMP | BPF_JEQ, value, 0, count)
#define FORBID(call) SKIP_UNLESS(call, 1), REFUSE
/* The process id 0 stands for the caller or its group. */
#define ONLY_ITSELF(call)                                                      \
    SKIP_UNLESS(call, 4), FETCH(ARGUMENT(0)), SKIP_IF(0, 1), REFUSE, ALLOW
/* In the node's process group, a signal to its own group would hit the node. */
#define ONLY_A_NEW_GROUP                                                       \
    SKIP_UNLESS(SYS_setpgid, 6), FETCH(ARGUMENT(0)), SKIP_UNLESS(0, 2),        \
        FETCH(ARGUMENT(1)), SKIP_IF(0, 1), REFUSE, ALLOW
#define FORBID_COMMANDS(call, one, other)                                      \
    SKIP_UNLESS(call, 5), FETCH(ARGUMENT(1)), SKIP_IF(one, 1),                 \
        SKIP_UNLESS(other, 1), REFUSE, ALLOW

/* Compilers differ too much for a list of what is allowed. */
int wasm_sandbox_calls(void)
{
    struct sock_filter filter[] = {
        FETCH(offsetof(struct seccomp_data, arch)), SKIP_IF(ARCHITECTURE, 1),
        REFUSE, FETCH(offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JSET, X32_BIT, 0, 1), REFUSE,
        /* The network */
        FORBID(SYS_socket), FORBID(SYS_socketpair), FORBID(SYS_io_uring_setup),
#ifdef SYS_socketcall
        FORBID(SYS_socketcall),
#endif
        /* Other processes and their secrets */
        FORBID(SYS_ptrace), FORBID(SYS_process_vm_readv),
        FORBID(SYS_process_vm_writev), FORBID(SYS_pidfd_open),
        FORBID(SYS_pidfd_send_signal), FORBID(SYS_tkill), FORBID(SYS_tgkill),
        FORBID(SYS_rt_sigqueueinfo), FORBID(SYS_rt_tgsigqueueinfo),
        FORBID(SYS_setsid), FORBID(SYS_keyctl), FORBID(SYS_add_key),
        FORBID(SYS_request_key), ONLY_ITSELF(SYS_kill),
        ONLY_ITSELF(SYS_prlimit64), ONLY_A_NEW_GROUP,
        /* The kernel sends signals to the owner of a descriptor. */
        FORBID_COMMANDS(SYS_fcntl, F_SETOWN, F_SETOWN_EX),
#ifdef SYS_fcntl64
        FORBID_COMMANDS(SYS_fcntl64, F_SETOWN, F_SETOWN_EX),
#endif
        FORBID_COMMANDS(SYS_ioctl, FIOSETOWN, SIOCSPGRP),
        /* Changes of files that Landlock does not cover */
        FORBID(SYS_truncate), FORBID(SYS_fchmodat), FORBID(CALL_FCHMODAT2),
#ifdef SYS_truncate64
        FORBID(SYS_truncate64),
#endif
#ifdef SYS_chmod
        FORBID(SYS_chmod),
#endif
        ALLOW};
    const struct sock_fprog program = {COUNT(filter), filter};

    if (ARCHITECTURE == 0) {
        return ENOSYS;
    }
    return drop_privileges() && prctl(PR_SET_SECCOMP, (long)SECCOMP_MODE_FILTER,
                                      &program) == 0
               ? 0
               : errno;
}
