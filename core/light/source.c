/* SPDX-License-Identifier: Apache-2.0
 *
 * source.c - the data nodes: whom to ask, and what becomes of who does not
 * answer, is behind or does not tell the truth.
 */
#include "light/inside.h"

#include "base/log.h"
#include "base/status.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define S_NS UINT64_C(1000000000)
#define AWAY_MIN_NS (S_NS / 2)
#define AWAY_MAX_NS (16 * S_NS)
#define BEHIND_NS (10 * S_NS)
#define LIAR_NS (600 * S_NS)

/* ---- calls --------------------------------------------------------------- */

void vt_ask_params(const struct vt_ask *ask, struct vt_json_maker *m)
{
    vt_json_begin(m);
    vt_json_put_text(m, "chain", ask->light->setup->config->name);
}

vt_status vt_ask_call(struct vt_ask *ask, const char *method,
                      struct vt_json_maker *params, uint32_t wait_ms,
                      struct vt_json **out)
{
    struct vt_json *made = NULL;
    vt_status status = vt_json_end(params, &made);

    *out = NULL;
    if (status != VT_OK) {
        return vt_err_set(&ask->err, VT_E_NOMEM, "no memory for a question");
    }
    status = vt_client_call(ask->client, method, made, wait_ms, out, &ask->err);
    vt_json_free(made);
    /* whoever speaks no JSON-RPC, or is too busy to, tells no lies */
    return status == VT_E_CORRUPT ? VT_E_IO : status;
}

vt_status vt_ask_finish(struct vt_ask *ask, struct vt_json_maker *m,
                        vt_status status)
{
    m->failed = status != VT_OK ? status : m->failed;
    return vt_json_end(m, &ask->result) != VT_OK && status == VT_OK
               ? vt_err_set(&ask->err, VT_E_NOMEM, "no memory")
               : status;
}

void vt_far_fail(struct vt_far_answer *out, int code, const char *fmt, ...)
{
    va_list list;

    va_start(list, fmt);
    (void)vsnprintf(out->message, sizeof out->message, fmt, list);
    va_end(list);
    out->code = code;
}

void vt_far_forget(struct vt_far_answer *out)
{
    vt_json_free(out->data);
    out->data = NULL;
    out->code = 0;
}

void vt_far_finish(struct vt_far_answer *out, struct vt_json_maker *m)
{
    if (vt_json_end(m, &out->result) != VT_OK) {
        vt_far_fail(out, VT_RPC_INTERNAL, "the answer cannot be made");
    }
}

/* ---- what becomes of a data node ----------------------------------------- */

/* Longer each time, as nobody knows when it comes back. */
static uint64_t next_rest(const struct vt_source *s)
{
    uint64_t rest = s->rest_ns * 2;

    return rest < AWAY_MIN_NS ? AWAY_MIN_NS
                              : (rest > AWAY_MAX_NS ? AWAY_MAX_NS : rest);
}

static void rest(struct vt_light *light, struct vt_source *s, uint64_t ns,
                 const char *fault)
{
    (void)pthread_mutex_lock(&light->lock);
    s->rest_ns = ns;
    s->rest_until_ns = vt_clock_mono_ns() + ns;
    s->is_up = 0;
    (void)snprintf(s->fault, sizeof s->fault, "%s", fault);
    (void)pthread_mutex_unlock(&light->lock);
}

static void succeed(struct vt_light *light, struct vt_source *s)
{
    (void)pthread_mutex_lock(&light->lock);
    if (!s->is_up) {
        vt_log("light", VT_LOG_INFO, "%s: data node %s (%s) answers",
               light->args.name, s->name, s->address);
    }
    s->is_up = 1;
    s->rest_ns = 0;
    (void)pthread_mutex_unlock(&light->lock);
}

static void judge(struct vt_ask *ask, vt_status status)
{
    struct vt_light *light = ask->light;
    struct vt_source *s = ask->source;
    const char *why = ask->err.text;

    switch (status) {
    case VT_OK:
    case VT_E_DENIED: /* it answers */
        succeed(light, s);
        break;
    case VT_E_NOMEM:
        break;
    case VT_E_IO:
        if (s->is_up || s->fault[0] == '\0') {
            vt_log("light", VT_LOG_WARN, "%s: data node %s: %s",
                   light->args.name, s->name, why);
        }
        rest(light, s, next_rest(s), why);
        break;
    case VT_E_STATE:
        vt_log("light", VT_LOG_WARN,
               "%s: data node %s (%s) is behind, switching to another one: %s",
               light->args.name, s->name, s->address, why);
        rest(light, s, BEHIND_NS, why);
        break;
    default:
        vt_log("light", VT_LOG_ERROR,
               "%s: data node %s (%s) gave an invalid response, switching to "
               "another one: %s",
               light->args.name, s->name, s->address, why);
        s->lies++;
        rest(light, s, LIAR_NS, why);
        break;
    }
}

