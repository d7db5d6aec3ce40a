/* SPDX-License-Identifier: Apache-2.0
 *
 * mnemonic.h - recovery words (BIP 39), and the keys that follow from them
 * (SLIP-0010). docs/wallet.md states the derivation and the forms that are
 * read.
 *
 * The caller owns all arguments, and wipes them after use. Thread: any.
 */
#ifndef VT_IDENTITY_MNEMONIC_H
#define VT_IDENTITY_MNEMONIC_H

#include "base/status.h"
#include "identity/secret.h"

#define VT_MNEMONIC_WORDS_MAX 24u
#define VT_MNEMONIC_LIST_WORDS 2048u
/* The longest text that is read, and the room for one that is written. */
#define VT_MNEMONIC_INPUT_MAX 4096u
#define VT_MNEMONIC_TEXT_SIZE 216u
#define VT_MNEMONIC_SEED_BYTES 64u
#define VT_MNEMONIC_KEY_BYTES 32u

enum vt_mnemonic_language { VT_MNEMONIC_ENGLISH, VT_MNEMONIC_CHINESE };

/* Generated from wordlists/. */
extern const char vt_mnemonic_lists[2][VT_MNEMONIC_LIST_WORDS][9];

struct vt_mnemonic {
    enum vt_mnemonic_language language;
    size_t count;
    uint16_t words[VT_MNEMONIC_WORDS_MAX]; /* indexes into the list */
};

/* Returns VT_E_INVALID unless the entropy has 16, 20, 24, 28 or 32 bytes. */
vt_status vt_mnemonic_from_entropy(struct vt_view entropy,
                                   enum vt_mnemonic_language language,
                                   struct vt_mnemonic *out);
/* Reads words as people type them. Returns VT_OK, VT_E_NOMEM, or VT_E_INVALID
 * with the wrong word, the wrong count or the failed checksum in err. */
vt_status vt_mnemonic_parse(struct vt_view text, struct vt_mnemonic *out,
                            struct vt_err *err);
/* Writes the words with one space between them and a NUL; returns the length.
 */
size_t vt_mnemonic_format(const struct vt_mnemonic *mnemonic,
                          char out[VT_MNEMONIC_TEXT_SIZE]);

/* `salt` is "mnemonic", followed by the passphrase if there is one. Returns
 * VT_OK or VT_E_INTERNAL. */
vt_status vt_mnemonic_seed(const struct vt_mnemonic *mnemonic, const char *salt,
                           uint8_t out[VT_MNEMONIC_SEED_BYTES]);
/* Follows a path whose steps are all hardened, and so below 2^31. Returns
 * VT_OK, VT_E_UNSUPPORTED for a scheme other than "schnorr" and "ed25519", or
 * VT_E_INTERNAL. */
vt_status vt_mnemonic_derive(struct vt_view seed, const char *scheme,
                             const uint32_t *path, size_t steps,
                             uint8_t out[VT_MNEMONIC_KEY_BYTES]);
/* The secret of the account m/44'/22100'/account', without a passphrase.
 * Returns what vt_mnemonic_derive does. */
vt_status vt_mnemonic_account(const struct vt_mnemonic *mnemonic,
                              const char *scheme, uint32_t account,
                              uint8_t out[VT_MNEMONIC_KEY_BYTES]);

#endif
