/* SPDX-License-Identifier: Apache-2.0
 *
 * forked.c - see forked.h.
 */
#include "api/forked.h"

#include "api/server.h"
#include "api/show.h"
#include "base/utf8.h"

#define ERROR_MAX 4096u

static void put_id(struct vt_json_maker *m, const char *key,
                   const struct vt_hash *id)
{
    if (vt_hash_is_zero(id)) {
        vt_json_put_null(m, key);
    } else {
        vt_json_put_hash(m, key, id);
    }
}

static void put_clean(struct vt_json_maker *m, const char *key,
                      const char *text)
{
    char clean[VT_FORK_TEXT_SIZE];

    vt_utf8_clean(vt_view_str(text), clean, sizeof clean);
    vt_json_put_text(m, key, clean);
}

void vt_show_fork(struct vt_json_maker *m, const char *chain,
                  const struct vt_fork *fork)
{
    vt_json_put_text(m, "chain", chain);
    vt_json_open_object(m, "fork");
    vt_show_u64(m, "height", fork->height);
    vt_json_put_bool(m, "first", fork->is_first);
    put_id(m, "id", &fork->id);
    put_clean(m, "other", fork->other);
    put_id(m, "other_id", &fork->other_id);
    vt_json_close(m);
}

static enum vt_rpc_code code_of(const struct vt_fork *fork)
{
    return fork->effect == VT_FORK_STOPS_CHAIN ? VT_RPC_HALTED : VT_RPC_FORKED;
}

void vt_call_fail_fork(struct vt_call *call, const char *chain,
                       const struct vt_fork *fork)
{
    char message[VT_FORK_TEXT_SIZE];
    struct vt_json_maker m;

    vt_fork_describe(fork, message);
    vt_call_begin_fail(call, &m, code_of(fork), message);
    vt_show_fork(&m, chain, fork);
    vt_call_end(call, &m);
}

void vt_http_answer_fork(struct vt_http_call *http, const char *chain,
                         const struct vt_fork *fork)
{
    struct vt_buf body = VT_BUF_INIT(ERROR_MAX);
    char message[VT_FORK_TEXT_SIZE];
    struct vt_json_maker m;

    vt_fork_describe(fork, message);
    vt_json_begin(&m);
    vt_json_put_i64(&m, "code", code_of(fork));
    put_clean(&m, "message", message);
    vt_json_open_object(&m, "data");
    vt_show_fork(&m, chain, fork);
    vt_json_close(&m);
    vt_show_line(&m, &body);
    vt_http_answer(http, code_of(fork) == VT_RPC_HALTED ? 503 : 409,
                   "application/json", &body);
    vt_buf_fini(&body);
}
