/* SPDX-License-Identifier: Apache-2.0
 *
 * routes.c - checks a request for a hosted file on the loop, and lets the data
 * service's workers do the disk work.
 */
#include "modules/hosting/service/routes.h"

#include "api/auth.h"
#include "base/alloc.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/status.h"
#include "modules/accounts/accounts.h"
#include "modules/hosting/files/file_pass.h"
#include "modules/hosting/service/data_chain.h"
#include "modules/hosting/service/own.h"
#include "net/loop.h"

#include <stdio.h>
#include <stdlib.h>

#define PREFIX "/files/"
#define ANSWER_MAX (2u << 20) /* the longest chunk list */
#define INDEX_DIGITS_MAX 5u

/* ---- the routes ---------------------------------------------------------- */

struct file_hop {
    struct vt_hop hop;
    struct vt_data_service *service;
    struct vt_http_call *http;
    struct vt_file_request request;
    uint8_t *body; /* a copy: the client may leave meanwhile */
    int status;
    struct vt_buf answer;
    struct vt_err err;
};

static int serve(struct vt_hop *hop)
{
    struct file_hop *f = (struct file_hop *)hop;

    f->status = vt_data_serve(f->service, &f->request, &f->answer, &f->err);
    return 1;
}

/* It runs in every case, also when the API stops and the client is gone. */
static void answer(struct vt_hop *hop)
{
    struct file_hop *f = (struct file_hop *)hop;

    if (f->status == 200) {
        vt_http_answer(f->http, 200, "application/octet-stream", &f->answer);
    } else {
        vt_http_answer_text(f->http, f->status, f->err.text);
    }
    vt_buf_fini(&f->answer);
    vt_state_unref(f->request.state);
    vt_free(f->body);
}

int vt_file_path_parse(struct vt_view rest, struct vt_file_request *out)
{
    char text[sizeof out->chain + 2 * VT_HASH_LEN + INDEX_DIGITS_MAX + 2];
    const char *at = text;
    size_t len;

    if (rest.len == 0 || rest.len >= sizeof text ||
        memchr(rest.ptr, 0, rest.len) != NULL) {
        return 0;
    }
    (void)snprintf(text, sizeof text, "%.*s", (int)rest.len, rest.ptr);
    len = strcspn(at, "/");
    if (len >= sizeof out->chain || at[len] != '/') {
        return 0;
    }
    memcpy(out->chain, at, len);
    out->chain[len] = '\0';
    at += len + 1;
    len = strcspn(at, "/");
    if (vt_hex_decode(at, len, out->file.id.b, VT_HASH_LEN) != 0) {
        return 0;
    }
    at += len;
    out->is_list = *at++ == '\0';
    if (out->is_list) {
        return 1;
    }
    len = strspn(at, "0123456789");
    out->index = strtoul(at, NULL, 10);
    return len > 0 && len <= INDEX_DIGITS_MAX && at[len] == '\0';
}

static int refuse(struct file_hop *f, int status, const char *text)
{
    (void)vt_err_set(&f->err, VT_E_DENIED, "%s", text);
    f->status = status;
    return 0;
}

static int find_file(struct vt_api_chain *chain, struct file_hop *f)
{
    struct vt_file_request *request = &f->request;
    const struct vt_hash id = request->file.id;
    struct vt_snap snap;

    vt_api_snap(chain, &snap);
    request->state = snap.state == NULL ? NULL : vt_state_ref(snap.state);
    vt_api_snap_fini(&snap);
    if (request->state == NULL ||
        vt_hosted_file_get(request->state, &id, &request->file) != VT_OK) {
        return refuse(f, 404, "the chain lists no such file");
    }
    return request->file.copies > 0 || refuse(f, 410, "the file was erased");
}

