/* SPDX-License-Identifier: Apache-2.0
 *
 * changes.c - see changes.h.
 */
#include "modules/governance/changes.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"
#include "config/chain_config.h"
#include "config/ini.h"
#include "modules/governance/amendment.h"
#include "modules/governance/internal.h"
#include "modules/governance/voting.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define NAME_SIZE 256u

static const char options_section[] = "consensus";

struct reader {
    bool is_amendment;
    uint32_t count;
    vt_setting_fn *fn;
    void *ctx;
};

static vt_status read_row(void *ctx, const char *section, const char *key,
                          const char *value, const char *, struct vt_err *)
{
    struct reader *reader = ctx;

    if (!reader->is_amendment) {
        reader->fn(reader->ctx,
                   strcmp(section, options_section) == 0 ? "" : section, key,
                   value);
    } else if (reader->count++ > 0) {
        reader->fn(reader->ctx, section, key, value);
    }
    return VT_OK;
}

bool vt_switch_settings(const struct vt_tx_switch *p, vt_setting_fn *fn,
                        void *ctx)
{
    struct reader reader = {vt_amendment_version(p) != 0, 0, fn, ctx};
    struct vt_buf text = VT_BUF_INIT(2 * (size_t)VT_SWITCH_OPTIONS_MAX);
    struct vt_err err = VT_ERR_INIT;
    bool is_read;

    if (!reader.is_amendment) {
        (void)vt_buf_printf(&text, "[%s]\n", options_section);
    }
    is_read = vt_buf_put(&text, p->options.ptr, p->options.len) == VT_OK &&
              vt_ini_read_text("", vt_buf_text(&text), text.len, read_row,
                               &reader, &err) == VT_OK;
    vt_buf_fini(&text);
    return is_read;
}

struct listing {
    const struct vt_epoch_terms *terms;
    const struct vt_tx_switch *p;
    vt_change_fn *fn;
    void *ctx;
};

/* The values are as in an INI file, or NULL. */
static void put(const struct listing *l, const char *name,
                const struct vt_parameter *parameter, const char *before,
                const char *after)
{
    const struct vt_reading readings[] = {
        vt_parameter_show(parameter, before != nullptr ? before : ""),
        vt_parameter_show(parameter, after != nullptr ? after : "")};
    char clean[NAME_SIZE];

    vt_utf8_clean(vt_view_str(name), clean, sizeof clean);
    l->fn(l->ctx, &(struct vt_parameter_change){
                      clean,
                      parameter->meaning.en != nullptr
                          ? parameter->meaning
                          : (struct vt_phrase){"Unknown parameter", "未知参数"},
                      before != nullptr && before[0] ? &readings[0] : nullptr,
                      after != nullptr && after[0] ? &readings[1] : nullptr});
}

/* The names of governors differ by letter case, and other keys do not. */
static const char *value_in(const struct vt_chain_config *config,
                            const char *section, const char *key)
{
    const bool is_person = strcmp(section, "governors") == 0;

    for (const struct vt_config_row *row = config->sections.rows;
         row != nullptr; row = row->next) {
        if (strcmp(row->section, section) == 0 &&
            (is_person ? strcmp : strcasecmp)(row->name, key) == 0) {
            return row->value;
        }
    }
    return nullptr;
}

static void put_parameter(const struct listing *l, const char *section,
                          const char *key, const char *value)
{
    const struct vt_native_assets assets = vt_native_assets_of(l->terms->rules);
    const char *before = value_in(l->terms->config, section, key);
    struct vt_parameter parameter;
    char name[NAME_SIZE];

    (void)snprintf(name, sizeof name, "%s.%s", section, key);
    parameter = vt_parameter_find(&assets, name);
    if (before == nullptr && parameter.key != nullptr) {
        before = parameter.key->defval;
    }
    put(l, name, &parameter, before, value);
}

static bool keeps_plugin(const struct listing *l)
{
    return vt_view_eq(l->p->engine, vt_view_str(l->terms->plugin));
}

/* Only the plugin in force is loaded, so only its options have types here. Its
 * secrets and paths are the node's own business. */
