/* SPDX-License-Identifier: Apache-2.0
 *
 * mnemonic.c - converts between entropy, recovery words and their text.
 */
#include "identity/mnemonic.h"

#include "base/bytes.h"
#include "base/hash.h"
#include "base/text.h"
#include "base/utf8.h"
#include "config/value.h"

#include <stdio.h>
#include <string.h>

#define WORD_BITS 11u
#define ENTROPY_MAX 32u
/* No two English words share their first four letters. */
#define PREFIX_MIN 4u

/* ---- entropy ------------------------------------------------------------- */

vt_status vt_mnemonic_from_entropy(struct vt_view entropy,
                                   enum vt_mnemonic_language language,
                                   struct vt_mnemonic *out)
{
    uint8_t bits[ENTROPY_MAX + 1];
    struct vt_hash checksum;

    if (entropy.len < 16 || entropy.len > ENTROPY_MAX || entropy.len % 4 != 0) {
        return VT_E_INVALID;
    }
    *out = (struct vt_mnemonic){language, entropy.len / 4 * 3, {0}};
    memcpy(bits, entropy.ptr, entropy.len);
    vt_hash_plain(entropy.ptr, entropy.len, &checksum);
    bits[entropy.len] = checksum.b[0];
    for (size_t i = 0; i < out->count * WORD_BITS; i++) {
        uint16_t *word = &out->words[i / WORD_BITS];

        *word = (uint16_t)(*word << 1 | (bits[i / 8] >> (7 - i % 8) & 1));
    }
    vt_wipe(bits, sizeof bits);
    return VT_OK;
}

static int has_checksum(const struct vt_mnemonic *mnemonic)
{
    const size_t len = mnemonic->count / 3 * 4;
    uint8_t entropy[ENTROPY_MAX] = {0};
    struct vt_mnemonic again;
    int holds;

    for (size_t i = 0; i < 8 * len; i++) {
        const int bit =
            mnemonic->words[i / WORD_BITS] >> (WORD_BITS - 1 - i % WORD_BITS);

        entropy[i / 8] = (uint8_t)(entropy[i / 8] << 1 | (bit & 1));
    }
    holds = vt_mnemonic_from_entropy(vt_view_of(entropy, len),
                                     mnemonic->language, &again) == VT_OK &&
            memcmp(again.words, mnemonic->words, sizeof again.words) == 0;
    vt_wipe(entropy, sizeof entropy);
    vt_wipe(&again, sizeof again);
    return holds;
}

size_t vt_mnemonic_format(const struct vt_mnemonic *mnemonic,
                          char out[VT_MNEMONIC_TEXT_SIZE])
{
    size_t len = 0;

    out[0] = '\0';
    for (size_t i = 0; i < mnemonic->count; i++) {
        len += (size_t)snprintf(
            out + len, VT_MNEMONIC_TEXT_SIZE - len, "%s%s", i == 0 ? "" : " ",
            vt_mnemonic_lists[mnemonic->language][mnemonic->words[i]]);
    }
    return len;
}

/* ---- typed text ---------------------------------------------------------- */

struct typed_word {
    char text[32];
    size_t number; /* what stands before it, or 0 */
};

struct typed {
    struct typed_word words[VT_MNEMONIC_WORDS_MAX];
    size_t count; /* may exceed the array */
    size_t chinese_count;
    char folded[VT_MNEMONIC_INPUT_MAX + 1];
};

static int is_chinese(uint32_t c)
{
    return c >= 0x3400 && c <= 0x9fff;
}

/* A letter of another alphabet stays in its word, which is then reported. */
static int is_letter(uint32_t c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           (c >= 0xc0 && c < 0x2000);
}

/* Cuts a word that is too long; no word of the lists is. */
static void append(struct typed_word *word, uint32_t c, struct vt_view bytes)
{
    const size_t used = strlen(word->text);

    if (c >= 'A' && c <= 'Z' && used + 1 < sizeof word->text) {
        word->text[used] = (char)(c - 'A' + 'a');
    } else if (used + bytes.len < sizeof word->text) {
        memcpy(word->text + used, bytes.ptr, bytes.len);
    }
}

static void split(struct typed *typed)
{
    const struct vt_view text = vt_view_str(typed->folded);
    uint32_t previous = ' ';
    size_t number = 0;

    for (size_t at = 0, len = 0; at < text.len; at += len) {
        const uint32_t c =
            vt_utf8_next(vt_view_of(text.ptr + at, text.len - at), &len);

        if (c >= '0' && c <= '9') {
            number = previous >= '0' && previous <= '9' ? number : 0;
            number = number < 100 ? 10 * number + (c - '0') : number;
        } else if (is_chinese(c) || (is_letter(c) && !is_letter(previous))) {
            if (typed->count < VT_MNEMONIC_WORDS_MAX) {
                typed->words[typed->count].number = number;
            }
            typed->count++;
            typed->chinese_count += (size_t)is_chinese(c);
            number = 0;
        }
        if ((is_chinese(c) || is_letter(c)) &&
            typed->count <= VT_MNEMONIC_WORDS_MAX) {
            append(&typed->words[typed->count - 1], c,
                   vt_view_of(text.ptr + at, len));
        }
        previous = c;
    }
}

