/* SPDX-License-Identifier: Apache-2.0
 *
 * cmd_completion.c - what Tab offers. The shell's script is a few lines that
 * ask `vtchain complete`; all knowledge stays in the table.
 */
#include "cli/commands.h"

#include "cli/config/config_file.h"
#include "cli/help/topics.h"
#include "cli/node.h"
#include "cli/paths.h"
#include "cli/plugins.h"

#include <stdlib.h>
#include <string.h>

#define CHAIN_TIMEOUT_MS 500u /* Tab must not hang on a sleeping node */

static const char bash_script[] =
    "# bash completion for vtchain, made by `vtchain completion bash`\n"
    "_vtchain()\n"
    "{\n"
    "    local cur=${COMP_WORDS[COMP_CWORD]} word\n"
    "    [ \"$cur\" != = ] || cur=\n"
    "    COMPREPLY=()\n"
    "    while IFS= read -r word; do\n"
    "        case $word in\n"
    "        :file) compopt -o filenames\n"
    "            mapfile -t -O ${#COMPREPLY[@]} COMPREPLY \\\n"
    "                < <(compgen -f -- \"$cur\") ;;\n"
    "        :dir) compopt -o filenames\n"
    "            mapfile -t -O ${#COMPREPLY[@]} COMPREPLY \\\n"
    "                < <(compgen -d -- \"$cur\") ;;\n"
    "        *) COMPREPLY+=(\"$word\") ;;\n"
    "        esac\n"
    "    done < <(\"${COMP_WORDS[0]}\" complete -- \"$COMP_CWORD\" \\\n"
    "        \"${COMP_WORDS[@]}\" 2>/dev/null)\n"
    "}\n"
    "complete -F _vtchain vtchain\n";

static int vt_cmd_completion(struct vt_cli *cli)
{
    const char *shell = vt_cli_arg(cli, 0);

    if (strcmp(shell, "bash") != 0) {
        return vt_cli_bad_input(
            cli, "no completion for '%.40s': only bash is supported", shell);
    }
    return vt_cli_show_text(cli, "script", bash_script);
}

/* What the words before the cursor say. */
struct place {
    struct vt_cli *cli;
    const struct vt_cli_command *command;
    const char *words[VT_CLI_ARGS_MAX]; /* of the path */
    size_t word_count, arg_count;
    const struct vt_cli_option *option; /* whose value the cursor is at */
    const char *prefix;
};

static void offer(const struct place *at, const char *word)
{
    if (strncmp(word, at->prefix, strlen(at->prefix)) == 0) {
        (void)puts(word);
    }
}

static void offer_words(const struct place *at,
                        const struct vt_cli_words *words)
{
    for (size_t i = 0; i < words->count; i++) {
        offer(at, words->word[i]);
    }
}

struct plugin_offer {
    const struct place *at;
    enum vt_plugin_kind kind; /* VT_KIND_COUNT: any */
};

static int offer_plugin(void *ctx, const char *, const struct vt_module *module,
                        const struct vt_err *)
{
    const struct plugin_offer *o = ctx;

    if (module != NULL &&
        (o->kind == VT_KIND_COUNT || vt_module_offers(module, o->kind))) {
        offer(o->at, module->stem);
    }
    return 0;
}

static void offer_plugins(struct place *at, enum vt_plugin_kind kind)
{
    struct vt_registry *registry = NULL;

    if (vt_cli_registry(at->cli, &registry) == 0) {
        (void)vt_registry_list(registry, offer_plugin,
                               &(struct plugin_offer){at, kind}, nullptr);
        vt_registry_free(registry);
    }
}

static void offer_key(void *ctx, const char *name)
{
    offer(ctx, name);
}

static void offer_keys(struct place *at)
{
    char dirs[VT_KEY_DIRS_MAX][PATH_MAX];
    size_t count = vt_path_key_dirs(at->cli, dirs, NULL);

    for (size_t i = 0; i < count; i++) {
        (void)vt_dir_each(dirs[i], ".key", offer_key, at);
    }
}

static void offer_chains(const struct place *at)
{
    struct vt_client_args args = {.connect_timeout_ms = CHAIN_TIMEOUT_MS,
                                  .total_timeout_ms = CHAIN_TIMEOUT_MS};
    struct vt_client *client = NULL;
    SCOPED_JSON chains = NULL;

    if (vt_cli_connect(at->cli, args, &client) != 0) {
        return;
    }
    if (vt_client_call(client, "chain.list", NULL, 0, &chains, NULL) == VT_OK) {
        VT_JSON_FOR (chain, chains) {
            offer(at, vt_json_text_or(chain, "name", ""));
        }
    }
    vt_client_free(client);
}

static void offer_sections(struct place *at)
{
    struct vt_tab table;
    const char *name;

    for (uint32_t i = 0; (name = vt_config_any_table(i, &table)) != NULL; i++) {
        offer(at, name);
    }
    offer_plugins(at, VT_KIND_COUNT);
}

