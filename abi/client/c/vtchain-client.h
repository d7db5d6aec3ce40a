/* SPDX-License-Identifier: Apache-2.0
 *
 * vtchain-client.h - signs transactions and talks to VTChain nodes. Compile
 * with `pkg-config --cflags --libs vtchain-client`.
 *
 * Errors. A function that can fail takes a zeroed vtc_error. If that already
 * holds an error, the function does nothing, so a series of calls needs one
 * check at its end. A failed call returns NULL or an empty vtc_text, which
 * later calls with the same error accept. Zero the error to use it again.
 *
 * Ownership. Arguments are borrowed for the call. The caller owns a returned
 * pointer unless it is const, and passes it to the matching _free function,
 * which accepts NULL. A const result lives as long as the object that it came
 * from. A client must outlive its transactions, contracts and subscriptions.
 *
 * Threads. Calls block. Any number of threads may share a client, a key, a
 * contract or a value. A transaction, a subscription or an error belongs to one
 * thread at a time. Do not use an object in a child process after fork().
 *
 * Text is UTF-8, and bytes and hashes are hexadecimal. An amount argument is in
 * whole units, such as "12.5". An asset is an id, ISSUER/SYMBOL or a native
 * asset's symbol; NULL is the chain's token.
 *
 * A `format` is JSON with the directives %s, %%, and %d or %u with l, ll or z.
 * Between quotes, %s escapes its text. Elsewhere, its text must be one JSON
 * value. Write fractions and integers from 2^53 on between quotes. The result
 * has at most 4 MiB and nests at most 31 deep.
 */
#ifndef VT_ABI_CLIENT_C_VTCHAIN_CLIENT_H
#define VT_ABI_CLIENT_C_VTCHAIN_CLIENT_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif
#ifdef __GNUC__
#pragma GCC visibility push(default)
#define VTC_FORMAT(at) __attribute__((format(printf, at, (at) + 1)))
#else
#define VTC_FORMAT(at)
#endif

typedef struct vtc_value vtc_value;
typedef struct vtc_key vtc_key;
typedef struct vtc_client vtc_client;
typedef struct vtc_tx vtc_tx;
typedef struct vtc_contract vtc_contract;
typedef struct vtc_subscription vtc_subscription;

/* An address, an id or an amount, returned by value. */
typedef struct {
    char text[96];
} vtc_text;

typedef enum {
    VTC_OK,
    VTC_INPUT,           /* An argument or a key file is malformed. */
    VTC_UNAVAILABLE,     /* No node answered, and none has the transaction. */
    VTC_ACCESS,          /* Wrong credentials, certificate, chain or time. */
    VTC_REJECTED,        /* The chain did not take the transaction. */
    VTC_OUTCOME_UNKNOWN, /* It may still execute: send the same vtc_tx again. */
    VTC_EXECUTION,       /* A transaction, a simulation or a view failed. */
    VTC_CONTRACT,        /* The same, with an error of the contract. */
    VTC_RPC,             /* A node answered with another JSON-RPC error. */
    VTC_PROOF,           /* A proof is false or malformed. */
    VTC_SYSTEM           /* Memory or random numbers ran out. */
} vtc_error_kind;

typedef struct {
    vtc_error_kind kind;
    int rpc_code;    /* The JSON-RPC code of VTC_RPC or of a denial. */
    char code[64];   /* The receipt code, such as "no_funds", or empty. */
    char reason[64]; /* A contract's error, or why a node denied access. */
    char message[512];
} vtc_error;

/* ---- JSON values, which never change ------------------------------------- */

vtc_value *vtc_value_new(vtc_error *error, const char *format, ...)
    VTC_FORMAT(2);
/* Keeps a value, or a part of one, alive until the copy is freed. */
vtc_value *vtc_value_copy(const vtc_value *value);
void vtc_value_free(vtc_value *value);
/* Returns the JSON text, which the caller passes to free(). */
char *vtc_value_json(const vtc_value *value, vtc_error *error);

/* A path looks like "balances[0].amount", and "" is the value itself. These
 * accept a NULL value, and return NULL, 0 or `fallback` for what is not there.
 * vtc_value_int also reads booleans and strings of digits. */
const vtc_value *vtc_value_at(const vtc_value *value, const char *path);
const char *vtc_value_text(const vtc_value *value, const char *path);
int64_t vtc_value_int(const vtc_value *value, const char *path,
                      int64_t fallback);
size_t vtc_value_count(const vtc_value *value);
/* Returns an element of an array or a member of an object. `name` may be NULL.
 */
