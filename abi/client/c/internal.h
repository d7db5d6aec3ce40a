/* SPDX-License-Identifier: Apache-2.0
 *
 * internal.h - what the files of the library share. Errors, ownership and
 * threads follow vtchain-client.h, and a vtc_value is a struct vt_json.
 */
#ifndef VT_ABI_CLIENT_C_INTERNAL_H
#define VT_ABI_CLIENT_C_INTERNAL_H

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/status.h"
#include "json/json.h"
#include "schema.h"
#include "vtchain-client.h"
#include "wire/listed.h"

/* ---- error.c ------------------------------------------------------------- */

/* Keeps an earlier error. */
void sdk_fail(vtc_error *error, vtc_error_kind kind, const char *format, ...)
    VTC_FORMAT(3);
/* Changes the kind of an error, and puts words in front of its message. */
void sdk_wrap(vtc_error *error, vtc_error_kind kind, const char *format, ...)
    VTC_FORMAT(3);
/* Takes over a failure of the core, whose `why` may be NULL. */
void sdk_fail_status(vtc_error *error, vtc_error_kind kind, vt_status status,
                     const struct vt_err *why);
/* Fails as a simulation, a view or a transaction with this `run`, or none, did.
 */
void sdk_fail_run(vtc_error *error, const struct vt_json *run, const char *code,
                  const char *text);
void *sdk_alloc(size_t size, vtc_error *error);

/* Each of these three returns whether there is still no error. */
static inline int sdk_check(vt_status status, vtc_error_kind kind,
                            const struct vt_err *why, vtc_error *error)
{
    if (status != VT_OK) {
        sdk_fail_status(error, kind, status, why);
        return 0;
    }
    return error->kind == VTC_OK;
}

static inline int sdk_given(const void *argument, const char *name,
                            vtc_error *error)
{
    if (argument == NULL) {
        sdk_fail(error, VTC_INPUT, "%s is missing", name);
        return 0;
    }
    return error->kind == VTC_OK;
}

static inline int sdk_ok(const vtc_error *error)
{
    return error->kind == VTC_OK;
}

/* ---- value.c and format.c ------------------------------------------------ */

static inline const struct vt_json *sdk_json(const vtc_value *value)
{
    return (const struct vt_json *)(const void *)value;
}

static inline const vtc_value *sdk_borrowed(const struct vt_json *json)
{
    return (const vtc_value *)(const void *)json;
}

static inline vtc_value *sdk_owned(struct vt_json *json)
{
    return (vtc_value *)(void *)json;
}

static inline void sdk_json_cleanup(struct vt_json **json)
{
    vt_json_free(*json);
}

/* Variables that are freed with their scope. */
#define SDK_JSON __attribute__((cleanup(sdk_json_cleanup))) struct vt_json *
#define SDK_BUF __attribute__((cleanup(vt_buf_fini))) struct vt_buf

/* Ends a maker in any case, and returns its value unless there is an error. */
struct vt_json *sdk_end(struct vt_json_maker *m, vtc_error *error);
/* Above 2^53, the number is a string. */
void sdk_put_number(struct vt_json_maker *m, const char *key, uint64_t number);
/* Reads either form. Returns 0 for anything else. */
int sdk_get_number(const struct vt_json *json, const char *path, uint64_t *out);
struct vt_json *sdk_vformat(vtc_error *error, const char *format, va_list args);
struct vt_json *sdk_format(vtc_error *error, const char *format, ...)
    VTC_FORMAT(2);

/* Sets `json` to the value that the variadic parameters of a function give. */
#define SDK_FORMAT_ARGUMENTS(json, error, format)                              \
    do {                                                                       \
        va_list arguments;                                                     \
        va_start(arguments, format);                                           \
        (json) = sdk_vformat(error, format, arguments);                        \
        va_end(arguments);                                                     \
    } while (0)

/* ---- text.c. A function that returns int returns 0 after an error. ------- */

int sdk_parse_hex(const char *text, const char *name, struct vt_buf *out,
                  vtc_error *error);
int sdk_parse_hash(const char *text, const char *name, struct vt_hash *out,
                   vtc_error *error);
int sdk_parse_address(const char *text, struct vt_address *out,
                      vtc_error *error);
int sdk_parse_amount(const char *text, uint64_t decimals, struct vt_amount *out,
                     vtc_error *error);
vtc_text sdk_address_text(const struct vt_address *address);
vtc_text sdk_hash_text(const struct vt_hash *hash);
/* Returns the text, which `out` owns. */
const char *sdk_hex(struct vt_view bytes, struct vt_buf *out, vtc_error *error);

