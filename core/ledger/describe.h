/* SPDX-License-Identifier: Apache-2.0
 *
 * describe.h - records and transactions as JSON, the same everywhere.
 *
 * Each `format` of a schema is a function vt_describe_FORMAT, and the generated
 * vt_NAME_describe adds a record's members to the open object with them.
 * Arguments are borrowed, and errors stay in the JSON maker. Thread: any.
 */
#ifndef VT_LEDGER_DESCRIBE_H
#define VT_LEDGER_DESCRIBE_H

#include "json/json.h"
#include "ledger/state.h"

struct vt_describe {
    struct vt_json_maker *json;
    /* Without the rules, all amounts are in smallest units. Without the state,
     * those of registered assets are. */
    const struct vt_rules *rules;
    const struct vt_state *state;
    const struct vt_tx *tx; /* set by vt_describe_tx for the payload */
};

/* Adds an object with the envelope and the decoded payload. */
void vt_describe_tx(const struct vt_describe *d, const char *key,
                    const struct vt_tx *tx);
/* Adds only `kind` and the payload to the open object. */
void vt_describe_payload(const struct vt_describe *d, const struct vt_tx *tx);

/* Above 2^53, where readers would lose digits, the number is a string. */
void vt_describe_number(const struct vt_describe *d, const char *key,
                        uint64_t number);
/* Bytes that are not plain UTF-8 appear in hexadecimal as KEY_hex. */
void vt_describe_text(const struct vt_describe *d, const char *key,
                      struct vt_view text);
void vt_describe_address(const struct vt_describe *d, const char *key,
                         struct vt_address address);
/* The all-zero address is null. */
void vt_describe_optional_address(const struct vt_describe *d, const char *key,
                                  struct vt_address address);
/* An address on a subchain of this chain, or on its parent. */
void vt_describe_remote_address(const struct vt_describe *d, const char *key,
                                struct vt_address address);
/* Whole units of a native asset; without the rules, KEY_units. */
void vt_describe_token(const struct vt_describe *d, const char *key,
                       struct vt_amount amount);
void vt_describe_gas(const struct vt_describe *d, const char *key,
                     struct vt_amount amount);

static inline void vt_describe_hash(const struct vt_describe *d,
                                    const char *key, struct vt_hash hash)
{
    vt_json_put_hash(d->json, key, &hash);
}

#define vt_describe_bool(d, ...) vt_json_put_bool((d)->json, __VA_ARGS__)
#define vt_describe_hex(d, ...) vt_json_put_hex((d)->json, __VA_ARGS__)
#define vt_describe_lines(d, ...) vt_json_put_view((d)->json, __VA_ARGS__)
#define vt_describe_name(d, ...) vt_json_put_text((d)->json, __VA_ARGS__)
#define vt_describe_decimal(d, ...) vt_json_put_amount((d)->json, __VA_ARGS__)

#endif
