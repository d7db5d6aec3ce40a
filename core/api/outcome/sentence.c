/* SPDX-License-Identifier: Apache-2.0
 *
 * sentence.c - see sentence.h.
 */
#include "api/outcome/sentence.h"

#include <vt/signature.h>

#include "base/bytes.h"
#include "ledger/address.h"
#include "ledger/rules.h"
#include "modules/moves/moves.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define ACTIONS_SAID 3u
#define HASH_DIGITS 8
#define PATH_SIZE 64
#define METHOD_MAX 48u

struct writer {
    const struct vt_outcome_sentence *sentence;
    enum vt_language language;
    struct vt_buf *out;
    bool wants_flows, may_be_step;
};

static const struct vt_kind_wording unknown_kind = {
    .verb = "send",
    .past = "sent",
    .texts = {" a request that this node cannot read",
              "发送本节点无法解读的请求"}};

static void put(struct writer *w, const char *text)
{
    (void)vt_buf_put(w->out, text, strlen(text));
}

static void say(struct writer *w, const char *english, const char *chinese)
{
    put(w, w->language == VT_ENGLISH ? english : chinese);
}

/* ---- values -------------------------------------------------------------- */

/* The input of a contract with an interface begins with ["METHOD". The result
 * is empty for any other. */
static struct vt_view method_of(const struct vt_json *fields)
{
    const char *input = vt_json_text_or(fields, "input", "");
    size_t len;

    if (strncmp(input, "[\"", 2) != 0) {
        return vt_view_str("");
    }
    len = strcspn(input + 2, "\"\\");
    return vt_view_of(input + 2,
                      input[2 + len] == '"' && len <= METHOD_MAX ? len : 0);
}

/* Gives the path of another member of the object that has `path`. */
static const char *beside(const char *path, const char *name,
                          char out[PATH_SIZE])
{
    const char *dot = strrchr(path, '.');

    (void)snprintf(out, PATH_SIZE, "%.*s%s",
                   dot == NULL ? 0 : (int)(dot + 1 - path), path, name);
    return out;
}

static void put_plain(struct writer *w, const struct vt_json *fields,
                      const char *path)
{
    const char *text = vt_json_text_or(fields, path, NULL);

    if (text != NULL) {
        put(w, text);
    } else {
        (void)vt_buf_printf(w->out, "%" PRIu64,
                            vt_json_u64_or(fields, path, 0));
    }
}

/* Users write these texts. Their own quotation marks are replaced, so that
 * nothing in them can pass for the node's words. */
static void put_quoted(struct writer *w, const struct vt_json *fields,
                       const char *path)
{
    const size_t mark = strlen("“");
    const struct vt_view text =
        strcmp(path, "method") == 0
            ? method_of(fields)
            : vt_view_str(vt_json_text_or(fields, path, "…"));

    put(w, "“");
    for (size_t i = 0; i < text.len;) {
        const bool is_mark =
            text.len - i >= mark && (memcmp(text.ptr + i, "“", mark) == 0 ||
                                     memcmp(text.ptr + i, "”", mark) == 0);

        (void)vt_buf_put_u8(w->out, is_mark ? '\'' : text.ptr[i]);
        i += is_mark ? mark : 1;
    }
    put(w, "”");
}

/* An Ethereum address appears as the account that owns it. */
static void put_account(struct writer *w, const struct vt_json *fields,
                        const char *path)
{
    const struct vt_describe *d = w->sentence->d;
    const char *text = vt_json_text_or(fields, path, "");
    struct vt_address address;
    char owner[91];

    if (d->state != NULL && vt_address_parse(text, &address, NULL) == VT_OK &&
        address.b[0] == VT_SCHEME_SECP256K1) {
        address = vt_identity_get(d->rules, d->state, &address).account;
        (void)vt_address_format(d->rules->is_subchain ? "vs" : "vt", &address,
                                owner);
        text = owner;
    }
    put(w, text);
}

static void put_hash(struct writer *w, const struct vt_json *fields,
                     const char *path)
{
    (void)vt_buf_printf(w->out, "%.*s", HASH_DIGITS,
                        vt_json_text_or(fields, path, ""));
}

static void put_label(struct writer *w, const struct vt_hash *id)
{
    const struct vt_describe *d = w->sentence->d;
    struct vt_asset_label label;
    struct vt_asset asset;

    if ((d->state != NULL || vt_asset_is_native(id)) &&
        vt_asset_find(d->rules, d->state, id, &asset) == VT_OK) {
        vt_asset_label(d->rules, d->state, id, &asset, &label);
        put(w, label.text);
    } else {
        say(w, "an unknown asset", "未知资产");
    }
}

