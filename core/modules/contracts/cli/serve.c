/* SPDX-License-Identifier: Apache-2.0
 *
 * serve.c - contract test --serve: one step for each line of JSON on standard
 * input, and one line in reply. docs/contract-tests.md has the protocol.
 */
#include "base/bytes.h"
#include "cli/run.h"
#include "modules/contracts/cli/steps.h"
#include "modules/contracts/tokens.h"
#include "modules/contracts/value.h"

#define MEMORY_MAX (1u << 20) /* for the words of one request */
#define NAME_SIZE 96u

struct server {
    struct vt_tester *tester;
    struct vt_cli *cli;
    struct vt_arena arena;
    struct vt_buf result; /* JSON; empty stands for null */
    /* A contract is known by its address. */
    char names[VT_TEST_CONTRACTS_MAX][NAME_SIZE];
};

static int act(struct server *s, const struct vt_step *step);
static int deploy(struct server *s, const struct vt_step *step);
static int register_asset(struct server *s, const struct vt_step *step);
static int tell_address(struct server *s, const struct vt_step *step);
static int tell_balance(struct server *s, const struct vt_step *step);
static int tell_events(struct server *s, const struct vt_step *step);
static int tell_logs(struct server *s, const struct vt_step *step);
static int tell_gas(struct server *s, const struct vt_step *step);

#define ANY (VT_STEP_WORDS_MAX - 1)
static const struct request {
    const char *name;
    enum vt_verb verb;
    size_t min, max; /* of its arguments */
    size_t names;    /* the first arguments, which are text and not JSON */
    int (*run)(struct server *s, const struct vt_step *step);
} requests[] = {{"deploy", VT_VERB_DEPLOY, 0, ANY, 0, deploy},
                {"upgrade", VT_VERB_UPGRADE, 1, ANY, 1, act},
                {"call", VT_VERB_CALL, 2, ANY, 2, act},
                {"ask", VT_VERB_ASK, 2, ANY, 2, act},
                {"pause", VT_VERB_PAUSE, 1, 1, 1, act},
                {"resume", VT_VERB_RESUME, 1, 1, 1, act},
                {"retire", VT_VERB_RETIRE, 1, 1, 1, act},
                {"send", VT_VERB_SEND, 2, 2, 2, act},
                {"wait", VT_VERB_WAIT, 1, 1, 1, act},
                {"roles", VT_VERB_ROLES, 1, ANY, ANY, act},
                {"asset", VT_VERB_ASSET, 1, 2, 2, register_asset},
                {"issue", VT_VERB_ISSUE, 3, 3, 3, act},
                {"control", VT_VERB_CONTROL, 2, 3, 3, act},
                {"clawback", VT_VERB_CLAWBACK, 3, 3, 3, act},
                {"address", VT_VERBS, 1, 1, 1, tell_address},
                {"balance", VT_VERBS, 1, 1, 1, tell_balance},
                {"events", VT_VERBS, 0, 0, 0, tell_events},
                {"logs", VT_VERBS, 0, 0, 0, tell_logs},
                {"gas", VT_VERBS, 0, 0, 0, tell_gas}};

/* ---- running ------------------------------------------------------------- */

static int act(struct server *s, const struct vt_step *step)
{
    const struct vt_json *outcome;

    if (vt_tester_step(s->tester, step) != 0) {
        return s->cli->exit_code;
    }
    outcome = s->tester->last_run;
    if (vt_outcome_is_done(outcome)) {
        (void)vt_json_get_hex(outcome, "run.output", &s->result, NULL);
        return 0;
    }
    return VT_EXIT_FAILED; /* The outcome has the error. */
}

static int deploy(struct server *s, const struct vt_step *step)
{
    struct vt_tester *t = s->tester;
    const size_t at = t->contract_count;
    const char *words[VT_STEP_WORDS_MAX] = {"(new contract)"};
    struct vt_step named = *step;
    int code;

    for (size_t i = 0; i < step->count; i++) {
        words[i + 1] = step->words[i];
    }
    named.words = words;
    named.count++;
    code = act(s, &named);
    if (t->contract_count > at) {
        (void)snprintf(s->names[at], NAME_SIZE, "%s",
                       vt_json_text_or(t->last_tx, "run.contract", ""));
        t->contracts[at].name = s->names[at];
        vt_buf_clear(&s->result);
        vt_put_json_text(&s->result, vt_view_str(s->names[at]));
    }
    return code;
}

static int register_asset(struct server *s, const struct vt_step *step)
{
    const struct vt_word_reader reader = vt_tester_reader(s->tester);
    const int code = act(s, step);

    vt_word_to_json(&reader, &vt_plain_types[VT_TYPE_ASSET], step->words[0],
                    &s->result);
    return code;
}

