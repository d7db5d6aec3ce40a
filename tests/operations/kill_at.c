/* SPDX-License-Identifier: Apache-2.0
 *
 * kill_at.c - a preloaded library that kills its process just before the sync
 * or rename whose number is in KILL_AT. Syncs do not reach the disk, which a
 * kill does not need, so that a test can afford to try every point.
 */
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int step(void)
{
    static _Atomic long steps;
    const char *at = getenv("KILL_AT");

    return at != NULL && ++steps == strtol(at, NULL, 10) ? raise(SIGKILL) : 0;
}

int fsync(int fd)
{
    (void)fd;
    return step();
}

int fdatasync(int fildes)
{
    return fsync(fildes);
}

int renameat(int oldfd, const char *old, int newfd, const char *new)
{
    (void)step();
    return (int)syscall(SYS_renameat2, oldfd, old, newfd, new, 0);
}

int rename(const char *old, const char *new)
{
    return renameat(AT_FDCWD, old, AT_FDCWD, new);
}
