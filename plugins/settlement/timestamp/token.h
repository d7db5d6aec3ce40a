/* SPDX-License-Identifier: Apache-2.0
 *
 * token.h - time-stamp requests and responses of RFC 3161, through OpenSSL.
 * What is stamped is a block's id, taken as the SHA-256 of something.
 */
#ifndef VT_SETTLEMENT_TIMESTAMP_TOKEN_H
#define VT_SETTLEMENT_TIMESTAMP_TOKEN_H

#include <vt/types.h>

#define TOKEN_PINS_MAX 4u
#define TOKEN_WHY_MAX 160u
#define TOKEN_TEXT_MAX 100u

/* SHA-256 of certificates, one of which a signature must lead to. */
struct timestamp_pins {
    uint8_t sha256[TOKEN_PINS_MAX][32];
    uint32_t count;
};

/* Hexadecimal, colons allowed, with commas between. Returns 0 for anything
 * else. */
int timestamp_read_pins(struct vt_view text, struct timestamp_pins *out);

/* A request for digest in DER. Returns its length, free(*out) it; 0 when there
 * is no memory. */
size_t timestamp_request(const uint8_t digest[32], uint8_t **out);

/* Does response say that digest existed at a time, signed by whom a pin stands
 * for? The certificates are those inside, judged at that time: a stamp outlives
 * them. Returns 1 with text, "2026-12-24 04:10:11 UTC, number 1a2b", for
 * people; 0 with why. Pure. */
int timestamp_verify(struct vt_view response, const uint8_t digest[32],
                     const struct timestamp_pins *pins,
                     char text[TOKEN_TEXT_MAX], char why[TOKEN_WHY_MAX]);

/* known.c: a good stamp of the digest 11...11 and its pins; both are static. */
struct vt_view timestamp_known(const struct timestamp_pins **out_pins);
/* known.c: does all this work here? Returns 0 with why. */
int timestamp_knows(char why[TOKEN_WHY_MAX]);

#endif
