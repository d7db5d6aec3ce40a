/* SPDX-License-Identifier: Apache-2.0
 *
 * preview.c - see preview.h.
 */
#include "modules/applications/cli/preview.h"

#include <string.h>

#define REQUEST_MAX (1u << 20)

static void serve_file(const struct vt_preview *p,
                       const struct vt_web_request *request)
{
    const int is_folder = request->path[strlen(request->path) - 1] == '/';
    const struct vt_bundle_file *file;
    char path[2 * VT_BUNDLE_PATH_MAX];

    (void)snprintf(path, sizeof path, "web%s%s", request->path,
                   is_folder ? "index.html" : "");
    file = vt_bundle_find(&p->bundle, path);
    if (file == NULL) {
        vt_web_refuse(request->exchange, VT_WEB_NOT_FOUND, "not_found",
                      "the application has no such file");
    } else {
        vt_web_reply(request->exchange, VT_WEB_OK,
                     vt_web_media_type(file->path), file->bytes);
    }
}

static void serve(void *ctx, const struct vt_web_request *request)
{
    const struct vt_preview *p = ctx;

    if (strcmp(request->method, "POST") == 0 &&
        strcmp(request->path, "/rpc") == 0) {
        vt_web_forward_call(request, p->cli);
    } else {
        serve_file(p, request);
    }
}

int vt_preview_init(struct vt_preview *preview, struct vt_cli *cli,
                    uint16_t port)
{
    *preview = (struct vt_preview){
        .cli = cli,
        .server = {.handle = serve, .ctx = preview, .body_max = REQUEST_MAX}};
    return vt_web_server_open(&preview->server, cli, port);
}

void vt_preview_fini(struct vt_preview *preview)
{
    vt_web_server_fini(&preview->server);
    vt_bundle_fini(&preview->bundle);
}
