/* SPDX-License-Identifier: Apache-2.0
 *
 * script.c - splits lines into words and checks them against a table of steps.
 */
#include "modules/contracts/cli/script.h"

#include "base/bytes.h"
#include "base/status.h"
#include "base/text.h"
#include "cli/scoped.h"
#include "json/json.h"

#include <string.h>

#define OPTION(name) (1u << VT_STEP_##name)
#define SENDS (OPTION(AS) | OPTION(VALUE) | OPTION(ASSET) | OPTION(GAS))
#define MAY_FAIL 0x100u
#define MAY_RETURN 0x200u
#define MUST_RETURN (0x400u | MAY_RETURN)
#define ACTS (OPTION(AS) | MAY_FAIL)
#define RUNS (SENDS | MAY_FAIL | MAY_RETURN)
#define ANY VT_STEP_WORDS_MAX

static const struct form {
    const char *verb, *usage;
    size_t min, max;
    unsigned flags;
} forms[VT_VERBS] = {
    [VT_VERB_TEST] = {"test", "TITLE", 0, ANY, 0},
    [VT_VERB_DEPLOY] = {"deploy", "NAME [ARG...]", 1, ANY, RUNS | OPTION(FROM)},
    [VT_VERB_UPGRADE] = {"upgrade", "NAME [ARG...]", 1, ANY,
                         RUNS | OPTION(FROM) | OPTION(RUN_MIGRATE)},
    [VT_VERB_CALL] = {"call", "NAME METHOD [ARG...]", 2, ANY, RUNS},
    [VT_VERB_ASK] = {"ask", "NAME METHOD [ARG...]", 2, ANY, RUNS | OPTION(ALL)},
    [VT_VERB_PAUSE] = {"pause", "NAME", 1, 1, ACTS},
    [VT_VERB_RESUME] = {"resume", "NAME", 1, 1, ACTS},
    [VT_VERB_RETIRE] = {"retire", "NAME", 1, 1, ACTS},
    [VT_VERB_SEND] = {"send", "NAME AMOUNT", 2, 2, ACTS | OPTION(ASSET)},
    [VT_VERB_EVENT] = {"event", "EVENT [FIELD...]", 1, ANY, 0},
    [VT_VERB_EVENTS] = {"events", "=> COUNT", 0, 0, MUST_RETURN},
    [VT_VERB_LOG] = {"log", "TEXT", 1, ANY, 0},
    [VT_VERB_STORAGE] = {"storage", "NAME STORAGE [KEY...] => VALUE", 2, 6,
                         MUST_RETURN},
    [VT_VERB_BALANCE] = {"balance", "NAME => AMOUNT", 1, 1,
                         OPTION(ASSET) | MUST_RETURN},
    [VT_VERB_WAIT] = {"wait", "TIME", 1, 1, MAY_FAIL},
    [VT_VERB_ROLES] = {"roles", "NAME [ROLE...]", 1, ANY, 0},
    [VT_VERB_ASSET] = {"asset", "SYMBOL [CONTROLS]", 1, 2, ACTS},
    [VT_VERB_ISSUE] = {"issue", "ASSET NAME AMOUNT", 3, 3, ACTS},
    [VT_VERB_CONTROL] = {"control", "ASSET ACT [NAME]", 2, 3, ACTS},
    [VT_VERB_CLAWBACK] = {"clawback", "ASSET NAME AMOUNT", 3, 3, ACTS}};

static const char *const option_names[VT_STEP_OPTIONS] = {
    "--as", "--from", "--value", "--asset", "--gas", "--all", "--run-migrate"};

struct line {
    struct vt_arena *arena;
    struct vt_err *err;
    struct vt_view word[VT_STEP_WORDS_MAX];
    size_t count;
    int is_starved;
};

/* Returns the length of the space at text[at], or 0. */
static size_t blank_at(const uint8_t *text, size_t at, size_t len)
{
    return vt_text_space(vt_view_of(text + at, len - at));
}

static int is_word(struct vt_view word, const char *text)
{
    return vt_view_eq(word, vt_view_str(text));
}

static const char *keep(struct line *l, struct vt_view text)
{
    char *copy = vt_arena_alloc(l->arena, text.len + 1);

    l->is_starved |= copy == NULL;
    return copy == NULL ? "" : memcpy(copy, text.ptr, text.len);
}

