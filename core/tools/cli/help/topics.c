/* SPDX-License-Identifier: Apache-2.0
 *
 * topics.c - see topics.h.
 */
#include "cli/help/topics.h"

#include <string.h>

const struct vt_help_topic vt_help_topics[] = {
    {"accounts", "keys, balances and payments",
     " key account asset tx move exit sponsor fees checkout "},
    {"chains", "blocks, subchains, validators and external ledgers",
     " chain proposal block events stake settlement "},
    {"develop", "write and test contracts and plugins",
     " dev contract ide plugin rpc sim bench "},
    {"operate", "set up, run and watch nodes",
     " net node light config status peers doctor monitor backup archive db "},
    {"security", "certificates and access rights",
     " ca access certificates registrars read-policy permissions signer "},
    {"modules", "further features of this build", NULL},
    {"general", "global options, exit codes and environment variables",
     " help version completion context "},
    {NULL, NULL, NULL}};

static int word_length(const struct vt_cli_command *command)
{
    return (int)strcspn(command->path, " ");
}

const struct vt_help_topic *vt_help_find_topic(const char *const *words,
                                               size_t count)
{
    for (const struct vt_help_topic *t = vt_help_topics; t->name != NULL; t++) {
        if (count == 1 && strcmp(t->name, words[0]) == 0) {
            return t;
        }
    }
    return NULL;
}

const struct vt_help_topic *vt_help_topic_of(
    const struct vt_cli_command *command)
{
    const struct vt_help_topic *remaining = NULL;
    char word[VT_CLI_WORD_SIZE + 2];

    if ((command->flags & VT_CLI_HIDDEN) != 0) {
        return NULL;
    }
    (void)snprintf(word, sizeof word, " %.*s ", word_length(command),
                   command->path);
    for (const struct vt_help_topic *t = vt_help_topics; t->name != NULL; t++) {
        if (t->words == NULL) {
            remaining = t;
        } else if (strstr(t->words, word) != NULL) {
            return t;
        }
    }
    return remaining;
}

/* The first visible command after `from` that has the first word of `like`. */
static const struct vt_cli_command *next_like(const struct vt_cli_command *from,
                                              const struct vt_cli_command *like)
{
    const int length = word_length(like);

    for (const struct vt_cli_command *c = from; (c = vt_cli_next(c)) != NULL;) {
        if ((c->flags & VT_CLI_HIDDEN) == 0 && word_length(c) == length &&
            strncmp(c->path, like->path, (size_t)length) == 0) {
            return c;
        }
    }
    return NULL;
}

const struct vt_cli_command *vt_help_next(const struct vt_cli_command *previous)
{
    const struct vt_cli_command *c = NULL;

    if (previous != NULL) {
        c = next_like(previous, previous);
        if (c != NULL) {
            return c;
        }
        c = next_like(NULL, previous);
    }
    do {
        c = vt_cli_next(c);
    } while (c != NULL && next_like(NULL, c) != c);
    return c;
}

void vt_help_topic_words(const struct vt_help_topic *topic,
                         struct vt_cli_words *out)
{
    out->count = 0;
    for (const struct vt_cli_command *c = NULL; (c = vt_cli_next(c)) != NULL;) {
        char word[VT_CLI_WORD_SIZE];

        if (vt_help_topic_of(c) == topic) {
            (void)snprintf(word, sizeof word, "%.*s", word_length(c), c->path);
            vt_cli_add_word(out, word);
        }
    }
}

void vt_help_add_topics(struct vt_cli_words *words)
{
    for (const struct vt_help_topic *t = vt_help_topics; t->name != NULL; t++) {
        vt_cli_add_word(words, t->name);
    }
}
