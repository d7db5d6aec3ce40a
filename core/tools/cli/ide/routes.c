/* SPDX-License-Identifier: Apache-2.0
 *
 * routes.c - answers the requests of the IDE's page; docs/ide.md lists them.
 * Only the page's own files need no secret. The secret is not a cookie, because
 * a browser would send that to every port of this machine.
 */
#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/ide/folder.h"
#include "cli/ide/ide.h"

#include <errno.h>

#define CALL_MAX (256u << 10)

static const char *after(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix)
                                                      : NULL;
}

static int is_route(const struct vt_web_request *request, const char *method,
                    const char *path)
{
    return strcmp(request->method, method) == 0 &&
           strcmp(request->path, path) == 0;
}

void vt_ide_refuse_path(struct vt_http_call *exchange, const char *path,
                        int error)
{
    static const struct {
        int error;
        enum vt_web_status status;
        const char *code, *text;
    } known[] = {
        {EINVAL, VT_WEB_BAD_REQUEST, "bad_path",
         "give a path inside the folder, without ., .., .git or control "
         "characters, of at most 16 parts and 1024 bytes"},
        {ELOOP, VT_WEB_FORBIDDEN, "link",
         "the IDE follows no symbolic link; open its target instead"},
        {ENOENT, VT_WEB_NOT_FOUND, "not_found", "there is no such file"},
        {EISDIR, VT_WEB_BAD_REQUEST, "not_a_file", "this is not a plain file"},
        {EEXIST, VT_WEB_CONFLICT, "exists",
         "this exists already; choose another name"},
        {ESTALE, VT_WEB_CONFLICT, "changed",
         "the file has changed on disk since it was read"},
        {EFBIG, VT_WEB_TOO_LARGE, "too_large",
         "the IDE opens files of at most 8 MiB"}};
    const size_t count = sizeof known / sizeof *known;
    char message[512];
    size_t i = 0;

    while (i < count && known[i].error != error) {
        i++;
    }
    (void)snprintf(message, sizeof message, "%.200s: %s", path,
                   i < count ? known[i].text : strerror(error));
    vt_web_refuse(exchange, i < count ? known[i].status : VT_WEB_FAILED,
                  i < count ? known[i].code : "failed", message);
}

static void reply_done(struct vt_http_call *exchange, const char *path,
                       int error)
{
    if (error != 0) {
        vt_ide_refuse_path(exchange, path, error);
    } else {
        vt_web_reply(exchange, VT_WEB_OK, "application/json",
                     vt_view_str("{}"));
    }
}

/* ---- files --------------------------------------------------------------- */

static void add_version(struct vt_http_call *exchange, struct vt_view content)
{
    char version[VT_IDE_VERSION_SIZE];

    vt_ide_version(content, version);
    vt_http_add_field(exchange, "File-Version", version);
}

static void send_file(struct vt_http_call *exchange, int root, const char *path,
                      const char *type)
{
    struct vt_buf content = VT_BUF_INIT(VT_IDE_FILE_MAX);
    const int error = vt_ide_read(root, path, &content);

    if (error != 0) {
        vt_ide_refuse_path(exchange, path, error);
    } else {
        add_version(exchange, vt_buf_view(&content));
        vt_web_reply(exchange, VT_WEB_OK, type, vt_buf_view(&content));
    }
    vt_buf_fini(&content);
}

/* A user's file is never a document of this origin, whatever its name. */
static void send_entry(struct vt_http_call *exchange, int root,
                       const char *path)
{
    struct vt_json *unused = NULL;
    struct vt_json_maker m;
    int error;

    if (path[0] != '\0') {
        send_file(exchange, root, path, "application/octet-stream");
        return;
    }
    vt_json_begin(&m);
    error = vt_ide_list(root, &m);
    if (error == 0) {
        vt_web_reply_json(exchange, VT_WEB_OK, &m);
        return;
    }
    (void)vt_json_end(&m, &unused);
    vt_json_free(unused);
    vt_ide_refuse_path(exchange, ".", error);
}

static void serve_user_file(const struct vt_ide *ide,
                            const struct vt_web_request *request,
                            const char *path)
{
    struct vt_http_call *exchange = request->exchange;

    if (strcmp(request->method, "PUT") == 0) {
        const struct vt_view seen = vt_http_field(exchange, "File-Version");
        char version[VT_IDE_VERSION_SIZE + 1]; /* A longer one never matches. */
        int error;

        (void)snprintf(version, sizeof version, "%.*s", (int)seen.len,
                       (const char *)seen.ptr);
        error = vt_ide_save(ide->folder, path, version, request->body);
        if (error == 0) {
            add_version(exchange, request->body);
        }
        reply_done(exchange, path, error);
    } else if (strcmp(request->method, "DELETE") == 0) {
        reply_done(exchange, path, vt_ide_remove(ide->folder, path));
    } else {
        send_entry(exchange, ide->folder, path);
    }
}