/* The words from `first` on, as they were written. */
static struct vt_view rest_of(const struct line *l, size_t first)
{
    const struct vt_view last = l->word[l->count - 1];

    return vt_view_of(l->word[first].ptr,
                      (size_t)(last.ptr + last.len - l->word[first].ptr));
}

/* A blank ends a word, except inside a JSON string, list or record. Returns the
 * length, or 0 if one of those is left open. */
static size_t word_length(const uint8_t *text, size_t left)
{
    size_t depth = 0;
    int in_string = 0;
    size_t i = 0;

    for (; i < left && (in_string || depth > 0 || !blank_at(text, i, left));
         i++) {
        if (in_string) {
            in_string = text[i] != '"';
            i += text[i] == '\\';
        } else if (text[i] == '"') {
            in_string = 1;
        } else if (text[i] == '[' || text[i] == '{') {
            depth++;
        } else if ((text[i] == ']' || text[i] == '}') && depth > 0) {
            depth--;
        }
    }
    return in_string || depth > 0 ? 0 : i;
}

static vt_status split(struct line *l, struct vt_view text)
{
    size_t at = 0;

    while (at < text.len && text.ptr[at] != '#') {
        size_t len = text.len - at;

        if (blank_at(text.ptr, at, text.len) > 0) {
            at += blank_at(text.ptr, at, text.len);
            continue;
        }
        if (l->count == 1 && is_word(l->word[0], "test")) {
            /* A title is free text. */
            len = vt_text_trim(vt_view_of(text.ptr + at, len)).len;
        } else {
            len = word_length(text.ptr + at, len);
        }
        if (len == 0) {
            return vt_err_set(l->err, VT_E_INVALID,
                              "a quote or bracket is not closed");
        }
        if (l->count == VT_STEP_WORDS_MAX) {
            return vt_err_set(l->err, VT_E_INVALID,
                              "a step has at most %u words", VT_STEP_WORDS_MAX);
        }
        l->word[l->count++] = vt_view_of(text.ptr + at, len);
        at += len;
    }
    return VT_OK;
}

/* One JSON string stands for its content, and anything else for itself. */
static const char *keep_excerpt(struct line *l, size_t first)
{
    SCOPED_BUF list = VT_BUF_INIT(VT_SCRIPT_MAX + 3);
    const char *text = keep(l, rest_of(l, first));
    SCOPED_JSON json = NULL;

    if (text[0] == '"' && vt_buf_printf(&list, "[%s]", text) == VT_OK &&
        vt_json_parse(vt_buf_view(&list), list.len, &json, NULL) == VT_OK) {
        text = keep(
            l, vt_view_str(vt_json_text_or(vt_json_item(json, 0), "", text)));
    }
    return text;
}

static vt_status misused(const struct line *l, const struct form *form)
{
    return vt_err_set(l->err, VT_E_INVALID, "write this step as `%s %s`",
                      form->verb, form->usage);
}

/* `at` is the word after "=>". */
static vt_status read_expectation(struct line *l, size_t at,
                                  struct vt_step *step)
{
    const struct form *form = &forms[step->verb];
    const size_t count = l->count - at;

    if (count >= 2 && is_word(l->word[at], "error")) {
        step->error = keep(l, l->word[at + 1]);
        step->excerpt = count > 2 ? keep_excerpt(l, at + 2) : NULL;
        return (form->flags & MAY_FAIL) != 0 ? VT_OK : misused(l, form);
    }
    if (count != 1) {
        return vt_err_set(l->err, VT_E_INVALID,
                          "`=>` ends a step with one value or with `error "
                          "NAME`; put text with blanks in double quotes");
    }
    step->result = keep(l, l->word[at]);
    return (form->flags & MAY_RETURN) != 0 ? VT_OK : misused(l, form);
}

static vt_status read_option(struct line *l, size_t at, struct vt_step *step)
{
    const struct form *form = &forms[step->verb];

    for (unsigned i = 0; i < VT_STEP_OPTIONS; i++) {
        if (!is_word(l->word[at], option_names[i]) ||
            (form->flags & 1u << i) == 0) {
            continue;
        }
        if (i >= VT_STEP_ALL) {
            step->option[i] = "";
            return VT_OK;
        }
        if (at + 1 == l->count || step->option[i] != NULL) {
            return vt_err_set(l->err, VT_E_INVALID,
                              "%s needs exactly one value", option_names[i]);
        }
        step->option[i] = keep(l, l->word[at + 1]);
        return VT_OK;
    }
    return vt_err_set(l->err, VT_E_INVALID, "`%s` has no option '%.40s'",
                      form->verb, keep(l, l->word[at]));
}

