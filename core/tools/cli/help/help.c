/* SPDX-License-Identifier: Apache-2.0
 *
 * help.c - the table as help text and as JSON.
 */
#include "cli/help/help.h"

#include "cli/cli.h"

#include <string.h>

#define WIDTH 79u
#define LEFT_MAX 26u
#define TOPIC_WIDTH 8u
#define TITLE                                                                  \
    "vtchain - make, run and use chains\n\n"                                   \
    "usage: vtchain COMMAND [arguments] [options]\n"
#define MORE                                                                   \
    "\n`vtchain COMMAND --help` shows arguments, options and an example.\n"

/* Words of text from column `at` on, later lines indented. */
static void put_wrapped(struct vt_buf *out, const char *text, size_t at,
                        size_t indent)
{
    size_t column = at;

    while (*text != '\0') {
        size_t len = strcspn(text, " ");

        if (column > indent && column + 1 + len > WIDTH) {
            (void)vt_buf_printf(out, "\n%*s", (int)indent, "");
            column = indent;
        } else if (column > at || column > indent) {
            (void)vt_buf_printf(out, " ");
            column++;
        }
        (void)vt_buf_put(out, text, len);
        column += len;
        text += len + strspn(text + len, " ");
    }
    (void)vt_buf_printf(out, "\n");
}

static void put_row(struct vt_buf *out, const char *left, size_t left_width,
                    const char *right)
{
    size_t indent = left_width + 4;
    size_t used = strlen(left) + 2;

    (void)vt_buf_printf(out, "  %s", left);
    if (used + 2 > indent) {
        (void)vt_buf_printf(out, "\n");
        used = 0;
    }
    (void)vt_buf_printf(out, "%*s", (int)(indent - used), "");
    put_wrapped(out, right, indent, indent);
}

static void put_heading(struct vt_buf *out, const char *text, int colour)
{
    (void)vt_buf_printf(out, "\n%s%s%s\n", colour ? "\x1b[1m" : "", text,
                        colour ? "\x1b[0m" : "");
}

void vt_help_option_left(const struct vt_cli_option *option, char out[80])
{
    char name[VT_CLI_WORD_SIZE];

    (void)snprintf(out, 80, "%s%s%s", vt_cli_dashed(option->key.name, name),
                   option->value == NULL ? "" : " ",
                   option->value == NULL ? "" : option->value);
}

void vt_help_option_right(const struct vt_cli_option *option,
                          struct vt_buf *out)
{
    const struct vt_key *key = &option->key;

    vt_buf_clear(out);
    (void)vt_buf_printf(out, "%s", key->doc);
    if (key->range != NULL) {
        (void)vt_buf_printf(out, "; %s", key->range);
    }
    if ((key->flags & VT_KF_REQUIRED) != 0) {
        (void)vt_buf_printf(out, " (required)");
    } else if (option->value != NULL && key->defval[0] != '\0') {
        (void)vt_buf_printf(out, " [%s]", key->defval);
    }
}

static void put_options(struct vt_buf *out, const char *title,
                        const struct vt_cli_option *options, int colour)
{
    char left[80];
    SCOPED_BUF right = VT_BUF_INIT(VT_HELP_TEXT_MAX);
    size_t width = 0;

    if (options[0].key.name == NULL) {
        return;
    }
    put_heading(out, title, colour);
    for (size_t i = 0; options[i].key.name != NULL; i++) {
        vt_help_option_left(&options[i], left);
        width = strlen(left) > width ? strlen(left) : width;
    }
    width = width > LEFT_MAX ? LEFT_MAX : width;
    for (size_t i = 0; options[i].key.name != NULL; i++) {
        vt_help_option_left(&options[i], left);
        vt_help_option_right(&options[i], &right);
        put_row(out, left, width, vt_buf_text(&right));
    }
}

void vt_help_usage(const struct vt_cli_command *c, struct vt_buf *out)
{
    (void)vt_buf_printf(out, "vtchain %s", c->path);
    for (size_t i = 0; c->args[i].name != NULL; i++) {
        unsigned flags = c->args[i].flags;

        (void)vt_buf_printf(
            out, " %s%s%s%s", (flags & VT_ARG_OPTIONAL) != 0 ? "[" : "",
            c->args[i].name, (flags & VT_ARG_MANY) != 0 ? "..." : "",
            (flags & VT_ARG_OPTIONAL) != 0 ? "]" : "");
    }
    if (c->options[0].key.name != NULL) {
        (void)vt_buf_printf(out, " [options]");
    }
}

