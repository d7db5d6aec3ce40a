/* SPDX-License-Identifier: Apache-2.0
 *
 * quorum.h - sets of members, and their bytes in certificates.
 */
#ifndef VT_CONSENSUS_COMMON_QUORUM_H
#define VT_CONSENSUS_COMMON_QUORUM_H

#include "common/codec.h"

#define CS_MEMBERS_MAX 256u /* a set can hold */
#define CS_COUNCIL_MAX 64u  /* of engines where everybody checks everything */
#define CS_SET_WORDS (CS_MEMBERS_MAX / 64u)

/* Member m is bit m mod 64 of word m / 64. All zero: nobody. */
struct cs_set {
    uint64_t w[CS_SET_WORDS];
};

static inline struct cs_set cs_nobody(void)
{
    struct cs_set set = {{0}};

    return set;
}

static inline void cs_add(struct cs_set *set, uint32_t member)
{
    set->w[member / 64] |= UINT64_C(1) << member % 64;
}

static inline struct cs_set cs_one(uint32_t member)
{
    struct cs_set set = {{0}};

    cs_add(&set, member);
    return set;
}

/* Of the first 64 members, one bit each. */
static inline struct cs_set cs_of(uint64_t bits)
{
    struct cs_set set = {{bits}};

    return set;
}

/* The first n members. */
static inline struct cs_set cs_everyone(uint32_t n)
{
    struct cs_set set = {{0}};

    for (uint32_t i = 0; i < CS_SET_WORDS && n > 64 * i; i++) {
        set.w[i] = n - 64 * i >= 64 ? UINT64_MAX : (UINT64_C(1) << n % 64) - 1;
    }
    return set;
}

/* VT_PEER_NONE, the index of an observer, is in no set. */
static inline int cs_has(struct cs_set set, uint32_t member)
{
    return member < CS_MEMBERS_MAX &&
           (set.w[member / 64] >> member % 64 & 1u) != 0;
}

static inline struct cs_set cs_either(struct cs_set a, struct cs_set b)
{
    for (uint32_t i = 0; i < CS_SET_WORDS; i++) {
        a.w[i] |= b.w[i];
    }
    return a;
}

static inline struct cs_set cs_both(struct cs_set a, struct cs_set b)
{
    for (uint32_t i = 0; i < CS_SET_WORDS; i++) {
        a.w[i] &= b.w[i];
    }
    return a;
}

/* In a, but not in b. */
static inline struct cs_set cs_without(struct cs_set a, struct cs_set b)
{
    for (uint32_t i = 0; i < CS_SET_WORDS; i++) {
        a.w[i] &= ~b.w[i];
    }
    return a;
}

/* The first n members but self, which may be none of them. */
static inline struct cs_set cs_others(uint32_t n, uint32_t self)
{
    struct cs_set set = cs_everyone(n);

    return self < n ? cs_without(set, cs_one(self)) : set;
}

static inline int cs_is_nobody(struct cs_set set)
{
    uint64_t any = 0;

    for (uint32_t i = 0; i < CS_SET_WORDS; i++) {
        any |= set.w[i];
    }
    return any == 0;
}

static inline int cs_is_same(struct cs_set a, struct cs_set b)
{
    return cs_is_nobody(cs_without(a, b)) && cs_is_nobody(cs_without(b, a));
}

static inline uint32_t cs_count(struct cs_set set)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < CS_SET_WORDS; i++) {
        for (uint64_t word = set.w[i]; word != 0; word &= word - 1) {
            count++;
        }
    }
    return count;
}

/* Lowest member in a set that is not empty. */
static inline uint32_t cs_first(struct cs_set set)
{
    uint32_t i = 0;

    while (set.w[i / 64] == 0) {
        i += 64;
    }
    while (!cs_has(set, i)) {
        i++;
    }
    return i;
}

/* ---- bytes --------------------------------------------------------------- */

static inline size_t cs_set_bytes(uint32_t n)
{
    return (n + 7u) / 8u;
}

/* As len bytes, little-endian. */
static inline void cs_put_bits(struct cs_wr *wr, struct cs_set set, size_t len)
{
    for (size_t i = 0; i < CS_SET_WORDS && len > 8 * i; i++) {
        cs_put_number(wr, set.w[i], len - 8 * i < 8 ? len - 8 * i : 8);
    }
}

/* Members from n on are refused. */
static inline struct cs_set cs_get_bits(struct cs_rd *rd, uint32_t n,
                                        size_t len)
{
    struct cs_set set = {{0}};

    for (size_t i = 0; i < CS_SET_WORDS && len > 8 * i; i++) {
        set.w[i] = cs_get_number(rd, len - 8 * i < 8 ? len - 8 * i : 8);
    }
    if (rd->is_bad || !cs_is_nobody(cs_without(set, cs_everyone(n)))) {
        rd->is_bad = 1;
        return cs_nobody();
    }
    return set;
}

static inline void cs_put_set(struct cs_wr *wr, struct cs_set set, uint32_t n)
{
    cs_put_bits(wr, set, cs_set_bytes(n));
}

static inline struct cs_set cs_get_set(struct cs_rd *rd, uint32_t n)
{
    return cs_get_bits(rd, n, cs_set_bytes(n));
}

#endif
