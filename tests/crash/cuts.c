/* SPDX-License-Identifier: Apache-2.0
 *
 * cuts.c - what power cuts during a command could leave of a folder.
 *
 *   cuts ROOT OUT SEED COMMAND...
 *
 * It runs the command with the shim, and then writes copies of ROOT, which must
 * be absolute and free of links, into the empty folder OUT. OUT/1, OUT/2 and so
 * on are cuts of a random kind before each sync. OUT/end has only what was
 * durable when the command ended. Names arrive in order, as LevelDB needs.
 */
#include "base/alloc.h"
#include "crash/disk.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define SHIM_FILE "/.libs/shim.so"

static void must(int is_good, const char *what)
{
    if (!is_good) {
        (void)fprintf(stderr, "cuts: %s\n", what);
        exit(1);
    }
}

static FILE *trace_command(const char *self, const char *root, char **command)
{
    const char *slash = strrchr(self, '/');
    FILE *trace = tmpfile();
    char shim[PATH_MAX];
    int status = 1;
    pid_t pid;

    must(slash != NULL && trace != NULL, "no shim, or no file for the trace");
    (void)snprintf(shim, sizeof shim, "%.*s" SHIM_FILE, (int)(slash - self),
                   self);
    pid = fork();
    if (pid == 0) {
        if (dup2(fileno(trace), TRACE_FD) == TRACE_FD &&
            setenv("LD_PRELOAD", shim, 1) == 0 &&
            setenv(TRACE_ROOT_ENV, root, 1) == 0) {
            (void)execvp(command[0], command);
        }
        _exit(1);
    }
    must(pid > 0 && waitpid(pid, &status, 0) == pid && status == 0,
         "the command failed");
    must(fseek(trace, 0, SEEK_SET) == 0, "the trace cannot be read");
    return trace;
}

/* Returns an entry with its names and data, or NULL at the end. */
static struct trace_entry *read_entry(FILE *trace)
{
    struct trace_entry head;
    struct trace_entry *entry;
    size_t rest;

    if (fread(&head, sizeof head, 1, trace) != 1) {
        return NULL;
    }
    rest = (size_t)head.name_len + head.name2_len + head.data_len;
    entry = vt_alloc(sizeof head + rest);
    must(entry != NULL && fread(entry + 1, 1, rest, trace) == rest,
         "the trace is cut off");
    *entry = head;
    return entry;
}

static void write_cut(const struct disk *disk, enum cut_kind kind,
                      struct vt_rng *rng, const char *path)
{
    const struct cut_plan plan = {.kind = kind, .journal = 1};
    struct cut_report report;

    must(mkdir(path, 0700) == 0, path);
    disk_cut(disk, &plan, rng, path, &report);
}

int main(int argc, char **argv)
{
    struct trace_entry *entry;
    char path[PATH_MAX];
    unsigned count = 0;
    struct vt_rng rng;
    const char *wrong;
    struct disk *disk;
    FILE *trace;

    must(argc > 4, "usage: cuts ROOT OUT SEED COMMAND...");
    vt_rng_init(&rng, strtoull(argv[3], NULL, 10));
    disk = disk_load(argv[1]);
    trace = trace_command(argv[0], argv[1], argv + 4);
    while ((entry = read_entry(trace)) != NULL) {
        if (entry->kind == TRACE_SYNC) {
            (void)snprintf(path, sizeof path, "%s/%u", argv[2], ++count);
            write_cut(disk, (enum cut_kind)vt_rng_below(&rng, CUT_COUNT), &rng,
                      path);
        }
        wrong = disk_apply(disk, entry);
        must(wrong == NULL, wrong);
        vt_free(entry);
    }
    wrong = disk_compare(disk, argv[1]);
    must(wrong == NULL, wrong);
    (void)snprintf(path, sizeof path, "%s/end", argv[2]);
    write_cut(disk, CUT_NOTHING, &rng, path);
    disk_free(disk);
    return fclose(trace) != 0;
}
