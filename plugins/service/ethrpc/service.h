/* SPDX-License-Identifier: Apache-2.0
 *
 * service.h - what the files of this plugin share. Arguments are borrowed.
 * Thread: that of the node's API.
 */
#ifndef ETHRPC_SERVICE_H
#define ETHRPC_SERVICE_H

#include <vt/extension.h>

#include "../common/worker.h"

#include <jansson.h>

/* The error codes of Ethereum's nodes. */
#define ETHRPC_REVERTED 3
#define ETHRPC_PRUNED 4444
#define ETHRPC_FAILED (-32000)
#define ETHRPC_LIMIT (-32005)
#define ETHRPC_PARAMS (-32602)
#define ETHRPC_INTERNAL (-32603)

struct ethrpc_filter;

struct vt_sv {
    const struct vt_sv_api *api;
    struct eth_listener *listener; /* NULL without a port of its own */
    struct ethrpc_filter *filters; /* a list */
    int filter_folder;             /* a descriptor; -1 without a data folder */
    uint64_t filters_max, filter_timeout_ms;
};

/* A call to the node that is under way for a client's request. */
struct ethrpc_call {
    uint64_t request;
    /* Responds from the result. NULL passes it on as it is. */
    void (*finish)(struct vt_sv *sv, const struct ethrpc_call *call,
                   json_t *result);
    const char *member; /* of the result, if only that is wanted */
    char filter[35];    /* the id of the filter that is made or polled */
    uint64_t first_block, first_log; /* of that poll */
};

struct ethrpc_method;
/* Returns as `serve` in struct vt_extension. */
typedef vt_status ethrpc_handler(struct vt_sv *sv,
                                 const struct ethrpc_method *method,
                                 const struct vt_sv_request *request);
struct ethrpc_method {
    ethrpc_handler *serve;
    const char *target; /* the node's method, or a constant result */
    const char *member; /* of that method's result; NULL for all of it */
};

/* ---- answers.c. Each function with a status returns as a handler does. --- */

vt_status ethrpc_respond_text(const struct vt_sv *sv, uint64_t request,
                              const char *json);
vt_status ethrpc_respond(const struct vt_sv *sv, uint64_t request,
                         const json_t *result);
vt_status ethrpc_fail(const struct vt_sv *sv, uint64_t request, int32_t code,
                      const char *message);
/* Calls the node as the client. The parameters are the chain and then `rest`,
 * which is JSON values with commas between them, or empty. */
vt_status ethrpc_ask(const struct vt_sv *sv, const struct ethrpc_call *call,
                     const char *method, struct vt_view rest);
void ethrpc_complete(struct vt_sv *sv, uint64_t tag,
                     const struct vt_sv_response *response);
/* Returns the request's first parameter, which the caller releases, or NULL. */
json_t *ethrpc_first_param(const struct vt_sv_request *request);
struct vt_view ethrpc_view(const char *text);
/* Writes "0x", the digits and a NUL. */
void ethrpc_hex(const uint8_t *bytes, size_t len, char *out);

/* ---- methods.c ----------------------------------------------------------- */

#define ETHRPC_METHOD_COUNT 44u
extern const struct vt_sv_endpoint ethrpc_endpoints[ETHRPC_METHOD_COUNT];
vt_status ethrpc_serve(struct vt_sv *sv, const struct vt_sv_request *request);

/* ---- filters.c and filter_file.c ----------------------------------------- */

ethrpc_handler ethrpc_new_log_filter, ethrpc_new_block_filter,
    ethrpc_new_pending_filter, ethrpc_filter_changes, ethrpc_filter_logs,
    ethrpc_uninstall_filter;
/* Removes the filter that a failed call was to make, if there is one. */
void ethrpc_filter_refused(struct vt_sv *sv, const struct ethrpc_call *call);
/* Reads the filters of the last run from the folder STEM.filters. Call the next
 * function even after an error. Thread: init. */
vt_status ethrpc_filters_load(struct vt_sv *sv, const char *stem,
                              struct vt_err *err);
void ethrpc_filters_free(struct vt_sv *sv);

#endif
