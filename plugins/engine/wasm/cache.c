/* SPDX-License-Identifier: Apache-2.0
 *
 * cache.c - a compiled module is named by the SHA-256 of its generated source.
 * The source contains the gas schedule, the layout of the engine's state and
 * the compiler's flags, so a change to any of them changes the name.
 */
#include "cache.h"

#include "emit.h"
#include "toolchain.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define NAME_BYTES (64 + sizeof ".so")
#define BUILD_PREFIX "build-"
/* A build folder of this age was left behind by a process that died. */
#define ABANDONED_SECONDS (24 * 60 * 60)

struct job {
    const struct wasm_compiler_options *options;
    const atomic_bool *cancelled;
    struct wasm_error *error;
    char *source;
    size_t source_size;
    char name[NAME_BYTES];
    char path[PATH_MAX];
};

static bool fail(struct wasm_error *error, const char *action, const char *path)
{
    (void)snprintf(error->text, sizeof error->text, "cannot %s %.160s: %s",
                   action, path, strerror(errno));
    return false;
}

char *wasm_cache_open(const char *directory, struct wasm_error *error)
{
    struct stat status;
    char *path;

    if ((mkdir(directory, 0700) != 0 && errno != EEXIST) ||
        stat(directory, &status) != 0) {
        fail(error, "create", directory);
        return NULL;
    }
    if (!S_ISDIR(status.st_mode) || status.st_uid != geteuid() ||
        (status.st_mode & (S_IWGRP | S_IWOTH)) != 0) {
        (void)snprintf(error->text, sizeof error->text,
                       "%.140s will hold executable code, so it must be a "
                       "directory that only this user can write to",
                       directory);
        return NULL;
    }
    path = realpath(directory, NULL);
    /* With this much room, no path that is built below can be cut short. */
    if (path != NULL && strlen(path) > PATH_MAX - 2 * (NAME_MAX + 1)) {
        free(path);
        path = NULL;
        errno = ENAMETOOLONG;
    }
    if (path == NULL) {
        fail(error, "use", directory);
    }
    return path;
}

static const char *join(char path[static PATH_MAX], const char *folder,
                        const char *name)
{
    (void)snprintf(path, PATH_MAX, "%s/%s", folder, name);
    return path;
}

static bool generate(struct job *job, const struct wasm_module *module)
{
    FILE *out = open_memstream(&job->source, &job->source_size);
    uint8_t digest[32];
    bool written;

    if (out == NULL) {
        return fail(job->error, "generate", WASM_SOURCE_FILE);
    }
    written = fprintf(out, "/* %s */\n", wasm_toolchain_flags) > 0 &&
              wasm_emit(module, out);
    if (fclose(out) != 0 || !written) {
        return fail(job->error, "generate", WASM_SOURCE_FILE);
    }
    job->options->sha256(job->source, job->source_size, digest);
    for (size_t i = 0; i < sizeof digest; i++) {
        (void)snprintf(job->name + 2 * i, 3, "%02x", digest[i]);
    }
    memcpy(job->name + 2 * sizeof digest, ".so", sizeof ".so");
    join(job->path, job->options->directory, job->name);
    return true;
}

static void remove_folder(const char *folder)
{
    DIR *listing = opendir(folder);

    if (listing != NULL) {
        for (const struct dirent *e; (e = readdir(listing)) != NULL;) {
            (void)unlinkat(dirfd(listing), e->d_name, 0);
        }
        (void)closedir(listing);
    }
    (void)rmdir(folder);
}

static bool write_source(struct job *job, const char *path)
{
    FILE *out = fopen(path, "we");
    size_t written;

    if (out == NULL) {
        return fail(job->error, "write", path);
    }
    written = fwrite(job->source, 1, job->source_size, out);
    return (fclose(out) == 0 && written == job->source_size) ||
           fail(job->error, "write", path);
}