static int may_download(struct vt_api_chain *chain, struct file_hop *f)
{
    const struct vt_file_request *request = &f->request;
    struct vt_schemes schemes = {0};
    struct vt_file_pass pass;
    char key[sizeof pass.text];
    struct vt_address signer;
    struct vt_address account;

    if (!request->file.is_private) {
        return 1;
    }
    vt_api_add_schemes(chain, &schemes);
    if (vt_http_query(f->http, 0, key, pass.text, sizeof key) != VT_OK ||
        strcmp(key, "pass") != 0 ||
        !vt_file_pass_take_account(&pass, &account) ||
        !vt_file_pass_check(vt_view_str(pass.text), &schemes, chain->name,
                            &request->file.id, vt_clock_wall_ms(), &signer)) {
        return refuse(f, 403,
                      "the file is private, and the request has no valid pass");
    }
    account = vt_key_is_none(&account) ? signer : account;
    if (!vt_key_owns(request->state, &signer, &account)) {
        return refuse(f, 403,
                      "the pass's key is not its account's current key");
    }
    return vt_file_is_for(request->state, &request->file, &account) ||
           refuse(f, 403, "the pass's account has no grant for this file");
}

static int may_touch(const struct vt_caller *caller, struct file_hop *f)
{
    const struct vt_file_request *request = &f->request;
    const struct vt_own own = {.account = &caller->sign_in.account,
                               .state = request->state,
                               .config = caller->auth->node->args.config};

    return (request->is_upload ? vt_own_is(&own, &request->file.owner)
                               : vt_own_sees_file(&own, &request->file)) ||
           refuse(f, 403, "the file belongs to another account");
}

/* Returns 0 with the refusal in the job. */
static int admit(struct vt_api_node *node, const struct vt_caller *caller,
                 struct vt_view rest, struct file_hop *f)
{
    struct vt_file_request *request = &f->request;
    struct vt_api_chain *chain;
    const uint32_t needed =
        request->is_upload ? VT_RIGHT_SUBMIT : VT_RIGHT_READ;
    uint32_t rights;

    if (!vt_file_path_parse(rest, request)) {
        return refuse(f, 400,
                      "the path is /files/CHAIN/ID for a file's chunk list, "
                      "and /files/CHAIN/ID/NUMBER for a chunk");
    }
    chain = vt_api_chain_find(node, request->chain);
    rights = vt_caller_rights(caller, request->chain);
    if (chain == NULL || rights == 0) {
        return vt_caller_meets_outage(caller, request->chain)
                   ? refuse(f, 503, "the chain " VT_CHAIN_OUTAGE_TEXT)
                   : refuse(f, 404, "this node has no chain of that name");
    }
    if ((rights & (needed | VT_RIGHT_OWN)) == 0) {
        return refuse(f, 403,
                      request->is_upload
                          ? "an upload needs the right submit on the chain"
                          : "a download needs the right read on the chain");
    }
    if (f->service == NULL) {
        return refuse(f, 501, "this node keeps no files; see [hosting] url");
    }
    if (!find_file(chain, f) ||
        ((rights & needed) == 0 && !may_touch(caller, f)) ||
        (!request->is_upload && !may_download(chain, f))) {
        return 0;
    }
    if (request->body.len > ANSWER_MAX) {
        return refuse(f, 400, "the body is longer than any chunk or list");
    }
    /* This stays the answer if the job never reaches a worker. */
    (void)refuse(f, 503, "too many requests for files at a time");
    if (!vt_http_has_share(f->http, f->service->requests,
                           VT_FILE_REQUESTS_MAX)) {
        return 0;
    }
    if (request->body.len > 0) {
        f->body = vt_memdup(request->body.ptr, request->body.len);
    }
    request->body.ptr = f->body;
    return f->body != NULL || request->body.len == 0;
}

int vt_api_files_on_call(void *self, struct vt_api_node *node,
                         const struct vt_caller *caller,
                         struct vt_http_call *http)
{
    const struct vt_view path = vt_http_path(http);
    const size_t skip = strlen(PREFIX);
    struct file_hop job = {.hop = {.ask = serve, .release = answer},
                           .service = self,
                           .http = http,
                           .answer = VT_BUF_INIT(ANSWER_MAX),
                           .err = VT_ERR_INIT};