const vtc_value *vtc_value_item(const vtc_value *value, size_t index,
                                const char **name);

/* ---- amounts, addresses and records -------------------------------------- */

/* These convert between whole and smallest units, and never round. */
vtc_text vtc_amount_to_units(const char *amount, unsigned decimals,
                             vtc_error *error);
vtc_text vtc_amount_from_units(const char *units, unsigned decimals,
                               vtc_error *error);
/* Checks an address in any form, and returns its 21 bytes. */
vtc_text vtc_address_bytes(const char *address, vtc_error *error);
/* Returns 1 if both name one account, as vt1..., vs1... or 0x... */
int vtc_same_address(const char *first, const char *second, vtc_error *error);

/* Lists the records of the schemas as {name, kind, fields: [{name, type, of}]}.
 * Only a transaction has `kind`, and only a nested record or list has `of`. */
vtc_value *vtc_schema(vtc_error *error);
/* A record is an object of its fields. Amounts are strings of smallest units.
 * A text that is not UTF-8 or contains U+0000 is {"hex": ...}. The encoder
 * takes an absent text or list as empty, and returns a hexadecimal string. */
vtc_value *vtc_record_decode(const char *record, const char *bytes,
                             vtc_error *error);
vtc_value *vtc_record_encode(const char *record, vtc_error *error,
                             const char *format, ...) VTC_FORMAT(3);

/* ---- keys ---------------------------------------------------------------- */

/* A scheme is "schnorr" or "ed25519". A NULL password means an unencrypted
 * file. Loading refuses a file that others may read, and saving never
 * overwrites one. Loading also opens a file of the scheme "p256", and the key
 * signs for the account that a file PATH.acts-for records for it. */
vtc_key *vtc_key_generate(const char *scheme, vtc_error *error);
vtc_key *vtc_key_load(const char *path, const char *password, vtc_error *error);
void vtc_key_save(const vtc_key *key, const char *path, const char *password,
                  vtc_error *error);
/* A key whose secret is elsewhere, such as in an HSM. `sign` runs on the thread
 * that sends, and returns 0 on success. `context` must outlive the key. The
 * scheme may also be "p256": the public key is then a compressed point, and
 * `sign` writes r and s of ECDSA as PKCS#11's CKM_ECDSA does. It is called once
 * here, to check that the public key is its own. */
typedef int vtc_sign_fn(void *context, const uint8_t digest[32],
                        uint8_t signature[64]);
vtc_key *vtc_key_external(const char *scheme, const char *public_key,
                          vtc_sign_fn *sign, void *context, vtc_error *error);
/* Makes the key sign for an account whose first key it has replaced, or of
 * which it is a limited key. vtc_key_address then returns that account. Call it
 * before threads share the key. */
void vtc_key_set_account(vtc_key *key, const char *account, vtc_error *error);
/* Wipes the secret. */
void vtc_key_free(vtc_key *key);
vtc_text vtc_key_address(const vtc_key *key);
/* The address that follows from the public key. */
vtc_text vtc_key_own_address(const vtc_key *key);
/* It is empty for the key of a multisig account. */
vtc_text vtc_key_public(const vtc_key *key);
/* The account that the loaded key would sign for. It needs no password. */
vtc_text vtc_key_file_address(const char *path, vtc_error *error);

/* Decodes a signed transaction to {id, sender, version, chain_id, nonce,
 * valid_until, gas_limit, fee, kind, payload}, without verifying its signature.
 * `fee` is in smallest units. A payload that this release cannot decode stays
 * hexadecimal, and its kind a number. A transaction with a request id also has
 * {request_id, is_keyed, expires_ms}, and the placeholder nonce 2^53 - 1.
 * `signer` is the address of the key, if that is not the sender's. */
vtc_value *vtc_decode_transaction(const char *raw, vtc_error *error);
/* Signs such an object without a node, and returns {id, raw}. `version` is
 * optional. Without `nonce` and `valid_until` it gets a request id: your key as
 * `request_key`, 32 bytes as `request_id`, or else a random one. `expires_ms`
 * is by default in 5 minutes by this machine's clock. */
vtc_value *vtc_sign_transaction(const vtc_key *key, vtc_error *error,
                                const char *format, ...) VTC_FORMAT(3);

/* ---- clients ------------------------------------------------------------- */

