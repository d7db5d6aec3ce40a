/* SPDX-License-Identifier: Apache-2.0
 *
 * story.c - collects what a module says about a process, and shows it as JSON.
 */
#include "api/process/inside.h"

#include "api/show.h"
#include "base/bytes.h"
#include "base/utf8.h"

#include <inttypes.h>
#include <stdio.h>

void vt_process_set(struct vt_process *p, const char *name, const char *value)
{
    for (size_t i = 0; i < VT_PROCESS_VALUES_MAX; i++) {
        auto slot = &p->story.values[i];

        if (slot->name == nullptr || strcmp(slot->name, name) == 0) {
            slot->name = name;
            vt_utf8_clean(vt_view_str(value), slot->text, sizeof slot->text);
            return;
        }
    }
    p->failed = VT_E_LIMIT;
}

void vt_process_set_number(struct vt_process *p, const char *name,
                           uint64_t value)
{
    char text[24];

    (void)snprintf(text, sizeof text, "%" PRIu64, value);
    vt_process_set(p, name, text);
}

void vt_process_set_amount(struct vt_process *p, const char *name,
                           struct vt_amount units, uint32_t decimals,
                           const char *symbol)
{
    char text[VT_PROCESS_VALUE_SIZE];
    char number[64];

    vt_amount_format(units, decimals, number);
    (void)snprintf(text, sizeof text, "%s %s", number, symbol);
    vt_process_set(p, name, text);
}

static const char *value_of(const struct vt_process *p, struct vt_view name)
{
    for (size_t i = 0; i < VT_PROCESS_VALUES_MAX; i++) {
        auto slot = &p->story.values[i];

        if (slot->name != nullptr &&
            vt_view_eq(vt_view_str(slot->name), name)) {
            return slot->text;
        }
    }
    return "?";
}

static void expand(struct vt_process *p, const char *template,
                   char out[static VT_PROCESS_TEXT_SIZE])
{
    struct vt_buf text = VT_BUF_INIT(SIZE_MAX);

    while (*template != '\0') {
        const bool is_value = *template == '{';
        const size_t len = strcspn(template, is_value ? "}" : "{");
        const struct vt_view part =
            is_value
                ? vt_view_str(value_of(p, vt_view_of(template + 1, len - 1)))
                : vt_view_of(template, len);

        (void)vt_buf_put(&text, part.ptr, part.len);
        template += len + (template[len] == '}');
    }
    if (text.failed != VT_OK) {
        p->failed = text.failed;
    }
    vt_utf8_clean(vt_buf_view(&text), out, VT_PROCESS_TEXT_SIZE);
    vt_buf_fini(&text);
}

static void say(struct vt_process *p, struct vt_process_text text,
                struct vt_process_sentence *out)
{
    expand(p, text.en, out->en);
    expand(p, text.zh, out->zh);
}

void vt_process_title(struct vt_process *p, const char *type,
                      struct vt_process_text title)
{
    p->story.type = type;
    say(p, title, &p->story.title);
}

void vt_process_conclude(struct vt_process *p, enum vt_process_state state,
                         struct vt_process_text text)
{
    p->story.state = state;
    say(p, text, &p->story.text);
}

void vt_process_step(struct vt_process *p, struct vt_process_step step)
{
    struct vt_process_story *story = &p->story;
    struct vt_process_line *line;

    /* A timeline that is too long keeps its beginning and its last step. */
    story->step_count += story->step_count < VT_PROCESS_STEPS_MAX;
    line = &story->steps[story->step_count - 1];
    *line = (struct vt_process_line){.name = step.name,
                                     .chain = step.chain,
                                     .height = step.height,
                                     .time_ms = step.time_ms,
                                     .has_account = step.account != nullptr};
    say(p, step.text, &line->text);
    if (step.tx != nullptr) {
        line->tx = step.tx->tx.id;
        line->height = step.tx->height;
        line->time_ms = step.tx->time_ms;
    }
    if (step.account != nullptr) {
        line->account = *step.account;
    }
    if (step.outside != nullptr) {
        vt_utf8_clean(vt_view_str(step.outside), line->outside,
                      sizeof line->outside);
    }
}

/* Steps of one block keep their order. */
void vt_process_sort(struct vt_process *p)
{
    struct vt_process_line *steps = p->story.steps;

    for (size_t i = 1; i < p->story.step_count; i++) {
        const struct vt_process_line step = steps[i];
        size_t at = i;

        for (; at > 0 && steps[at - 1].time_ms > step.time_ms; at--) {
            steps[at] = steps[at - 1];
        }
        steps[at] = step;
    }
}

static void put_sentence(struct vt_json_maker *m, const char *key,
                         const struct vt_process_sentence *sentence)
{
    vt_json_open_object(m, key);
    vt_json_put_text(m, "en", sentence->en);
    vt_json_put_text(m, "zh", sentence->zh);
    vt_json_close(m);
}

static void put_step(const struct vt_process *p, struct vt_json_maker *m,
                     const struct vt_process_line *line)
{
    const struct vt_process_chain *chain =
        line->chain != nullptr ? line->chain : &p->views[0].chain;

    vt_json_open_object(m, nullptr);
    vt_json_put_text(m, "step", line->name);
    put_sentence(m, "text", &line->text);
    if (line->chain != nullptr) {
        vt_json_put_text(m, "chain", chain->name);
    }
    if (!vt_hash_is_zero(&line->tx)) {
        vt_json_put_hash(m, "tx", &line->tx);
    }
    if (line->height != 0) {
        vt_show_u64(m, "height", line->height);
    }
    if (line->time_ms != 0) {
        vt_show_u64(m, "time_ms", line->time_ms);
    }
    if (line->has_account) {
        vt_show_address(m, "account", chain->status->rules, &line->account);
    }
    if (line->outside[0] != '\0') {
        vt_json_put_text(m, "outside", line->outside);
    }
    vt_json_close(m);
}

void vt_process_show(const struct vt_process *p, struct vt_json_maker *m)
{
    static const char *const states[] = {"under_way", "done",      "refunded",
                                         "failed",    "cancelled", "expired",
                                         "under_way"};
    const struct vt_process_story *story = &p->story;

    vt_json_put_text(m, "type", story->type);
    put_sentence(m, "title", &story->title);
    vt_json_put_text(m, "state", states[story->state]);
    if (story->state == VT_PROCESS_UNCERTAIN) {
        vt_json_put_bool(m, "uncertain", true);
    }
    put_sentence(m, "text", &story->text);
    vt_json_open_array(m, "steps");
    for (size_t i = 0; i < story->step_count && !p->is_brief; i++) {
        put_step(p, m, &story->steps[i]);
    }
    vt_json_close(m);
}
