/* SPDX-License-Identifier: Apache-2.0
 *
 * words.h - looks for known words in headers, titles and cells.
 *
 * A list has entries in lower case with spaces between them, and hyphens
 * between the words of one entry: "void on-hold 作废". Thread: any.
 */
#ifndef VT_CLI_CSV_WORDS_H
#define VT_CLI_CSV_WORDS_H

#define VT_PHRASE_SIZE 512u

/* The words of a text in the form of a list's entry. "NetPay ($)" becomes
 * "net-pay-$". What does not fit is left out. */
struct vt_phrase {
    char text[VT_PHRASE_SIZE];
};
/* Returns out->text. */
const char *vt_phrase_of(const char *text, struct vt_phrase *out);

/* Is the phrase an entry of the list? */
int vt_phrase_is(const char *list, const char *phrase);
/* Does it contain an entry as whole words? Chinese entries match anywhere. */
int vt_phrase_has(const char *list, const char *phrase);
/* Does it begin with an entry? */
int vt_phrase_begins(const char *list, const char *phrase);
/* Is each of its words an entry? That is true of an empty phrase. */
int vt_phrase_has_only(const char *list, const char *phrase);
/* Overwrites each entry that the phrase contains with hyphens in `copy`, which
 * began as a copy of the phrase. Entries may overlap. */
void vt_phrase_strike(const char *list, const char *phrase,
                      struct vt_phrase *copy);

#endif
