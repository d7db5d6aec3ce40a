/* SPDX-License-Identifier: Apache-2.0
 *
 * text.h - reads text as editors, shells and input methods produce it.
 *
 * The result is UTF-8 with "\n" line ends and no byte-order mark. The input is
 * UTF-8, unless its mark declares UTF-16 or UTF-32. Nothing is guessed.
 * vt_file_read of file.h returns the raw bytes instead.
 *
 * Text inside a transaction must not pass through these functions: what a chain
 * accepts may only change with its rule version.
 *
 * The caller owns all buffers, and views point into the argument. Thread: any.
 */
#ifndef VT_BASE_TEXT_H
#define VT_BASE_TEXT_H

#include "base/buf.h"

enum {
    /* Passes NUL bytes and 8-bit text that is not UTF-8 through unchanged. */
    VT_TEXT_ANY_BYTES = 1,
    /* Leaves "\r\n" and "\r" as they are. */
    VT_TEXT_KEEP_LINE_ENDS = 2
};

/* Appends the text of a file, or of standard input if path is NULL. out->max
 * limits the decoded text. Returns VT_OK, VT_E_IO, VT_E_LIMIT, VT_E_NOMEM or
 * VT_E_INVALID; err names the file, the line if there is one, and the cure. */
vt_status vt_text_read(const char *path, uint32_t flags, struct vt_buf *out,
                       struct vt_err *err);
/* The same for bytes in memory. `name` stands for the file in errors. */
vt_status vt_text_decode(const char *name, struct vt_view raw, uint32_t flags,
                         struct vt_buf *out, struct vt_err *err);
/* The same for bytes that have `encoding`, a name that iconv knows, unless they
 * begin with a mark. NULL stands for UTF-8. */
vt_status vt_text_decode_as(const char *name, struct vt_view raw,
                            const char *encoding, uint32_t flags,
                            struct vt_buf *out, struct vt_err *err);
/* The same into the caller's memory, for secrets. *len is the size of `text`
 * before the call, and after it the length up to the end or the first fault.
 * Adds no NUL. Unicode gives at most one and a half times the bytes of raw. */
vt_status vt_text_decode_into(const char *name, struct vt_view raw,
                              const char *encoding, uint32_t flags,
                              uint8_t *text, size_t *len, struct vt_err *err);

/* Moves the first line of *text, without its "\n", to *line. Returns 0 when no
 * line is left. */
int vt_text_next_line(struct vt_view *text, struct vt_view *line);

/* Returns the length in bytes of the space that text begins with, or 0. Spaces
 * are ASCII white space, the no-break, typographic and ideographic spaces, and
 * the invisible characters that copying from a document brings along. */
size_t vt_text_space(struct vt_view text);
/* Removes such spaces from both ends. */
struct vt_view vt_text_trim(struct vt_view text);
/* Returns the length in bytes of the opening quote that text begins with, or 0.
 * Straight, typographic, full-width and CJK quotes count. *closing is the
 * static text of its closing quote. */
size_t vt_text_quote(struct vt_view text, const char **closing);
/* Trims, then removes one pair of quotes that encloses all of the text. */
struct vt_view vt_text_unquote(struct vt_view text);

/* Writes the ASCII spelling of a number, keyword or identifier, with a NUL. It
 * trims and unquotes, replaces full-width characters and typographic spaces,
 * dashes and apostrophes, and drops invisible characters. Other characters and
 * letter case stay. Returns 0 if the result does not fit. */
int vt_text_fold(struct vt_view text, char *out, size_t size);

#endif