static void offer_kind(struct place *at, enum vt_cli_complete kind)
{
    struct vt_cli_words next;

    switch (kind) {
    case VT_COMPLETE_NONE:
        break;
    case VT_COMPLETE_FILE:
        (void)puts(":file");
        break;
    case VT_COMPLETE_DIR:
        (void)puts(":dir");
        break;
    case VT_COMPLETE_STEM:
    case VT_COMPLETE_SCHEME:
    case VT_COMPLETE_CONSENSUS:
    case VT_COMPLETE_STORAGE:
    case VT_COMPLETE_ADAPTER:
        offer_plugins(at, vt_cli_completed_kind(kind));
        break;
    case VT_COMPLETE_KEY:
        offer_keys(at);
        break;
    case VT_COMPLETE_CHAIN:
        offer_chains(at);
        break;
    case VT_COMPLETE_SECTION:
        offer_sections(at);
        break;
    case VT_COMPLETE_COMMAND:
        vt_cli_next_words(at->words + 1, at->word_count - 1 + at->arg_count,
                          &next);
        if (at->word_count + at->arg_count == 1) {
            vt_help_add_topics(&next);
        }
        offer_words(at, &next);
        break;
    case VT_COMPLETE_SHELL:
        offer(at, "bash");
        break;
    }
}

/* The words of an enum, "received|final". */
static void offer_range(const struct place *at, const char *range)
{
    while (*range != '\0') {
        char word[VT_CLI_WORD_SIZE];
        size_t len = strcspn(range, "|");

        (void)snprintf(word, sizeof word, "%.*s", (int)len, range);
        offer(at, word);
        range += len + (range[len] == '|');
    }
}

static void step(struct place *at, const char *word)
{
    if (strcmp(word, "=") == 0) {
        return; /* bash splits --name=value at it */
    }
    if (at->option != NULL) {
        at->option = NULL; /* its value */
    } else if (word[0] == '-') {
        at->option = vt_cli_find_option(vt_cli_globals, word);
        if (at->option == NULL && at->command != NULL) {
            at->option = vt_cli_find_option(at->command->options, word);
        }
        if (at->option != NULL && at->option->value == NULL) {
            at->option = NULL; /* a flag has none */
        }
    } else if (at->command != NULL) {
        at->words[at->word_count + at->arg_count++] = word;
    } else {
        at->words[at->word_count++] = word;
        at->command = vt_cli_find(at->words, at->word_count);
    }
}

static void offer_here(struct place *at)
{
    const struct vt_cli_command *c = at->command;
    struct vt_cli_words words;
    size_t last = 0;

    if (at->option != NULL && at->option->key.type == VT_T_ENUM) {
        offer_range(at, at->option->key.range);
    } else if (at->option != NULL) {
        offer_kind(at, at->option->complete);
    } else if (at->prefix[0] == '-') {
        vt_cli_option_words(c, &words);
        offer_words(at, &words);
    } else if (c == NULL) {
        vt_cli_next_words(at->words, at->word_count, &words);
        offer_words(at, &words);
    } else {
        while (c->args[last].name != NULL && last < at->arg_count) {
            last++;
        }
        if (c->args[last].name == NULL && last > 0 &&
            (c->args[last - 1].flags & VT_ARG_MANY) != 0) {
            last--;
        }
        if (c->args[last].name != NULL) {
            offer_kind(at, c->args[last].complete);
        }
    }
}

/* Arguments: index of the word at the cursor, then all words, the program's
 * name first. Prints one candidate a line; ":file" and ":dir" ask the shell. */
static int vt_cmd_complete(struct vt_cli *cli)
{
    struct place at = {.cli = cli};
    unsigned long cursor = strtoul(vt_cli_arg(cli, 0), NULL, 10);

    if (cursor == 0 || cursor >= cli->arg_count) {
        return VT_EXIT_OK;
    }
    for (size_t i = 2; i <= cursor; i++) {
        step(&at, cli->args[i]);
    }
    at.prefix = cursor + 1 < cli->arg_count ? cli->args[cursor + 1] : "";
    at.prefix = strcmp(at.prefix, "=") == 0 ? "" : at.prefix;
    offer_here(&at);
    return VT_EXIT_OK;
}

const struct vt_cli_command vt_cli_completion_commands[] = {
    {.path = "completion",
     .summary = "print a shell's completion script",
     .args = {{"SHELL", "bash", 0, VT_COMPLETE_SHELL}},
     .example = "vtchain completion bash",
     .run = vt_cmd_completion},
    {.path = "complete",
     .summary = "list candidates for a word; used by the completion script",
     .args = {ARG("N", "index of the word"), ARGS("WORD", "all words")},
     .options = {KEYS, PLUGINS},
     .example = "vtchain complete -- 1 vtchain ke",
     .run = vt_cmd_complete,
     .flags = VT_CLI_HIDDEN},
    {0}};
