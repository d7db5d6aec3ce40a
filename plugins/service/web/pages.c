/* SPDX-License-Identifier: Apache-2.0
 *
 * pages.c - see pages.h.
 */
#include "pages.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATH_BYTES_MAX 512u
#define FILE_BYTES_MAX (16 << 20)

/* An application may run any code of its bundle, but it has no origin and no
 * network. The header holds also if someone opens the document directly. */
#define SANDBOX_PATH "/apps/sandbox.html"
/* The same holds for the Solidity compiler that a reader chooses. */
#define COMPILER_PATH "/explorer/compiler.html"
static const char sandbox_policy[] =
    "sandbox allow-scripts allow-forms; default-src 'none'; "
    "script-src 'self' 'unsafe-inline' 'wasm-unsafe-eval' blob: data:; "
    "style-src 'unsafe-inline' blob: data:; img-src blob: data:; "
    "font-src blob: data:; media-src blob: data:; connect-src blob: data:; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'self'";

static const char *media_type(const char *name)
{
    static const char *const types[][2] = {
        {".html", "text/html; charset=utf-8"},
        {".js", "text/javascript; charset=utf-8"},
        {".css", "text/css; charset=utf-8"},
        {".txt", "text/plain; charset=utf-8"},
        {".json", WEB_JSON},
        {".svg", "image/svg+xml"},
        {".png", "image/png"}};
    const char *ending = strrchr(name, '.');

    for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
        if (strcmp(ending, types[i][0]) == 0) {
            return types[i][1];
        }
    }
    return "application/octet-stream";
}

/* The path is never decoded, so it has no other spelling of a dot or a slash.
 */
static int is_safe(const char *path)
{
    const size_t len = strspn(path, "abcdefghijklmnopqrstuvwxyz0123456789"
                                    "ABCDEFGHIJKLMNOPQRSTUVWXYZ/._-");

    return path[len] == '\0' && len <= PATH_BYTES_MAX &&
           strstr(path, "/.") == NULL;
}

static int accepts_gzip(struct vt_http_call *request)
{
    char value[WEB_HEADER_SIZE];
    const char *list = web_header(request, "Accept-Encoding", value);
    const char *rest = list == NULL ? NULL : strstr(list, "gzip");

    if (rest == NULL) {
        return 0;
    }
    rest += strlen("gzip");
    rest += strspn(rest, "; ");
    return strncmp(rest, "q=", 2) != 0 || strtod(rest + 2, NULL) > 0;
}

/* Returns a descriptor, or -1. */
static int open_file(const char *folder, const char *name, const char *suffix,
                     struct stat *about)
{
    char path[PATH_MAX];
    const int len = snprintf(path, sizeof path, "%s%s%s", folder, name, suffix);
    const int fd =
        len < PATH_MAX ? open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;

    if (fd >= 0 && (fstat(fd, about) != 0 || !S_ISREG(about->st_mode) ||
                    about->st_size > FILE_BYTES_MAX)) {
        (void)close(fd);
        return -1;
    }
    return fd;
}

/* Browsers ask each time, so an upgrade shows at once. Packages fix a file's
 * modification time, which is why the tag uses the time of its inode. */
static int is_cached(struct vt_http_call *request, const struct stat *about)
{
    char value[WEB_HEADER_SIZE];
    const char *known = web_header(request, "If-None-Match", value);
    char tag[64];

    (void)snprintf(tag, sizeof tag, "\"%llx-%llx-%lx\"",
                   (unsigned long long)about->st_size,
                   (unsigned long long)about->st_ctim.tv_sec,
                   (unsigned long)about->st_ctim.tv_nsec);
    web_add_header(request, "ETag", tag);
    web_add_header(request, "Cache-Control", "no-cache");
    web_add_header(request, "Vary", "Accept-Encoding");
    return known != NULL && strstr(known, tag) != NULL;
}

static void send_file(struct vt_http_call *request, int fd, size_t size)
{
    const size_t wanted = vt_http_method(request) == VT_HTTP_HEAD ? 0 : size;
    uint8_t *bytes = malloc(wanted + 1);
    size_t len = 0;
    ssize_t got = 0;

    while (bytes != NULL && len < wanted &&
           (got = read(fd, bytes + len, wanted - len)) > 0) {
        len += (size_t)got;
    }
    vt_http_send(request, len == wanted ? WEB_OK : WEB_INTERNAL, NULL,
                 (struct vt_view){bytes, len == wanted ? size : 0}, bytes);
}

void web_pages_serve(struct vt_http_call *request, const char *folder,
                     const char *path)
{
    web_pages_serve_with(request, folder, path,
                         strcmp(path, SANDBOX_PATH) == 0 ||
                                 strcmp(path, COMPILER_PATH) == 0
                             ? sandbox_policy
                             : WEB_POLICY_PAGE);
}

void web_pages_serve_with(struct vt_http_call *request, const char *folder,
                          const char *path, const char *policy)
{
    char name[PATH_BYTES_MAX + sizeof "/index.html"];
    struct stat about;
    int fd = -1;

    if (!is_safe(path)) {
        web_refuse(request, WEB_NOT_FOUND, "there is no such file");
        return;
    }
    (void)snprintf(name, sizeof name, "%s%s", path,
                   path[strlen(path) - 1] == '/' ? "index.html" : "");
    if (strchr(name, '.') != NULL && accepts_gzip(request)) {
        fd = open_file(folder, name, ".gz", &about);
        web_add_header(request, "Content-Encoding", fd < 0 ? NULL : "gzip");
    }
    if (strchr(name, '.') != NULL && fd < 0) {
        fd = open_file(folder, name, "", &about);
    }
    if (fd < 0) {
        web_refuse(request, WEB_NOT_FOUND,
                   "there is no such file in the folder of the option pages");
        return;
    }
    web_describe(request, media_type(name), policy);
    if (is_cached(request, &about)) {
        vt_http_send(request, WEB_NOT_MODIFIED, NULL, (struct vt_view){0},
                     NULL);
    } else {
        send_file(request, fd, (size_t)about.st_size);
    }
    (void)close(fd);
}
