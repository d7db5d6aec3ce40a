/* SPDX-License-Identifier: Apache-2.0
 *
 * lz.c - the compressor takes the best match among the last few places that
 * begin with the same hash.
 */
#include "lz.h"

#include "leb.h"

#include <stdlib.h>
#include <string.h>

#define WINDOW (1u << 21)
#define MATCH_MIN 4u
#define NUMBER_BYTES 4u
#define HASH_BITS 18
#define CANDIDATES 16u
/* Of a long match, which is mostly zeros, only the end is remembered. */
#define REMEMBERED 64u

/* Places are counted from 1, and 0 stands for none. */
struct compressor {
    struct vt_view input;
    uint8_t *out;
    uint32_t latest[1u << HASH_BITS];
    uint32_t previous[WINDOW]; /* with the same hash */
};

struct match {
    size_t length, distance;
};

static uint32_t hash_at(const struct compressor *c, size_t at)
{
    const uint8_t *b = c->input.ptr + at;
    uint32_t word = b[0] | (uint32_t)b[1] << 8 | (uint32_t)b[2] << 16 |
                    (uint32_t)b[3] << 24;

    return word * 2654435761u >> (32 - HASH_BITS);
}

static void remember(struct compressor *c, size_t at)
{
    if (at + MATCH_MIN <= c->input.len) {
        uint32_t *latest = &c->latest[hash_at(c, at)];

        c->previous[at % WINDOW] = *latest;
        *latest = (uint32_t)at + 1;
    }
}

/* The length that remains if a far distance has to pay for its bytes. */
static size_t worth(struct match m)
{
    size_t extra = (size_t)(m.distance > 1u << 7) + (m.distance > 1u << 14);

    return m.length > extra ? m.length - extra : 0;
}

static struct match find(const struct compressor *c, size_t at)
{
    const uint8_t *bytes = c->input.ptr;
    size_t left = c->input.len - at;
    size_t place = left >= MATCH_MIN ? c->latest[hash_at(c, at)] : 0;
    struct match best = {0, 0};

    for (size_t i = 0; i < CANDIDATES && place > 0 && at - place < WINDOW &&
                       best.length < left;
         i++) {
        const uint8_t *from = bytes + place - 1;
        struct match next = {0, at - place + 1};

        if (from[best.length] == bytes[at + best.length]) {
            while (next.length < left &&
                   from[next.length] == bytes[at + next.length]) {
                next.length++;
            }
        }
        if (worth(next) > worth(best)) {
            best = next;
        }
        place = c->previous[(place - 1) % WINDOW];
    }
    return best;
}

static void put_number(struct compressor *c, size_t number)
{
    for (; number >= 0x80; number >>= 7) {
        *c->out++ = (uint8_t)(number | 0x80);
    }
    *c->out++ = (uint8_t)number;
}

static void put_literals(struct compressor *c, size_t from, size_t to)
{
    put_number(c, to - from);
    memcpy(c->out, c->input.ptr + from, to - from);
    c->out += to - from;
}

static void compress(struct compressor *c)
{
    size_t done = 0;

    for (size_t at = 0; at < c->input.len;) {
        struct match match = find(c, at);

        if (worth(match) < MATCH_MIN) {
            remember(c, at++);
            continue;
        }
        put_literals(c, done, at);
        put_number(c, match.length - MATCH_MIN);
        put_number(c, match.distance - 1);
        done = at + match.length;
        for (at = match.length > REMEMBERED ? done - REMEMBERED : at; at < done;
             at++) {
            remember(c, at);
        }
    }
    if (done < c->input.len) {
        put_literals(c, done, c->input.len);
    }
}

uint8_t *lz_compress(struct vt_view input, size_t *size)
{
    struct compressor *c = calloc(1, sizeof *c);
    /* Only the count of 128 or more literals makes a stream longer. */
    uint8_t *stream = c != NULL ? malloc(input.len + input.len / 32 + 8) : NULL;

    if (stream != NULL) {
        c->input = input;
        c->out = stream;
        compress(c);
        *size = (size_t)(c->out - stream);
    }
    free(c);
    return stream;
}

/* What an overlapping match has written doubles the next step. */
static void repeat(uint8_t *to, size_t distance, size_t length)
{
    const uint8_t *from = to - distance;

    while (length > 0) {
        size_t step = (size_t)(to - from);

        step = step < length ? step : length;
        memcpy(to, from, step);
        to += step;
        length -= step;
    }
}

bool lz_decompress(struct vt_view stream, uint8_t *output, size_t size)
{
    for (size_t at = 0; at < size;) {
        struct vt_view literals;
        uint64_t length, distance;

        if (!take_leb(&stream, NUMBER_BYTES, &length) || length > size - at ||
            !take_bytes(&stream, length, &literals)) {
            return false;
        }
        memcpy(output + at, literals.ptr, literals.len);
        at += literals.len;
        if (at == size) {
            break;
        }
        if (!take_leb(&stream, NUMBER_BYTES, &length) ||
            !take_leb(&stream, NUMBER_BYTES, &distance) ||
            length + MATCH_MIN > size - at || distance >= at ||
            distance >= WINDOW) {
            return false;
        }
        repeat(output + at, (size_t)distance + 1, (size_t)length + MATCH_MIN);
        at += (size_t)length + MATCH_MIN;
    }
    return stream.len == 0;
}
