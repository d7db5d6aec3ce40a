/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_help.c - help and version.
 */
#include "config.h"

#include "cli/commands.h"

#include "cli/help/help.h"
#include "cli/plugins.h"
#include "cli/term.h"
#include "ledger/ledger.h"

#include <string.h>

#define HELP_MAX 1048576u

static int no_such_help(struct vt_cli *cli)
{
    struct vt_cli_words among;
    const char *nearest;
    size_t known = 0;

    while (known < cli->arg_count && vt_cli_is_group(cli->args, known + 1)) {
        known++;
    }
    vt_cli_next_words(cli->args, known, &among);
    if (known == 0) {
        vt_help_add_topics(&among);
    }
    nearest = known < cli->arg_count ? vt_cli_nearest(cli->args[known], &among)
                                     : NULL;
    if (nearest != NULL && strcmp(nearest, cli->args[known]) == 0) {
        return vt_cli_usage(
            cli, "'%s' has no subcommands; leave out the words after it",
            nearest);
    }
    if (nearest != NULL) {
        return vt_cli_usage(cli, "no command '%.60s', did you mean '%s'?",
                            cli->args[known], nearest);
    }
    return vt_cli_usage(cli, "no such command; `vtchain help` lists them");
}

static int write_ini_reference(struct vt_cli *cli, struct vt_buf *text)
{
    struct vt_registry *registry = NULL;
    char dir[PATH_MAX];
    int code = vt_cli_plugin_path(cli, dir);

    if (code == 0) {
        code = vt_cli_registry(cli, &registry);
    }
    if (code == 0) {
        vt_help_ini_reference(registry, dir, text);
    }
    vt_registry_free(registry);
    return code;
}

static int print_page(struct vt_cli *cli, struct vt_buf *text)
{
    const struct vt_page page = {text, vt_cli_flag(cli, "markdown")};
    const char *word = vt_cli_arg(cli, 0);
    int code = 0;

    if (page.is_markdown && vt_cli_flag(cli, "man")) {
        code = vt_cli_usage(cli, "give either --man or --markdown");
    } else if (word == NULL) {
        vt_help_man(&page);
    } else if (cli->arg_count == 1 && page.is_markdown &&
               strcmp(word, "ini") == 0) {
        code = write_ini_reference(cli, text);
    } else if (cli->arg_count > 1 || page.is_markdown ||
               !vt_help_man_file(word, text)) {
        code = vt_cli_usage(
            cli,
            "no manual page '%.60s': give %s, or nothing for vtchain itself",
            cli->args[cli->arg_count - 1],
            page.is_markdown ? "ini" : "node.ini or chain.ini");
    }
    if (code == 0 && text->failed != VT_OK) {
        code = vt_cli_no_memory(cli);
    }
    return code != 0
               ? code
               : vt_cli_show_text(cli, page.is_markdown ? "markdown" : "man",
                                  vt_buf_text(text));
}

static int write_help(const struct vt_cli *cli, struct vt_buf *text)
{
    const int colour = vt_term_has_colour(stdout);

    if (cli->arg_count == 0 && vt_cli_flag(cli, "all")) {
        vt_help_print_all(colour, text);
        return 0;
    }
    return vt_help_print(cli->args, cli->arg_count, colour, text);
}

static int vt_cmd_help(struct vt_cli *cli)
{
    SCOPED_BUF text = VT_BUF_INIT(HELP_MAX);
    struct vt_json *json = NULL;
    int code = VT_EXIT_OK;

    if (vt_cli_flag(cli, "man") || vt_cli_flag(cli, "markdown")) {
        code = print_page(cli, &text);
    } else if (write_help(cli, &text) != 0) {
        code = no_such_help(cli);
    } else if (cli->json) {
        (void)vt_help_json(cli->args, cli->arg_count, &json);
        code = vt_cli_emit(cli, json);
    } else if (text.failed != VT_OK) {
        code = vt_cli_no_memory(cli);
    } else {
        (void)fwrite(text.data, 1, text.len, stdout);
    }
    return code;
}

static int vt_cmd_version(struct vt_cli *cli)
{
    char abi[16];

    (void)snprintf(abi, sizeof abi, "%d.%d", VT_ABI_MAJOR, VT_ABI_MINOR);
    if (cli->json) {
        return vt_cli_emit_object(cli, AS_TEXT("version", PACKAGE_VERSION),
                                  AS_TEXT("abi", abi),
                                  AS_NUMBER("rules", VT_RULES_NEWEST),
                                  AS_TEXT("plugins", VT_PLUGINDIR));
    }
    (void)printf("vtchain %s (plugin ABI %s, rule versions 1 to %u)\n",
                 PACKAGE_VERSION, abi, VT_RULES_NEWEST);
    return VT_EXIT_OK;
}

const struct vt_cli_command vt_cli_help_commands[] = {
    {.path = "help",
     .summary = "show an overview, or help for a topic or a command",
     .args = {{"COMMAND", "a topic, or words of a command, as in `key new`",
               VT_ARG_OPTIONAL | VT_ARG_MANY, VT_COMPLETE_COMMAND}},
     .options = {FLAG("all", "list every command"),
                 FLAG("man", "print the manual page as roff; COMMAND may be "
                             "node.ini or chain.ini"),
                 FLAG("markdown",
                      "print the reference as Markdown; COMMAND may be ini"),
                 PLUGINS},
     .example = "vtchain help key new",
     .run = vt_cmd_help},
    {.path = "version",
     .summary = "show the versions of the release, plugin ABI and rules",
     .example = "vtchain version",
     .run = vt_cmd_version},
    {0}};