static int tell_address(struct server *s, const struct vt_step *step)
{
    const struct vt_word_reader reader = vt_tester_reader(s->tester);
    struct vt_address unused;
    const int code = vt_tester_address(s->tester, step->words[0], &unused);

    vt_word_to_json(&reader, &vt_plain_types[VT_TYPE_ADDRESS], step->words[0],
                    &s->result);
    return code;
}

static int tell_balance(struct server *s, const struct vt_step *step)
{
    struct vt_target *chain = s->tester->target;
    struct vt_cli_asset asset;
    struct vt_address owner;
    struct vt_amount amount;
    char text[64];

    if (vt_tester_address(s->tester, step->words[0], &owner) != 0 ||
        vt_tester_asset(s->tester, step->option[VT_STEP_ASSET], &asset) != 0 ||
        chain->ops->balance(chain, &owner, &asset, &amount) != 0) {
        return s->cli->exit_code;
    }
    vt_amount_format(amount, asset.decimals, text);
    vt_put_json_text(&s->result, vt_view_str(text));
    return 0;
}

static int tell_events(struct server *s, const struct vt_step *step)
{
    const struct vt_json *events = vt_json_at(s->tester->last_tx, "run.events");
    SCOPED_JSON list = NULL;
    struct vt_json_maker m;

    (void)step;
    vt_json_begin_array(&m);
    VT_JSON_FOR (event, events) {
        vt_json_open_object(&m, NULL);
        vt_json_put_text(&m, "contract",
                         vt_json_text_or(event, "contract", ""));
        vt_json_put_text(&m, "name", vt_json_text_or(event, "name", ""));
        if (vt_json_at(event, "fields") != NULL) {
            vt_json_put(&m, "fields", vt_json_at(event, "fields"));
        }
        vt_json_close(&m);
    }
    list = vt_cli_made(s->cli, &m);
    return list != NULL && vt_json_print(list, 0, &s->result) == VT_OK
               ? 0
               : vt_cli_no_memory(s->cli);
}

static int tell_logs(struct server *s, const struct vt_step *step)
{
    const struct vt_json *logs = vt_json_at(s->tester->last_run, "logs");

    (void)step;
    (void)(logs == NULL ? vt_buf_printf(&s->result, "[]")
                        : vt_json_print(logs, 0, &s->result));
    return 0;
}

static int tell_gas(struct server *s, const struct vt_step *step)
{
    (void)step;
    (void)vt_buf_printf(&s->result, "%llu",
                        (unsigned long long)s->tester->gas_used);
    return 0;
}

/* ---- reading ------------------------------------------------------------- */

/* Returns NULL with the command's error set. */
static const char *word_of(struct server *s, const struct vt_token *token,
                           int is_name)
{
    SCOPED_BUF text = VT_BUF_INIT(VT_TOKENS_TEXT_MAX + 1);
    const struct vt_view source = vt_token_source(token);
    char *word;

    if (is_name && token->kind == VT_TOKEN_STRING) {
        vt_token_put_text(token, &text);
    } else {
        (void)vt_buf_put(&text, source.ptr, source.len);
    }
    word = text.failed == VT_OK
               ? vt_arena_dup(&s->arena, vt_buf_text(&text), text.len + 1)
               : NULL;
    if (word == NULL) {
        (void)vt_cli_no_memory(s->cli);
    }
    return word;
}

static int read_options(struct server *s, const struct vt_token *object,
                        struct vt_step *step)
{
    static const char *const names[VT_STEP_OPTIONS] = {"as",    "from", "value",
                                                       "asset", "gas",  "all"};
    const struct vt_token *key = object + 1;

    for (uint32_t i = 0; i < object->count; i++, key = vt_token_next(key + 1)) {
        size_t at = 0;

        while (at < VT_STEP_OPTIONS &&
               !vt_view_eq(key->text, vt_view_str(names[at]))) {
            at++;
        }
        if (at == VT_STEP_OPTIONS ||
            (at == VT_STEP_ALL && step->verb != VT_VERB_ASK)) {
            return vt_cli_bad_input(s->cli,
                                    "unknown option '%.*s'; the options are "
                                    "as, from, value, asset, gas, and for ask "
                                    "also all",
                                    VT_VIEW_ARGS(key->text));
        }
        if (key[1].kind != VT_TOKEN_NULL &&
            !vt_view_eq(vt_token_source(key + 1), vt_view_str("false"))) {
            step->option[at] = word_of(s, key + 1, 1);
        }
    }
    return s->cli->exit_code;
}

static const struct request *find_request(const struct vt_token *name)
{
    for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
        if (vt_view_eq(name->text, vt_view_str(requests[i].name))) {
            return &requests[i];
        }
    }
    return NULL;
}

