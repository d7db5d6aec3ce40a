/* SPDX-License-Identifier: Apache-2.0
 *
 * client_data.c - see client_data.h. It uses no JSON library, because what such
 * a library accepts changes between its versions.
 */
#include "client_data.h"

#include <string.h>

struct scanner {
    struct vt_view text;
    size_t at;
};

/* A member that must occur once, and its value. */
struct required {
    const char *name, *value;
    unsigned count;
};

void passkey_challenge(const uint8_t msg[32],
                       char out[PASSKEY_CHALLENGE_LEN + 1])
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                 "abcdefghijklmnopqrstuvwxyz0123456789-_";

    for (unsigned i = 0; i < PASSKEY_CHALLENGE_LEN; i++) {
        const unsigned byte = 6 * i / 8;
        const unsigned pair =
            (unsigned)msg[byte] << 8 | (byte < 31 ? msg[byte + 1] : 0u);

        out[i] = digits[pair >> (10 - 6 * i % 8) & 63];
    }
    out[PASSKEY_CHALLENGE_LEN] = '\0';
}

/* Skips white space. Returns the next byte, or -1 at the end. */
static int peek(struct scanner *s)
{
    for (; s->at < s->text.len; s->at++) {
        const uint8_t byte = s->text.ptr[s->at];

        if (byte != ' ' && byte != '\t' && byte != '\n' && byte != '\r') {
            return byte;
        }
    }
    return -1;
}

static int take(struct scanner *s, int byte)
{
    if (peek(s) != byte) {
        return 0;
    }
    s->at++;
    return 1;
}

/* Sets out to the bytes between the quotes, with their escapes undecoded. */
static int take_string(struct scanner *s, struct vt_view *out)
{
    size_t end;

    if (!take(s, '"')) {
        return 0;
    }
    end = s->at;
    while (end < s->text.len && s->text.ptr[end] != '"') {
        end += s->text.ptr[end] == '\\' ? 2 : 1;
    }
    if (end >= s->text.len) {
        return 0;
    }
    *out = (struct vt_view){s->text.ptr + s->at, end - s->at};
    s->at = end + 1;
    return 1;
}

/* Moves to the first comma or closing bracket outside strings and brackets. */
static int skip_value(struct scanner *s)
{
    struct vt_view string;
    size_t depth = 0;

    for (int byte = peek(s); byte >= 0; byte = peek(s)) {
        const int closes = byte == '}' || byte == ']';

        if (depth == 0 && (closes || byte == ',')) {
            return 1;
        }
        if (byte != '"') {
            depth += byte == '{' || byte == '[' ? 1 : 0;
            depth -= closes ? 1 : 0;
            s->at++;
        } else if (!take_string(s, &string)) {
            return 0;
        }
    }
    return 0;
}

static int equals(struct vt_view string, const char *text)
{
    return string.len == strlen(text) &&
           memcmp(string.ptr, text, string.len) == 0;
}

static int take_member(struct scanner *s, struct required required[2])
{
    struct vt_view string;

    if (!take_string(s, &string) || !take(s, ':')) {
        return 0;
    }
    for (size_t i = 0; i < 2; i++) {
        if (equals(string, required[i].name)) {
            required[i].count++;
            return take_string(s, &string) && equals(string, required[i].value);
        }
    }
    return skip_value(s);
}

int passkey_client_data_matches(struct vt_view json, const uint8_t msg[32])
{
    char challenge[PASSKEY_CHALLENGE_LEN + 1];
    struct required required[2] = {{"type", "webauthn.get", 0},
                                   {"challenge", challenge, 0}};
    struct scanner s = {json, 0};

    passkey_challenge(msg, challenge);
    if (!take(&s, '{')) {
        return 0;
    }
    do {
        if (!take_member(&s, required)) {
            return 0;
        }
    } while (take(&s, ','));
    return take(&s, '}') && peek(&s) < 0 && required[0].count == 1 &&
           required[1].count == 1;
}
