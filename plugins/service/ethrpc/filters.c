/* SPDX-License-Identifier: Apache-2.0
 *
 * filters.c - a filter is a position in the chain. It collects nothing: each
 * poll asks the node what has happened since, under the client's rights.
 */
#include "filters.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define PREFIX_SIZE (2u + 17) /* a hash's first 64 bits as text */
/* Searching blocks again that had nothing for a filter only costs time. */
#define UNSAVED_BLOCKS_MAX 64u

static const char blocks[] = "\"blocks\"";
static const char transactions[] = "\"transactions\"";

static void free_at(struct ethrpc_filter **place)
{
    struct ethrpc_filter *filter = *place;

    *place = filter->next;
    free(filter->reported);
    free(filter);
}

static void remove_at(const struct vt_sv *sv, struct ethrpc_filter **place)
{
    ethrpc_filter_delete_file(sv, (*place)->id);
    free_at(place);
}

void ethrpc_filters_free(struct vt_sv *sv)
{
    while (sv->filters != NULL) {
        free_at(&sv->filters);
    }
    if (sv->filter_folder >= 0) {
        (void)close(sv->filter_folder);
    }
}

static void expire(struct vt_sv *sv)
{
    const uint64_t now_ms = sv_now_ms();

    for (struct ethrpc_filter **at = &sv->filters; *at != NULL;) {
        if (now_ms - (*at)->polled_ms > sv->filter_timeout_ms) {
            remove_at(sv, at);
        } else {
            at = &(*at)->next;
        }
    }
}

/* Returns the end of the list if there is no such filter. */
static struct ethrpc_filter **place_of(struct vt_sv *sv, const char *id)
{
    struct ethrpc_filter **at = &sv->filters;

    while (*at != NULL && strcmp((*at)->id, id) != 0) {
        at = &(*at)->next;
    }
    return at;
}

/* Returns NULL also for the filter of somebody else. */
static struct ethrpc_filter *find(struct vt_sv *sv,
                                  const struct vt_sv_request *request)
{
    json_t *id = ethrpc_first_param(request);
    struct ethrpc_filter *filter;

    expire(sv);
    filter = json_is_string(id) ? *place_of(sv, json_string_value(id)) : NULL;
    json_decref(id);
    if (filter == NULL || strcmp(filter->principal, request->principal) != 0) {
        return NULL;
    }
    filter->polled_ms = sv_now_ms();
    return filter;
}

static vt_status fail_unknown(const struct vt_sv *sv, uint64_t request)
{
    return ethrpc_fail(sv, request, ETHRPC_FAILED, "filter not found");
}

/* ---- what the node has answered ------------------------------------------ */

static uint64_t prefix_of(const json_t *hash)
{
    char text[PREFIX_SIZE];

    (void)snprintf(text, sizeof text, "%s",
                   json_is_string(hash) ? json_string_value(hash) : "");
    return strtoull(text, NULL, 16);
}

static int compare(const void *a, const void *b)
{
    const uint64_t x = *(const uint64_t *)a;
    const uint64_t y = *(const uint64_t *)b;

    return (x > y) - (x < y);
}

static void add_unreported(const struct ethrpc_filter *filter,
                           const json_t *items, json_t *out)
{
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_t *item = json_array_get(items, i);
        const uint64_t prefix = prefix_of(item);

        if (filter->reported_count == 0 ||
            bsearch(&prefix, filter->reported, filter->reported_count,
                    sizeof prefix, compare) == NULL) {
            (void)json_array_append(out, item);
        }
    }
}

