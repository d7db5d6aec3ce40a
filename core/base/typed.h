/* SPDX-License-Identifier: Apache-2.0
 *
 * typed.h - parses values as people type them; docs/input.md lists the forms.
 *
 * These parsers are for files and arguments. Transactions and RPC parameters
 * use the strict ones, vt_amount_parse, vt_hex_decode and vt_item_next, whose
 * grammar is part of the protocol. Whatever those accept means the same here.
 *
 * Surrounding spaces and quotes, letter case and full-width characters do not
 * matter. Unless stated otherwise, a function returns VT_OK or VT_E_INVALID and
 * writes its result only on success. err may be NULL; it quotes the text and
 * names both readings of an ambiguous form, and the caller adds the place. The
 * caller owns all buffers. Thread: any.
 */
#ifndef VT_BASE_TYPED_H
#define VT_BASE_TYPED_H

#include "base/amount.h"

/* The longest number, duration, size or time is one byte shorter. */
#define VT_TYPED_SIZE 128u

/* Rewrites "1,250,000.50", "1.250,5" or "1_000" as digits with at most one
 * point. `decimals` is the number of places that the value can have, which
 * decides whether "1,250" and "1.250" are ambiguous. Returns VT_E_NOTFOUND,
 * with err untouched, if the text is no number at all. */
vt_status vt_typed_decimal(const char *text, uint32_t decimals,
                           char out[VT_TYPED_SIZE], struct vt_err *err);
/* Returns 1 if the first word is in scientific notation, such as "1.2E+11".
 * Spreadsheets round a number that they show so, and no parser accepts it. */
int vt_typed_has_exponent(const char *text);
/* An amount with up to `decimals` places, in smallest units. */
vt_status vt_typed_amount(const char *text, uint32_t decimals,
                          struct vt_amount *out, struct vt_err *err);
/* Whole numbers, which may also be hexadecimal after "0x". */
vt_status vt_typed_u64(const char *text, uint64_t *out, struct vt_err *err);
vt_status vt_typed_i64(const char *text, int64_t *out, struct vt_err *err);
/* "yes", "Off", "TRUE", "1" and so on, as 1 or 0. */
vt_status vt_typed_bool(const char *text, int *out, struct vt_err *err);
/* "250 ms", "0.5s", "1h 30m" or "PT5S", in nanoseconds. Only 0 needs no unit.
 */
vt_status vt_typed_duration(const char *text, int64_t *out, struct vt_err *err);
/* A size in bytes. kB, MB and GB are powers of 1000; KiB, MiB, GiB and the
 * single letters K, M and G are powers of 1024. */
vt_status vt_typed_size(const char *text, int64_t *out, struct vt_err *err);
/* A date from 1970 on, perhaps with a time and a zone, in milliseconds since
 * 1970. Without a zone it is UTC, so that all machines agree. A plain number
 * counts as milliseconds. */
vt_status vt_typed_time(const char *text, int64_t *out, struct vt_err *err);
/* The same. *is_day says whether the text is a date without a time of day. */
vt_status vt_typed_day_or_time(const char *text, int64_t *out, int *is_day,
                               struct vt_err *err);

/* Hexadecimal bytes, perhaps after "0x" and with spaces, line ends or colons
 * between them. If len is NULL there must be exactly `size` bytes, otherwise at
 * most that many. err does not quote the text, which may be a secret, and out
 * may be partly written on failure. */
vt_status vt_typed_hex(struct vt_view text, uint8_t *out, size_t size,
                       size_t *len, struct vt_err *err);

/* Returns the length of the next word of *list and moves behind it, or returns
 * 0 at the end. Commas, also Chinese ones, and spaces of any kind separate
 * words, and quotes around a word are dropped. *word points into the list. */
size_t vt_typed_word(const char **list, const char **word);
/* Copies the next name of *list to out and moves behind it. Commas, also
 * Chinese ones, and line ends separate names. A name in quotes may contain
 * commas, and its own quote if that is doubled. Returns VT_OK, VT_E_NOTFOUND at
 * the end, or VT_E_INVALID for a name that does not fit. */
vt_status vt_typed_name(const char **list, char *out, size_t size,
                        struct vt_err *err);
/* Returns 1, with advice in `warning`, if a comma seems to split one name, as
 * in an unquoted "Acme Co., Ltd.", or a quote is not closed. */
int vt_typed_names_doubt(const char *list, struct vt_err *warning);
struct vt_buf;
/* Appends the names without their quotes, separated by ", ". With may_quote, a
 * name that needs its quotes keeps them. Returns 1 if it dropped a quote, or a
 * space around a name that is not ASCII. */
int vt_typed_names_respell(const char *list, int may_quote, struct vt_buf *out);

#endif