static int run_line(struct server *s, struct vt_view line)
{
    SCOPED_BUF tokens = VT_TOKENS_INIT;
    const char *words[VT_STEP_WORDS_MAX] = {NULL};
    struct vt_step step = {.text = "", .words = words};
    struct vt_err err = VT_ERR_INIT;
    const struct request *request;
    const struct vt_token *root;
    const struct vt_token *item;

    if (vt_tokens_parse(line, &tokens, &root, &err) != VT_OK) {
        return vt_cli_bad_input(s->cli, "the request: %s", err.text);
    }
    if (root->kind != VT_TOKEN_ARRAY || root->count < 2 ||
        root[1].kind != VT_TOKEN_STRING || root[2].kind != VT_TOKEN_OBJECT) {
        return vt_cli_bad_input(s->cli,
                                "write a request as [STEP, {OPTIONS}, ARG...]");
    }
    request = find_request(root + 1);
    if (request == NULL) {
        return vt_cli_bad_input(s->cli,
                                "unknown step '%.*s'; the manual's page "
                                "contract-tests.md lists the steps",
                                VT_VIEW_ARGS(root[1].text));
    }
    step.verb = request->verb;
    step.count = root->count - 2;
    if (step.count < request->min || step.count > request->max) {
        return vt_cli_bad_input(s->cli, "%s takes %zu to %zu arguments",
                                request->name, request->min, request->max);
    }
    item = vt_token_next(root + 2);
    for (size_t i = 0; i < step.count; i++, item = vt_token_next(item)) {
        words[i] = word_of(s, item, i < request->names);
    }
    return read_options(s, root + 2, &step) != 0 ? s->cli->exit_code
                                                 : request->run(s, &step);
}

/* Keeps at most one byte more than a request may have. Returns 0 at the end. */
static int read_line(struct vt_buf *line)
{
    int c;

    vt_buf_clear(line);
    while ((c = getchar()) != EOF && c != '\n') {
        if (line->len <= VT_TOKENS_TEXT_MAX) {
            (void)vt_buf_put_u8(line, (uint8_t)c);
        }
    }
    return c != EOF || line->len > 0;
}

/* ---- replying ------------------------------------------------------------ */

static void put_failure(const struct server *s, struct vt_buf *out)
{
    const struct vt_json *outcome = s->tester->last_run;
    SCOPED_BUF message = VT_BUF_INIT(VT_TEST_TEXT_MAX);
    const char *name = s->cli->code;

    if (s->cli->exit_code != 0) {
        (void)vt_buf_printf(&message, "%s", s->cli->message);
    } else {
        name = vt_json_text_or(outcome, "run.error.name",
                               vt_json_text_or(outcome, "code", ""));
        vt_cli_failure_text(outcome, vt_json_at(outcome, "run"), &message);
    }
    vt_put_literal(out, "{\"error\":");
    vt_put_json_text(out, vt_view_str(name));
    vt_put_literal(out, ",\"message\":");
    vt_put_json_text(out, vt_buf_view(&message));
    vt_put_literal(out, "}");
}

static int reply(struct server *s, int code)
{
    SCOPED_BUF text = VT_BUF_INIT(s->result.len + 8 * VT_TEST_TEXT_MAX);

    if (code == 0 && s->result.failed != VT_OK) {
        code = vt_cli_no_memory(s->cli);
    }
    if (code != 0) {
        put_failure(s, &text);
    } else {
        (void)vt_buf_printf(&text, "{\"result\":%s}",
                            s->result.len > 0 ? vt_buf_text(&s->result)
                                              : "null");
    }
    vt_cli_forget_error(s->cli);
    if (text.failed != VT_OK) {
        return vt_cli_no_memory(s->cli);
    }
    return puts(vt_buf_text(&text)) != EOF && fflush(stdout) == 0
               ? 0
               : vt_cli_failed(s->cli, "the reply cannot be written");
}

int vt_tester_serve(struct vt_tester *t)
{
    struct server s = {.tester = t, .cli = t->target->cli};
    SCOPED_BUF line = VT_BUF_INIT(2 * (size_t)VT_TOKENS_TEXT_MAX);
    int code = vt_tester_begin(t, "");

    while (code == 0 && read_line(&line)) {
        vt_arena_init(&s.arena, MEMORY_MAX);
        vt_buf_init(&s.result, SIZE_MAX);
        code = reply(&s, run_line(&s, vt_buf_view(&line)));
        vt_buf_fini(&s.result);
        vt_arena_fini(&s.arena);
    }
    t->contract_count = 0; /* Their names end here. */
    return code;
}