/* ---- schema.c, encode.c and decode.c ------------------------------------- */

const struct sdk_record *sdk_record_named(const char *prefix, const char *name,
                                          vtc_error *error);
const struct sdk_record *sdk_record_of_type(const struct vt_record_type *type);
/* Returns NULL for an unknown kind. */
const struct sdk_record *sdk_record_of_kind(uint16_t kind);
int sdk_is_type(const struct sdk_field *field, const char *type);
/* The largest record is a package of 4 MiB. */
#define SDK_RECORD_MAX ((size_t)5 << 20)
/* Fills the empty buffer `out`. */
void sdk_encode(const struct sdk_record *record, const struct vt_json *json,
                struct vt_buf *out, vtc_error *error);
/* Finds the place of a state entry in the tree of its ledger. */
void sdk_entry_key(const struct sdk_record *entry, const struct vt_json *key,
                   struct vt_hash *out, vtc_error *error);
struct vt_json *sdk_decode(const struct sdk_record *record,
                           struct vt_view bytes, vtc_error *error);

/* ---- key.c and envelope.c ------------------------------------------------ */

#define SDK_SIGNATURE_LEN 64u

struct vtc_key {
    const struct vt_signature *scheme;
    const char *scheme_name;
    uint8_t public_key[VT_LISTED_PK_MAX];
    struct vt_address address;       /* of the account that it signs for */
    struct vt_secret *seed, *secret; /* NULL for an external key */
    vtc_sign_fn *sign;
    void *context;
    /* Of a multisig account, whose public key is the list of its members: */
    size_t list_len;
    uint32_t signers; /* Bit i says that members[i] signs. */
    const vtc_key *members[VT_LISTED_KEYS_MAX];
};

/* Bit i of `signers` says that of[i] holds the signature of member i. */
struct sdk_signatures {
    uint32_t signers;
    uint8_t of[VT_LISTED_KEYS_MAX][SDK_SIGNATURE_LEN];
};

vtc_key *sdk_key_new(const char *scheme, vtc_error *error);
/* Derives what the key still lacks. After an error it frees the key. */
vtc_key *sdk_key_complete(vtc_key *key, vtc_error *error);
/* Replaces a key's own address with the account that the command line has
 * recorded for it beside its file, if there is one. */
void sdk_recall_account(const char *path, struct vt_address *address,
                        vtc_error *error);
struct vt_address sdk_key_own_address(const vtc_key *key);
/* The result borrows from the account. */
struct vt_listed sdk_key_list(const vtc_key *account);
/* The key must not be that of a multisig account. */
void sdk_sign_digest(const vtc_key *key, const struct vt_hash *digest,
                     uint8_t out[SDK_SIGNATURE_LEN], vtc_error *error);
/* These two complete the unsigned transaction in `raw`. */
void sdk_append_signature(struct vt_buf *raw, struct vt_view signature,
                          vtc_error *error);
void sdk_append_signatures(const vtc_key *account,
                           const struct sdk_signatures *given,
                           struct vt_buf *raw, vtc_error *error);
/* Sets the sender, the scheme and the public key, which borrows from `key`. */
void sdk_key_describe(const vtc_key *key, struct vt_tx *tx);
/* Fills the empty buffer `raw`, and sets the key, the id and, unless it is set,
 * the version. */
void sdk_encode_unsigned(const vtc_key *key, struct vt_tx *tx,
                         struct vt_buf *raw, vtc_error *error);
/* The same, with the signature. */
void sdk_sign(const vtc_key *key, struct vt_tx *tx, struct vt_buf *raw,
              vtc_error *error);
void sdk_random(void *out, size_t size, vtc_error *error);
/* Checks a caller's key, and sets the guard and the request id. */
void sdk_set_request_key(struct vt_tx *tx, const char *key, vtc_error *error);
/* Call it once the expiry is set. */
void sdk_set_random_id(struct vt_tx *tx, vtc_error *error);
#define SDK_REQUEST_EXPIRY_MS 300000u /* the default */
/* Reads the argument of vtc_sign_transaction. *tx borrows from `payload`. */
void sdk_read_envelope(const struct vt_json *json, struct vt_tx *tx,
                       struct vt_buf *payload, vtc_error *error);
/* *out borrows from `raw`, which this fills. */
int sdk_parse_tx(const char *text, struct vt_buf *raw, struct vt_tx *out,
                 vtc_error *error);
struct vt_json *sdk_describe_tx(const struct vt_tx *tx, vtc_error *error);

#endif