/* In every struct of options, zero is the default, and so is a NULL struct. */
typedef struct {
    const char *token;    /* One for all nodes, or a list with one for each. */
    const char *chain_id; /* The client signs only for this chain. */
    const char *ca_file;  /* Replaces the system's CAs. */
    const char *certificate_file, *key_file, *key_password_file;
    uint32_t timeout_ms;         /* How long a step is retried: 30 seconds. */
    uint32_t request_timeout_ms; /* How long one node may take: 10 seconds. */
    /* If not 0, a read also accepts nodes that are behind or cut off, instead
     * of waiting for a healthy one. */
    uintptr_t allow_stale;
    /* A subscription calls it repeatedly, on the thread of its run, while it
     * finds no healthy node. Unless it returns 0, the run ends with that error,
     * which is borrowed. The default writes a line to standard error. */
    int (*on_outage)(void *context, const vtc_error *error);
    void *outage_context;
    void *reserved[5];
} vtc_client_options;

/* `nodes` lists up to 32 addresses, separated by commas, of the forms
 * [http[s]://]HOST:PORT[/PREFIX] and unix:/PATH. This connects to none of them
 * yet. */
vtc_client *vtc_client_new(const char *nodes, const char *chain,
                           const vtc_client_options *options, vtc_error *error);
void vtc_client_free(vtc_client *client);
/* Calls any method of the API, with retries and failover, and returns its
 * result. `format` gives the parameters, to which this adds `chain`. */
vtc_value *vtc_rpc(vtc_client *client, const char *method, vtc_error *error,
                   const char *format, ...) VTC_FORMAT(4);
vtc_text vtc_balance(vtc_client *client, const char *address, const char *asset,
                     vtc_error *error);

typedef struct {
    const char *asset;
    uint64_t from_ms, to_ms; /* The period excludes `to_ms`; Unix time. */
    uint32_t page_size;      /* Entries in each request: 1000, and no more. */
    void *reserved[8];
} vtc_statement_options;

/* `entry` is borrowed. Unless it returns 0, the statement ends with VTC_INPUT.
 */
typedef int vtc_entry_fn(void *context, const vtc_value *entry);
/* Passes every credit and debit of an account to `visit`, which may be NULL,
 * oldest first. Returns {opening, closing, complete_from}. One of the client's
 * nodes must be a coordinator. */
vtc_value *vtc_statement(vtc_client *client, const char *address,
                         const vtc_statement_options *options,
                         vtc_entry_fn *visit, void *context, vtc_error *error);

/* ---- transactions -------------------------------------------------------- */

/* A transaction holds one action, or up to 64 that all take effect or none.
 * Once an action could not be added, the transaction cannot be sent. */
vtc_tx *vtc_tx_new(vtc_client *client, vtc_error *error);
/* Continues with a signed transaction, which a node may have already. */
vtc_tx *vtc_tx_restore(vtc_client *client, const char *raw, vtc_error *error);
void vtc_tx_free(vtc_tx *tx);

/* Adds an action of any kind, such as "notarize"; `format` gives its record. */
void vtc_tx_add(vtc_tx *tx, const char *kind, vtc_error *error,
                const char *format, ...) VTC_FORMAT(4);
/* `memo` may be NULL. */
void vtc_tx_transfer(vtc_tx *tx, const char *to, const char *amount,
                     const char *asset, const char *memo, vtc_error *error);

typedef struct {
    const char *fee;     /* The default is the minimum that a node states. */
    const char *fee_max; /* A higher fee is VTC_INPUT, and is not signed. */
    const char *sponsor; /* The account that has offered to pay the fee. */
    uint64_t gas_limit;  /* The default comes from a simulation. */
    uint64_t valid_for;  /* Implies `ordered`; blocks to wait: 1,000. */
    uint32_t timeout_ms; /* Overrides that of the client. */
    int wait_for_proof;  /* Also waits for the block that proves the receipt. */
    /* Runs before any node sees the transaction: store vtc_tx_raw here to
     * survive a crash. Unless it returns 0, the signature is dropped and
     * nothing is sent. It must not send with the same key. */
    int (*on_signed)(void *context, const vtc_tx *tx);
    void *context;
    /* Your name for the order, 1 to 256 bytes. The chain runs at most one
     * transaction for each sender and name while it remembers the name, which
     * is a day by default. A repeat has the first outcome. Without it, the
     * transaction has a random id. */
    const char *request_id;
    /* How long a request may wait for a block: 5 minutes. Without
     * `request_id`, it may be at most 10 minutes. */
    uintptr_t request_expiry_ms;
    /* If not 0, it has the account's next nonce, and fails if another writer
     * has that first. */
    uintptr_t ordered;
    void *reserved[5];
} vtc_send_options;

