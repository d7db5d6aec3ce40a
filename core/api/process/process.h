/* SPDX-License-Identifier: Apache-2.0
 *
 * process.h - work in several steps, such as a transfer between chains, as
 * tx.process shows it.
 *
 * A module whose schema has `node: [process]` defines vt_NAME_process. That
 * function reads states at once, but transactions only through vt_process_find.
 * The node makes those searches on the chains' threads and then calls it again,
 * so it must change nothing but `p`. All pointers are borrowed until it
 * returns. A failed read fails the call. Thread: loop.
 */
#ifndef VT_API_PROCESS_PROCESS_H
#define VT_API_PROCESS_PROCESS_H

#include "api/chains.h"

struct vt_process;

enum vt_process_state {
    VT_PROCESS_UNDER_WAY,
    VT_PROCESS_DONE,
    VT_PROCESS_REFUNDED,
    VT_PROCESS_FAILED,
    VT_PROCESS_CANCELLED,
    VT_PROCESS_EXPIRED,
    /* It is not known to have ended. The API shows it as under way. */
    VT_PROCESS_UNCERTAIN
};

/* A chain of this node, as it is now. */
struct vt_process_chain {
    const char *name;
    struct vt_hash id;
    const struct vt_chain_status *status;
    struct vt_ledger_store *store;
    uint64_t time_ms;
};

/* A final transaction, or one action of a compound transaction. */
struct vt_process_tx {
    struct vt_tx tx;
    uint64_t height, time_ms;
    bool has_succeeded;
    struct vt_view postings; /* empty if the node has no journal of it */
};

/* Returns false if `t` is no part of the module's work.
 */
typedef bool vt_process_describer(struct vt_process *p,
                                  const struct vt_process_chain *chain,
                                  const struct vt_process_tx *t);
/* Generated. A module comes before those that it uses, and NULL ends it. */
extern vt_process_describer *const vt_process_describers[];

/* ---- who may see it ------------------------------------------------------ */

/* Names an account whose work it is. A caller with only the right `own` sees
 * the work, and other chains, once her account has been named. */
void vt_process_party(struct vt_process *p, const struct vt_address *account);
/* Returns NULL if the node does not run the chain or hides it from the caller.
 */
const struct vt_process_chain *vt_process_chain(struct vt_process *p,
                                                const struct vt_hash *id);

/* ---- its transactions ---------------------------------------------------- */

#define VT_PROCESS_KEY_MAX 640u
#define VT_PROCESS_FOUND_MAX 48u

/* A search among the successful transactions that concern an account. */
struct vt_process_search {
    struct vt_address account;
    /* The block at which it starts. If it looks neither back nor ahead, it
     * reads only that block, and so needs no history and no account. */
    uint64_t height;
    bool looks_back, looks_ahead;
    uint64_t from_ms, to_ms; /* of the blocks; 0 is no bound */
    uint32_t enough;         /* It ends with so many; 0 is the maximum. */
    bool decides_state; /* Other searches are skipped for a brief answer. */
    /* It runs on the chain's thread with a copy of the key, which must hold no
     * pointers. A match is asked again with its postings. */
    bool (*matches)(const struct vt_process_tx *t, const void *key);
    const void *key;
    size_t key_size;
};

/* Oldest first. */
struct vt_process_found {
    const struct vt_process_tx *items;
    size_t count;
};

/* A search finds less if the node lacks the history, or if the account has very
 * many other transactions in between. */
struct vt_process_found vt_process_find(struct vt_process *p,
                                        const struct vt_process_chain *chain,
                                        struct vt_process_search search);
/* The same for one transaction. Returns NULL if none is found. */
const struct vt_process_tx *vt_process_find_one(
    struct vt_process *p, const struct vt_process_chain *chain,
    struct vt_process_search search);

/* ---- what it says -------------------------------------------------------- */

/* A static text, in which {NAME} stands for a value that was set before. */
struct vt_process_text {
    const char *en, *zh;
};
#define VT_SAY(en, zh) ((struct vt_process_text){en, zh})

/* These copy the value. The name is static. */
void vt_process_set(struct vt_process *p, const char *name, const char *value);
void vt_process_set_number(struct vt_process *p, const char *name,
                           uint64_t value);
void vt_process_set_amount(struct vt_process *p, const char *name,
                           struct vt_amount units, uint32_t decimals,
                           const char *symbol);

/* `type` is one that the schema of tx.process lists. */
void vt_process_title(struct vt_process *p, const char *type,
                      struct vt_process_text title);
void vt_process_conclude(struct vt_process *p, enum vt_process_state state,
                         struct vt_process_text text);

/* Something that has happened. Zero and NULL stand for what is not known. */
struct vt_process_step {
    const char *name; /* static, for programs */
    struct vt_process_text text;
    const struct vt_process_chain *chain;
    const struct vt_process_tx *tx; /* It replaces the next two. */
    uint64_t height, time_ms;
    const struct vt_address *account; /* that acts or is paid */
    const char *outside;              /* the id of an outside transaction */
};
void vt_process_step(struct vt_process *p, struct vt_process_step step);
/* Orders the steps so far by time. Each of them must have one. */
void vt_process_sort(struct vt_process *p);

#endif
