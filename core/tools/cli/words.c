/* SPDX-License-Identifier: Apache-2.0
 *
 * words.c - the words of the table: what may stand where, and which is meant.
 */
#include "cli/cli.h"

#include "config/value.h"

#include <string.h>

#define ROWS_MAX 16384u

/* Word `index` of a path into out; 0 when it has none. */
static int path_word(const char *path, size_t index, char out[VT_CLI_WORD_SIZE])
{
    size_t len;

    for (; index > 0; index--) {
        path += strcspn(path, " ");
        path += strspn(path, " ");
    }
    len = strcspn(path, " ");
    if (len == 0 || len >= VT_CLI_WORD_SIZE) {
        return 0;
    }
    memcpy(out, path, len);
    out[len] = '\0';
    return 1;
}

static int path_begins(const char *path, const char *const *words, size_t count)
{
    char word[VT_CLI_WORD_SIZE];

    for (size_t i = 0; i < count; i++) {
        if (!path_word(path, i, word) || strcmp(word, words[i]) != 0) {
            return 0;
        }
    }
    return 1;
}

static int path_is(const char *path, const char *const *words, size_t count)
{
    char more[VT_CLI_WORD_SIZE];

    return path_begins(path, words, count) && !path_word(path, count, more);
}

int vt_cli_is_under(const struct vt_cli_command *command,
                    const char *const *words, size_t count)
{
    return (command->flags & VT_CLI_HIDDEN) == 0 &&
           path_begins(command->path, words, count);
}

const struct vt_cli_command *vt_cli_find(const char *const *words, size_t count)
{
    for (const struct vt_cli_command *c = NULL; (c = vt_cli_next(c)) != NULL;) {
        if (path_is(c->path, words, count)) {
            return c;
        }
    }
    return NULL;
}

int vt_cli_is_group(const char *const *words, size_t count)
{
    struct vt_cli_words next;

    vt_cli_next_words(words, count, &next);
    return next.count > 0;
}

void vt_cli_add_word(struct vt_cli_words *out, const char *word)
{
    size_t len = strlen(word);

    for (size_t i = 0; i < out->count; i++) {
        if (strcmp(out->word[i], word) == 0) {
            return;
        }
    }
    if (out->count < sizeof out->word / sizeof out->word[0] &&
        len < VT_CLI_WORD_SIZE) {
        memcpy(out->word[out->count++], word, len + 1);
    }
}

void vt_cli_next_words(const char *const *words, size_t count,
                       struct vt_cli_words *out)
{
    char word[VT_CLI_WORD_SIZE];

    out->count = 0;
    for (const struct vt_cli_command *c = NULL; (c = vt_cli_next(c)) != NULL;) {
        if (vt_cli_is_under(c, words, count) &&
            path_word(c->path, count, word)) {
            vt_cli_add_word(out, word);
        }
    }
}

const char *vt_cli_dashed(const char *name, char out[VT_CLI_WORD_SIZE])
{
    (void)snprintf(out, VT_CLI_WORD_SIZE, "--%s", name);
    for (char *at = out; (at = strchr(at, '_')) != NULL;) {
        *at = '-';
    }
    return out;
}

const struct vt_cli_option *vt_cli_find_option(
    const struct vt_cli_option *options, const char *typed)
{
    char name[VT_CLI_WORD_SIZE];

    for (; options->key.name != NULL; options++) {
        if (strcmp(vt_cli_dashed(options->key.name, name), typed) == 0) {
            return options;
        }
    }
    return NULL;
}

void vt_cli_option_words(const struct vt_cli_command *command,
                         struct vt_cli_words *out)
{
    char name[VT_CLI_WORD_SIZE];

    out->count = 0;
    for (size_t i = 0; command != NULL && command->options[i].key.name != NULL;
         i++) {
        vt_cli_add_word(out, vt_cli_dashed(command->options[i].key.name, name));
    }
    for (size_t i = 0; vt_cli_globals[i].key.name != NULL; i++) {
        vt_cli_add_word(out, vt_cli_dashed(vt_cli_globals[i].key.name, name));
    }
}

const char *vt_cli_nearest(const char *word, const struct vt_cli_words *among)
{
    const char *best = NULL;
    size_t least = 4; /* farther than three edits is no help */

    for (size_t i = 0; i < among->count; i++) {
        size_t distance = vt_value_distance(word, among->word[i]);

        if (distance < least && distance < strlen(word)) {
            least = distance;
            best = among->word[i];
        }
    }
    return best;
}

const char *vt_cli_rows(const struct vt_cli *cli)
{
    static char rows[ROWS_MAX];
    const char *typed = vt_cli_text(cli, "options");
    size_t used = 0;

    while (*typed != '\0' && used < sizeof rows - 1) {
        const char c = *typed++;

        if (c == ';' || c == '\n') {
            typed += strspn(typed, "; \n");
            rows[used] = '\n';
            used += *typed != '\0';
        } else {
            rows[used++] = c;
        }
    }
    rows[used] = '\0';
    return rows;
}