/* Signs the transaction, submits it and waits until it is final. Another call
 * submits the same bytes and needs no key. They run at most once; until they
 * expire, that may be after a rejection. Within its timeout, the first call
 * signs again, and calls `on_signed` again, if an attempt with `request_id` has
 * expired. */
void vtc_tx_send(vtc_tx *tx, const vtc_key *key,
                 const vtc_send_options *options, vtc_error *error);
/* Makes and sends one transfer of the token. It returns the transaction also if
 * sending fails, so that an unknown outcome can be settled. */
vtc_tx *vtc_pay(vtc_client *client, const vtc_key *key, const char *to,
                const char *amount, const vtc_send_options *options,
                vtc_error *error);
/* These return NULL until it is signed. */
const char *vtc_tx_id(const vtc_tx *tx);
const char *vtc_tx_raw(const vtc_tx *tx);
/* Returns {id, height, index, receipt, run, repeated} once it is final, even if
 * it has failed, and NULL before. A call's result is at "run.result". If
 * `repeated` is true, all this describes the earlier transaction with that
 * request id, and `run` is absent if the node has pruned its block. */
const vtc_value *vtc_tx_outcome(const vtc_tx *tx);

/* Submits signed transactions that no node has seen yet, in binary batches, and
 * does not wait for finality. It fills `count` results, with VTC_OK for each
 * that a node has received. Nothing more is sent after a result other than
 * VTC_OK or VTC_REJECTED. If it sets `error`, this call has sent and filled
 * nothing. */
void vtc_submit_many(vtc_client *client, const char *const *raws, size_t count,
                     vtc_error *results, vtc_error *error);

/* ---- multisig accounts --------------------------------------------------- */

/* An account, a proposal and a signature are the JSON of the files that the
 * command line and the wallet use. A file has at most 256 KiB, and saving never
 * overwrites one. Accounts whose keys sign as one (MuSig2) are refused.
 * Loading an account honours a file PATH.acts-for, as vtc_key_load does. */
vtc_value *vtc_multisig_load(const char *path, vtc_error *error);
void vtc_multisig_save(const vtc_value *file, const char *path,
                       vtc_error *error);
/* Any `threshold` of these 2 to 16 keys can sign for the account. */
vtc_value *vtc_multisig_account(const char *scheme, unsigned threshold,
                                const char *const *public_keys, size_t count,
                                vtc_error *error);
/* Returns these members as the keys of the account `address`, which has rotated
 * to them. Its proposals and its key are for that account; saving omits it. */
vtc_value *vtc_multisig_for_account(const vtc_value *account,
                                    const char *address, vtc_error *error);
vtc_text vtc_multisig_address(const vtc_value *account, vtc_error *error);
/* Returns a key that signs for the account with enough of its members, which
 * must outlive it. */
vtc_key *vtc_multisig_key(const vtc_value *account,
                          const vtc_key *const *members, size_t count,
                          vtc_error *error);

/* Returns the proposal of what vtc_tx_send would sign. Signatures take time to
 * collect, so by default it expires after about a day. With your own request_id
 * the default is 5 minutes, because a retry must expire before the ledger
 * forgets the first attempt. */
vtc_value *vtc_tx_propose(vtc_tx *tx, const vtc_value *account,
                          const vtc_send_options *options, vtc_error *error);
/* The same without a node; `format` is that of vtc_sign_transaction. */
vtc_value *vtc_multisig_propose(const vtc_value *account, vtc_error *error,
                                const char *format, ...) VTC_FORMAT(3);
/* As vtc_decode_transaction. Show the result to a member before it signs. */
vtc_value *vtc_multisig_decode(const vtc_value *proposal, vtc_error *error);
vtc_value *vtc_multisig_sign(const vtc_value *proposal, const vtc_key *member,
                             vtc_error *error);
/* Verifies each signature, and returns {id, raw} for vtc_tx_restore. */
vtc_value *vtc_multisig_combine(const vtc_value *proposal,
                                const vtc_value *const *signatures,
                                size_t count, vtc_error *error);

/* ---- contracts ----------------------------------------------------------- */

/* Fetches the interface from the chain. Below, `format` is the array of a
 * method's arguments, and a NULL `amount` sends nothing with the call. */
vtc_contract *vtc_contract_at(vtc_client *client, const char *address,
                              vtc_error *error);
void vtc_contract_free(vtc_contract *contract);
const vtc_value *vtc_contract_interface(const vtc_contract *contract);
/* Runs a view on a node and returns its result. `caller` may be NULL. */
vtc_value *vtc_contract_view(const vtc_contract *contract, const char *method,
                             const char *caller, vtc_error *error,
                             const char *format, ...) VTC_FORMAT(5);
