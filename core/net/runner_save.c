/* SPDX-License-Identifier: Apache-2.0
 *
 * runner_save.c - keep bytes for a person to look at: a new file, never an
 * existing one, readable by the owner only.
 */
#include "base/file.h"
#include "base/log.h"
#include "net/runner_int.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define TRIES_MAX 100u /* files of one name that are kept */
#define PATH_BYTES 4500u

static int name_ok(const char *name)
{
    return name[0] != '\0' && name[0] != '.' && strlen(name) < 128 &&
           strchr(name, '/') == NULL;
}

/* A file that did not exist before: name, name.1, name.2 ... Returns 0 or an
 * errno value. */
static int create(const char *dir, const char *name, struct vt_view bytes,
                  char path[PATH_BYTES])
{
    int error = EEXIST;

    for (unsigned i = 0; i < TRIES_MAX && error == EEXIST; i++) {
        if (i == 0) {
            (void)snprintf(path, PATH_BYTES, "%s/%s", dir, name);
        } else {
            (void)snprintf(path, PATH_BYTES, "%s/%s.%u", dir, name, i);
        }
        error = vt_file_create(path, bytes, 0600);
    }
    return error;
}

void vt_runner_save(const struct vt_runner *runner, const char *name,
                    struct vt_view bytes, char where[256])
{
    char path[PATH_BYTES];
    int error;
    int dir;

    where[0] = '\0';
    if (runner->save_dir[0] == '\0' || !name_ok(name)) {
        return;
    }
    error = create(runner->save_dir, name, bytes, path);
    dir = open(runner->save_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (dir >= 0) {
        if (error == 0 && fsync(dir) != 0) {
            error = errno;
            (void)unlink(path);
        }
        (void)close(dir);
    }
    if (error == 0) {
        (void)snprintf(where, 256, "%s", path);
    } else {
        vt_log("net", VT_LOG_ERROR, "%s: cannot keep what chain %s saved: %s",
               path, runner->name, strerror(error));
    }
}
