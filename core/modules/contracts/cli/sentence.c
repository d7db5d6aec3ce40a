/* SPDX-License-Identifier: Apache-2.0
 *
 * sentence.c - prints a call in the words of its contract. Anybody can deploy
 * an interface, so nothing here relies on the checks of a build.
 */
#include "modules/contracts/cli/sentence.h"

#include "base/bytes.h"
#include "base/utf8.h"
#include "cli/common.h"
#include "modules/contracts/cli/wording.h"

#include <stdlib.h>
#include <string.h>

#define TEXT_MAX 4096u
#define PATH_BYTES_MAX (VT_SENTENCE_MAX + 1)

struct speaker {
    struct vt_target *chain;
    const struct vt_invocation *call;
    const struct vt_json *interface;
    struct vt_buf out;
};

/* A parameter or a field in the interface's JSON, with what a call gives it. */
struct slot {
    const struct vt_json *member, *value;
    const struct vt_json *siblings; /* an object with the values beside it */
};

/* ---- units --------------------------------------------------------------- */

static void put_grouped(struct speaker *s, struct vt_amount number,
                        uint32_t decimals)
{
    char text[64];
    size_t whole;

    vt_amount_format(number, decimals, text);
    whole = strcspn(text, ".");
    for (size_t i = 0; i < whole; i++) {
        (void)vt_buf_printf(&s->out, "%s%c",
                            i > 0 && (whole - i) % 3 == 0 ? "," : "", text[i]);
    }
    (void)vt_buf_printf(&s->out, "%s", text + whole);
}

/* A NULL name stands for the token, and "" for an asset that is not known. */
static int find_asset(struct speaker *s, const char *name,
                      struct vt_cli_asset *out)
{
    const int is_found = (name == NULL || name[0] != '\0') &&
                         s->chain->ops->find_asset(s->chain, name, out) == 0;

    vt_cli_forget_error(s->chain->cli);
    return is_found;
}

static void put_amount(struct speaker *s, struct vt_amount units,
                       const char *name)
{
    struct vt_cli_asset asset;
    const int is_known = find_asset(s, name, &asset);

    put_grouped(s, units, is_known ? asset.decimals : 0);
    (void)vt_buf_printf(&s->out, " %s",
                        is_known ? asset.label
                                 : "smallest units of an unknown asset");
}

static void put_sent_asset(struct speaker *s, struct vt_amount units)
{
    char id[2 * VT_HASH_LEN + 1];

    vt_hex_encode(s->call->payload.asset.b, VT_HASH_LEN, id);
    put_amount(s, units, id);
}

/* Returns the outcome of the view that a unit names, or NULL. */
static struct vt_json *ask_view(struct speaker *s, const struct vt_json *unit,
                                const struct vt_json *siblings)
{
    struct vt_invocation query = {
        .mode = VT_MODE_QUERY,
        .caller = s->call->caller,
        .payload = {.act = VT_INVOKE_CALL,
                    .contract = s->call->payload.contract}};
    SCOPED_BUF text = VT_BUF_INIT(VT_TX_MAX);
    SCOPED_JSON input = NULL;
    struct vt_json *outcome = NULL;
    struct vt_json_maker m;

    vt_json_begin_array(&m);
    vt_json_put_text(&m, NULL, vt_json_text_or(unit, "view", ""));
    VT_JSON_FOR (name, vt_json_at(unit, "args")) {
        vt_json_put(&m, NULL,
                    vt_json_at(siblings, vt_json_text_or(name, "", "?")));
    }
    if (vt_json_end(&m, &input) == VT_OK &&
        vt_json_print(input, 0, &text) == VT_OK) {
        query.payload.input = vt_buf_view(&text);
        (void)s->chain->ops->invoke(s->chain, &query, &outcome);
        vt_cli_forget_error(s->chain->cli);
    }
    return outcome;
}

static void put_named_asset(struct speaker *s, struct vt_amount units,
                            const struct vt_json *unit,
                            const struct vt_json *siblings)
{
    const int has_view = vt_json_at(unit, "view") != NULL;
    SCOPED_JSON outcome = has_view ? ask_view(s, unit, siblings) : NULL;
    const struct vt_json *found =
        has_view ? vt_json_at(outcome, "run.result") : siblings;

    VT_JSON_FOR (name, vt_json_at(unit, "path")) {
        found = vt_json_at(found, vt_json_text_or(name, "", "?"));
    }
    put_amount(s, units, vt_json_text_or(found, "", ""));
}