void vtc_tx_call(vtc_tx *tx, const vtc_contract *contract, const char *method,
                 const char *amount, const char *asset, vtc_error *error,
                 const char *format, ...) VTC_FORMAT(7);
/* Returns the array of this contract's events, each with `name` and `fields`,
 * from the outcome of a transaction, or the data of a "transaction" or "timer"
 * event. */
vtc_value *vtc_contract_events(const vtc_contract *contract,
                               const vtc_value *outcome, vtc_error *error);

/* Stores a package or a runtime on the chain, or resumes doing so, and returns
 * its SHA-256. It takes one transaction for each 48 KiB. */
vtc_text vtc_upload(vtc_client *client, const vtc_key *key, const void *file,
                    size_t size, vtc_error *error);
/* Deploys an uploaded package and runs its `init`. The outcome has the new
 * address at "run.contract". */
void vtc_tx_deploy(vtc_tx *tx, const void *package, size_t size,
                   const char *amount, const char *asset, vtc_error *error,
                   const char *format, ...) VTC_FORMAT(7);
/* Waits for the migration that an upgrade has begun, and returns how many rows
 * it has skipped. The timeout begins again whenever it advances. */
uint64_t vtc_wait_for_migration(vtc_client *client, const char *contract,
                                vtc_error *error);

/* ---- events -------------------------------------------------------------- */

typedef struct {
    uint64_t start;    /* The first height; by default the next block. */
    const char *after; /* The id of the last event that was processed. */
    int with_proofs;
    void *reserved[8];
} vtc_subscribe_options;

/* `types` is a list such as "final,transaction". */
vtc_subscription *vtc_subscribe(vtc_client *client, const char *types,
                                const vtc_subscribe_options *options,
                                vtc_error *error);
void vtc_subscription_free(vtc_subscription *subscription);
/* Its arguments are borrowed. It returns 0 to continue. */
typedef int vtc_event_fn(void *context, const char *type, const char *id,
                         const vtc_value *data);
/* Passes each event to `handle`, once and in order, across reconnections and
 * failovers. Another call continues after the last event that was passed. */
void vtc_subscription_run(vtc_subscription *subscription, vtc_event_fn *handle,
                          void *context, vtc_error *error);
/* Ends the current run within a few seconds, and later ones at once. Any thread
 * or a signal handler may call it. */
void vtc_subscription_stop(vtc_subscription *subscription);

/* ---- proofs -------------------------------------------------------------- */

/* Checks that a result of tx.proof shows a transaction that has succeeded. You
 * trust the block after its own, which proves its receipt. Returns
 * {transaction, height, index, time_ms, receipt: {code, fee, burned}}, with
 * amounts in smallest units. One that has failed is VTC_EXECUTION. */
vtc_value *vtc_verify_transaction(const vtc_value *proof,
                                  const char *trusted_block_id,
                                  vtc_error *error);
/* Checks only that it is in a block, where it may have failed. The result lacks
 * `receipt` if the proof does; the trusted block is then the transaction's. */
vtc_value *vtc_verify_inclusion(const vtc_value *proof,
                                const char *trusted_block_id, vtc_error *error);
/* Checks the proof of a state entry, such as "account", whose key `format`
 * gives as an object. Returns its record, or NULL without an error if it is
 * proven to be absent. */
vtc_value *vtc_verify_entry(const char *entry, const char *proof,
                            const char *trusted_state_root, vtc_error *error,
                            const char *format, ...) VTC_FORMAT(5);

#ifdef __GNUC__
#pragma GCC visibility pop

/* `VTC_AUTO(vtc_key) key = ...` is a pointer that is freed with its scope. */
/* NOLINTBEGIN(bugprone-macro-parentheses): the argument is a type. */
#define VTC_AUTO(type) __attribute__((cleanup(type##_cleanup), unused)) type *
#define VTC_CLEANUP(type)                                                      \
    static inline void type##_cleanup(type **object)                           \
    {                                                                          \
        type##_free(*object);                                                  \
    }
VTC_CLEANUP(vtc_value)
VTC_CLEANUP(vtc_key)
VTC_CLEANUP(vtc_client)
VTC_CLEANUP(vtc_tx)
VTC_CLEANUP(vtc_contract)
VTC_CLEANUP(vtc_subscription)
/* NOLINTEND(bugprone-macro-parentheses) */
#undef VTC_CLEANUP
#endif
#ifdef __cplusplus
}
#endif
#endif