static void put_option(const struct listing *l, const char *key,
                       const char *value)
{
    const struct vt_options *options = l->terms->options;
    const int index = keeps_plugin(l) ? vt_options_index(options, key) : -1;
    const struct vt_parameter parameter = {
        .key = index >= 0 ? vt_options_key(options, key) : nullptr,
        .meaning = {"Option of the consensus", "共识选项"}};
    const bool is_public = parameter.key != nullptr &&
                           (parameter.key->flags & VT_KF_SECRET) == 0 &&
                           parameter.key->type != VT_T_PATH;
    char name[NAME_SIZE];

    (void)snprintf(name, sizeof name, "%s.%s", options_section, key);
    put(l, name, &parameter,
        is_public ? vt_options_text(options, (uint32_t)index) : nullptr, value);
}

static void put_setting(void *ctx, const char *section, const char *key,
                        const char *value)
{
    if (section[0] == '\0') {
        put_option(ctx, key, value);
    } else {
        put_parameter(ctx, section, key, value);
    }
}

struct search {
    const char *key;
    bool is_found;
};

static void find_setting(void *ctx, const char *, const char *key, const char *)
{
    struct search *search = ctx;

    search->is_found |= strcmp(key, search->key) == 0;
}

/* Before VT_RULES_KEPT_OPTIONS, what a switch leaves out gets its default. */
static void put_lost_options(const struct listing *l)
{
    const struct vt_options *options = l->terms->options;
    const struct vt_tab table = vt_options_table(options);

    for (uint32_t i = 0; i < table.count; i++) {
        const struct vt_key *key = VT_AT(struct vt_key, table, i);
        struct search search = {key->name, false};

        if (strcmp(vt_options_origin(options, i), "default") != 0 &&
            vt_switch_settings(l->p, find_setting, &search) &&
            !search.is_found) {
            put_option(l, key->name, key->defval);
        }
    }
}

static void put_version(const struct listing *l)
{
    static const struct vt_key flag = {.type = VT_T_BOOL};
    const struct vt_parameter pin = {
        .key = &flag,
        .meaning = {"Only the governors raise the rule version",
                    "仅治理者可提升规则版本"}};
    const struct vt_parameter version =
        vt_parameter_find(&(struct vt_native_assets){}, "chain.rules");
    const struct vt_rules *rules = l->terms->rules;
    const bool pins = vt_amendment_pins(l->p, rules->is_pinned);
    char before[16];
    char after[16];

    (void)snprintf(before, sizeof before, "%" PRIu32, rules->version);
    (void)snprintf(after, sizeof after, "%" PRIu32, vt_amendment_version(l->p));
    if (strcmp(before, after) != 0) {
        put(l, "chain.rules", &version, before, after);
    }
    if (pins != (rules->is_pinned != 0)) {
        put(l, "chain.rules_pinned", &pin, pins ? "no" : "yes",
            pins ? "yes" : "no");
    }
}

static struct vt_reading show_member(struct vt_view key, uint64_t weight)
{
    struct vt_reading reading = {};
    /* Keys that sign votes are far shorter, and a chain refuses others. */
    char hex[2 * 256 + 1];

    vt_hex_encode(key.ptr, key.len < 256 ? key.len : 256, hex);
    (void)snprintf(reading.en, sizeof reading.en, "weight %" PRIu64 ", key %s",
                   weight, hex);
    (void)snprintf(reading.zh, sizeof reading.zh, "权重 %" PRIu64 "，公钥 %s",
                   weight, hex);
    return reading;
}

/* `index` is the validator's present one, or `count` for a new validator.
 * `after` is NULL for one that leaves. */
static void put_member(const struct listing *l, uint32_t index,
                       const struct vt_switch_member *after)
{
    const struct vt_electorate *now = l->terms->electorate;
    const struct vt_view member =
        after != nullptr ? after->name : vt_view_str(now->names[index]);
    struct vt_reading readings[2] = {};
    char name[NAME_SIZE];

    if (index < now->count) {
        readings[0] = show_member(now->keys[index], now->weights[index]);
    }
    if (after != nullptr) {
        readings[1] = show_member(after->pk, after->weight);
    }
    (void)snprintf(name, sizeof name, "validators.%.*s", (int)member.len,
                   (const char *)member.ptr);
    if (strcmp(readings[0].en, readings[1].en) != 0) {
        l->fn(l->ctx, &(struct vt_parameter_change){
                          name,
                          {"Validator", "验证者"},
                          index < now->count ? &readings[0] : nullptr,
                          after != nullptr ? &readings[1] : nullptr});
    }
}