static vt_status read_words(struct line *l, struct vt_step *step)
{
    const struct form *form = &forms[step->verb];
    vt_status status = VT_OK;

    for (size_t at = 1; at < l->count && status == VT_OK; at++) {
        const struct vt_view word = l->word[at];

        if (is_word(word, "=>")) {
            status = read_expectation(l, at + 1, step);
            break;
        }
        if (word.len > 2 && memcmp(word.ptr, "--", 2) == 0) {
            status = read_option(l, at, step);
            at += !is_word(word, option_names[VT_STEP_ALL]) &&
                  !is_word(word, option_names[VT_STEP_RUN_MIGRATE]);
        } else {
            step->words[step->count++] = keep(l, word);
        }
    }
    if (status == VT_OK &&
        (step->count < form->min || step->count > form->max ||
         ((form->flags & MUST_RETURN) == MUST_RETURN &&
          step->result == NULL))) {
        return misused(l, form);
    }
    return status;
}

static vt_status read_step(struct line *l, struct vt_step *step)
{
    unsigned verb = 0;

    while (verb < VT_VERBS && !is_word(l->word[0], forms[verb].verb)) {
        verb++;
    }
    if (verb == VT_VERBS) {
        return vt_err_set(
            l->err, VT_E_INVALID,
            "unknown step '%.40s'; the steps are test, deploy, "
            "upgrade, call, ask, pause, resume, retire, send, "
            "event, events, log, storage, balance, wait, roles, asset, "
            "issue, control and clawback",
            keep(l, l->word[0]));
    }
    step->verb = (enum vt_verb)verb;
    if (verb == VT_VERB_TEST) {
        step->text = l->count == 1 ? "" : keep(l, l->word[1]);
        return VT_OK;
    }
    step->text = keep(l, rest_of(l, 0));
    if (verb == VT_VERB_LOG && l->count > 1) {
        step->excerpt = keep_excerpt(l, 1);
        return VT_OK;
    }
    step->words =
        (const char **)vt_arena_alloc(l->arena, l->count * sizeof *step->words);
    return step->words == NULL ? VT_E_NOMEM : read_words(l, step);
}

/* *out stays NULL for a line without a step. */
static vt_status read_line(struct vt_view text, struct vt_arena *arena,
                           struct vt_step **out, struct vt_err *err)
{
    struct line l = {.arena = arena, .err = err};
    vt_status status = split(&l, text);

    if (status != VT_OK || l.count == 0) {
        return status;
    }
    *out = vt_arena_alloc(arena, sizeof **out);
    status = *out == NULL ? VT_E_NOMEM : read_step(&l, *out);
    return status == VT_E_NOMEM || l.is_starved
               ? vt_err_set(err, VT_E_NOMEM, "out of memory")
               : status;
}

vt_status vt_script_parse(const char *name, struct vt_view text,
                          struct vt_arena *arena, struct vt_step **first,
                          struct vt_err *err)
{
    struct vt_view line;
    struct vt_step **next = first;

    *first = NULL;
    for (unsigned number = 1; vt_text_next_line(&text, &line); number++) {
        if (read_line(line, arena, next, err) != VT_OK) {
            return vt_err_wrap(err, "%s:%u", name, number);
        }
        if (*next != NULL) {
            (*next)->line = number;
            next = &(*next)->next;
        }
    }
    return VT_OK;
}

vt_status vt_script_words(struct vt_view text, struct vt_arena *arena,
                          struct vt_step *out, struct vt_err *err)
{
    /* The empty first word stands for the verb. */
    struct line l = {.arena = arena, .err = err, .count = 1};
    const vt_status status = split(&l, text);

    out->words = vt_arena_alloc(arena, l.count * sizeof *out->words);
    out->count = 0;
    while (out->words != NULL && out->count + 1 < l.count) {
        out->words[out->count] = keep(&l, l.word[out->count + 1]);
        out->count++;
    }
    return out->words == NULL || l.is_starved
               ? vt_err_set(err, VT_E_NOMEM, "out of memory")
               : status;
}
