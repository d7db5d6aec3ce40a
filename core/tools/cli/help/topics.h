/* SPDX-License-Identifier: Apache-2.0
 *
 * topics.h - the topics of `vtchain help`. A command belongs to one topic, by
 * its first word. All results are static. Thread: main.
 */
#ifndef VT_CLI_HELP_TOPICS_H
#define VT_CLI_HELP_TOPICS_H

#include "cli/cli.h"

struct vt_help_topic {
    const char *name, *summary;
    const char *words; /* each between spaces; NULL for all remaining ones */
};
/* Ends with a NULL name. */
extern const struct vt_help_topic vt_help_topics[];

/* The topic that these arguments of `help` name, or NULL. */
const struct vt_help_topic *vt_help_find_topic(const char *const *words,
                                               size_t count);
/* Returns NULL for a hidden command. */
const struct vt_help_topic *vt_help_topic_of(
    const struct vt_cli_command *command);
/* The first words of a topic's commands. */
void vt_help_topic_words(const struct vt_help_topic *topic,
                         struct vt_cli_words *out);
/* Works like vt_cli_next, but leaves out hidden commands and keeps those with
 * the same first word together. */
const struct vt_cli_command *vt_help_next(
    const struct vt_cli_command *previous);
/* Adds the names of the topics to a list of words. */
void vt_help_add_topics(struct vt_cli_words *words);

#endif
