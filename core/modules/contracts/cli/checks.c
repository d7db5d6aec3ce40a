/* SPDX-License-Identifier: Apache-2.0
 *
 * checks.c - compares what a test expects with what happened. Both sides are
 * brought into canonical JSON, so equal values have equal text.
 */
#include "base/bytes.h"
#include "base/typed.h"
#include "cli/run.h"
#include "modules/contracts/cli/steps.h"

/* ---- names --------------------------------------------------------------- */

static struct vt_test_contract *find_contract(struct vt_tester *t,
                                              const char *name)
{
    for (size_t i = 0; i < t->contract_count; i++) {
        if (strcmp(t->contracts[i].name, name) == 0) {
            return &t->contracts[i];
        }
    }
    return NULL;
}

static int find_name(void *ctx, const char *name, struct vt_address *out)
{
    struct vt_tester *t = ctx;
    const struct vt_test_contract *contract = find_contract(t, name);

    if (contract != NULL) {
        *out = contract->address;
    }
    return contract != NULL ||
           t->target->ops->find_account(t->target, name, out);
}

static const struct vt_hash *find_symbol(void *ctx, const char *symbol)
{
    const struct vt_cli_asset *asset = vt_tester_own_asset(ctx, symbol);

    return asset == NULL ? NULL : &asset->id;
}

struct vt_word_reader vt_tester_reader(struct vt_tester *t)
{
    return (struct vt_word_reader){find_name, t, 1, find_symbol};
}

int vt_tester_address(struct vt_tester *t, const char *word,
                      struct vt_address *out)
{
    return vt_address_read(word, out, NULL) == VT_OK || find_name(t, word, out)
               ? 0
               : vt_cli_bad_input(t->target->cli,
                                  "'%.64s' is not an account, a deployed "
                                  "contract or an address",
                                  word);
}

int vt_tester_contract(struct vt_tester *t, const char *name,
                       struct vt_test_contract **out)
{
    *out = find_contract(t, name);
    if (*out != NULL) {
        return 0;
    }
    (void)vt_cli_bad_input(t->target->cli,
                           "no contract is called '%.64s'; `deploy %.64s` "
                           "comes first",
                           name, name);
    return VT_EXIT_BAD_INPUT;
}

static const char *name_of(struct vt_tester *t, struct vt_view text)
{
    static const char *const usual[] = {"alice", "bob", "carol", "dave",
                                        "erin"};
    const size_t count = sizeof usual / sizeof *usual;
    struct vt_address address;
    struct vt_address other;
    char word[96];

    (void)snprintf(word, sizeof word, "%.*s", VT_VIEW_ARGS(text));
    if (vt_address_parse(word, &address, NULL) != VT_OK) {
        return NULL;
    }
    for (size_t i = 0; i < count + t->contract_count; i++) {
        const char *name = i < count ? usual[i] : t->contracts[i - count].name;

        if (find_name(t, name, &other) && vt_address_eq(&address, &other)) {
            return name;
        }
    }
    return NULL;
}

/* Appends JSON with the test's names in place of their addresses. */
static void put_with_names(struct vt_tester *t, struct vt_view json,
                           struct vt_buf *out)
{
    for (size_t at = 0; at < json.len;) {
        const uint8_t *quote = memchr(json.ptr + at, '"', json.len - at);
        const struct vt_view part = vt_view_of(
            json.ptr + at,
            quote == NULL ? json.len - at : (size_t)(quote - json.ptr) - at);
        const char *name = name_of(t, part);
        const struct vt_view shown = name != NULL ? vt_view_str(name) : part;

        (void)vt_buf_put(out, shown.ptr, shown.len);
        (void)vt_buf_put(out, "\"", quote != NULL);
        at += part.len + 1;
    }
}

/* ---- values -------------------------------------------------------------- */

/* Appends the canonical form of an expected value. */
static int expect_value(struct vt_tester *t, const struct vt_type *type,
                        const char *word, struct vt_buf *out)
{
    const struct vt_word_reader reader = vt_tester_reader(t);
    SCOPED_BUF json = VT_BUF_INIT(VT_TEST_TEXT_MAX);
    struct vt_err err = VT_ERR_INIT;
    int code = 0;

    vt_word_to_json(&reader, type, word, &json);
    if (type == NULL || vt_view_eq(vt_buf_view(&json), vt_view_str("null"))) {
        (void)vt_buf_put(out, json.data, json.len);
    } else if (vt_value_check(t->target->rules, type, vt_buf_view(&json), out,
                              &err) != VT_OK) {
        code = vt_cli_bad_input(t->target->cli,
                                "the expected value %.80s is not of the type "
                                "%.*s: %s",
                                word, VT_VIEW_ARGS(type->text), err.text);
    }
    return code;
}