static void put_command(struct vt_buf *out, const struct vt_cli_command *c,
                        int colour)
{
    size_t width = 0;

    (void)vt_buf_printf(out, "vtchain %s - %s\n\nusage: ", c->path, c->summary);
    vt_help_usage(c, out);
    (void)vt_buf_printf(out, "\n");
    if (c->details != NULL) {
        (void)vt_buf_printf(out, "\n");
        put_wrapped(out, c->details, 0, 0);
    }
    for (size_t i = 0; c->args[i].name != NULL; i++) {
        width =
            strlen(c->args[i].name) > width ? strlen(c->args[i].name) : width;
    }
    if (width > 0) {
        put_heading(out, "arguments", colour);
    }
    for (size_t i = 0; c->args[i].name != NULL; i++) {
        put_row(out, c->args[i].name, width, c->args[i].help);
    }
    put_options(out, "options", c->options, colour);
    put_heading(out, "example", colour);
    (void)vt_buf_printf(out,
                        "  %s\n\nGlobal options and exit codes: `vtchain "
                        "help general`.\n",
                        c->example);
}

static int is_listed(const struct vt_cli_command *c, const char *const *words,
                     size_t count)
{
    const struct vt_help_topic *topic = vt_help_find_topic(words, count);

    return topic != NULL ? vt_help_topic_of(c) == topic
                         : vt_cli_is_under(c, words, count);
}

static void put_group(struct vt_buf *out, const char *const *words,
                      size_t count)
{
    size_t width = 0;

    for (const struct vt_cli_command *c = NULL; (c = vt_cli_next(c)) != NULL;) {
        if (is_listed(c, words, count) && strlen(c->path) > width) {
            width = strlen(c->path);
        }
    }
    for (const struct vt_cli_command *c = NULL;
         (c = vt_help_next(c)) != NULL;) {
        if (is_listed(c, words, count)) {
            put_row(out, c->path, width, c->summary);
        }
    }
}

const char *const vt_help_exit_codes[][2] = {
    {"0", "done"},
    {"1", "refused by the chain, or the operation failed"},
    {"2", "the command line is wrong"},
    {"3", "no node could be reached"},
    {"4", "a file, key, address or amount given is wrong"},
    {"5", "pending: not decided yet, or the outcome is unknown"},
    {"6", "the transaction was submitted before, so nothing was added"},
    {NULL, NULL}};

const char *const vt_help_environment[][2] = {
    {"VTCHAIN_NODE", "node to ask when --node is not given"},
    {"VTCHAIN_TOKEN", "bearer token for that node"},
    {"VTCHAIN_TOKEN_FILE", "default of --token-file"},
    {"VTCHAIN_TLS_CA", "default of --tls-ca"},
    {"VTCHAIN_TLS_CERT", "default of --tls-cert"},
    {"VTCHAIN_TLS_KEY", "default of --tls-key"},
    {"VTCHAIN_TLS_PASSWORD_FILE", "default of --tls-password-file"},
    {"VTCHAIN_PASSWORD_FILE", "file whose first line decrypts key files"},
    {"VT_PLUGIN_PATH",
     "absolute path of a plugin folder, searched before the installed one"},
    {"NO_COLOR", "disables colour if not empty"},
    {NULL, NULL}};

static void put_general(struct vt_buf *out, int colour)
{
    put_options(out, "options of every command", vt_cli_globals, colour);
    put_heading(out, "exit codes", colour);
    for (size_t i = 0; vt_help_exit_codes[i][0] != NULL; i++) {
        put_row(out, vt_help_exit_codes[i][0], 1, vt_help_exit_codes[i][1]);
    }
    put_heading(out, "environment", colour);
    for (size_t i = 0; vt_help_environment[i][0] != NULL; i++) {
        put_row(out, vt_help_environment[i][0], 21, vt_help_environment[i][1]);
    }
}

static void put_overview(struct vt_buf *out, int colour)
{
    (void)vt_buf_printf(out, TITLE);
    put_heading(out, "topics and their commands", colour);
    for (const struct vt_help_topic *t = vt_help_topics; t->name != NULL; t++) {
        SCOPED_BUF list = VT_BUF_INIT(VT_HELP_TEXT_MAX);
        struct vt_cli_words words;

        vt_help_topic_words(t, &words);
        for (size_t i = 0; i < words.count; i++) {
            (void)vt_buf_printf(&list, "%s ", words.word[i]);
        }
        put_row(out, t->name, TOPIC_WIDTH, t->summary);
        put_row(out, "", TOPIC_WIDTH + 2, vt_buf_text(&list));
    }
    (void)vt_buf_printf(
        out,
        "\nStart with `vtchain dev`, which runs a network on this machine.\n"
        "For more, run `vtchain help TOPIC`, `help COMMAND` or `help "
        "--all`.\n");
}

