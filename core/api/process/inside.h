/* SPDX-License-Identifier: Apache-2.0
 *
 * inside.h - what the files behind tx.process share. Thread: loop, unless said
 * otherwise.
 */
#ifndef VT_API_PROCESS_INSIDE_H
#define VT_API_PROCESS_INSIDE_H

#include "api/process/process.h"
#include "api/rpc.h"

#define VT_PROCESS_CHAINS_MAX 4u
#define VT_PROCESS_SEARCHES_MAX 32u
#define VT_PROCESS_STEPS_MAX 64u
#define VT_PROCESS_VALUES_MAX 8u
#define VT_PROCESS_VALUE_SIZE 160u
#define VT_PROCESS_TEXT_SIZE 512u

/* ---- search.c: on the chain's thread ------------------------------------- */

/* A search and its result, which outlast a call of the describer. */
struct vt_process_query {
    char chain[VT_CHAIN_NAME_MAX + 1];
    struct vt_process_search search;
    alignas(max_align_t) uint8_t key[VT_PROCESS_KEY_MAX];
    bool is_answered;
    size_t count;
    struct vt_process_tx items[VT_PROCESS_FOUND_MAX];
};

/* Copies a transaction, and its postings unless `chain` is NULL. Returns VT_OK
 * or VT_E_NOMEM. Free `out` with vt_process_tx_fini in both cases. */
vt_status vt_process_tx_copy(const struct vt_chain *chain,
                             const struct vt_process_tx *t, uint32_t index,
                             struct vt_process_tx *out);
void vt_process_tx_fini(struct vt_process_tx *t); /* Thread: any. */
/* Takes the transaction itself, or each action of a compound one in turn. Begin
 * with `rest` zeroed. Returns false after the last. Thread: any. */
bool vt_process_next_action(const struct vt_process_tx *t, struct vt_view *rest,
                            struct vt_process_tx *out);
/* Returns VT_OK also if the node lacks the blocks or the history. */
vt_status vt_process_answer(struct vt_chain *chain,
                            struct vt_process_query *query);

/* ---- story.c ------------------------------------------------------------- */

struct vt_process_sentence {
    char en[VT_PROCESS_TEXT_SIZE], zh[VT_PROCESS_TEXT_SIZE];
};

struct vt_process_line {
    const char *name;
    struct vt_process_sentence text;
    const struct vt_process_chain *chain;
    struct vt_hash tx;
    uint64_t height, time_ms;
    bool has_account;
    struct vt_address account;
    char outside[VT_PROCESS_VALUE_SIZE];
};

/* What a describer has said. */
struct vt_process_story {
    const char *type;
    enum vt_process_state state;
    struct vt_process_sentence title, text;
    struct {
        const char *name;
        char text[VT_PROCESS_VALUE_SIZE];
    } values[VT_PROCESS_VALUES_MAX];
    bool is_hers; /* The caller has signed in as one of its parties. */
    size_t step_count;
    struct vt_process_line steps[VT_PROCESS_STEPS_MAX];
};

/* Adds the members of `process` to the open object. */
void vt_process_show(const struct vt_process *p, struct vt_json_maker *m);

/* ---- rpc_process.c ------------------------------------------------------- */

struct vt_process_view {
    struct vt_process_chain chain;
    struct vt_snap snap;
    struct vt_ledger_store store;
    bool is_own_only;
};

struct vt_process {
    struct vt_call *call;
    char chain[VT_CHAIN_NAME_MAX + 1];
    bool is_brief;
    struct vt_process_tx asked;
    size_t query_count;
    struct vt_process_query *queries[VT_PROCESS_SEARCHES_MAX];
    vt_status failed;
    /* These last for one round of the describers. */
    size_t view_count;
    struct vt_process_view views[VT_PROCESS_CHAINS_MAX];
    struct vt_process_story story;
};

#endif