static void put_duration(struct speaker *s, uint64_t ms)
{
    static const struct {
        const char *name;
        uint64_t ms;
    } steps[] = {{"day", 86400000},
                 {"hour", 3600000},
                 {"minute", 60000},
                 {"second", 1000},
                 {"millisecond", 1}};
    const char *gap = "";

    (void)vt_buf_printf(&s->out, "%s", ms == 0 ? "0 seconds" : "");
    for (size_t i = 0; ms > 0; ms %= steps[i++].ms) {
        const unsigned long long count = ms / steps[i].ms;

        if (count > 0) {
            (void)vt_buf_printf(&s->out, "%s%llu %s%s", gap, count,
                                steps[i].name, count == 1 ? "" : "s");
            gap = " ";
        }
    }
}

/* The label "seat(s)" follows the number. */
static void put_label(struct speaker *s, const char *label, int is_one)
{
    (void)vt_buf_put_u8(&s->out, ' ');
    for (; *label != '\0'; label++) {
        if (strncmp(label, "(s)", 3) == 0 || strncmp(label, "(es)", 4) == 0) {
            const size_t len = strcspn(label, ")");

            (void)vt_buf_put(&s->out, label + 1, is_one ? 0 : len - 1);
            label += len;
        } else {
            (void)vt_buf_put_u8(&s->out, (uint8_t)*label);
        }
    }
}

/* Returns 0 if the unit is unknown or does not fit the number. */
static int put_in_unit(struct speaker *s, const struct slot *slot,
                       const char *digits)
{
    const struct vt_json *unit = vt_json_at(slot->member, "unit");
    const uint64_t step = vt_json_u64_or(unit, "ms", 0);
    const uint64_t small =
        strlen(digits) <= 15 ? strtoull(digits, NULL, 10) : UINT64_MAX;
    struct vt_amount number;
    char date[32];

    if (vt_amount_parse(digits, 0, &number, NULL) != VT_OK) {
        return 0;
    }
    if (vt_json_text_is(unit, "kind", "token")) {
        put_amount(s, number, NULL);
    } else if (vt_json_text_is(unit, "kind", "sent")) {
        put_sent_asset(s, number);
    } else if (vt_json_text_is(unit, "kind", "asset")) {
        put_named_asset(s, number, unit, slot->siblings);
    } else if (vt_json_text_is(unit, "kind", "basis_points")) {
        put_grouped(s, number, 2);
        (void)vt_buf_printf(&s->out, " %%");
    } else if (vt_json_text_is(unit, "kind", "count")) {
        put_grouped(s, number, 0);
        put_label(s, vt_json_text_or(unit, "en", ""), small == 1);
    } else if (vt_json_text_is(unit, "kind", "duration") && step > 0 &&
               small < UINT64_MAX / step) {
        put_duration(s, small * step);
    } else if (vt_json_text_is(unit, "kind", "time") && small < UINT64_MAX) {
        vt_cli_date((int64_t)small, date);
        (void)vt_buf_printf(&s->out, "%s UTC", date);
    } else {
        return 0;
    }
    return 1;
}

/* ---- values -------------------------------------------------------------- */

static const struct vt_json *fields_of(const struct speaker *s,
                                       const struct vt_json *member)
{
    const char *type = vt_json_text_or(member, "type", "");
    char name[PATH_BYTES_MAX];

    (void)snprintf(name, sizeof name, "%.*s", (int)strcspn(type, "?["), type);
    return vt_json_at(vt_json_named(vt_json_at(s->interface, "types"), name),
                      "fields");
}

static void put_value(struct speaker *s, const struct slot *slot);

static void put_parts(struct speaker *s, const struct slot *slot)
{
    const int is_record = vt_json_is_object(slot->value);

    (void)vt_buf_printf(&s->out, "%s", is_record ? "(" : "");
    for (size_t i = 0; i < vt_json_count(slot->value) && s->out.failed == VT_OK;
         i++) {
        struct slot part = *slot;
        const char *name = "";

        if (is_record) {
            part.siblings = slot->value;
            part.value = vt_json_member(slot->value, i, &name);
            part.member = vt_json_named(fields_of(s, slot->member), name);
        } else {
            part.value = vt_json_item(slot->value, i);
        }
        (void)vt_buf_printf(&s->out, "%s%s%s", i > 0 ? ", " : "", name,
                            is_record ? ": " : "");
        put_value(s, &part);
    }
    (void)vt_buf_printf(&s->out, "%s", is_record ? ")" : "");
}

static int is_absent(const struct vt_json *value)
{
    return vt_json_is_null(value) ||
           (vt_json_is_array(value) && vt_json_count(value) == 0);
}