    if (path.len < skip || memcmp(path.ptr, PREFIX, skip) != 0) {
        return 0;
    }
    job.request.is_upload = vt_http_method(http) == VT_HTTP_POST;
    job.request.body = vt_http_body(http);
    if (admit(node, caller, vt_view_of(path.ptr + skip, path.len - skip),
              &job)) {
        const struct vt_hop_route route = {.hops = &node->hops,
                                           .pool = job.service->servers};

        job.hop.counter = &job.service->requests;
        (void)vt_hop_send(&route, &job.hop, sizeof job);
    } else {
        answer(&job.hop);
    }
    return 1;
}

/* ---- the chains ---------------------------------------------------------- */

static int take_view(struct vt_api_chain *chain, struct vt_chain_view *out)
{
    struct vt_snap snap;
    const struct vt_chain_status *status = &snap.status;
    int can_host;

    vt_api_snap(chain, &snap);
    can_host = snap.state != NULL && vt_rules_version(status->rules) >= 2;
    if (can_host) {
        *out = (struct vt_chain_view){
            .id = chain->id,
            .state = vt_state_ref(snap.state),
            .height = status->executed_height,
            .time_ms = status->final_time_ms,
            .is_current =
                !status->halted && !status->syncing && !status->may_be_behind,
            .rule_version = vt_rules_version(status->rules),
            .fee_min = vt_rules_fee_min(status->rules),
            .fees = status->rules->fees};
        memcpy(out->name, chain->name, sizeof out->name);
    }
    vt_api_snap_fini(&snap);
    return can_host;
}

size_t vt_api_chain_views(struct vt_api_node *node,
                          struct vt_chain_view out[VT_CHAINS_MAX])
{
    size_t count = 0;

    (void)pthread_mutex_lock(&node->lock);
    for (uint32_t i = 0; i < node->chain_count; i++) {
        count += (size_t)take_view(node->chains[i], &out[count]);
    }
    (void)pthread_mutex_unlock(&node->lock);
    return count;
}

struct submission {
    struct vt_chain *chain;
    size_t len;
    uint8_t bytes[];
};

static void on_submitted(void *ctx, const struct vt_hash *id, uint32_t code,
                         const char *text)
{
    (void)ctx;
    (void)id;
    if (code != VT_TX_DONE) {
        vt_log("hosting", VT_LOG_DEBUG, "a transaction was refused: %s", text);
    }
}

static void submit(void *arg)
{
    struct submission *s = arg;
    struct vt_rd rd;

    vt_rd_init(&rd, vt_view_of(s->bytes, s->len));
    while (rd.left > 0 && !rd.failed) {
        vt_chain_submit(s->chain, vt_rd_var(&rd, VT_TX_MAX), on_submitted,
                        NULL);
    }
    vt_free(s);
}

vt_status vt_api_submit_own(struct vt_api_node *node, const char *chain,
                            struct vt_view transactions)
{
    struct submission *s = vt_alloc(sizeof *s + transactions.len);
    vt_status status = VT_E_NOTFOUND;

    if (s == NULL) {
        return VT_E_NOMEM;
    }
    s->len = transactions.len;
    memcpy(s->bytes, transactions.ptr, s->len);
    (void)pthread_mutex_lock(&node->lock);
    for (uint32_t i = 0; i < node->chain_count; i++) {
        if (strcmp(node->chains[i]->name, chain) == 0) {
            s->chain = node->chains[i]->chain;
            status = vt_runner_post(node->chains[i]->route.runner, submit, s);
            break;
        }
    }
    (void)pthread_mutex_unlock(&node->lock);
    if (status != VT_OK) {
        vt_free(s);
    }
    return status;
}
