/* SPDX-License-Identifier: Apache-2.0
 *
 * running.h - reads a running node through its API. It opens a session on every
 * chain before it reads any, at heights that are a consistent cut.
 *
 *   open -> pin -> read* -> close
 *
 * Functions return VT_OK, or a failure that err or the command's error
 * explains. Thread: main.
 */
#ifndef VT_CLI_BACKUP_RUNNING_H
#define VT_CLI_BACKUP_RUNNING_H

#include "cli/backup/format.h"
#include "cli/cli.h"

struct vt_running_chain {
    struct vt_running *node;
    const char *name;
    struct vt_hash id;
    struct vt_json *session; /* the result of backup.begin; NULL if none */
    int is_subchain;
    int is_stale; /* it needs a new session */
};

struct vt_running {
    struct vt_cli *cli;
    struct vt_json *status; /* from which the names borrow */
    const char *name;
    int has_files; /* Release 0.2.0 has neither files nor heights to give. */
    struct vt_running_chain chains[VT_CHAINS_MAX];
    size_t count;
    uint64_t refreshed_ns;
};

/* Finds the chains that --chain selects, and begins a first session through
 * which the node's own files can be read. vt_running_close follows in every
 * case, and *out must stay in place. */
vt_status vt_running_open(struct vt_cli *cli, struct vt_running *out,
                          struct vt_err *err);
/* Begins the sessions. It waits up to --timeout for a chain that lacks a block
 * which another one relies on, and then returns VT_E_STATE, with all sessions
 * open. */
vt_status vt_running_pin(struct vt_running *node, struct vt_err *err);
/* Returns 1 if the node has taken a chain since vt_running_open. */
int vt_running_has_new_chain(const struct vt_running *node);
/* Two `read` functions of a diff, whose source is a struct vt_running_chain.
 * The second gives the node's own files. Both keep all sessions alive. */
vt_status vt_running_read(void *source, uint32_t space, struct vt_view after,
                          struct vt_view guess, struct vt_buf *page,
                          struct vt_err *err);
vt_status vt_running_read_node(void *source, uint32_t space,
                               struct vt_view after, struct vt_view guess,
                               struct vt_buf *page, struct vt_err *err);
/* The node would hold on to old records until the session expires. */
void vt_running_end(struct vt_running_chain *chain);
void vt_running_close(struct vt_running *node);

#endif
