/* SPDX-License-Identifier: Apache-2.0
 *
 * reach.c - see reach.h. By Landlock (Linux 5.13), whose calls have no
 * functions in the C library.
 */
#include "isolate/reach.h"

#include "base/status.h"
#include "plugin/libraries.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/landlock.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#define READ_FILE LANDLOCK_ACCESS_FS_READ_FILE
#define READ_ALL (READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR)

/* What is not there needs no rule. */
static void allow(int rules, const char *path)
{
    struct landlock_path_beneath_attr rule = {
        .allowed_access = READ_ALL,
        .parent_fd = open(path, O_PATH | O_CLOEXEC)};

    if (rule.parent_fd < 0) {
        return;
    }
    if (syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &rule,
                0) != 0) {
        rule.allowed_access = READ_FILE; /* it is no folder */
        (void)syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH,
                      &rule, 0);
    }
    (void)close(rule.parent_fd);
}

/* Where an operator says that libraries are. */
static void allow_listed(int rules)
{
    const char *at = getenv("LD_LIBRARY_PATH");

    while (at != NULL && *at != '\0') {
        const size_t len = strcspn(at, ":");
        char dir[PATH_MAX];

        (void)snprintf(dir, sizeof dir, "%.*s", (int)len, at);
        if (len < sizeof dir && dir[0] == '/') {
            allow(rules, dir);
        }
        at += len + (at[len] == ':');
    }
}

int vt_reach_begin(void)
{
    static const char *const folders[] = {
        "/lib",
        "/lib32",
        "/lib64",
        "/usr/lib",
        "/usr/lib32",
        "/usr/lib64",
        "/usr/local/lib",
        "/usr/local/lib64",
        VT_PLUGINDIR "/../..", /* where this program's libraries may be, too */
        "/nix/store",
        "/gnu/store",
        "/etc/ld.so.cache",
        "/etc/ld.so.preload",
        "/etc/ssl/openssl.cnf",
        "/etc/pki/tls/openssl.cnf",
        "/proc/self",
        "/sys/devices/system/cpu"};
    const struct landlock_ruleset_attr attr = {.handled_access_fs = READ_ALL};
    const int rules =
        (int)syscall(SYS_landlock_create_ruleset, &attr, sizeof attr, 0);

    for (size_t i = 0; rules >= 0 && i < sizeof folders / sizeof folders[0];
         i++) {
        allow(rules, folders[i]);
    }
    if (rules >= 0) {
        allow_listed(rules);
    }
    return rules;
}

/* They may lie outside the plugin's folder. Loading reports what is wrong. */
static void allow_libraries(int rules, const char *file, const char *dir)
{
    struct vt_libraries libraries = {};
    struct vt_err ignored = VT_ERR_INIT;
    const bool is_read = vt_libraries_of(file, &libraries, &ignored) == VT_OK;

    for (size_t i = 0; is_read && i < libraries.count; i++) {
        char path[PATH_MAX + VT_LIBRARY_NAME_SIZE];

        (void)snprintf(path, sizeof path, "%s/%s", dir, libraries.at[i].name);
        allow(rules, path);
    }
    vt_libraries_fini(&libraries);
}

void vt_reach_add(int rules, const char *file)
{
    const char *slash = strrchr(file, '/');
    char dir[PATH_MAX];

    if (rules >= 0 && slash != NULL && slash != file) {
        (void)snprintf(dir, sizeof dir, "%.*s", (int)(slash - file), file);
        allow(rules, dir);
        allow_libraries(rules, file, dir);
    }
}

vt_status vt_reach_end(int rules, struct vt_err *err)
{
    int failed;

    if (rules < 0) {
        return VT_OK;
    }
    failed = syscall(SYS_landlock_restrict_self, rules, 0) != 0;
    (void)close(rules);
    return failed ? vt_err_set(err, VT_E_UNSUPPORTED, "it reads all files: %s",
                               strerror(errno))
                  : VT_OK;
}
