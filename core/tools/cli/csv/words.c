/* SPDX-License-Identifier: Apache-2.0
 *
 * words.c - see words.h.
 */
#include "cli/csv/words.h"

#include "base/bytes.h"
#include "base/text.h"
#include "base/utf8.h"

#include <ctype.h>

enum kind { SEPARATOR, LETTER, SIGN, IDEOGRAPH };

static enum kind kind_of(uint32_t c)
{
    if (c < 0x80) {
        return isalnum((int)c)        ? LETTER
               : c == '$' || c == '%' ? SIGN
                                      : SEPARATOR;
    }
    if (c < 0xc0) {
        return c >= 0xa2 && c <= 0xa5 ? SIGN : SEPARATOR;
    }
    if (c < 0x2000) {
        return LETTER;
    }
    if (c < 0x20a0 || (c >= 0x3000 && c < 0x3040)) {
        return SEPARATOR;
    }
    return c < 0x3000 || (c >= 0xffe0 && c <= 0xffe6) ? SIGN : IDEOGRAPH;
}

const char *vt_phrase_of(const char *text, struct vt_phrase *out)
{
    char folded[VT_PHRASE_SIZE];
    size_t take = strnlen(text, VT_PHRASE_SIZE / 2);
    enum kind last = SEPARATOR;
    size_t used = 0;

    while (take > 0 && ((uint8_t)text[take] & 0xc0) == 0x80) {
        take--;
    }
    if (!vt_text_fold(vt_view_of(text, take), folded, sizeof folded)) {
        folded[0] = '\0';
    }
    for (size_t at = 0, len = 0; folded[at] != '\0'; at += len) {
        const char *p = folded + at;
        const enum kind kind =
            kind_of(vt_utf8_next(vt_view_of(p, strnlen(p, 4)), &len));
        /* A single letter is a prefix, as in "mBVC". */
        const int is_hump = at > 1 && isupper((uint8_t)p[0]) &&
                            islower((uint8_t)p[-1]) && isalpha((uint8_t)p[-2]);

        if (kind != SEPARATOR && used + len + 1 < sizeof out->text) {
            if (used > 0 && (kind != last || kind == SIGN || is_hump)) {
                out->text[used++] = '-';
            }
            for (size_t i = 0; i < len; i++) {
                out->text[used++] = (char)tolower((uint8_t)p[i]);
            }
        }
        last = kind;
    }
    out->text[used] = '\0';
    return out->text;
}

static int is_listed(const char *list, const char *word, size_t len)
{
    while (*list != '\0') {
        const size_t size = strcspn(list, " ");

        if (size == len && len > 0 && memcmp(list, word, len) == 0) {
            return 1;
        }
        list += size + (list[size] == ' ');
    }
    return 0;
}

int vt_phrase_is(const char *list, const char *phrase)
{
    return is_listed(list, phrase, strlen(phrase));
}

/* Compares each entry with the phrase at the positions below `end`. Strikes
 * out every match in `copy`, unless that is NULL. */
static int find(const char *list, const char *phrase, size_t end, char *copy)
{
    int is_found = 0;

    while (*list != '\0') {
        const size_t len = strcspn(list, " ");
        const int is_chinese = (uint8_t)list[0] >= 0xe3;

        for (size_t at = 0; at < end && len > 0; at++) {
            const char *p = phrase + at;

            if (*p == *list && strncmp(p, list, len) == 0 &&
                (is_chinese || ((at == 0 || p[-1] == '-') &&
                                (p[len] == '-' || p[len] == '\0')))) {
                if (copy == NULL) {
                    return 1;
                }
                memset(copy + at, '-', len);
                is_found = 1;
            }
        }
        list += len + (list[len] == ' ');
    }
    return is_found;
}

int vt_phrase_has(const char *list, const char *phrase)
{
    return find(list, phrase, strlen(phrase), NULL);
}

int vt_phrase_begins(const char *list, const char *phrase)
{
    return find(list, phrase, 1, NULL);
}

void vt_phrase_strike(const char *list, const char *phrase,
                      struct vt_phrase *copy)
{
    (void)find(list, phrase, strlen(phrase), copy->text);
}

int vt_phrase_has_only(const char *list, const char *phrase)
{
    while (*phrase != '\0') {
        const size_t len = strcspn(phrase, "-");

        if (!is_listed(list, phrase, len)) {
            return 0;
        }
        phrase += len + (phrase[len] == '-');
    }
    return 1;
}
