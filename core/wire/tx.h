/* SPDX-License-Identifier: Apache-2.0
 *
 * tx.h - transactions: bytes, id, signing hash. See README.md byte by byte.
 */
#ifndef VT_WIRE_TX_H
#define VT_WIRE_TX_H

#include "base/amount.h"
#include "base/buf.h"
#include "base/hash.h"
#include "wire/names.h"

#include <string.h>

#define VT_TX_MAX 65536u /* bytes; a chain may set less */
#define VT_TX_VERSION 1u
#define VT_TX_PK_MAX 64u
#define VT_TX_SIG_MAX 256u
/* The envelope of rule version 3, and its limits. There is no version 2. */
#define VT_TX_VERSION_3 3u
#define VT_TX_LARGE_PK_MAX 4096u
#define VT_TX_LARGE_SIG_MAX 8192u
#define VT_TX_VERSION_ETHEREUM 4u /* also of rule version 3; see ethereum.h */
/* The `nonce` of a transaction with a request id. No account reaches it, and
 * every JSON reader can represent it. */
#define VT_TX_NO_NONCE ((UINT64_C(1) << 53) - 1)
#define VT_SYMBOL_MAX 16u
#define VT_ADDRESS_LEN 21u

/* scheme code, then 20 bytes of H("VTC/address/1", scheme || public key), or
 * for VT_SCHEME_SECP256K1 the Ethereum address. */
struct vt_address {
    uint8_t b[VT_ADDRESS_LEN];
};

/* What keeps a transaction from running twice. Version 1 has only nonces. */
enum vt_tx_guard {
    VT_GUARD_NONCE = 0,
    VT_GUARD_RANDOM_ID = 1,  /* remembered until the transaction expires */
    VT_GUARD_REQUEST_KEY = 2 /* remembered for good by default */
};

/* Who the sender is. Version 1 has only the first form. */
enum vt_tx_form {
    VT_FORM_KEY = 0,    /* the address of the key that signs */
    VT_FORM_ACCOUNT = 1 /* another account, which the envelope names */
};

/* Decoded transaction; views borrow from the encoded bytes. */
struct vt_tx {
    uint16_t version;
    struct vt_hash chain_id;
    uint8_t scheme; /* enum vt_scheme_code */
    uint8_t guard;  /* enum vt_tx_guard */
    uint8_t form;   /* enum vt_tx_form */
    struct vt_view pk;
    uint64_t nonce;       /* the sender's next, from 0 */
    uint64_t valid_until; /* last height it may be in; 0 = no limit */
    /* In place of those two, unless the guard is VT_GUARD_NONCE. */
    struct vt_hash request_id;
    uint64_t expires_ms; /* last block time it may have */
    uint64_t gas_limit;
    struct vt_amount fee; /* in the gas asset, to the block's producer */
    uint16_t kind;
    struct vt_view payload; /* as the kind's schema says */
    struct vt_view sig;
    /* derived while decoding */
    struct vt_hash id;   /* of everything before the signature, and what the
                            signature signs */
    struct vt_hash leaf; /* of the whole encoding, for a block's Merkle tree */
    /* The account. With VT_FORM_ACCOUNT it is only a claim until the ledger has
     * checked that the signer may act for it. */
    struct vt_address sender;
    struct vt_address signer;        /* the address of `scheme` and `pk` */
    struct vt_address request_queue; /* see vt_tx_queue() */
    struct vt_view raw;              /* whole encoding */
};

static inline int vt_tx_has_request_id(const struct vt_tx *tx)
{
    return tx->guard != VT_GUARD_NONCE;
}

/* Of all transactions with one queue and one nonce, at most one runs. The queue
 * is the sender, or for a request id a name that no account has. */
static inline const struct vt_address *vt_tx_queue(const struct vt_tx *tx)
{
    return vt_tx_has_request_id(tx) ? &tx->request_queue : &tx->sender;
}

/* Whether keys and signatures of these sizes need the version-3 envelope. */
static inline int vt_tx_sizes_are_large(uint32_t pk_len, uint32_t sig_max)
{
    return pk_len > VT_TX_PK_MAX || sig_max > VT_TX_SIG_MAX;
}

extern const struct vt_hash vt_asset_token; /* all zero */
extern const struct vt_hash vt_asset_gas;   /* 01 00 00 ... */

/* Strict: one valid encoding, no trailing bytes, known version, lengths within
 * bounds. Kind and payload content are the ledger's business. Returns VT_OK,
 * VT_E_CORRUPT with the field in err. */
vt_status vt_tx_decode(struct vt_view bytes, struct vt_tx *out,
                       struct vt_err *err);
/* The two steps of vt_tx_decode(). The first leaves `id` and `leaf` zero, and
 * the second is faster for many transactions at once. */
vt_status vt_tx_parse(struct vt_view bytes, struct vt_tx *out,
                      struct vt_err *err);
void vt_txs_hash(struct vt_tx *txs, size_t count);
/* The same transaction over a copy of its bytes at `raw`. */
void vt_tx_rebase(const struct vt_tx *tx, const uint8_t *raw,
                  struct vt_tx *out);
/* Sets `signer` from `scheme` and `pk`, and `sender` to `account`, or to the
 * signer if that is NULL. If they differ, it selects version 3 and form 1. */
void vt_tx_set_sender(struct vt_tx *tx, const struct vt_address *account);
/* Appends everything but the signature, then vt_tx_sign_finish() adds it. */
vt_status vt_tx_encode_unsigned(const struct vt_tx *tx, struct vt_buf *out);
/* The id, which is also the hash to sign, of the unsigned bytes. */
void vt_tx_sign_hash(struct vt_view unsigned_bytes, struct vt_hash *out);
/* The leaf of an encoding, which need not decode. */
void vt_tx_leaf(struct vt_view raw, struct vt_hash *out);
vt_status vt_tx_append_sig(struct vt_buf *unsigned_bytes, struct vt_view sig);
/* The request id for a caller's key, such as an order number. */
void vt_request_id_of_key(struct vt_view key, struct vt_hash *out);
/* The digest of what a transaction does: its kind and payload. A retry may
 * change the fee, the gas limit and the expiry. */
void vt_tx_intent(const struct vt_tx *tx, struct vt_hash *out);

static inline int vt_address_eq(const struct vt_address *a,
                                const struct vt_address *b)
{
    return memcmp(a->b, b->b, VT_ADDRESS_LEN) == 0;
}
/* Place of an address in a list, UINT32_MAX when it is not there. */
uint32_t vt_address_find(const struct vt_address *list, uint32_t count,
                         const struct vt_address *address);
void vt_address_from_key(uint8_t scheme, struct vt_view pk,
                         struct vt_address *out);
/* hrp "vt" on a main chain, "vs" on a subchain. out has 91 bytes. */
vt_status vt_address_format(const char *hrp, const struct vt_address *a,
                            char out[91]);
/* Accepts either prefix; err names the first thing wrong. */
vt_status vt_address_parse(const char *text, struct vt_address *out,
                           struct vt_err *err);
/* The same for what people type, which may be an Ethereum address. No rule of
 * the ledger may use it. */
vt_status vt_address_read(const char *text, struct vt_address *out,
                          struct vt_err *err);
/* Where burnt amounts go: scheme 0, 20 zero bytes. No key has it. */
extern const struct vt_address vt_address_black_hole;

#endif
