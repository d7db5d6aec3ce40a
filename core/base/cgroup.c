/* SPDX-License-Identifier: Apache-2.0
 *
 * cgroup.c - see cgroup.h. /proc/self/cgroup names the process's group in each
 * hierarchy, and /proc/self/mountinfo says where that hierarchy is mounted.
 */
#include "base/cgroup.h"

#include "base/file.h"

#include <limits.h>
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LINE_BYTES 8192
/* Version 1 writes "no limit" as a number near 2^63. */
#define UNLIMITED (UINT64_C(1) << 62)

struct mount {
    const char *group; /* the part of the hierarchy that it shows */
    const char *folder;
    const char *controllers; /* separated by commas; NULL in version 2 */
};

static FILE *open_proc(const char *root, const char *name)
{
    char path[PATH_MAX];

    (void)snprintf(path, sizeof path, "%s/proc/self/%s", root, name);
    return fopen(path, "re");
}

/* Returns 0 for a missing file, "max" and -1. */
static uint64_t number_in(const char *folder, const char *name, int column)
{
    char path[PATH_MAX + 32];
    char text[64] = "";
    const char *at;
    uint64_t value;

    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    (void)vt_file_head(path, text, sizeof text);
    at = column == 0 ? text : strchr(text, ' ');
    value = at == NULL ? 0 : strtoull(at, NULL, 10);
    return value < UNLIMITED ? value : 0;
}

static void lower(uint64_t *limit, uint64_t value)
{
    if (value != 0 && (*limit == 0 || value < *limit)) {
        *limit = value;
    }
}

static void lower_cores(uint64_t *cores, uint64_t quota, uint64_t period)
{
    lower(cores, period == 0 ? 0 : (quota + period - 1) / period);
}

static void read_group(const char *folder, struct vt_cgroup_limits *limits)
{
    lower_cores(&limits->cores, number_in(folder, "cpu.max", 0),
                number_in(folder, "cpu.max", 1));
    lower_cores(&limits->cores, number_in(folder, "cpu.cfs_quota_us", 0),
                number_in(folder, "cpu.cfs_period_us", 0));
    lower(&limits->memory_bytes, number_in(folder, "memory.max", 0));
    lower(&limits->memory_bytes, number_in(folder, "memory.high", 0));
    lower(&limits->memory_bytes, number_in(folder, "memory.limit_in_bytes", 0));
}

/* A container often sees only its own group, at the top of the mount. */
static void read_ancestors(const char *root, const struct mount *mount,
                           const char *group, struct vt_cgroup_limits *limits)
{
    const size_t shown = mount->group[1] == '\0' ? 0 : strlen(mount->group);
    const size_t top = strlen(root) + strlen(mount->folder);
    char folder[PATH_MAX];

    if (strncmp(group, mount->group, shown) != 0 ||
        (group[shown] != '/' && group[shown] != '\0') ||
        snprintf(folder, sizeof folder, "%s%s%s", root, mount->folder,
                 group + shown) >= (int)sizeof folder) {
        return;
    }
    for (char *end = strchr(folder, '\0'); end != NULL;
         end = strrchr(folder + top, '/')) {
        *end = '\0';
        read_group(folder, limits);
    }
}

/* A line is "ID PARENT DEVICE GROUP FOLDER ... - TYPE SOURCE OPTIONS". Returns
 * 1 if it is the mount of a hierarchy. */
static int parse_mount(char *line, struct mount *out)
{
    char *tail = strstr(line, " - ");

    if (tail == NULL) {
        return 0;
    }
    *tail = '\0';
    tail += strlen(" - ");
    tail[strcspn(tail, "\n")] = '\0';
    for (int skipped = 0; skipped < 3; skipped++) {
        (void)strsep(&line, " ");
    }
    out->group = strsep(&line, " ");
    out->folder = strsep(&line, " ");
    out->controllers = NULL;
    if (out->folder == NULL || out->group[0] != '/') {
        return 0;
    }
    if (strncmp(tail, "cgroup ", strlen("cgroup ")) == 0) {
        out->controllers = strrchr(tail, ' ') + 1;
        return 1;
    }
    return strncmp(tail, "cgroup2 ", strlen("cgroup2 ")) == 0;
}

static int shows(const struct mount *mount, const char *controllers)
{
    char has[256];
    char wanted[256];

    if (mount->controllers == NULL) {
        return controllers[0] == '\0';
    }
    (void)snprintf(has, sizeof has, ",%.250s,", mount->controllers);
    (void)snprintf(wanted, sizeof wanted, ",%.250s,", controllers);
    return strstr(has, wanted) != NULL;
}

/* A line is "ID:CONTROLLERS:GROUP". */
static void read_mount(const char *root, const struct mount *mount,
                       struct vt_cgroup_limits *limits)
{
    FILE *groups = open_proc(root, "cgroup");
    char line[LINE_BYTES];

    if (groups == NULL) {
        return;
    }
    while (fgets(line, sizeof line, groups) != NULL) {
        char *rest = line;
        const char *controllers;

        line[strcspn(line, "\n")] = '\0';
        (void)strsep(&rest, ":");
        controllers = strsep(&rest, ":");
        if (rest != NULL && shows(mount, controllers)) {
            read_ancestors(root, mount, rest, limits);
        }
    }
    (void)fclose(groups);
}

struct vt_cgroup_limits vt_cgroup_read(const char *root)
{
    struct vt_cgroup_limits limits = {0, 0};
    FILE *mounts = open_proc(root, "mountinfo");
    char line[LINE_BYTES];
    struct mount mount;

    if (mounts == NULL) {
        return limits;
    }
    while (fgets(line, sizeof line, mounts) != NULL) {
        if (parse_mount(line, &mount)) {
            read_mount(root, &mount, &limits);
        }
    }
    (void)fclose(mounts);
    return limits;
}

static void read_own(struct vt_cgroup_limits *own)
{
    const long online = sysconf(_SC_NPROCESSORS_ONLN);
    cpu_set_t mask;

    *own = vt_cgroup_read("");
    lower(&own->cores, online > 0 ? (uint64_t)online : 1);
    if (sched_getaffinity(0, sizeof mask, &mask) == 0) {
        lower(&own->cores, (uint64_t)CPU_COUNT(&mask));
    }
}

static struct vt_cgroup_limits own_limits(void)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct vt_cgroup_limits own;
    struct vt_cgroup_limits copy;

    (void)pthread_mutex_lock(&lock);
    if (own.cores == 0) {
        read_own(&own);
    }
    copy = own;
    (void)pthread_mutex_unlock(&lock);
    return copy;
}

uint32_t vt_usable_cores(void)
{
    return (uint32_t)own_limits().cores;
}

uint64_t vt_memory_limit(void)
{
    return own_limits().memory_bytes;
}
