/* SPDX-License-Identifier: Apache-2.0
 *
 * show_run.c - the result of a contract's call as JSON. Results, errors and
 * events describe themselves, so they need no interface, which an upgrade may
 * have replaced since.
 */
#include "api/show.h"

#include "base/bytes.h"
#include "modules/contracts/contracts.h"

/* As many brackets as a response may have around a value. */
static const char opening[] = "[[[[[[[[[[[[";
#define MARGIN (sizeof opening - 1)

/* Returns the value, which the caller frees, or NULL. */
static struct vt_json *parse_value(struct vt_view text)
{
    struct vt_buf wrapped = VT_BUF_INIT(text.len + 2 * MARGIN + 1);
    const struct vt_json *inner;
    struct vt_json *outer = NULL;
    struct vt_json *value;

    (void)vt_buf_put(&wrapped, opening, MARGIN);
    (void)vt_buf_put(&wrapped, text.ptr, text.len);
    for (size_t i = 0; i < MARGIN; i++) {
        (void)vt_buf_put_u8(&wrapped, ']');
    }
    (void)vt_json_parse(vt_buf_view(&wrapped), wrapped.len, &outer, NULL);
    inner = outer;
    for (size_t i = 0; i < MARGIN; i++) {
        inner = vt_json_count(inner) == 1 ? vt_json_item(inner, 0) : NULL;
    }
    value = vt_json_hold(inner);
    vt_json_free(outer);
    vt_buf_fini(&wrapped);
    return value;
}

int vt_show_value(struct vt_json_maker *m, const char *key, struct vt_view json)
{
    struct vt_json *value = parse_value(json);
    const int is_shown = value != NULL;

    if (is_shown) {
        vt_json_put(m, key, value);
    }
    vt_json_free(value);
    return is_shown;
}

void vt_show_output(struct vt_json_maker *m, uint32_t outcome,
                    struct vt_view output)
{
    static const char *const keys[] = {"name", "message", "location"};
    struct vt_json *error;

    if (outcome == VT_OUT_DONE) {
        (void)vt_show_value(m, "result", output);
        return;
    }
    error = parse_value(output);
    if (vt_json_is_array(error)) {
        vt_json_open_object(m, "error");
        for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
            vt_json_put_text(m, keys[i],
                             vt_json_text_or(vt_json_item(error, i), "", ""));
        }
        vt_json_close(m);
    }
    vt_json_free(error);
}

void vt_show_run_event(struct vt_json_maker *m, const struct vt_rules *rules,
                       const struct vt_run_event *event)
{
    const struct vt_describe *d =
        &(struct vt_describe){.json = m, .rules = rules};
    struct vt_json *data =
        event->topic_count == 1 ? parse_value(event->data) : NULL;
    const char *name = vt_json_text_or(vt_json_item(data, 0), "", "");
    struct vt_hash topic;

    vt_json_open_object(d->json, NULL);
    vt_run_event_describe(d, event);
    vt_event_topic(vt_view_str(name), &topic);
    if (vt_json_is_object(vt_json_item(data, 1)) &&
        vt_hash_eq(&topic, &event->topic[0])) {
        vt_json_put_text(d->json, "name", name);
        vt_json_put(d->json, "fields", vt_json_item(data, 1));
    }
    vt_json_close(d->json);
    vt_json_free(data);
}

void vt_show_run(struct vt_json_maker *m, const char *key,
                 const struct vt_rules *rules, struct vt_view result)
{
    struct vt_run_result run;

    if (result.len > 0 && vt_run_result_decode(result, &run) == VT_OK) {
        vt_json_open_object(m, key);
        vt_show_run_members(m, rules, result);
        vt_json_close(m);
    }
}

void vt_show_run_members(struct vt_json_maker *m, const struct vt_rules *rules,
                         struct vt_view result)
{
    const struct vt_describe d = {.json = m, .rules = rules};
    struct vt_run_result run;
    struct vt_run_event event;
    struct vt_view events;

    if (result.len == 0 || vt_run_result_decode(result, &run) != VT_OK) {
        return;
    }
    events = run.events;
    run.events.len = run.event_count = 0; /* They are replaced below. */
    vt_run_result_describe(&d, &run);
    vt_json_open_array(m, "events");
    while (vt_run_event_take(&events, &event)) {
        vt_show_run_event(m, rules, &event);
    }
    vt_json_close(m);
    vt_json_put_text(m, "text", vt_outcome_text(run.outcome));
    if (run.is_json.len > 0) {
        vt_show_output(m, run.outcome, run.output);
    }
}