static int compare(struct vt_tester *t, const struct vt_type *type,
                   const char *word, struct vt_view actual)
{
    SCOPED_BUF wanted = VT_BUF_INIT(VT_TEST_TEXT_MAX);
    const int code = expect_value(t, type, word, &wanted);

    if (code == 0 && !vt_view_eq(vt_buf_view(&wanted), actual)) {
        put_with_names(t, vt_buf_view(&wanted), &t->expected);
        put_with_names(t, actual.len > 0 ? actual : vt_view_str("nothing"),
                       &t->got);
    }
    return code;
}

/* ---- outcomes ------------------------------------------------------------ */

static int is_expected_error(const struct vt_step *step,
                             const struct vt_json *outcome, const char *text)
{
    const char *name = vt_json_text_or(outcome, "run.error.name", "");

    return (strcmp(step->error, name) == 0 ||
            strcmp(step->error, vt_json_text_or(outcome, "code", "")) == 0) &&
           (step->excerpt == NULL || strstr(text, step->excerpt) != NULL);
}

int vt_check_outcome(struct vt_tester *t, const struct vt_step *step,
                     const struct vt_declaration *method,
                     const struct vt_json *outcome)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_TEST_TEXT_MAX);
    int code = 0;

    if (!vt_outcome_is_done(outcome)) {
        vt_cli_failure_text(outcome, vt_json_at(outcome, "run"), &text);
        if (step->error == NULL ||
            !is_expected_error(step, outcome, vt_buf_text(&text))) {
            (void)vt_buf_printf(&t->got, "error %s", vt_buf_text(&text));
        }
    } else {
        (void)vt_json_get_hex(outcome, "run.output", &text, NULL);
        if (step->error != NULL) {
            (void)vt_buf_printf(&t->got, "success%s",
                                text.len > 0 ? " with the result " : "");
            put_with_names(t, vt_buf_view(&text), &t->got);
        } else if (step->result != NULL) {
            code = compare(t, method == NULL ? NULL : method->result,
                           step->result, vt_buf_view(&text));
        }
    }
    if (step->error != NULL) {
        (void)vt_buf_printf(&t->expected, "error %s%s%s", step->error,
                            step->excerpt == NULL ? "" : " with ",
                            step->excerpt == NULL ? "" : step->excerpt);
    } else if (t->expected.len == 0) {
        (void)vt_buf_printf(&t->expected, "%s",
                            step->result != NULL ? step->result : "success");
    }
    return code;
}

/* ---- events and logs ----------------------------------------------------- */

/* An event's data is canonical too, so the expected fields are its beginning.
 */
static int match_event(struct vt_tester *t, const struct vt_step *step,
                       const struct vt_declaration *event, struct vt_view data,
                       int *is_match)
{
    SCOPED_BUF start = VT_BUF_INIT(VT_TEST_TEXT_MAX);
    int code = 0;

    if (step->count - 1 > event->count) {
        vt_signature_text(event, &start);
        code = vt_cli_bad_input(t->target->cli, "too many fields for %s",
                                vt_buf_text(&start));
    }
    (void)vt_buf_printf(&start, "[\"%s\",{", step->words[0]);
    for (size_t i = 0; i + 1 < step->count && code == 0; i++) {
        (void)vt_buf_printf(&start, "%s\"%.*s\":", i > 0 ? "," : "",
                            VT_VIEW_ARGS(event->members[i].name));
        code =
            expect_value(t, event->members[i].type, step->words[i + 1], &start);
    }
    *is_match = code == 0 && data.len > start.len &&
                memcmp(data.ptr, start.data, start.len) == 0 &&
                (step->count == 1 || data.ptr[start.len] == ',' ||
                 data.ptr[start.len] == '}');
    return code;
}

static const struct vt_declaration *declaration_of(struct vt_tester *t,
                                                   const struct vt_json *event,
                                                   const char *name)
{
    const char *emitter =
        name_of(t, vt_view_str(vt_json_text_or(event, "contract", "")));
    const struct vt_test_contract *contract =
        emitter == NULL ? NULL : find_contract(t, emitter);

    return contract == NULL ? NULL
                            : vt_declaration_find(&contract->interface->events,
                                                  vt_view_str(name));
}

