/* SPDX-License-Identifier: Apache-2.0
 *
 * summary.c - says in words what a proposal does. The text is the `summary` of
 * its kind in the schema, or else the kind's name and all its fields.
 */
#include "base/bytes.h"
#include "base/text.h"
#include "base/utf8.h"
#include "ledger/module.h"
#include "modules/governance/amendment.h"
#include "modules/governance/proposal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define TEXT_MAX (4 * (size_t)VT_TX_MAX)

/* The schemas bound the depth. */
static void put_value(const struct vt_json *value, struct vt_buf *out)
{
    const char *text = vt_json_text_or(value, "", NULL);
    const int is_object = vt_json_is_object(value);
    const size_t count = vt_json_count(value);

    if (text != NULL) {
        (void)vt_buf_printf(out, "%s", text[0] == '\0' ? "none" : text);
    } else if (is_object || (vt_json_is_array(value) && count > 0)) {
        for (size_t i = 0; i < count; i++) {
            const char *key = "";
            const struct vt_json *item = is_object
                                             ? vt_json_member(value, i, &key)
                                             : vt_json_item(value, i);

            (void)vt_buf_printf(out, "%s%s%s", i == 0 ? "" : ", ", key,
                                is_object ? " " : "");
            put_value(item, out);
        }
    } else if (vt_json_is_null(value) || vt_json_is_array(value)) {
        (void)vt_buf_printf(out, "none");
    } else {
        struct vt_buf number = VT_BUF_INIT(64);

        (void)vt_json_print(value, 0, &number);
        (void)vt_buf_printf(out, "%s", vt_buf_text(&number));
        vt_buf_fini(&number);
    }
}

static void expand(const char *text, const struct vt_json *fields,
                   struct vt_buf *out)
{
    for (const char *open; (open = strchr(text, '{')) != NULL;) {
        const size_t len = strcspn(open + 1, "}");
        char name[64];

        (void)snprintf(name, sizeof name, "%.*s", (int)len, open + 1);
        (void)vt_buf_printf(out, "%.*s", (int)(open - text), text);
        put_value(vt_json_at(fields, name), out);
        text = open + 1 + len + (open[1 + len] == '}');
    }
    (void)vt_buf_printf(out, "%s", text);
}

static void put_fields(const struct vt_describe *d, const struct vt_tx *tx,
                       struct vt_buf *out)
{
    const struct vt_tx_type *type = vt_tx_type_find(tx->kind);
    struct vt_json *fields = NULL;
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_describe_payload(&(struct vt_describe){&m, d->rules, d->state, NULL},
                        tx);
    if (vt_json_end(&m, &fields) != VT_OK) {
        (void)vt_buf_printf(out, "a decision of the kind %u", tx->kind);
    } else if (type != NULL && type->summary != NULL) {
        expand(type->summary, fields, out);
    } else {
        (void)vt_buf_printf(out, "send a transaction of the ");
        put_value(fields, out);
    }
    vt_json_free(fields);
}

/* Writes the lines of an INI text as SECTION.KEY=VALUE, with commas between. */
static void put_settings(struct vt_view text, struct vt_buf *out)
{
    const char *separator = "";
    struct vt_view section = vt_view_str("");
    struct vt_view line;

    while (vt_text_next_line(&text, &line)) {
        if (line.len > 2 && line.ptr[0] == '[') {
            section = vt_view_of(line.ptr + 1, line.len - 2);
        } else if (line.len > 0) {
            (void)vt_buf_printf(out, "%s%.*s%s%.*s", separator,
                                (int)section.len, (const char *)section.ptr,
                                section.len > 0 ? "." : "", (int)line.len,
                                (const char *)line.ptr);
            separator = ", ";
        }
    }
}

/* An amendment always begins with its rule version, even if that stays. */
static void put_amendment(const struct vt_tx_switch *p, struct vt_buf *out)
{
    struct vt_view rest = p->options;
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
    struct vt_view line;

    if (vt_amendment_pins(p, 0)) {
        (void)vt_buf_printf(out, "pin rule version %" PRIu32,
                            vt_amendment_version(p));
        return;
    }
    (void)vt_text_next_line(&rest, &line);
    (void)vt_text_next_line(&rest, &line);
    (void)vt_buf_printf(&text, "[chain]\n");
    (void)vt_buf_put(&text, rest.ptr, rest.len);
    (void)vt_buf_printf(out, "set ");
    put_settings(vt_buf_view(&text), out);
    (void)vt_buf_printf(out, "%srule version %" PRIu32,
                        rest.len > 0 ? " under " : "", vt_amendment_version(p));
    vt_buf_fini(&text);
}

static void put_switch(const struct vt_tx_switch *p, struct vt_buf *out)
{
    struct vt_view members = p->members;
    struct vt_switch_member member;

    if (p->at == 0) {
        (void)vt_buf_printf(out, "withdraw the pending switch");
        return;
    }
    (void)vt_buf_printf(out, "after block %" PRIu64 ", ", p->at);
    if (vt_amendment_version(p) != 0) {
        put_amendment(p, out);
    } else if (p->engine.len > 0) {
        (void)vt_buf_printf(out, "switch to %.*s%s", (int)p->engine.len,
                            (const char *)p->engine.ptr,
                            p->options.len > 0 ? " with " : "");
        put_settings(p->options, out);
    } else {
        (void)vt_buf_printf(out, "keep the consensus");
    }
    for (uint32_t i = 0; vt_switch_member_take(&members, &member); i++) {
        (void)vt_buf_printf(
            out, "%s%.*s", i == 0 ? " and set the validators to " : ", ",
            (int)member.name.len, (const char *)member.name.ptr);
    }
}

void vt_proposal_summary(const struct vt_describe *d, const struct vt_tx *tx,
                         char out[VT_SUMMARY_SIZE])
{
    static const char cut[] = "...";
    struct vt_buf text = VT_BUF_INIT(TEXT_MAX);
    struct vt_tx_switch p;

    if (tx->kind == VT_TX_SWITCH &&
        vt_tx_switch_decode(tx->payload, &p) == VT_OK) {
        put_switch(&p, &text);
    } else {
        put_fields(d, tx, &text);
    }
    vt_utf8_clean(vt_buf_view(&text), out, VT_SUMMARY_SIZE - strlen(cut));
    if (text.len > strlen(out)) {
        memcpy(out + strlen(out), cut, sizeof cut);
    }
    vt_buf_fini(&text);
}
