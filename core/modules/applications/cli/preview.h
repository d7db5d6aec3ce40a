/* SPDX-License-Identifier: Apache-2.0
 *
 * preview.h - the web server of `app dev`. It listens on 127.0.0.1, serves the
 * folder `web` of a bundle, and passes POST /rpc on to the command's node.
 * Thread: main.
 */
#ifndef VT_MODULES_APPLICATIONS_CLI_PREVIEW_H
#define VT_MODULES_APPLICATIONS_CLI_PREVIEW_H

#include "cli/web_server.h"
#include "modules/applications/cli/bundle.h"

struct vt_preview {
    struct vt_cli *cli;      /* borrowed */
    struct vt_bundle bundle; /* the caller may replace it between turns */
    struct vt_web_server server;
};

/* Takes the first free port from `port` on. Returns 0 or an exit code; call
 * vt_preview_fini in any case. A zeroed preview is fine for that too. */
int vt_preview_init(struct vt_preview *preview, struct vt_cli *cli,
                    uint16_t port);
void vt_preview_fini(struct vt_preview *preview);

#endif
