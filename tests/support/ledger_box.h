/* SPDX-License-Identifier: Apache-2.0
 *
 * ledger_box.h - a ledger of its own for a test: some people, blocks opened and
 * closed by hand, transactions without signatures.
 */
#ifndef VT_TESTS_SUPPORT_LEDGER_BOX_H
#define VT_TESTS_SUPPORT_LEDGER_BOX_H

#include "ledger/ledger.h"

#define VT_BOX_PEOPLE 6u

struct vt_ledger_box {
    struct vt_chain_config *config;
    struct vt_rules *rules;
    struct vt_state *state; /* after the last closed block */
    struct vt_address people[VT_BOX_PEOPLE];
    uint64_t nonces[VT_BOX_PEOPLE];
    uint64_t height;
    uint64_t gap_ms; /* lengthens the next block, and moves its height as far */
    struct vt_view recovery; /* of the next block only */
    struct vt_exec *exec;    /* of the open block */
    uint64_t gas_limit;      /* of what is said */
    uint64_t fee;
    uint64_t valid_until;
    struct vt_electorate now; /* of the next blocks, but for its scheme */
    uint8_t scheme;         /* of the validators' keys */
    struct vt_receipt last; /* of the last closed block */
};

/* section (may be NULL) gets the rows `p0 = address` of the first count people.
 */
void vt_box_begin(struct vt_ledger_box *box, const char *section,
                  uint32_t count);
void vt_box_end(struct vt_ledger_box *box);
void vt_box_open(struct vt_ledger_box *box);
/* Checks, too, that the changes of each ledger are what its state has, and that
 * the postings explain them. */
void vt_box_close(struct vt_ledger_box *box);
/* The code it got. */
uint32_t vt_box_say(struct vt_ledger_box *box, uint32_t who, uint16_t kind,
                    struct vt_view payload);
/* Makes a block with one transaction, whose payload is this record of its kind.
 * `result` may be NULL, or gets the bytes of the result. Returns the code. */
uint32_t vt_box_send(struct vt_ledger_box *box, uint32_t who, uint16_t kind,
                     const void *record, struct vt_buf *result);

#endif