/* Without memory, some transactions are reported twice. */
static void advance(struct ethrpc_filter *filter, const json_t *changes)
{
    const json_t *pending = json_object_get(changes, "pending");
    const size_t count = json_array_size(pending);

    filter->next_block =
        (uint64_t)json_integer_value(json_object_get(changes, "next"));
    filter->next_log =
        (uint64_t)json_integer_value(json_object_get(changes, "next_log"));
    if (pending == NULL) {
        return;
    }
    free(filter->reported);
    filter->reported = calloc(count + 1, sizeof *filter->reported);
    filter->reported_count = filter->reported == NULL ? 0 : count;
    for (size_t i = 0; i < filter->reported_count; i++) {
        filter->reported[i] = prefix_of(json_array_get(pending, i));
    }
    if (filter->reported != NULL) {
        qsort(filter->reported, count, sizeof *filter->reported, compare);
    }
}

static void on_changes(struct vt_sv *sv, const struct ethrpc_call *call,
                       json_t *changes)
{
    struct ethrpc_filter *filter = *place_of(sv, call->filter);
    json_t *news = json_array();

    /* Another poll may have overtaken this one, and reported the same. */
    if (filter != NULL && filter->next_block == call->first_block &&
        filter->next_log == call->first_log) {
        add_unreported(filter, json_object_get(changes, "items"), news);
        add_unreported(filter, json_object_get(changes, "pending"), news);
    } else {
        filter = NULL;
    }
    if (ethrpc_respond(sv, call->request, changes == NULL ? NULL : news) ==
            VT_OK &&
        filter != NULL && changes != NULL) {
        advance(filter, changes);
        if (json_array_size(json_object_get(changes, "items")) > 0 ||
            filter->next_block - filter->saved_block > UNSAVED_BLOCKS_MAX) {
            ethrpc_filter_save_position(sv, filter);
        }
    }
    json_decref(news);
}

static void on_accepted(struct vt_sv *sv, const struct ethrpc_call *call,
                        json_t *changes)
{
    struct ethrpc_filter *filter = *place_of(sv, call->filter);
    char quoted[sizeof call->filter + 2];

    if (filter == NULL || changes == NULL) {
        (void)fail_unknown(sv, call->request);
        return;
    }
    advance(filter, changes);
    ethrpc_filter_create_file(sv, filter);
    (void)snprintf(quoted, sizeof quoted, "\"%s\"", filter->id);
    (void)ethrpc_respond_text(sv, call->request, quoted);
}

void ethrpc_filter_refused(struct vt_sv *sv, const struct ethrpc_call *call)
{
    struct ethrpc_filter **place = place_of(sv, call->filter);

    if (*place != NULL && (*place)->next_block == 0) {
        remove_at(sv, place);
    }
}

/* ---- new filters --------------------------------------------------------- */

static int has_room(struct vt_sv *sv, const char *principal)
{
    size_t all = 0;
    size_t own = 0;

    expire(sv);
    for (const struct ethrpc_filter *f = sv->filters; f != NULL; f = f->next) {
        all++;
        own += strcmp(f->principal, principal) == 0;
    }
    return all < ETHRPC_FILTERS_MAX && own < sv->filters_max;
}

struct ethrpc_filter *ethrpc_filter_new(const char *criteria,
                                        const char *principal)
{
    const size_t criteria_size = strlen(criteria) + 1;
    const size_t principal_size = strlen(principal) + 1;
    struct ethrpc_filter *filter =
        calloc(1, sizeof *filter + criteria_size + principal_size);

    if (filter == NULL) {
        return NULL;
    }
    filter->polled_ms = sv_now_ms();
    memcpy(filter->criteria, criteria, criteria_size);
    memcpy(filter->criteria + criteria_size, principal, principal_size);
    filter->principal = filter->criteria + criteria_size;
    return filter;
}

/* Anonymous clients share a principal, so the id must not be guessable. */
static bool draw_id(struct ethrpc_filter *filter)
{
    uint8_t id[ETHRPC_ID_LEN];

    if (getentropy(id, sizeof id) != 0) {
        return false;
    }
    id[0] |= 0x80; /* It is a quantity, which has no leading zero. */
    ethrpc_hex(id, sizeof id, filter->id);
    return true;
}