/* ---- asking -------------------------------------------------------------- */

static vt_status ask_one(struct vt_light *light, struct vt_source *source,
                         vt_ask_fn fn, void *what, struct vt_ask *ask)
{
    struct vt_client_args args = {.endpoint = source->address,
                                  .total_timeout_ms = VT_LIGHT_CALL_MS,
                                  .answer_max_bytes = VT_LIGHT_ANSWER_MAX,
                                  .stop = &light->is_stopping};
    vt_status status;

    memset(ask, 0, sizeof *ask);
    ask->light = light;
    ask->source = source;
    ask->err.size = sizeof ask->err;
    vt_light_credentials(light, source, &args);
    status = vt_client_new_plain(&args, &ask->client, &ask->err);
    if (status == VT_OK) {
        status = fn(ask, what);
    } else {
        status = VT_E_IO; /* a fault on this side is not a lie of the source */
    }
    if (!light->is_stopping) {
        judge(ask, status);
    }
    return status;
}

/* The one at this place of the ring; NULL while it rests. */
static struct vt_source *candidate(struct vt_light *light, size_t place)
{
    uint64_t now = vt_clock_mono_ns();
    struct vt_source *s;

    (void)pthread_mutex_lock(&light->lock);
    s = &light->sources[place % light->source_count];
    if (s->is_removed || s->rest_until_ns > now) {
        s = NULL;
    } else {
        s->calls++;
    }
    (void)pthread_mutex_unlock(&light->lock);
    return s;
}

/* The node's own words. */
static void keep_refusal(const struct vt_ask *ask, struct vt_far_answer *out)
{
    const struct vt_json *error = vt_client_error(ask->client);
    int64_t code = VT_RPC_INTERNAL;

    (void)vt_json_get_i64(error, "code", &code, NULL);
    if (code == VT_RPC_PRUNED && out->code == VT_RPC_NOT_FOUND) {
        vt_far_forget(out); /* This one says where to ask. */
    }
    if (out->code == 0) {
        vt_far_fail(out, (int)code, "%s", ask->err.text);
        out->data = vt_json_hold(vt_json_at(error, "data"));
    }
}

void vt_sources_tell(struct vt_light *light, struct vt_far_answer *out)
{
    size_t len;

    vt_far_fail(out, VT_RPC_BUSY, "no data node is left to ask");
    (void)pthread_mutex_lock(&light->lock);
    for (size_t i = 0; i < light->source_count; i++) {
        const struct vt_source *s = &light->sources[i];

        if (s->is_removed) {
            continue;
        }
        len = strlen(out->message);
        (void)snprintf(out->message + len, sizeof out->message - len,
                       "; %s (%s): %s", s->name, s->address, s->fault);
    }
    (void)pthread_mutex_unlock(&light->lock);
}

void vt_source_blame(struct vt_light *light, struct vt_source *source,
                     const char *why)
{
    struct vt_ask ask = {.light = light, .source = source};

    (void)vt_err_set(&ask.err, VT_E_CORRUPT, "%s", why);
    judge(&ask, VT_E_CORRUPT);
}

vt_status vt_sources_ask(struct vt_light *light, vt_ask_fn fn, void *what,
                         struct vt_far_answer *out)
{
    return vt_sources_ask_other(light, NULL, fn, what, out);
}

vt_status vt_sources_ask_other(struct vt_light *light,
                               const struct vt_source *than, vt_ask_fn fn,
                               void *what, struct vt_far_answer *out)
{
    size_t first = light->turn;
    vt_status status = VT_E_IO;

    for (size_t k = 0; k < light->source_count && status != VT_OK; k++) {
        const size_t place = (first + k) % light->source_count;
        struct vt_source *source =
            than == &light->sources[place] ? NULL : candidate(light, place);
        struct vt_ask ask;

        if (source == NULL) {
            continue;
        }
        status = ask_one(light, source, fn, what, &ask);
        if (status == VT_E_DENIED) {
            keep_refusal(&ask, out);
        }
        vt_client_free(ask.client);
        if (status == VT_OK && than == NULL) {
            light->turn = place;
            vt_far_forget(out); /* others had refused */
            out->result = ask.result;
            out->is_stale = ask.is_stale;
        }
    }
    if (status != VT_OK && out->code == 0) {
        vt_sources_tell(light, out);
    }
    return status;
}

size_t vt_sources_each(struct vt_light *light, vt_ask_fn fn, void *what)
{
    size_t count = 0;

    for (size_t k = 0; k < light->source_count; k++) {
        struct vt_source *source = candidate(light, k);
        struct vt_ask ask;

        if (source != NULL) {
            count += ask_one(light, source, fn, what, &ask) == VT_OK;
            vt_client_free(ask.client);
        }
    }
    return count;
}