static int check_event(struct vt_tester *t, const struct vt_step *step)
{
    const struct vt_json *events = vt_json_at(t->last_tx, "run.events");
    SCOPED_BUF data = VT_BUF_INIT(VT_RUN_DATA_MAX);
    int is_match = 0;
    int code = 0;

    for (size_t i = 0; i < vt_json_count(events) && !is_match && code == 0;
         i++) {
        const struct vt_json *event = vt_json_item(events, i);
        const struct vt_declaration *declaration =
            declaration_of(t, event, step->words[0]);

        vt_buf_clear(&data);
        (void)vt_json_get_hex(event, "data", &data, NULL);
        if (declaration != NULL) {
            code = match_event(t, step, declaration, vt_buf_view(&data),
                               &is_match);
        }
        (void)vt_buf_printf(&t->got, "%s", i > 0 ? " " : "");
        put_with_names(t, vt_buf_view(&data), &t->got);
    }
    if (is_match) {
        vt_buf_clear(&t->got);
    } else if (t->got.len == 0) {
        (void)vt_buf_printf(&t->got, "no events");
    }
    (void)vt_buf_printf(&t->expected, "%s", step->text);
    return code;
}

static int check_log(struct vt_tester *t, const struct vt_step *step)
{
    const struct vt_json *logs = vt_json_at(t->last_run, "logs");

    if (t->target->ops->reset == NULL) {
        return vt_cli_bad_input(t->target->cli,
                                "`log` does not work with --on-chain");
    }
    VT_JSON_FOR (log, logs) {
        if (strstr(vt_json_text_or(log, "", ""), step->excerpt) != NULL) {
            return 0;
        }
    }
    (void)vt_buf_printf(&t->expected, "a log line with %s", step->excerpt);
    (void)vt_buf_printf(&t->got, "%zu other lines", vt_json_count(logs));
    return 0;
}

/* ---- state --------------------------------------------------------------- */

static int check_storage(struct vt_tester *t, const struct vt_step *step,
                         const struct vt_test_contract *contract)
{
    const struct vt_word_reader reader = vt_tester_reader(t);
    const struct vt_declarations *all = &contract->interface->storage;
    const struct vt_declaration *storage =
        vt_declaration_find(all, vt_view_str(step->words[1]));
    SCOPED_BUF text = VT_BUF_INIT(VT_TEST_TEXT_MAX);
    SCOPED_BUF value = VT_BUF_INIT(VT_TEST_TEXT_MAX);
    int code;

    if (storage == NULL) {
        vt_names_text(all, &text);
        code = vt_cli_bad_input(
            t->target->cli, "there is no storage '%.64s'; %s has: %s",
            step->words[1], contract->name, vt_buf_text(&text));
    } else if (storage->count != step->count - 2) {
        vt_signature_text(storage, &text);
        code = vt_cli_bad_input(t->target->cli, "give the whole key of %s",
                                vt_buf_text(&text));
    } else {
        vt_words_to_json(&reader, NULL, storage, step->words + 2,
                         storage->count, &text);
        code = t->target->ops->read(t->target, &contract->address, storage,
                                    vt_buf_view(&text), &value);
        if (code == 0) {
            const struct vt_type stored = {.kind = VT_TYPE_OPTIONAL,
                                           .text = storage->result->text,
                                           .item = storage->result};

            code = compare(t, &stored, step->result, vt_buf_view(&value));
        }
    }
    return code;
}

static int compare_number(struct vt_tester *t, const struct vt_step *step,
                          struct vt_amount actual, uint32_t decimals)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_amount wanted;
    char text[64];

    if (vt_typed_amount(step->result, decimals, &wanted, &err) != VT_OK) {
        return vt_cli_bad_input(t->target->cli, "'%.60s': %s", step->result,
                                err.text);
    }
    if (vt_amount_cmp(wanted, actual) != 0) {
        vt_amount_format(actual, decimals, text);
        (void)vt_buf_printf(&t->expected, "%s", step->result);
        (void)vt_buf_printf(&t->got, "%s", text);
    }
    return 0;
}

static int check_balance(struct vt_tester *t, const struct vt_step *step)
{
    const struct vt_target_ops *ops = t->target->ops;
    struct vt_cli_asset asset;
    struct vt_address owner;
    struct vt_amount amount;

    if (vt_tester_address(t, step->words[0], &owner) != 0 ||
        vt_tester_asset(t, step->option[VT_STEP_ASSET], &asset) != 0 ||
        ops->balance(t->target, &owner, &asset, &amount) != 0) {
        return t->target->cli->exit_code;
    }
    return compare_number(t, step, amount, asset.decimals);
}

int vt_check_step(struct vt_tester *t, const struct vt_step *step)
{
    struct vt_test_contract *contract = NULL;
    int code;

    switch (step->verb) {
    case VT_VERB_EVENT:
        return check_event(t, step);
    case VT_VERB_EVENTS:
        return compare_number(
            t, step,
            vt_amount_u64(vt_json_count(vt_json_at(t->last_tx, "run.events"))),
            0);
    case VT_VERB_LOG:
        return check_log(t, step);
    case VT_VERB_BALANCE:
        return check_balance(t, step);
    default:
        code = vt_tester_contract(t, step->words[0], &contract);
        return code != 0 ? code : check_storage(t, step, contract);
    }
}