static void put_value(struct speaker *s, const struct slot *slot)
{
    const char *type = vt_json_text_or(slot->member, "type", "");
    const char *text = vt_json_text_or(slot->value, "", NULL);
    struct vt_cli_asset asset;
    char digits[24];
    int64_t number;

    if (vt_json_get_i64(slot->value, "", &number, NULL) == VT_OK &&
        text == NULL) {
        (void)snprintf(digits, sizeof digits, "%lld", (long long)number);
        text = digits;
    }
    if (is_absent(slot->value)) {
        (void)vt_buf_printf(&s->out, "none");
    } else if (vt_json_is_array(slot->value) ||
               vt_json_is_object(slot->value)) {
        put_parts(s, slot);
    } else if (text == NULL) {
        (void)vt_buf_printf(&s->out, "%s",
                            vt_json_bool_or(slot->value, "", 0) ? "yes" : "no");
    } else if (strncmp(type, "string", strlen("string")) == 0) {
        (void)vt_buf_printf(&s->out, "\"%s\"", text);
    } else if (strncmp(type, "asset", strlen("asset")) == 0 &&
               find_asset(s, text, &asset)) {
        (void)vt_buf_printf(&s->out, "%s", asset.label);
    } else if (!put_in_unit(s, slot, text)) {
        (void)vt_buf_printf(&s->out, "%s", text);
    }
}

/* ---- the sentence -------------------------------------------------------- */

/* Returns 1 if the placeholder, which has been checked, has a value. */
static int put_placeholder(struct speaker *s, const struct vt_json *method,
                           const struct vt_json *values, struct vt_view path)
{
    const struct vt_json *members = vt_json_at(method, "params");
    struct slot slot = {.value = values};
    char text[PATH_BYTES_MAX];
    char *rest = text;

    (void)snprintf(text, sizeof text, "%.*s", (int)path.len,
                   (const char *)path.ptr);
    if (strcmp(text, VT_SENTENCE_SENT) == 0) {
        put_sent_asset(s, s->call->payload.amount);
        return !vt_amount_is_zero(s->call->payload.amount);
    }
    for (const char *name; (name = strsep(&rest, ".")) != NULL;) {
        slot = (struct slot){vt_json_named(members, name),
                             vt_json_at(slot.value, name), slot.value};
        members = fields_of(s, slot.member);
    }
    put_value(s, &slot);
    return !is_absent(slot.value);
}

static void put_sentence(struct speaker *s, const struct vt_json *method,
                         const struct vt_json *values, const char *text)
{
    size_t clause = 0;
    int has_value = 0;

    for (; *text != '\0'; text++) {
        if (*text == '{') {
            const struct vt_view path =
                vt_view_of(text + 1, strcspn(text + 1, "}"));

            has_value |= put_placeholder(s, method, values, path);
            text += path.len + 1;
        } else if (*text == '[') {
            clause = s->out.len;
            has_value = 0;
        } else if (*text == ']') {
            s->out.len = has_value ? s->out.len : clause;
        } else {
            (void)vt_buf_put_u8(&s->out, (uint8_t)*text);
        }
    }
}

/* Returns the arguments by the names of their parameters, or NULL. */
static struct vt_json *name_arguments(const struct vt_json *method,
                                      struct vt_view input)
{
    SCOPED_JSON call = NULL;
    struct vt_json *values = NULL;
    struct vt_json_maker m;

    if (vt_json_parse(input, input.len, &call, NULL) != VT_OK) {
        return NULL;
    }
    vt_json_begin(&m);
    for (size_t i = 1; i < vt_json_count(call); i++) {
        const struct vt_json *param =
            vt_json_item(vt_json_at(method, "params"), i - 1);

        vt_json_put(&m, vt_json_text_or(param, "name", ""),
                    vt_json_item(call, i));
    }
    (void)vt_json_end(&m, &values);
    return values;
}

void vt_sentence_print(struct vt_target *chain, const struct vt_json *interface,
                       const struct vt_declaration *declared,
                       const struct vt_invocation *call)
{
    struct speaker s = {chain, call, interface, VT_BUF_INIT(TEXT_MAX)};
    const struct vt_json *method;
    const char *sentence;
    SCOPED_JSON values = NULL;
    char text[TEXT_MAX + 1];

    (void)snprintf(text, sizeof text, "%.*s", (int)declared->name.len,
                   (const char *)declared->name.ptr);
    method = vt_json_named(vt_json_at(interface, "methods"), text);
    sentence = vt_json_text_or(method, "sentence.en", "");
    if (chain->cli->quiet || chain->cli->json ||
        vt_sentence_check(declared, 1, sentence, NULL) != VT_OK) {
        return;
    }
    values = name_arguments(method, call->payload.input);
    put_sentence(&s, method, values, sentence);
    if (values != NULL && s.out.failed == VT_OK) {
        vt_utf8_clean(vt_buf_view(&s.out), text, sizeof text);
        vt_cli_note(chain->cli, "in the contract's words: %s", text);
    }
    vt_buf_fini(&s.out);
}
