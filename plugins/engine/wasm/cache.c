/* SPDX-License-Identifier: Apache-2.0
 *
 * cache.c - a library is named by the SHA-256 of all that determines its
 * source: the module's bytes, the engine's own source and the compiler's flags.
 */
#include "cache.h"

#include "build.h"
#include "emit.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define HASH_DIGITS 64
#define BUILD_PREFIX "build-"
/* After this time, nobody is going to resume a build. */
#define ABANDONED_SECONDS (7 * 24 * 60 * 60)

char *wasm_cache_open(const char *directory, struct wasm_error *error)
{
    struct stat status;
    char *path;

    if ((mkdir(directory, 0700) != 0 && errno != EEXIST) ||
        stat(directory, &status) != 0) {
        wasm_file_error(error, "create", directory);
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
        wasm_file_error(error, "use", directory);
    }
    return path;
}

static const char *join(char path[static PATH_MAX], const char *folder,
                        const char *name)
{
    (void)snprintf(path, PATH_MAX, "%s/%s", folder, name);
    return path;
}

static void print_hex(char *text, const uint8_t *bytes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        (void)snprintf(text + 2 * i, 3, "%02x", bytes[i]);
    }
}

struct wasm_key wasm_cache_key(const struct wasm_compiler_options *options,
                               const struct wasm_module *module)
{
    struct wasm_key key;
    uint8_t digest[HASH_DIGITS / 2];
    char hash[HASH_DIGITS + 1];
    char recipe[1024];

    options->sha256(module->binary, module->binary_size, digest);
    print_hex(hash, digest, sizeof digest);
    print_hex(key.title, digest, sizeof key.title / 2);
    (void)snprintf(recipe, sizeof recipe, "%s %s %" PRIu32 " %s", hash,
                   wasm_engine_hash, options->unit_size, wasm_toolchain_flags);
    options->sha256(recipe, strlen(recipe), digest);
    print_hex(key.name, digest, sizeof digest);
    memcpy(key.name + HASH_DIGITS, ".so", sizeof ".so");
    return key;
}

static const char *build_folder(const struct wasm_compiler_options *options,
                                const struct wasm_key *key,
                                char path[static PATH_MAX])
{
    (void)snprintf(path, PATH_MAX, "%s/" BUILD_PREFIX "%.*s",
                   options->directory, HASH_DIGITS, key->name);
    return path;
}

