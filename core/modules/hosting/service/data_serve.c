/* SPDX-License-Identifier: Apache-2.0
 *
 * data_serve.c - answers the requests for chunk lists and chunks.
 */
#include "modules/hosting/service/data_chain.h"

#include "base/log.h"
#include "base/status.h"

static int refuse(int http, const char *text, struct vt_err *err)
{
    (void)vt_err_set(err, VT_E_DENIED, "%s", text);
    return http;
}

/* The node's paths are for its log, not for clients. */
static int http_status(const struct vt_data_chain *chain, vt_status status,
                       struct vt_err *err)
{
    switch (status) {
    case VT_OK:
        return 200;
    case VT_E_CORRUPT:
        return 400;
    case VT_E_NOTFOUND:
        return 404;
    case VT_E_LIMIT:
        return 507;
    case VT_E_IO:
        VT_DATA_LOG(chain, VT_LOG_ERROR, "%s", err->text);
        return refuse(507, "this node's disk has failed or is full", err);
    default:
        return refuse(503, "no memory for a request", err);
    }
}

static int get_list(struct vt_data_chain *chain,
                    const struct vt_file_request *request,
                    struct vt_buf *answer, struct vt_err *err)
{
    struct vt_chunk_list list;
    vt_status status =
        vt_chunk_store_list(chain->store, &request->file.id, &list);

    if (status == VT_E_NOTFOUND) {
        return refuse(404, "this node does not keep the file", err);
    }
    if (status == VT_OK) {
        status =
            vt_buf_put(answer, list.hashes, vt_chunk_list_bytes(&list).len);
    }
    vt_chunk_list_fini(&list);
    return http_status(chain, status, err);
}

static int get_chunk(struct vt_data_chain *chain,
                     const struct vt_file_request *request,
                     struct vt_buf *answer, struct vt_err *err)
{
    const vt_status status = vt_chunk_store_read(
        chain->store, &request->file.id, request->index, answer, err);

    vt_data_note_damage(chain, status, err);
    if (status == VT_E_CORRUPT) {
        return refuse(404, "this node's copy of that chunk is damaged", err);
    }
    vt_metric_add(chain->metrics[VT_DATA_SERVED],
                  status == VT_OK ? answer->len : 0);
    return http_status(chain, status, err);
}

static vt_status put_lacking(struct vt_chunk_store *store,
                             const struct vt_hash *id,
                             const struct vt_chunk_list *list,
                             struct vt_buf *out)
{
    for (size_t first = 0; first < list->count; first += 8) {
        unsigned bits = 0;

        for (size_t i = first; i < first + 8 && i < list->count; i++) {
            bits |= (unsigned)!vt_chunk_store_has(store, id, i) << (i - first);
        }
        (void)vt_buf_put_u8(out, (uint8_t)bits);
    }
    return out->failed;
}

static int put_list(struct vt_data_chain *chain,
                    const struct vt_file_request *request,
                    struct vt_buf *answer, struct vt_err *err)
{
    const struct vt_hosted_file *file = &request->file;
    const struct vt_address *self = &chain->service->account;
    const struct vt_data_holders holders =
        vt_data_holders_of(request->state, file, self);
    struct vt_chunk_list list;
    struct vt_data_node node;
    vt_status status;

    if (vt_data_node_get(request->state, self, &node) != VT_OK) {
        return refuse(409, "this node is not registered as a data node", err);
    }
    if (!holders.is_own && holders.current >= file->copies) {
        return refuse(409, "other data nodes hold all copies", err);
    }
    status = vt_chunk_list_parse(request->body, &file->root, file->size, &list);
    if (status == VT_E_CORRUPT) {
        return refuse(400, "the body is not the file's chunk list", err);
    }
    if (status == VT_OK) {
        status = vt_data_add_file(chain, &file->id, &list, err);
    }
    if (status == VT_OK) {
        status = put_lacking(chain->store, &file->id, &list, answer);
        vt_data_service_wake(chain->service);
    }
    vt_chunk_list_fini(&list);
    return http_status(chain, status, err);
}

static int put_chunk(struct vt_data_chain *chain,
                     const struct vt_file_request *request, struct vt_err *err)
{
    const struct vt_hash *id = &request->file.id;
    const vt_status status = vt_chunk_store_write(
        chain->store, id, request->index, request->body, err);

    if (status == VT_E_NOTFOUND) {
        return refuse(409, "send the file's chunk list first", err);
    }
    if (vt_chunk_store_state(chain->store, id) == VT_COPY_COMPLETE) {
        vt_data_service_wake(chain->service);
    }
    return http_status(chain, status, err);
}

int vt_data_serve(void *ctx, const struct vt_file_request *request,
                  struct vt_buf *answer, struct vt_err *err)
{
    struct vt_data_chain *chain = vt_data_chain_find(ctx, request->chain);

    if (chain == NULL || chain->store == NULL) {
        return refuse(503, "the data service has not opened its folder", err);
    }
    if (request->is_list) {
        return (request->is_upload ? put_list : get_list)(chain, request,
                                                          answer, err);
    }
    if (request->index >= vt_chunk_count(request->file.size)) {
        return refuse(400, "the file has fewer chunks; they count from 0", err);
    }
    return request->is_upload ? put_chunk(chain, request, err)
                              : get_chunk(chain, request, answer, err);
}
