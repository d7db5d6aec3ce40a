/* SPDX-License-Identifier: Apache-2.0
 *
 * copies.c - finds the rows that another batch has paid, also if saving the
 * file again has changed their memos.
 *
 * Each payment of the other batch is entered in a set under several keys, and
 * each row asks for those that it could have had before it was saved again.
 */
#include "base/bytes.h"
#include "cli/csv/words.h"
#include "modules/bank/bank.h"
#include "modules/bank/cli/import/import.h"

#include <ctype.h>
#include <stdlib.h>

#define KEYS_PER_PAYMENT 4u
#define MONTHS 12u

enum key { RECIPIENT, ANY_MEMO, LOST_MEMO, SAME_WORDS };

/* Returns 1 to 12 for the name of a month, or 0. */
static unsigned month_of(const char *word, size_t len)
{
    static const char *const names[MONTHS] = {
        "january", "february", "march",     "april",   "may",      "june",
        "july",    "august",   "september", "october", "november", "december"};

    for (unsigned i = 0; i < MONTHS && len >= 3; i++) {
        if (strncmp(names[i], word, len) == 0) {
            return i + 1;
        }
    }
    return 0;
}

static uint64_t hash_word(const char *word, size_t len)
{
    static const uint8_t seed[16];
    char month[4];

    if (month_of(word, len) != 0) {
        len = (size_t)snprintf(month, sizeof month, "%u", month_of(word, len));
        word = month;
    } else if (len == 4 && strncmp(word, "20", 2) == 0) {
        word += 2;
        len -= 2;
    }
    while (len > 0 && word[0] == '0') {
        word++;
        len--;
    }
    return len == 0 ? 0 : vt_siphash(word, len, seed);
}

/* Is the same for memos that differ in case, spaces, punctuation, accented
 * letters, leading zeros, or the order and spelling of a date. */
static uint64_t hash_words(const char *memo)
{
    struct vt_phrase phrase;
    char letters[VT_PHRASE_SIZE];
    size_t count = 0;
    uint64_t sum = 0;

    for (const char *p = vt_phrase_of(memo, &phrase); *p != '\0';) {
        const size_t digits = strspn(p, "0123456789");
        const size_t word = strspn(p, "abcdefghijklmnopqrstuvwxyz");
        const size_t len = digits + word > 0 ? digits + word : 1;

        if (digits > 0 || month_of(p, word) != 0) {
            /* Only numbers that stand together may change places. */
            sum += hash_word(p, len) * (2 * count + 1);
        } else if ((uint8_t)*p >= 0xc2 && (uint8_t)*p <= 0xcc) {
            p++; /* A Latin letter with an accent has two bytes. */
        } else if (*p != '-') {
            memcpy(letters + count, p, len);
            count += len;
        }
        p += *p == '\0' ? 0 : len;
    }
    return sum + hash_word(letters, count);
}

/* Is it empty, or spoilt by a wrong encoding or by scientific notation? */
static int is_lost(const char *memo)
{
    const char *mark = strchr(memo, '?');

    return memo[0] == '\0' ||
           (mark != NULL && (mark[1] != '\0' || mark == memo)) ||
           strstr(memo, "\xef\xbf\xbd") != NULL || strstr(memo, "Ã") != NULL ||
           vt_typed_has_exponent(memo);
}

static void make_key(const struct vt_tx_transfer *t, enum key kind,
                     const char *memo, struct vt_hash *out)
{
    const uint64_t head[] = {kind, kind == SAME_WORDS ? hash_words(memo) : 0};
    const struct vt_view parts[] = {vt_view_of(head, sizeof head),
                                    vt_view_of(&t->to, sizeof t->to),
                                    vt_view_of(&t->asset, sizeof t->asset),
                                    vt_view_of(&t->amount, sizeof t->amount)};

    vt_hash_tagged("copied payment", parts, kind == RECIPIENT ? 2 : 4, out);
}

