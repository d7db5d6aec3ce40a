/* SPDX-License-Identifier: Apache-2.0
 *
 * hold.h - what modules keep for an account, such as an order or a stake.
 * docs/holds.md lists the kinds and their exits.
 *
 * Holds have no entries of their own. A module derives them from the entries
 * that it keeps anyway, so they exist under every rule version. Arguments are
 * borrowed. Thread: any.
 */
#ifndef VT_LEDGER_HOLD_H
#define VT_LEDGER_HOLD_H

#include "ledger/index.h"

#define VT_ENTRY_HOLDS_MAX 9u   /* a stake with all its unbonding parts */
#define VT_HOLD_READS_MAX 1000u /* the entries that one page reads */

enum vt_hold_id {
    VT_HOLD_NO_ID,
    VT_HOLD_BY_NUMBER,
    VT_HOLD_BY_HASH,
    VT_HOLD_BY_ADDRESS
};

struct vt_hold_kind {
    const char *name; /* in JSON, such as "order" */
    enum vt_hold_id id;
    /* The arguments of vtchain that release it, or NULL. They may contain {id},
     * {amount}, {asset}, {owner} and {peer}. */
    const char *command;
    const char *exit; /* a sentence that says how it ends */
};

struct vt_hold {
    const struct vt_hold_kind *kind;
    struct vt_address beneficiary; /* zero if there is none or it is unknown */
    struct vt_hash asset;
    struct vt_amount amount; /* above zero */
    uint64_t number;         /* its id, as kind->id says */
    struct vt_hash hash;
    struct vt_address address;
    uint64_t until_ms, until_height; /* when its term ends, or 0 */
    const char *peer;                /* the name of the other chain, or NULL */
};

struct vt_holds {
    size_t count;
    struct vt_hold items[VT_ENTRY_HOLDS_MAX];
};

/* Appends a hold, unless its amount is zero. */
void vt_holds_add(struct vt_holds *holds, struct vt_hold hold);

/* ---- the holds of one entry ---------------------------------------------- */

/* An entry of any chain's state, for example as a proof shows it. */
struct vt_stored_entry {
    enum vt_ledger_kind ledger;
    struct vt_view value;
    /* A stake or a balance names its owner only in its key. Its beneficiary is
     * `claimant` if `key` is that account's, and otherwise zero. Either both
     * are NULL or neither is. */
    const struct vt_hash *key;
    const struct vt_address *claimant;
};

/* Adds the holds of an entry, or nothing if it is another module's. */
typedef void vt_holds_hook(const struct vt_stored_entry *entry,
                           struct vt_holds *out);

/* Replaces *out with the holds of an entry. It needs no state.
 *
 * Entries of the asset ledger contain their funds, and together all of them
 * make up each asset's supply. For that reason the result includes the kinds
 * "balance" and "reward_pool", which no account's list shows. Entries of other
 * ledgers describe funds that are in a module's account or not issued yet. */
void vt_entry_holds(const struct vt_stored_entry *entry, struct vt_holds *out);

/* For a hook, if the entry has a claimant: returns that address if entry->key
 * equals `claimants_key`, and otherwise zero. */
struct vt_address vt_entry_owner(const struct vt_stored_entry *entry,
                                 const struct vt_hash *claimants_key);

/* ---- the holds of one account -------------------------------------------- */

/* Another chain. Only its state shows whether a move to it is still under way.
 */
struct vt_hold_peer {
    struct vt_hash id;
    const char *name;
    const struct vt_state *state;
};

/* The place after which a page begins. Zero is the start of the list. */
struct vt_hold_cursor {
    size_t len;
    uint8_t bytes[1 + VT_ENTRY_KEY_MAX]; /* a source, and a position in it */
};

struct vt_hold_search {
    struct vt_ledger_store *store;
    struct vt_hash chain_id;
    struct vt_address owner;
    const struct vt_hold_peer *peers; /* in any order */
    size_t peer_count;
    void (*handle)(void *ctx, const struct vt_hold *hold);
    void *ctx;
    size_t reads_left; /* 1 to VT_HOLD_READS_MAX */
    struct vt_hold_cursor cursor;
    /* The rest is private. */
    int is_shared;
    uint8_t source;
};

/* Passes one page of the owner's holds to `handle`, and advances the cursor.
 * Returns 1 if more may follow, even after a page without any. A failed read
 * stays in the store. */
int vt_holds_list(struct vt_hold_search *search);

/* Names the module's sources of holds with the functions below. It runs twice
 * for each page, and must always name the same sources in the same order. */
typedef void vt_list_holds_hook(struct vt_hold_search *search);

/* Begins the next source. A shared one has the entries of all accounts, and is
 * read after those that have only the owner's. Returns 0 if this page leaves it
 * out. Otherwise *after is empty, or the last position of the previous page. It
 * comes from a client, and is valid until vt_hold_source_add. */
int vt_hold_source_begin(struct vt_hold_search *search, int is_shared,
                         struct vt_view *after);
/* Counts one entry as read, and lists those of its holds that are the owner's.
 * `position` has 1 to VT_ENTRY_KEY_MAX bytes. Returns 0 if the page is full. */
int vt_hold_source_add(struct vt_hold_search *search, struct vt_view position,
                       const struct vt_holds *holds);
/* A whole source: the entries of a scan, which is shared if it has no prefix.
 * `holds_of` gets each decoded record. */
void vt_hold_source_scan(struct vt_hold_search *search, struct vt_scan *scan,
                         void (*holds_of)(const void *record,
                                          struct vt_holds *out));

#endif
