/* SPDX-License-Identifier: Apache-2.0
 *
 * client_follow.c - repeats a call for pruned data at the archives that the
 * node names. docs/storage.md has the rules, which all client SDKs share.
 */
#include "api/carrier.h"

#include "api/codes.h"

#include <stdio.h>
#include <string.h>

#define HOPS_MAX 4u

struct trail {
    char urls[HOPS_MAX][VT_ENDPOINT_MAX];
    size_t count;
};

/* Only reads are followed, so that no node can have a command run elsewhere. */
static int is_followed(const char *method)
{
    static const char *const methods[] = {"block.get", "tx.get", "tx.proof",
                                          "account.get", "balance.get"};

    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        if (strcmp(method, methods[i]) == 0) {
            return 1;
        }
    }
    return 0;
}

static int64_t code_of(const struct vt_client *c)
{
    int64_t code = 0;

    (void)vt_json_get_i64(vt_client_error(c), "code", &code, NULL);
    return code;
}

static int is_usable(const struct vt_client *c, const struct trail *trail,
                     const char *url)
{
    for (size_t i = 0; i < trail->count; i++) {
        if (strcmp(url, trail->urls[i]) == 0) {
            return 0;
        }
    }
    return strlen(url) < VT_ENDPOINT_MAX &&
           (strncmp(url, "https://", 8) == 0 ||
            (!c->where.is_tls && strncmp(url, "http://", 7) == 0));
}

static void add_archives(const struct vt_client *c, struct trail *trail)
{
    const struct vt_json *data = vt_json_at(vt_client_error(c), "data");
    const struct vt_json *list = vt_json_at(data, "archives");
    const uint64_t height = vt_json_u64_or(data, "height", UINT64_MAX);

    for (size_t i = 0; code_of(c) == VT_RPC_PRUNED && i < vt_json_count(list) &&
                       trail->count < HOPS_MAX;
         i++) {
        const struct vt_json *archive = vt_json_item(list, i);
        const char *url = vt_json_text_or(archive, "api", "");

        if (vt_json_u64_or(archive, "first_height", 0) <= height &&
            is_usable(c, trail, url)) {
            (void)snprintf(trail->urls[trail->count++], VT_ENDPOINT_MAX, "%s",
                           url);
        }
    }
}

/* It has the same CA and certificate, but the token only for a node that the
 * user has listed. */
static vt_status connect_to(const struct vt_client *c, const char *url,
                            struct vt_client **out, struct vt_err *err)
{
    struct vt_client_args args = {.endpoint = url,
                                  .connect_timeout_ms = c->connect_timeout_ms,
                                  .total_timeout_ms = c->total_timeout_ms,
                                  .answer_max_bytes = c->answer_max,
                                  .is_embedded = 1};

    for (size_t i = 0; i < VT_CLIENT_FILES; i++) {
        args.files[i] = i == VT_CLIENT_TOKEN ? NULL : c->files[i];
    }
    if (vt_endpoint_is_among(url, c->own_nodes)) {
        args.token = c->token;
    }
    return c->carrier->open_other(&args, out, err);
}

/* An archive that hides the chain from strangers says "not found", so that
 * tells no more than a refusal. */
static int is_informative(int64_t code)
{
    return code != VT_RPC_PRUNED && code != VT_RPC_DENIED &&
           code != VT_RPC_NOT_FOUND;
}

vt_status vt_client_follow(struct vt_client *c, const char *method,
                           const struct vt_json *params, struct vt_json **out,
                           struct vt_err *err)
{
    struct trail trail = {.count = 0};
    vt_status status = VT_E_DENIED;

    if (c->carrier->open_other != NULL && is_followed(method)) {
        add_archives(c, &trail);
    }
    for (size_t i = 0; i < trail.count && status != VT_OK; i++) {
        struct vt_err why = VT_ERR_INIT;
        struct vt_client *archive = NULL;

        status = connect_to(c, trail.urls[i], &archive, &why);
        if (status == VT_OK) {
            status = vt_client_ask(archive, method, params, 0, out, &why);
        }
        if (status == VT_E_DENIED && archive != NULL) {
            add_archives(archive, &trail);
            if (is_informative(code_of(archive))) {
                vt_json_free(c->answer);
                c->answer = vt_json_hold(archive->answer);
                (void)vt_err_set(err, status, "%s", why.text);
            }
        }
        vt_client_free(archive);
    }
    if (status != VT_OK) {
        return VT_E_DENIED;
    }
    vt_json_free(c->answer);
    c->answer = NULL;
    return VT_OK;
}