/* Words that were copied from a card with columns follow their numbers. */
static int is_numbered(const struct typed *typed)
{
    uint32_t seen = 0;

    for (size_t i = 0; i < typed->count; i++) {
        const size_t number = typed->words[i].number;

        seen |= number >= 1 && number <= typed->count ? 1u << (number - 1) : 0;
    }
    return seen == (1u << typed->count) - 1;
}

/* The edit distance, except that two swapped letters, the commonest slip, are
 * nearer than anything else. */
static size_t distance_of(const char *word, const char *candidate)
{
    const size_t edits = vt_value_distance(word, candidate);
    const size_t len = strlen(word);
    const int is_swap = edits == 2 && len == strlen(candidate) &&
                        strspn(word, candidate) == len &&
                        strspn(candidate, word) == len;

    return is_swap ? 0 : edits;
}

static vt_status look_up(enum vt_mnemonic_language language, const char *word,
                         size_t position, uint16_t *out, struct vt_err *err)
{
    const size_t len = strlen(word);
    const char *nearest = "";
    size_t least = SIZE_MAX;

    for (uint16_t i = 0; i < VT_MNEMONIC_LIST_WORDS; i++) {
        if (strncmp(vt_mnemonic_lists[language][i], word,
                    len < PREFIX_MIN ? len + 1 : len) == 0) {
            *out = i;
            return VT_OK;
        }
    }
    if (language == VT_MNEMONIC_CHINESE) {
        return vt_err_set(err, VT_E_INVALID,
                          "word %zu, '%s', is not a recovery word; the list "
                          "has simplified Chinese characters only",
                          position, word);
    }
    for (size_t i = 0; i < VT_MNEMONIC_LIST_WORDS; i++) {
        const char *candidate = vt_mnemonic_lists[language][i];
        const size_t distance = distance_of(word, candidate);

        if (distance < least) {
            least = distance;
            nearest = candidate;
        }
    }
    return vt_err_set(
        err, VT_E_INVALID,
        "word %zu, '%s', is not a recovery word; the nearest one is '%s'",
        position, word, nearest);
}

static vt_status read_words(const struct typed *typed, struct vt_mnemonic *out,
                            struct vt_err *err)
{
    const int fits = typed->count <= VT_MNEMONIC_WORDS_MAX;
    const int follows_numbers = fits && is_numbered(typed);
    vt_status status = VT_OK;

    *out = (struct vt_mnemonic){.count = typed->count};
    if (2 * typed->chinese_count > typed->count) {
        out->language = VT_MNEMONIC_CHINESE;
    }
    /* A wrong word comes first, because a split one also spoils the count. */
    for (size_t i = 0; fits && i < typed->count && status == VT_OK; i++) {
        const struct typed_word *word = &typed->words[i];
        const size_t position = follows_numbers ? word->number : i + 1;

        status = look_up(out->language, word->text, position,
                         &out->words[position - 1], err);
    }
    if (status != VT_OK) {
        return status;
    }
    if (!fits || typed->count < 12 || typed->count % 3 != 0) {
        return vt_err_set(
            err, VT_E_INVALID,
            "there are %zu words, but 12, 15, 18, 21 or 24 are needed",
            typed->count);
    }
    return has_checksum(out)
               ? VT_OK
               : vt_err_set(err, VT_E_INVALID,
                            "the words do not fit their checksum: one is "
                            "wrong, or their order is; compare them with your "
                            "copy");
}

vt_status vt_mnemonic_parse(struct vt_view text, struct vt_mnemonic *out,
                            struct vt_err *err)
{
    struct vt_secret *room = vt_secret_new(sizeof(struct typed));
    struct typed *typed;
    vt_status status;

    if (room == NULL) {
        return vt_err_set(err, VT_E_NOMEM, "out of memory");
    }
    typed = (void *)room->bytes;
    if (text.len <= VT_MNEMONIC_INPUT_MAX &&
        vt_text_fold(text, typed->folded, sizeof typed->folded)) {
        split(typed);
        status = read_words(typed, out, err);
    } else {
        status = vt_err_set(err, VT_E_INVALID,
                            "recovery words are a text of at most %u bytes",
                            VT_MNEMONIC_INPUT_MAX);
    }
    vt_secret_free(room);
    return status;
}