void vt_help_print_all(int colour, struct vt_buf *out)
{
    (void)vt_buf_printf(out, TITLE);
    for (const struct vt_help_topic *t = vt_help_topics; t->name != NULL; t++) {
        put_heading(out, t->name, colour);
        put_group(out, &t->name, 1);
    }
    put_general(out, colour);
    (void)vt_buf_printf(out, MORE);
}

int vt_help_print(const char *const *words, size_t count, int colour,
                  struct vt_buf *out)
{
    const struct vt_cli_command *c = vt_cli_find(words, count);
    const struct vt_help_topic *topic = vt_help_find_topic(words, count);

    if (count == 0) {
        put_overview(out, colour);
    } else if (topic != NULL) {
        (void)vt_buf_printf(out, "%s - %s\n", topic->name, topic->summary);
        put_heading(out, "commands", colour);
        put_group(out, words, count);
        if (strcmp(topic->name, "general") == 0) {
            put_general(out, colour);
        }
        (void)vt_buf_printf(out, MORE);
    } else if (c != NULL) {
        put_command(out, c, colour);
    } else if (vt_cli_is_group(words, count)) {
        (void)vt_buf_printf(out, "usage: vtchain %s COMMAND\n", words[0]);
        put_heading(out, "commands", colour);
        put_group(out, words, count);
        (void)vt_buf_printf(out, MORE);
    } else {
        return -1;
    }
    return 0;
}

/* ---- JSON ---------------------------------------------------------------- */

static void json_options(struct vt_json_maker *m,
                         const struct vt_cli_option *options)
{
    char name[VT_CLI_WORD_SIZE];

    for (const struct vt_cli_option *o = options; o->key.name != NULL; o++) {
        vt_json_put_object(
            m, NULL, AS_TEXT("name", vt_cli_dashed(o->key.name, name)),
            IF_TEXT("value", o->value),
            IF_TEXT("default", o->value != NULL ? o->key.defval : NULL),
            IF_TEXT("range", o->key.range),
            AS_BOOL("required", o->key.flags & VT_KF_REQUIRED),
            AS_TEXT("help", o->key.doc));
    }
}

static void json_command(struct vt_json_maker *m,
                         const struct vt_cli_command *c)
{
    vt_json_open_object(m, NULL);
    vt_json_put_text(m, "command", c->path);
    vt_json_put_text(m, "summary", c->summary);
    vt_json_open_array(m, "arguments");
    for (size_t i = 0; c->args[i].name != NULL; i++) {
        vt_json_put_object(
            m, NULL, AS_TEXT("name", c->args[i].name),
            AS_BOOL("optional", (c->args[i].flags & VT_ARG_OPTIONAL) != 0),
            AS_BOOL("many", (c->args[i].flags & VT_ARG_MANY) != 0),
            AS_TEXT("help", c->args[i].help));
    }
    vt_json_close(m);
    vt_json_open_array(m, "options");
    json_options(m, c->options);
    vt_json_close(m);
    vt_json_put_text(m, "example", c->example);
    vt_json_put_bool(m, "needs_node", (c->flags & VT_CLI_NEEDS_NODE) != 0);
    vt_json_close(m);
}

vt_status vt_help_json(const char *const *words, size_t count,
                       struct vt_json **out)
{
    struct vt_json_maker m;

    vt_json_begin(&m);
    vt_json_open_array(&m, "commands");
    for (const struct vt_cli_command *c = NULL; (c = vt_cli_next(c)) != NULL;) {
        if (is_listed(c, words, count)) {
            json_command(&m, c);
        }
    }
    vt_json_close(&m);
    vt_json_open_array(&m, "options");
    json_options(&m, vt_cli_globals);
    vt_json_close(&m);
    vt_json_open_object(&m, "exit_codes");
    for (size_t i = 0; vt_help_exit_codes[i][0] != NULL; i++) {
        vt_json_put_text(&m, vt_help_exit_codes[i][0],
                         vt_help_exit_codes[i][1]);
    }
    vt_json_close(&m);
    return vt_json_end(&m, out);
}