static void put_members(const struct listing *l)
{
    const struct vt_electorate *now = l->terms->electorate;
    struct vt_view members = l->p->members;
    struct vt_switch_member member;
    uint8_t stays[VT_SWITCH_BITS] = {};

    while (vt_switch_member_take(&members, &member)) {
        uint32_t i = 0;

        while (i < now->count &&
               !vt_view_eq(member.name, vt_view_str(now->names[i]))) {
            i++;
        }
        if (i < now->count) {
            vt_switch_set_bit(stays, i);
        }
        put_member(l, i, &member);
    }
    for (uint32_t i = 0; i < now->count; i++) {
        if (!vt_switch_bit(stays, i)) {
            put_member(l, i, nullptr);
        }
    }
}

void vt_switch_changes(const struct vt_epoch_terms *terms,
                       const struct vt_tx_switch *p, vt_change_fn *fn,
                       void *ctx)
{
    struct listing l = {terms, p, fn, ctx};
    char text[VT_VALUE_SIZE];

    if (vt_amendment_version(p) != 0) {
        put_version(&l);
    } else if (p->engine.len > 0 && !keeps_plugin(&l)) {
        vt_utf8_clean(p->engine, text, sizeof text);
        put(&l, "chain.consensus",
            &(struct vt_parameter){.meaning = {"Consensus", "共识"}},
            terms->plugin, text);
    }
    if (!vt_switch_settings(p, put_setting, &l)) {
        vt_utf8_clean(p->options, text, sizeof text);
        put(&l, "options",
            &(struct vt_parameter){
                .meaning = {"Text that the chain cannot read",
                            "链无法解析的文本"}},
            nullptr, text);
    }
    if (keeps_plugin(&l) && terms->rules->version < VT_RULES_KEPT_OPTIONS) {
        put_lost_options(&l);
    }
    if (p->member_count > 0) {
        put_members(&l);
    }
}

/* This follows switch.c: a change ends every other proposal of a switch, and a
 * withdrawal the scheduled change and those that are older than itself. */
static bool ends(const struct vt_proposal_entry *p,
                 const struct vt_proposal_entry *other)
{
    if (p->kind != VT_TX_SWITCH) {
        return vt_hash_eq(&p->subject, &other->subject);
    }
    return p->at != 0 || other->id < p->id ||
           other->state == VT_PROPOSAL_SCHEDULED;
}

void vt_proposal_rivals(const struct vt_polling *polling,
                        const struct vt_proposal_entry *p,
                        const struct vt_hash *ended, vt_rival_fn *fn, void *ctx)
{
    struct vt_pending_proposal item;
    struct vt_proposal_entry other;
    struct vt_scan scan;

    vt_pending_proposal_seek(0, 0, &scan);
    while (vt_pending_proposal_next(polling->store, &scan, &item)) {
        if (item.id != p->id &&
            vt_proposal_entry_load(polling->store, item.id, &other) &&
            vt_proposal_state_now(polling, &other) != VT_PROPOSAL_EXPIRED &&
            (vt_hash_eq(&other.subject, ended) ||
             (other.kind == p->kind && ends(p, &other)))) {
            fn(ctx, other.id,
               other.state == VT_PROPOSAL_SCHEDULED ? VT_PROPOSAL_CANCELLED
                                                    : VT_PROPOSAL_SUPERSEDED);
        }
    }
}

struct vt_hash vt_proposal_subject(uint16_t kind, struct vt_view payload)
{
    const struct vt_tx_type *type = vt_tx_type_find(kind);
    const struct vt_tx tx = {.kind = kind, .payload = payload};
    union vt_any_record record;

    if (type == nullptr ||
        vt_record_decode(type->record, payload, &record) != VT_OK) {
        return (struct vt_hash){};
    }
    return vt_voting_subject(kind, vt_voting_topic(&tx, &record));
}

uint32_t vt_switch_check(const struct vt_polling *polling, uint64_t height,
                         const struct vt_tx *tx)
{
    struct vt_exec x = {.rules = polling->rules,
                        .block = {.height = height,
                                  .time_ms = polling->time_ms,
                                  .now = *polling->now},
                        .is_admission = 1,
                        .store = polling->store};
    struct vt_tx_switch p;

    return vt_tx_switch_decode(tx->payload, &p) == VT_OK
               ? vt_switch_admit(&x, tx, &p)
               : VT_TX_BAD_PAYLOAD;
}