/* The editor creates its style sheet at run time, which takes the nonce. */
static void serve_page(const struct vt_ide *ide,
                       const struct vt_web_request *request)
{
    const char *path =
        request->path[1] == '\0' ? "index.html" : request->path + 1;
    /* A browser test keeps this equal to the policy in service/web. */
    static const char sandbox[] =
        "sandbox allow-scripts allow-forms; default-src 'none'; "
        "script-src 'self' 'unsafe-inline' 'wasm-unsafe-eval' blob: data:; "
        "style-src 'unsafe-inline' blob: data:; img-src blob: data:; "
        "font-src blob: data:; media-src blob: data:; connect-src blob: data:; "
        "base-uri 'none'; form-action 'none'; frame-ancestors 'self'";
    char policy[512];

    (void)snprintf(policy, sizeof policy,
                   "default-src 'none'; script-src 'self'; style-src 'self' "
                   "'nonce-%s'; img-src 'self' data:; connect-src 'self'; "
                   "frame-src 'self'; base-uri 'none'; form-action 'none'; "
                   "frame-ancestors 'none'",
                   ide->style_nonce);
    vt_http_add_field(request->exchange, "Content-Security-Policy",
                      strcmp(path, "sandbox.html") == 0 ? sandbox : policy);
    vt_http_add_field(request->exchange, "Referrer-Policy", "no-referrer");
    send_file(request->exchange, ide->pages, path, vt_web_media_type(path));
}

/* ---- calls --------------------------------------------------------------- */

static void serve_session(const struct vt_ide *ide,
                          struct vt_http_call *exchange)
{
    struct vt_json_maker m;
    char folder[PATH_MAX];

    vt_utf8_clean(vt_view_str(ide->path), folder, sizeof folder);
    vt_json_begin(&m);
    vt_json_put_text(&m, "folder", folder);
    vt_json_put_text(&m, "node", vt_cli_text(ide->cli, "node"));
    vt_json_put_text(&m, "style_nonce", ide->style_nonce);
    vt_web_reply_json(exchange, VT_WEB_OK, &m);
}

static void serve_call(struct vt_ide *ide, const struct vt_web_request *request)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_json *call = NULL;

    if (vt_json_parse(request->body, CALL_MAX, &call, &err) != VT_OK) {
        vt_web_refuse(request->exchange, VT_WEB_BAD_REQUEST, "bad_request",
                      err.text);
    } else if (strcmp(request->path, "/api/run") == 0) {
        vt_ide_start_job(ide, request->exchange, call);
    } else {
        const char *from = vt_json_text_or(call, "from", "");
        const char *to = vt_json_text_or(call, "to", "");
        const int error = vt_ide_move(ide->folder, from, to);

        reply_done(request->exchange, error == ENOENT ? from : to, error);
    }
    vt_json_free(call);
}

static int has_secret(const struct vt_ide *ide, struct vt_http_call *exchange)
{
    const struct vt_view given = vt_http_head(exchange)->token;

    return given.len == strlen(ide->secret) &&
           vt_equal_ct(given.ptr, ide->secret, given.len);
}

void vt_ide_route(void *ctx, const struct vt_web_request *request)
{
    struct vt_ide *ide = ctx;
    struct vt_http_call *exchange = request->exchange;
    const int is_get = strcmp(request->method, "GET") == 0;
    const char *user_file = after(request->path, "/api/files/");
    const char *sdk_file = after(request->path, "/api/sdk/");

    vt_http_add_field(exchange, "X-Content-Type-Options", "nosniff");
    if (is_get && after(request->path, "/api/") == NULL) {
        serve_page(ide, request);
    } else if (!has_secret(ide, exchange)) {
        vt_web_refuse(exchange, VT_WEB_UNAUTHORIZED, "no_secret",
                      "open the whole address that `vtchain ide` printed");
    } else if (user_file != NULL) {
        serve_user_file(ide, request, user_file);
    } else if (is_get && sdk_file != NULL && ide->sdks >= 0) {
        send_entry(exchange, ide->sdks, sdk_file);
    } else if (is_route(request, "GET", "/api/session")) {
        serve_session(ide, exchange);
    } else if (is_route(request, "POST", "/api/run") ||
               is_route(request, "POST", "/api/move")) {
        serve_call(ide, request);
    } else if (is_route(request, "POST", "/rpc")) {
        vt_web_forward_call(request, ide->cli);
    } else {
        vt_web_refuse(exchange, VT_WEB_NOT_FOUND, "not_found",
                      "there is no such route");
    }
}