/* A crash must not leave half a library under the final name. */
static bool publish(struct job *job, const char *object)
{
    int fd = open(object, O_RDONLY | O_CLOEXEC);
    bool done = fd >= 0 && fchmod(fd, 0700) == 0 && fsync(fd) == 0 &&
                rename(object, job->path) == 0;

    if (!done) {
        fail(job->error, "store", job->path);
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    return done;
}

static bool build(struct job *job)
{
    char folder[PATH_MAX];
    char path[PATH_MAX];
    bool done;

    join(folder, job->options->directory, BUILD_PREFIX "XXXXXX");
    if (mkdtemp(folder) == NULL) {
        return fail(job->error, "create", folder);
    }
    done =
        write_source(job, join(path, folder, WASM_SOURCE_FILE)) &&
        wasm_toolchain_run(job->options, folder, job->cancelled, job->error) &&
        publish(job, join(path, folder, WASM_OBJECT_FILE));
    remove_folder(folder);
    return done;
}

static bool is_object_name(const char *name)
{
    return strspn(name, "0123456789abcdef") == 64 &&
           strcmp(name + 64, ".so") == 0;
}

/* Adds up the libraries and finds the oldest one other than the job's. It also
 * clears away abandoned build folders. */
static uint64_t survey(const struct job *job, char oldest[static PATH_MAX])
{
    const char *directory = job->options->directory;
    DIR *listing = opendir(directory);
    time_t oldest_time = 0;
    uint64_t total = 0;

    oldest[0] = '\0';
    if (listing == NULL) {
        return 0;
    }
    for (const struct dirent *e; (e = readdir(listing)) != NULL;) {
        char path[PATH_MAX];
        struct stat status;

        if (lstat(join(path, directory, e->d_name), &status) != 0) {
            continue;
        }
        if (is_object_name(e->d_name)) {
            total += (uint64_t)status.st_size;
            if (strcmp(e->d_name, job->name) != 0 &&
                (oldest[0] == '\0' || status.st_mtime < oldest_time)) {
                oldest_time = status.st_mtime;
                join(oldest, directory, e->d_name);
            }
        } else if (S_ISDIR(status.st_mode) &&
                   strncmp(e->d_name, BUILD_PREFIX, strlen(BUILD_PREFIX)) ==
                       0 &&
                   time(NULL) - status.st_mtime > ABANDONED_SECONDS) {
            remove_folder(path);
        }
    }
    (void)closedir(listing);
    return total;
}

static void evict(const struct job *job)
{
    char oldest[PATH_MAX];

    while (survey(job, oldest) > job->options->cache_bytes &&
           !atomic_load(job->cancelled) && unlink(oldest) == 0) {
    }
}

static bool attach(struct job *job, struct wasm_module *module)
{
    const struct wasm_compiler_options *options = job->options;
    void *library = options->open(options->context, job->path);
    void *symbol = library ? options->symbol(library, WASM_ENTRY_SYMBOL) : NULL;
    struct wasm_native *native = symbol ? malloc(sizeof *native) : NULL;

    if (native == NULL) {
        if (library != NULL) {
            (void)options->close(library);
        }
        (void)snprintf(job->error->text, sizeof job->error->text,
                       "cannot load %.180s: is its file system mounted noexec?",
                       job->path);
        return false;
    }
    *native = (struct wasm_native){.library = library, .close = options->close};
    /* ISO C has no cast from an object pointer to a function pointer. */
    memcpy(&native->entry, &symbol, sizeof native->entry);
    atomic_store(&module->native, native);
    /* The time of modification serves as the time of last use. */
    (void)utimensat(AT_FDCWD, job->path, NULL, 0);
    return true;
}

/* Waits for its turn in the folder, so that chains which share it do not
 * compile the same module side by side. Closing the result ends the turn. Where
 * locks do not work, it returns at once. */
static int take_turn(const struct job *job)
{
    int fd = open(job->options->directory, O_RDONLY | O_CLOEXEC);

    while (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0 &&
           errno == EWOULDBLOCK && !atomic_load(job->cancelled)) {
        (void)usleep(50000);
    }
    return fd;
}

bool wasm_cache_load(const struct wasm_compiler_options *options,
                     struct wasm_module *module, const atomic_bool *cancelled,
                     struct wasm_error *error)
{
    struct job job = {
        .options = options, .cancelled = cancelled, .error = error};
    bool done = generate(&job, module);

    /* A cached file that does not load is replaced. */
    if (done && !attach(&job, module)) {
        int turn = take_turn(&job);

        done = attach(&job, module) || (build(&job) && attach(&job, module));
        evict(&job);
        if (turn >= 0) {
            (void)close(turn);
        }
    }
    free(job.source);
    return done;
}
