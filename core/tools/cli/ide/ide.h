/* SPDX-License-Identifier: Apache-2.0
 *
 * ide.h - the parts of `vtchain ide`. cmd_ide.c opens the folders and chooses
 * the network, routes.c answers requests, and jobs.c runs commands.
 * Thread: main.
 */
#ifndef VT_CLI_IDE_IDE_H
#define VT_CLI_IDE_IDE_H

#include "cli/web_server.h"

#include <sys/types.h>

#define VT_IDE_JOBS_MAX 8u
#define VT_IDE_JOB_MS 600000u
#define VT_IDE_TOKEN_SIZE 65u
/* The preview's sandbox has no origin, and its script holds no secret. */
#define VT_IDE_SANDBOX_SCRIPT "/sandbox.js"

/* A running command, and the request that waits for its output. */
struct vt_ide_job {
    pid_t pid; /* 0 in a free slot */
    int output;
    uint64_t deadline_ns;
    struct vt_http_call *exchange;
};

struct vt_ide {
    struct vt_cli *cli; /* borrowed; its --node is always set */
    struct vt_web_server server;
    char path[PATH_MAX];     /* of the user's folder */
    char keys[PATH_MAX];     /* empty: those of the node's context */
    int folder, pages, sdks; /* open folders, or -1 */
    char secret[VT_IDE_TOKEN_SIZE];
    char style_nonce[VT_IDE_TOKEN_SIZE];
    struct vt_ide_job jobs[VT_IDE_JOBS_MAX];
};

/* The server's handler; ctx is the struct vt_ide. */
void vt_ide_route(void *ctx, const struct vt_web_request *request);
/* Replies with the meaning of an errno value from folder.h. */
void vt_ide_refuse_path(struct vt_http_call *exchange, const char *path,
                        int error);

/* Starts the command that the request describes, or refuses it. */
void vt_ide_start_job(struct vt_ide *ide, struct vt_http_call *exchange,
                      const struct vt_json *call);
/* Replies for the jobs that have ended, and stops those whose deadline is not
 * after now_ns, or all if the IDE is stopping. Returns how many still run. */
size_t vt_ide_finish_jobs(struct vt_ide *ide, uint64_t now_ns, int is_stopping);

#endif
