/* SPDX-License-Identifier: Apache-2.0
 *
 * admin_token.c - see admin_token.h.
 */
#include "api/admin_token.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/log.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_NAME "/admin.token"
#define PREFIX "vta_"
#define LOCALHOST "localhost:"
#define PLACE_BYTES 8U
#define SECRET_BYTES 32U
#define HEAD_LEN (sizeof PREFIX - 1 + 2 * (size_t)PLACE_BYTES + 1)
#define TOKEN_LEN (VT_ADMIN_TOKEN_SIZE - 1)

_Static_assert(HEAD_LEN + 2 * (size_t)SECRET_BYTES == TOKEN_LEN,
               "the size of the token");

/* The address counts, since any user can bind the same port on another one. */
static void write_head(const struct vt_endpoint *node, char out[HEAD_LEN + 1])
{
    const char *place =
        node->socket[0] != '\0' ? node->socket : strchr(node->url, '/');
    char hex[2 * PLACE_BYTES + 1];
    struct vt_hash hash;

    vt_hash_plain(place, strlen(place), &hash);
    vt_hex_encode(hash.b, PLACE_BYTES, hex);
    (void)snprintf(out, HEAD_LEN + 1, PREFIX "%s_", hex);
}

void vt_admin_token_write(struct vt_admin_token *token, const char *data_dir,
                          const char *endpoint)
{
    uint8_t secret[SECRET_BYTES];
    struct vt_endpoint node;
    int error = EIO;

    if (data_dir == NULL || vt_endpoint_parse(endpoint, &node, NULL) != VT_OK) {
        return;
    }
    if (strncmp(endpoint, LOCALHOST, strlen(LOCALHOST)) == 0) {
        /* That is the only address which listen.c binds for this name. */
        (void)snprintf(node.url, sizeof node.url, "http://127.0.0.1:%s",
                       endpoint + strlen(LOCALHOST));
    }
    (void)snprintf(token->path, sizeof token->path, "%.4000s" FILE_NAME,
                   data_dir);
    if (vt_random(secret, sizeof secret) == VT_OK) {
        write_head(&node, token->text);
        vt_hex_encode(secret, sizeof secret, token->text + HEAD_LEN);
        vt_wipe(secret, sizeof secret);
        (void)unlink(token->path);
        error = vt_file_create(token->path, vt_view_str(token->text), 0600);
    }
    if (error != 0) {
        vt_log("api", VT_LOG_WARN,
               "%s: %s; until the next start, administration needs a token "
               "from `vtchain access token`",
               token->path, strerror(error));
        vt_admin_token_remove(token);
    }
}

void vt_admin_token_remove(struct vt_admin_token *token)
{
    if (token->path[0] != '\0') {
        (void)unlink(token->path);
    }
    vt_wipe(token, sizeof *token);
}

int vt_admin_token_matches(const struct vt_admin_token *token,
                           const char *presented)
{
    return token->path[0] != '\0' && strlen(presented) == TOKEN_LEN &&
           vt_equal_ct(presented, token->text, TOKEN_LEN);
}

int vt_admin_token_read(const char *path, const struct vt_endpoint *node,
                        char out[VT_ADMIN_TOKEN_SIZE])
{
    const char *name = strrchr(path, '/');
    char text[VT_ADMIN_TOKEN_SIZE];
    char head[HEAD_LEN + 1];
    struct stat file;
    int is_good;

    if (!node->is_local || name == NULL || strcmp(name, FILE_NAME) != 0 ||
        stat(path, &file) != 0 || !S_ISREG(file.st_mode)) {
        return 0;
    }
    write_head(node, head);
    is_good =
        vt_file_head(path, text, sizeof text) == TOKEN_LEN &&
        strncmp(text, head, HEAD_LEN) == 0 &&
        strspn(text + HEAD_LEN, "0123456789abcdef") == TOKEN_LEN - HEAD_LEN;
    if (is_good) {
        memcpy(out, text, sizeof text);
    }
    vt_wipe(text, sizeof text);
    return is_good;
}