static void put_asset(struct writer *w, const struct vt_json *fields,
                      const char *path)
{
    struct vt_hash id = {0};

    (void)vt_json_get_hash(fields, path, &id, NULL);
    put_label(w, &id);
}

/* Without its asset's entry, the JSON has the amount only in smallest units. */
static void put_amount(struct writer *w, const struct vt_json *fields,
                       const char *path)
{
    const char *amount = vt_json_text_or(fields, path, NULL);
    char name[PATH_SIZE];
    const char *symbol =
        vt_json_text_or(fields, beside(path, "symbol", name), "");

    if (amount == NULL) {
        say(w, "an amount of an unknown asset", "一笔未知资产");
    } else {
        (void)vt_buf_printf(
            w->out, "%s %s", amount,
            vt_json_text_or(fields, beside(path, "label", name), symbol));
    }
}

static void put_gas(struct writer *w, const struct vt_json *fields,
                    const char *path)
{
    put_plain(w, fields, path);
    put(w, " ");
    put_label(w, &vt_asset_gas);
}

static void put_token(struct writer *w, const struct vt_json *fields,
                      const char *path)
{
    put_plain(w, fields, path);
    put(w, " ");
    put_label(w, &vt_asset_token);
}

static void put_chain(struct writer *w, const struct vt_json *fields,
                      const char *path)
{
    const struct vt_describe *d = w->sentence->d;
    char name[VT_CHAIN_NAME_MAX + 1] = "";
    struct vt_hash id;

    if (d->state != NULL &&
        vt_json_get_hash(fields, path, &id, NULL) == VT_OK) {
        vt_moved_chain_name(d->rules, d->state, &id, name);
    }
    if (name[0] == '\0') {
        say(w, "another chain", "另一条链");
    } else {
        say(w, "the chain ", "链“");
        put(w, name);
        say(w, "", "”");
    }
}

/* The flows are those of the whole transaction, so they end the sentence. */
static void ask_for_flows(struct writer *w, const struct vt_json *,
                          const char *)
{
    w->wants_flows = true;
}

/* ---- clauses ------------------------------------------------------------- */

static void put_clause(struct writer *w, const struct vt_json *fields);

/* No action has actions of its own, so this recurses once. */
static void put_actions(struct writer *w, const struct vt_json *fields,
                        const char *path)
{
    const struct vt_json *actions = vt_json_at(fields, path);
    const size_t count = vt_json_count(actions);
    const size_t said = count > ACTIONS_SAID + 1 ? ACTIONS_SAID : count;

    for (size_t i = 0; i < said; i++) {
        if (i > 0) {
            say(w, i + 1 == count ? " and " : ", ",
                i + 1 == count ? "，并" : "，");
        }
        put_clause(w, vt_json_at(vt_json_item(actions, i), "action"));
    }
    if (said < count) {
        say(w, ", with ", "，另有 ");
        (void)vt_buf_printf(w->out, "%zu", count - said);
        say(w, " more actions", " 项操作");
        w->wants_flows = w->may_be_step = true;
    }
}

static void put_value(struct writer *w, const struct vt_json *fields,
                      struct vt_view placeholder)
{
    static const struct {
        const char *name;
        void (*put)(struct writer *w, const struct vt_json *fields,
                    const char *path);
    } forms[] = {{"plain", put_plain},     {"quoted", put_quoted},
                 {"account", put_account}, {"hash", put_hash},
                 {"asset", put_asset},     {"amount", put_amount},
                 {"gas", put_gas},         {"token", put_token},
                 {"chain", put_chain},     {"flows", ask_for_flows},
                 {"actions", put_actions}};
    char path[PATH_SIZE];
    size_t colon;

    (void)snprintf(path, sizeof path, "%.*s", (int)placeholder.len,
                   (const char *)placeholder.ptr);
    colon = strcspn(path, ":");
    path[colon] = '\0';
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        if (strcmp(forms[i].name, path + colon + 1) == 0) {
            forms[i].put(w, fields, path);
        }
    }
}

/* Whether the member is there and is not null, false, zero or empty. A binary
 * text has another name, and counts as set. */
