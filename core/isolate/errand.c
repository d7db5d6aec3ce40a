/* SPDX-License-Identifier: Apache-2.0
 *
 * errand.c - x.net/1 for a plugin that has no network: its process says what to
 * ask, this one asks.
 */
#include "isolate/process.h"

#include "base/bytes.h"
#include "base/status.h"

#include <stdio.h>

/* Ends at a NUL of its own, for whoever reads it, too. */
static void get_text(struct vt_rd *rd, char *out, size_t size)
{
    struct vt_view text = vt_rd_var(rd, size - 1);

    (void)snprintf(out, size, "%.*s", (int)text.len, (const char *)text.ptr);
}

vt_status vt_process_errand(struct vt_process *process, struct vt_rd *rd)
{
    struct vt_buf body = VT_BUF_INIT(VT_TALK_BODY_MAX);
    struct vt_buf *out = &process->talk.out;
    struct vt_err err = VT_ERR_INIT;
    struct vt_sink sink;
    char url[VT_TALK_URL_MAX];
    char type[VT_TALK_TYPE_MAX];
    uint32_t http_status = 0;
    struct vt_net_request request = {.size =
                                         VT_UPTO(struct vt_net_request, body),
                                     .answer_max = vt_rd_u32(rd),
                                     .url = url,
                                     .type = type};
    vt_status status;

    get_text(rd, url, sizeof url);
    get_text(rd, type, sizeof type);
    request.body = vt_rd_var(rd, VT_TALK_BODY_MAX);
    if (!vt_rd_end(rd)) {
        return VT_E_INVALID;
    }
    if (request.answer_max > VT_TALK_BODY_MAX) {
        request.answer_max = VT_TALK_BODY_MAX;
    }
    vt_buf_sink(&body, &sink);
    status = process->net->ask(process->net->ctx, &request, &http_status, &sink,
                               &err);
    vt_talk_begin(&process->talk, VT_TALK_NET_ANSWER);
    (void)vt_buf_put_u32(out, (uint32_t)status);
    (void)vt_buf_put_var(out, vt_view_str(err.text));
    (void)vt_buf_put_u32(out, http_status);
    (void)vt_buf_put_var(out, vt_buf_view(&body));
    vt_buf_fini(&body);
    return vt_talk_send(&process->talk);
}
