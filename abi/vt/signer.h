/* SPDX-License-Identifier: Apache-2.0
 *
 * signer.h - interface "vt.signer/1": keys that are kept outside the process,
 * in a hardware module or on another machine.
 *
 * A URI names a key, and the URI's scheme is the name of the plugin:
 * "remote://host:7400/validator" is served by remote.so. A signer may be absent
 * at any time. It then returns VT_E_IO, and reconnects by itself in a later
 * call. The host verifies signatures before it uses them.
 *
 * Calls on one key never overlap; calls on different keys may. All arguments
 * are borrowed for the call. Signers are granted vt.clock/1. R47. Since
 * ABI 1.2.
 *
 * The conformance tests also require:
 *  - open returns VT_E_INVALID for a text that is no URI. Each failure of open
 *    and sign has a text in err.
 *  - A key has only flags that the table has, and VT_SIGNER_HAS_VRF only if its
 *    scheme has such a function. Its public key passes pk_check.
 *  - A guard cannot be avoided by sending the digest of a vote under another
 *    purpose.
 */
#ifndef VT_SIGNER_H
#define VT_SIGNER_H

#include <vt/host.h>

VT_BEGIN_DECLS

#define VT_IF_SIGNER "vt.signer/1"

/* The scheme of keys for outside ledgers, which no signature plugin has. A
 * public key has 33 bytes (compressed). A signature is ECDSA over the digest:
 * r and s, 32 big-endian bytes each, with the lower of the two values of s. */
#define VT_SIGNER_ECDSA "secp256k1-ecdsa"

#define VT_SIGNER_URI_MAX 1024u       /* bytes, without the NUL */
#define VT_SIGNER_KEY_MAX 4096u       /* bytes of a public key */
#define VT_SIGNER_OUTPUT_MAX 8192u    /* bytes of a signature or a proof */
#define VT_SIGNER_MESSAGE_MAX 131072u /* bytes of a request's message */

#define VT_SIGNER_HAS_VRF 1u   /* it serves VT_SIGN_VRF */
#define VT_SIGNER_HAS_GUARD 2u /* it refuses conflicting votes */

/* What is signed. H is the tagged hash of vt.crypto/1, and a role is hashed as
 * 4 little-endian bytes. Each purpose has its own tag, so a signer that
 * computes the digest itself cannot be made to sign for another purpose. */
enum vt_sign_purpose {
    /* H("VTC/tx/1", message), where message is the unsigned transaction. */
    VT_SIGN_TRANSACTION = 1,
    /* H("VTC/vote/1", chain_id, epoch_digest, role, message). */
    VT_SIGN_VOTE = 2,
    /* H("VTC/vrf/1", the same parts) is alpha, and the output is the proof of
     * the scheme's verifiable random function. */
    VT_SIGN_VRF = 3,
    /* H("VTC/filepass/1", message), a pass to download a private file. */
    VT_SIGN_FILE_PASS = 4,
    /* The digest as it is given. Only keys of VT_SIGNER_ECDSA accept this
     * purpose, and they accept no other. */
    VT_SIGN_DIGEST = 5
};

struct vt_signer_key;

struct vt_signer_args {
    uint32_t size;
    uint32_t reserved;
    const char *uri;
    /* The key's scheme, as struct vt_signature names it, or VT_SIGNER_ECDSA.
     * NULL if the host does not know it yet. */
    const char *scheme;
    const char *folder; /* the base of relative paths in the URI */
    struct vt_view pin; /* a secret that gives access; may be empty */
};

/* The host zeroes it and sets size. */
struct vt_signer_info {
    uint32_t size;
    uint32_t flags;  /* VT_SIGNER_HAS_ */
    char scheme[36]; /* NUL-terminated */
    uint32_t pk_len;
    uint8_t pk[VT_SIGNER_KEY_MAX]; /* encoded as the scheme's plugin does */
};

struct vt_sign_request {
    uint32_t size;
    uint32_t purpose;    /* enum vt_sign_purpose */
    uint64_t timeout_ns; /* the call must end within this time */
    /* The host computes it from the other members. A signer with a guard must
     * not rely on it. */
    uint8_t digest[32];
    struct vt_view message;
    /* The rest is for votes and VRF proofs, and is zero otherwise. */
    uint8_t chain_id[32];
    uint8_t epoch_digest[32];
    uint64_t epoch;
    /* A vote's position, as in struct vt_eff_sign: the view or round, and the
     * height, in the order in which the consensus plugin advances them. */
    uint64_t major, minor;
    uint64_t exclusive_roles; /* as in struct vt_consensus */
    uint32_t role;
    uint32_t reserved;
};

/*
 * open        checks the URI and copies what it needs. It succeeds while the
 *             signer is absent. Returns VT_OK and *out; VT_E_INVALID for a bad
 *             URI; VT_E_UNSUPPORTED for a scheme that it can never serve;
 *             VT_E_NOMEM. Thread: init.
 * close       frees the key and wipes the PIN. Returns nothing. Thread: init.
 * public_key  asks the signer about the key. It never answers from a cache,
 *             because the host also uses it to learn whether the signer is
 *             present. Returns VT_OK; VT_E_IO if the signer is absent or the
 *             time ran out; VT_E_NOTFOUND for an unknown key; VT_E_DENIED for
 *             bad credentials; VT_E_UNSUPPORTED; VT_E_NOMEM. A rejected
 *             PIN must not be tried again, since that would lock a token.
 *             Thread: pool.
 * sign        writes the signature or the proof to out, which has room for
 *             VT_SIGNER_OUTPUT_MAX bytes, and sets *out_len. Returns as
 *             public_key; VT_E_STATE for a vote that its guard refuses;
 *             VT_E_UNSUPPORTED for a purpose that it does not know or the key
 *             does not serve; VT_E_LIMIT for a message above
 *             VT_SIGNER_MESSAGE_MAX. A guard accepts a repeated vote,
 *             because an answer can be lost. Thread: pool.
 */
struct vt_signer_table {
    uint32_t size;
    uint32_t flags; /* VT_SIGNER_HAS_: what at least some of its keys have */
    vt_status (*open)(const struct vt_host *host,
                      const struct vt_signer_args *args,
                      struct vt_signer_key **out, struct vt_err *err) VT_INIT;
    void (*close)(struct vt_signer_key *key) VT_INIT;
    vt_status (*public_key)(struct vt_signer_key *key, uint64_t timeout_ns,
                            struct vt_signer_info *out,
                            struct vt_err *err) VT_POOL;
    vt_status (*sign)(struct vt_signer_key *key,
                      const struct vt_sign_request *request, uint8_t *out,
                      uint32_t *out_len, struct vt_err *err) VT_POOL;
};

VT_END_DECLS
#endif