bool wasm_cache_is_unfinished(const struct wasm_compiler_options *options,
                              const struct wasm_key *key)
{
    char folder[PATH_MAX];

    return options->directory != NULL &&
           access(build_folder(options, key, folder), F_OK) == 0;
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

/* The folder of an interrupted build stays, so that the next one resumes. */
static bool build(const struct wasm_compiler_options *options,
                  const struct wasm_key *key, const struct wasm_module *module,
                  const atomic_bool *cancelled, struct wasm_error *error)
{
    char folder[PATH_MAX];
    char library[PATH_MAX];
    const struct wasm_order order = {
        .options = options,
        .module = module,
        .title = key->title,
        .folder = build_folder(options, key, folder),
        .library = join(library, options->directory, key->name),
        .cancelled = cancelled};
    enum wasm_outcome outcome;

    if (mkdir(folder, 0700) != 0 && errno != EEXIST) {
        return wasm_file_error(error, "create", folder);
    }
    outcome = wasm_build(&order, error);
    if (outcome != WASM_INTERRUPTED) {
        remove_folder(folder);
    }
    return outcome == WASM_COMPILED;
}

static bool is_object_name(const char *name)
{
    return strspn(name, "0123456789abcdef") == HASH_DIGITS &&
           strcmp(name + HASH_DIGITS, ".so") == 0;
}

/* Adds up the libraries and finds the oldest one other than `kept`. It also
 * clears away abandoned build folders. */
static uint64_t survey(const char *directory, const char *kept,
                       char oldest[static PATH_MAX])
{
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
            if (strcmp(e->d_name, kept) != 0 &&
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

static void evict(const struct wasm_compiler_options *options, const char *kept,
                  const atomic_bool *cancelled)
{
    char oldest[PATH_MAX];

    while (survey(options->directory, kept, oldest) > options->cache_bytes &&
           !atomic_load(cancelled) && unlink(oldest) == 0) {
    }
}

static bool attach(const struct wasm_compiler_options *options,
                   const char *path, struct wasm_module *module)
{
    void *library = options->open(options->context, path);
    void *symbol = library ? options->symbol(library, WASM_ENTRY_SYMBOL) : NULL;
    struct wasm_native *native = symbol ? malloc(sizeof *native) : NULL;

    if (native == NULL) {
        if (library != NULL) {
            (void)options->close(library);
        }
        return false;
    }
    *native = (struct wasm_native){.library = library, .close = options->close};
    /* ISO C has no cast from an object pointer to a function pointer. */
    memcpy(&native->entry, &symbol, sizeof native->entry);
    atomic_store(&module->native, native);
    return true;
}

static bool attach_cached(const struct wasm_compiler_options *options,
                          const struct wasm_key *key,
                          struct wasm_module *module)
{
    char path[PATH_MAX];

    if (options->directory == NULL ||
        !attach(options, join(path, options->directory, key->name), module)) {
        return false;
    }
    /* The time of modification serves as the time of last use. */
    (void)utimensat(AT_FDCWD, path, NULL, 0);
    return true;
}

bool wasm_cache_find(const struct wasm_compiler_options *options,
                     const struct wasm_key *key, struct wasm_module *module)
{
    return attach(options, key->name, module) ||
           attach_cached(options, key, module);
}

/* Waits for its turn in the folder, so that chains which share it run one
 * compiler at a time. Closing the result ends the turn. Where locks do not
 * work, it returns at once. */
static int take_turn(const char *directory, const atomic_bool *cancelled)
{
    int fd = open(directory, O_RDONLY | O_CLOEXEC);

    while (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0 &&
           errno == EWOULDBLOCK && !atomic_load(cancelled)) {
        (void)usleep(50000);
    }
    return fd;
}

bool wasm_cache_fill(const struct wasm_compiler_options *options,
                     const struct wasm_key *key, struct wasm_module *module,
                     const atomic_bool *cancelled, struct wasm_error *error)
{
    const int turn = take_turn(options->directory, cancelled);
    /* A cached file that does not load is replaced. */
    bool done = attach_cached(options, key, module);

    if (!done && atomic_load(cancelled)) {
        (void)snprintf(error->text, sizeof error->text, "it was cancelled");
    } else if (!done && build(options, key, module, cancelled, error)) {
        done = attach_cached(options, key, module);
        (void)snprintf(error->text, sizeof error->text,
                       "cannot load a library from %.160s: is its file system "
                       "mounted noexec?",
                       options->directory);
    }
    evict(options, key->name, cancelled);
    if (turn >= 0) {
        (void)close(turn);
    }
    return done;
}

bool wasm_compile(const struct wasm_compiler_options *options,
                  const struct wasm_module *module,
                  char name[static WASM_LIBRARY_NAME_BYTES],
                  struct wasm_error *error)
{
    static const atomic_bool never;
    const struct wasm_key key = wasm_cache_key(options, module);
    struct wasm_compiler_options resolved = *options;
    char *directory = wasm_cache_open(options->directory, error);
    char path[PATH_MAX];
    bool done;
    int turn;

    if (directory == NULL) {
        return false;
    }
    memcpy(name, key.name, sizeof key.name);
    resolved.directory = directory;
    turn = take_turn(directory, &never);
    done = access(join(path, directory, name), F_OK) == 0 ||
           build(&resolved, &key, module, &never, error);
    if (turn >= 0) {
        (void)close(turn);
    }
    free(directory);
    return done;
}