static bool is_set(const struct vt_json *fields, const char *name)
{
    const struct vt_json *value = vt_json_at(fields, name);
    const char *text = vt_json_text_or(value, "", NULL);
    char hex[PATH_SIZE + sizeof "_hex"];

    if (strcmp(name, "method") == 0) {
        return method_of(fields).len > 0;
    }
    if (value == NULL) {
        (void)snprintf(hex, sizeof hex, "%s_hex", name);
        return vt_json_at(fields, hex) != NULL;
    }
    return text != NULL
               ? text[0] != '\0' && strcmp(text, "0") != 0
               : vt_json_count(value) > 0 || vt_json_bool_or(value, "", 0) ||
                     vt_json_u64_or(value, "", 0) > 0;
}

static bool has_happened(const struct writer *w)
{
    return w->sentence->result == VT_TX_RESULT_DONE && !w->sentence->is_trial;
}

static bool passes(const struct writer *w, const struct vt_json *fields,
                   char *test)
{
    char *value = strchr(test, '=');

    if (value == NULL) {
        return strcmp(test, "happened") == 0 ? has_happened(w)
                                             : is_set(fields, test);
    }
    *value++ = '\0';
    return strcmp(vt_json_text_or(fields, test, ""), value) == 0;
}

static bool fits(const struct writer *w, const struct vt_json *fields,
                 const char *condition)
{
    while (*condition != '\0') {
        const size_t len = strcspn(condition, " ");
        char test[PATH_SIZE];

        (void)snprintf(test, sizeof test, "%.*s", (int)len, condition);
        if (!passes(w, fields, test)) {
            return false;
        }
        condition += len + (condition[len] == ' ');
    }
    return true;
}

static const struct vt_kind_wording *wording_of(const struct writer *w,
                                                const struct vt_json *fields)
{
    const char *kind = vt_json_text_or(fields, "kind", "");

    for (const struct vt_kind_wording *one = vt_kind_wordings;
         one->kind != NULL; one++) {
        if (one->kind[0] == kind[0] && strcmp(one->kind, kind) == 0 &&
            fits(w, fields, one->condition)) {
            return one;
        }
    }
    return &unknown_kind;
}

static void put_clause(struct writer *w, const struct vt_json *fields)
{
    const struct vt_kind_wording *wording = wording_of(w, fields);
    const char *text = wording->texts[w->language];

    w->may_be_step |= wording->may_be_step;
    say(w, has_happened(w) ? wording->past : wording->verb, "");
    for (const char *open; (open = strchr(text, '{')) != NULL;) {
        const size_t len = strcspn(open + 1, "}");

        (void)vt_buf_put(w->out, text, (size_t)(open - text));
        put_value(w, fields, vt_view_of(open + 1, len));
        text = open + len + 2;
    }
    put(w, text);
}

/* ---- the sentence -------------------------------------------------------- */

static void put_flows(struct writer *w, bool is_spent)
{
    const struct vt_outcome_sentence *s = w->sentence;
    bool is_first = true;

    for (size_t i = 0; i < s->flow_count; i++) {
        if (s->flows[i].is_spent != is_spent) {
            continue;
        }
        if (!is_first) {
            say(w, " and ", "、");
        } else if (is_spent) {
            say(w, ", spending ", "，支出 ");
        } else {
            say(w, ", receiving ", "，收到 ");
        }
        put(w, s->flows[i].text);
        is_first = false;
    }
}

bool vt_outcome_say(const struct vt_outcome_sentence *sentence,
                    enum vt_language language, struct vt_buf *out)
{
    static const char *const moods[][VT_TX_RESULTS][VT_LANGUAGES] = {
        {[VT_TX_RESULT_DONE] = {" ", " 已"},
         [VT_TX_RESULT_FAILED] = {" failed to ", " 未能"},
         [VT_TX_RESULT_UNKNOWN] = {" asked to ", " 请求"}},
        {[VT_TX_RESULT_DONE] = {" would ", " 将"},
         [VT_TX_RESULT_FAILED] = {" would fail to ", " 将无法"},
         [VT_TX_RESULT_UNKNOWN] = {" would ask to ", " 将请求"}}};
    struct writer w = {.sentence = sentence, .language = language, .out = out};

    put_plain(&w, sentence->fields, "sender");
    put(&w, moods[sentence->is_trial][sentence->result][language]);
    put_clause(&w, sentence->fields);
    if (w.wants_flows) {
        put_flows(&w, true);
        put_flows(&w, false);
    }
    say(&w, ".", "。");
    return w.may_be_step;
}