static vt_status install(struct vt_sv *sv, const struct vt_sv_request *request,
                         const char *criteria)
{
    struct ethrpc_call call = {.request = request->id, .finish = on_accepted};
    struct ethrpc_filter *filter;
    vt_status status;

    if (!has_room(sv, request->principal)) {
        return ethrpc_fail(sv, request->id, ETHRPC_LIMIT,
                           "too many filters; uninstall some, or raise "
                           "filters_max in the service's section");
    }
    filter = ethrpc_filter_new(criteria, request->principal);
    if (filter == NULL || !draw_id(filter)) {
        free(filter);
        return VT_E_NOMEM;
    }
    memcpy(call.filter, filter->id, sizeof call.filter);
    status = ethrpc_ask(sv, &call, "evm.changes", ethrpc_view(criteria));
    if (status == VT_OK) {
        filter->next = sv->filters;
        sv->filters = filter;
    } else {
        free(filter);
    }
    return status;
}

vt_status ethrpc_new_log_filter(struct vt_sv *sv,
                                const struct ethrpc_method *method,
                                const struct vt_sv_request *request)
{
    json_t *param = ethrpc_first_param(request);
    char *text = json_is_object(param) ? json_dumps(param, JSON_COMPACT) : NULL;
    const vt_status status =
        text != NULL && strlen(text) <= ETHRPC_CRITERIA_MAX
            ? install(sv, request, text)
            : ethrpc_fail(sv, request->id, ETHRPC_PARAMS,
                          "invalid argument 0: give a filter object of at most "
                          "16 KiB");

    (void)method;
    free(text);
    json_decref(param);
    return status;
}

vt_status ethrpc_new_block_filter(struct vt_sv *sv,
                                  const struct ethrpc_method *method,
                                  const struct vt_sv_request *request)
{
    (void)method;
    return install(sv, request, blocks);
}

vt_status ethrpc_new_pending_filter(struct vt_sv *sv,
                                    const struct ethrpc_method *method,
                                    const struct vt_sv_request *request)
{
    (void)method;
    return install(sv, request, transactions);
}

/* ---- using a filter ------------------------------------------------------ */

vt_status ethrpc_filter_changes(struct vt_sv *sv,
                                const struct ethrpc_method *method,
                                const struct vt_sv_request *request)
{
    const struct ethrpc_filter *filter = find(sv, request);
    struct ethrpc_call call = {.request = request->id, .finish = on_changes};
    char params[ETHRPC_CRITERIA_MAX + 64];

    (void)method;
    if (filter == NULL) {
        return fail_unknown(sv, request->id);
    }
    memcpy(call.filter, filter->id, sizeof call.filter);
    call.first_block = filter->next_block;
    call.first_log = filter->next_log;
    (void)snprintf(params, sizeof params, "%s,%" PRIu64 ",%" PRIu64,
                   filter->criteria, filter->next_block, filter->next_log);
    return ethrpc_ask(sv, &call, "evm.changes", ethrpc_view(params));
}

vt_status ethrpc_filter_logs(struct vt_sv *sv,
                             const struct ethrpc_method *method,
                             const struct vt_sv_request *request)
{
    const struct ethrpc_filter *filter = find(sv, request);

    (void)method;
    return filter == NULL || filter->criteria[0] != '{'
               ? fail_unknown(sv, request->id)
               : ethrpc_ask(sv, &(struct ethrpc_call){.request = request->id},
                            "evm.logs", ethrpc_view(filter->criteria));
}

vt_status ethrpc_uninstall_filter(struct vt_sv *sv,
                                  const struct ethrpc_method *method,
                                  const struct vt_sv_request *request)
{
    const struct ethrpc_filter *filter = find(sv, request);
    const char *result = filter != NULL ? "true" : "false";

    (void)method;
    if (filter != NULL) {
        remove_at(sv, place_of(sv, filter->id));
    }
    return ethrpc_respond_text(sv, request->id, result);
}
