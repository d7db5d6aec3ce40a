/* SPDX-License-Identifier: Apache-2.0
 *
 * settlement.h - anchors on other ledgers: a table of the interface
 * "vt.settlement/1" in adapter.h.
 *
 *   create -> (cost -> submit | poll)* -> destroy
 *                        |       |
 *                        v       v
 *                   the other ledger     check_proof, on any node
 *
 * Idempotent by construction: every request carries a 32-byte key, submitting
 * twice has one effect, poll() is resumable: R45. submit, poll and cost run on
 * operators only. An adapter has no network of its own: it asks by x.net/1, so
 * that an operator decides whom it talks to, and can wall it off.
 *
 * The conformance tests also require:
 *  - Nothing is reported as settled unless the other ledger has answered. A
 *    poll from the last position repeats no note.
 *  - check_proof gives VT_BAD for random bytes, and for a proof of another
 *    block.
 */
#ifndef VT_SETTLEMENT_H
#define VT_SETTLEMENT_H

#include <vt/host.h>

VT_BEGIN_DECLS

/* ---- x.net/1: DRAFT, granted to settlement ------------------------------ */
#define VT_SVC_NET "x.net/1"

/* An HTTP request: POST with a body, else GET. */
struct vt_net_request {
    uint32_t size;
    uint32_t answer_max; /* bytes of the answer's body, 1 MiB at most */
    const char *url;     /* http:// or https://, to a host that is allowed */
    const char *type;    /* Content-Type of body; "" without one */
    struct vt_view body;
};

/*
 * ask  sends it and waits for the answer. *http_status is its code, whatever
 *      it is; its body is written to answer. Redirections are not followed.
 *      Returns VT_OK; VT_E_DENIED for a host that the operator did not name;
 *      VT_E_INVALID for what is no URL; VT_E_IO when there is no answer;
 *      VT_E_LIMIT when it is too long; VT_E_NOMEM; what answer returned.
 *      Thread: pool.
 */
struct vt_svc_net {
    uint32_t size;
    uint32_t reserved;
    vt_status (*ask)(const struct vt_host *host,
                     const struct vt_net_request *request,
                     uint32_t *http_status, struct vt_sink *answer,
                     struct vt_err *err) VT_POOL;
};

/* ---- the adapter --------------------------------------------------------- */

enum vt_st_kind {
    /* Keep a block's id where nobody of its chain can change it. idem is the
     * id, which stands for all state and blocks up to it. */
    VT_ST_ANCHOR = 1
};

struct vt_st;

struct vt_st_request {
    uint32_t size;
    uint32_t kind; /* enum vt_st_kind; others may come */
    uint8_t idem[32];
    uint64_t epoch, first_height, last_height;
    uint8_t state_root[32];
    uint8_t amount_be[32]; /* smallest unit of the asset */
    int64_t deadline_ms;   /* Unix time; 0: none */
    struct vt_view proof, asset;
};

/* What the other ledger says of a request. */
struct vt_st_note {
    uint32_t size;
    uint32_t kind; /* the request's */
    uint8_t idem[32];
    uint32_t depth, is_final;
    vt_status status; /* VT_OK; VT_E_DENIED: it will never be taken */
    uint32_t reserved;
    struct vt_view ref;   /* where to find it there, for people: UTF-8 */
    struct vt_view proof; /* what check_proof wants to see */
};

/*
 * create   Returns VT_OK and *out. Thread: init.
 * destroy  Returns nothing. Thread: init.
 * submit   same idem twice is one effect. Returns VT_OK; VT_E_IO, VT_E_LIMIT:
 *          try again after retry_after_ns; VT_E_DENIED; VT_E_UNSUPPORTED for a
 *          kind it does not know. Thread: pool, one call at a time.
 * poll     notes after position `since`; *next is the position to resume
 *          from. Positions are of this instance; a new one begins with 0. put
 *          is called in order; a failure of put ends the poll. Returns VT_OK,
 *          VT_E_IO, what put returned. Thread: pool, one call at a time.
 * check_proof  does the note's proof show that the other ledger has its
 *          idem? cfg holds the adapter's options. *verdict is VT_GOOD or
 *          VT_BAD. Pure, with no services but log and crypto. Returns VT_OK.
 *          Thread: any.
 * cost     what the other ledger will charge, big-endian smallest units.
 *          Returns VT_OK, VT_E_IO. Thread: pool, one call at a time.
 */
struct vt_settlement {
    uint32_t size;
    uint32_t flags;
    uint32_t decimals, finality_depth;
    uint64_t retry_after_ns;
    vt_status (*create)(const struct vt_host *host, const struct vt_cfg *cfg,
                        struct vt_st **out, struct vt_err *err) VT_INIT;
    void (*destroy)(struct vt_st *st) VT_INIT;
    vt_status (*submit)(struct vt_st *st, const struct vt_st_request *request,
                        struct vt_err *err) VT_POOL;
    vt_status (*poll)(struct vt_st *st, uint64_t since, uint64_t *next,
                      vt_status (*put)(void *ctx,
                                       const struct vt_st_note *note),
                      void *ctx) VT_POOL;
    vt_status (*check_proof)(const struct vt_host *host,
                             const struct vt_cfg *cfg,
                             const struct vt_st_note *note, uint32_t *verdict,
                             struct vt_err *err) VT_ANY;
    vt_status (*cost)(struct vt_st *st, const struct vt_st_request *request,
                      uint8_t fee_be[32], struct vt_err *err) VT_POOL;
};

VT_END_DECLS
#endif