static int decode(uint16_t kind, struct vt_view payload,
                  struct vt_tx_transfer *t, char memo[VT_MEMO_MAX + 1])
{
    if (kind != VT_TX_TRANSFER || vt_tx_transfer_decode(payload, t) != VT_OK) {
        return 0;
    }
    (void)snprintf(memo, VT_MEMO_MAX + 1, "%.*s", VT_VIEW_ARGS(t->memo));
    return 1;
}

struct vt_map *vt_import_index_payments(const struct vt_import_journal *journal)
{
    static const uint8_t seed[16]; /* The keys are hashes already. */
    struct vt_map *set = vt_map_new(
        VT_HASH_LEN, KEYS_PER_PAYMENT * (size_t)VT_JOURNAL_ATTEMPTS_MAX, seed);
    struct vt_attempt *a;

    for (size_t at = 0;
         set != NULL && (a = vt_import_journal_next(journal, &at));) {
        struct vt_tx_transfer transfer;
        char memo[VT_MEMO_MAX + 1];
        struct vt_hash key;

        if (!vt_attempt_counts(a) ||
            !decode(a->tx.kind, a->tx.payload, &transfer, memo)) {
            continue;
        }
        for (unsigned kind = 0; kind < KEYS_PER_PAYMENT; kind++) {
            make_key(&transfer, (enum key)kind, memo, &key);
            if ((kind != LOST_MEMO || is_lost(memo)) &&
                vt_map_put(set, key.b, a, NULL) != VT_OK) {
                vt_map_free(set);
                return NULL;
            }
        }
    }
    return set;
}

int vt_import_resembles(const struct vt_map *payments,
                        const struct vt_import_row *row, int is_named_copy)
{
    struct vt_tx_transfer transfer;
    char memo[VT_MEMO_MAX + 1];
    struct vt_hash key;

    if (!decode(row->kind, row->payload, &transfer, memo)) {
        return 0;
    }
    make_key(&transfer,
             is_named_copy   ? RECIPIENT
             : is_lost(memo) ? ANY_MEMO
                             : SAME_WORDS,
             memo, &key);
    if (vt_map_get(payments, key.b) != NULL) {
        return 1;
    }
    make_key(&transfer, LOST_MEMO, memo, &key);
    return vt_map_get(payments, key.b) != NULL;
}

/* Reduces "Copy of Payroll (2)" to "payroll". */
static void stem_of(const char *batch, char out[VT_PHRASE_SIZE])
{
    static const char marks[] =
        "copy of kopie von copie final new old fixed corrected edited updated "
        "revised resaved backup bak csv xlsx v1 v2 v3 v4 v5 副本 最终版 修改";
    char name[NAME_MAX + 1];
    struct vt_phrase phrase;
    size_t used = 0;

    (void)snprintf(name, sizeof name, "%s", batch);
    for (char *p = name; (p = strchr(p, '(')) != NULL; p++) {
        const size_t digits = strspn(p + 1, "0123456789");

        if (digits <= 2 && p[1 + digits] == ')') {
            memset(p, ' ', digits + 2);
        }
    }
    (void)vt_phrase_of(name, &phrase);
    out[0] = '\0';
    for (char *word = phrase.text, *next; word != NULL; word = next) {
        next = strchr(word, '-');
        if (next != NULL) {
            *next++ = '\0';
        }
        if (!vt_phrase_is(marks, word)) {
            used += (size_t)snprintf(out + used, VT_PHRASE_SIZE - used, "%s%s",
                                     used > 0 ? "-" : "", word);
        }
    }
}

int vt_import_is_named_copy(const char *batch, const char *other)
{
    char stem[VT_PHRASE_SIZE];
    char other_stem[VT_PHRASE_SIZE];

    stem_of(batch, stem);
    stem_of(other, other_stem);
    return stem[0] != '\0' && strcmp(stem, other_stem) == 0;
}
