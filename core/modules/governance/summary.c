/* SPDX-License-Identifier: Apache-2.0
 *
 * summary.c - says in words what a proposal does. The text is the `summary` of
 * its kind in the schema, or else the kind's name and all its fields.
 */
#include "base/bytes.h"
#include "base/utf8.h"
#include "ledger/module.h"
#include "modules/bank/bank.h"
#include "modules/bank/label.h"
#include "modules/governance/amendment.h"
#include "modules/governance/changes.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define TEXT_MAX (4 * (size_t)VT_TX_MAX)

/* Returns false unless the field names an asset that the chain knows. */
static bool put_label(const struct vt_describe *d, const char *field,
                      const struct vt_json *value, struct vt_buf *out)
{
    struct vt_asset_label label;
    struct vt_asset asset;
    struct vt_hash id;

    if (!vt_list_has_name(vt_view_str("asset,base,quote"),
                          vt_view_str(field)) ||
        d->rules == NULL || d->state == NULL ||
        vt_json_get_hash(value, "", &id, NULL) != VT_OK ||
        vt_asset_find(d->rules, d->state, &id, &asset) != VT_OK) {
        return false;
    }
    vt_asset_label(d->rules, d->state, &id, &asset, &label);
    (void)vt_buf_printf(out, "%s", label.text);
    return true;
}

/* The schemas bound the depth. */
static void put_value(const struct vt_describe *d, const char *field,
                      const struct vt_json *value, struct vt_buf *out)
{
    const char *text = vt_json_text_or(value, "", NULL);
    const int is_object = vt_json_is_object(value);
    const size_t count = vt_json_count(value);

    if (put_label(d, field, value, out)) {
        return;
    }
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
            put_value(d, key, item, out);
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

static void expand(const struct vt_describe *d, const char *text,
                   const struct vt_json *fields, struct vt_buf *out)
{
    for (const char *open; (open = strchr(text, '{')) != NULL;) {
        const size_t len = strcspn(open + 1, "}");
        char name[64];

        (void)snprintf(name, sizeof name, "%.*s", (int)len, open + 1);
        (void)vt_buf_printf(out, "%.*s", (int)(open - text), text);
        put_value(d, name, vt_json_at(fields, name), out);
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
        expand(d, type->summary, fields, out);
    } else {
        (void)vt_buf_printf(out, "send a transaction of the ");
        put_value(d, "", fields, out);
    }
    vt_json_free(fields);
}

struct settings {
    const struct vt_rules *rules; /* Without them, amounts have no unit. */
    const char *separator;
    struct vt_buf *out;
};

static void put_setting(void *ctx, const char *section, const char *key,
                        const char *value)
{
    struct settings *s = ctx;
    const struct vt_native_assets assets = s->rules != nullptr
                                               ? vt_native_assets_of(s->rules)
                                               : (struct vt_native_assets){};
    struct vt_parameter parameter;
    struct vt_reading reading;
    char name[256];

    (void)snprintf(name, sizeof name, "%s%s%s", section,
                   section[0] != '\0' ? "." : "", key);
    parameter = vt_parameter_find(&assets, name);
    reading = vt_parameter_show(&parameter, value);
    (void)vt_buf_printf(
        s->out, "%s%s=%s%s%s", s->separator, name, reading.number,
        reading.number[0] != '\0' && reading.en[0] != '\0' ? " " : "",
        reading.en);
    s->separator = ", ";
}

/* Writes SECTION.KEY=VALUE with commas between, and returns whether it wrote
 * any. */
static bool put_settings(const struct vt_describe *d,
                         const struct vt_tx_switch *p, struct vt_buf *out)
{
    struct settings settings = {d->rules, "", out};
    const size_t len = out->len;

    if (!vt_switch_settings(p, put_setting, &settings)) {
        (void)vt_buf_printf(out, "%stext that the chain cannot read",
                            settings.separator);
    }
    return out->len > len;
}

/* An amendment always begins with its rule version, even if that stays. */
static void put_amendment(const struct vt_describe *d,
                          const struct vt_tx_switch *p, struct vt_buf *out)
{
    (void)vt_buf_printf(out, vt_amendment_pins(p, 0) ? "pin " : "set ");
    if (put_settings(d, p, out)) {
        (void)vt_buf_printf(out, " under ");
    }
    (void)vt_buf_printf(out, "rule version %" PRIu32, vt_amendment_version(p));
}

static void put_switch(const struct vt_describe *d,
                       const struct vt_tx_switch *p, struct vt_buf *out)
{
    struct vt_view members = p->members;
    struct vt_switch_member member;

    if (p->at == 0) {
        (void)vt_buf_printf(out, "withdraw the pending switch");
        return;
    }
    (void)vt_buf_printf(out, "after block %" PRIu64 ", ", p->at);
    if (vt_amendment_version(p) != 0) {
        put_amendment(d, p, out);
    } else if (p->engine.len > 0) {
        (void)vt_buf_printf(out, "switch to %.*s%s", (int)p->engine.len,
                            (const char *)p->engine.ptr,
                            p->options.len > 0 ? " with " : "");
        (void)put_settings(d, p, out);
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
        put_switch(d, &p, &text);
    } else {
        put_fields(d, tx, &text);
    }
    vt_utf8_clean(vt_buf_view(&text), out, VT_SUMMARY_SIZE - strlen(cut));
    if (text.len > strlen(out)) {
        memcpy(out + strlen(out), cut, sizeof cut);
    }
    vt_buf_fini(&text);
}
