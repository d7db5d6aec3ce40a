/* SPDX-License-Identifier: Apache-2.0
 *
 * ledger.h - an adapter under test with the ledger it believes to talk to.
 * Private to core/tools/conform.
 */
#ifndef VT_CONFORM_LEDGER_H
#define VT_CONFORM_LEDGER_H

#include "base/rng.h"
#include "conform/probe.h"

enum vt_ledger_mode {
    VT_LEDGER_ECHOING, /* its answer is what it was sent */
    VT_LEDGER_SILENT,  /* there is none */
    VT_LEDGER_NOISY    /* any code, any bytes, or none */
};

#define VT_SETTLER_PROOF_MAX 65536u

struct vt_settler_trial {
    struct vt_trial *t;
    struct vt_probe probe;
    enum vt_ledger_mode mode;
    struct vt_rng rng;
    const struct vt_settlement *table;
    struct vt_st *st;
    struct vt_err err;
    uint64_t next;    /* position of poll */
    uint32_t settled; /* final notes so far */
    struct vt_st_note last;
    uint8_t proof[VT_SETTLER_PROOF_MAX]; /* of it */
    size_t proof_len;
};

/* create must not fail, or the test ends. */
void vt_settler_begin(struct vt_settler_trial *s, struct vt_trial *t,
                      enum vt_ledger_mode mode);
void vt_settler_end(struct vt_settler_trial *s);
/* Block number i. */
vt_status vt_settler_submit(struct vt_settler_trial *s, uint32_t i);
/* A note has to be sound, and what is final proven: else the test fails. */
vt_status vt_settler_poll(struct vt_settler_trial *s);
vt_status vt_settler_check(struct vt_settler_trial *s,
                           const struct vt_st_note *note, uint32_t *verdict);

/* One short life for life.c, on any host whose x.net/1 is a ledger of these. */
vt_status vt_settler_live(struct vt_trial *t, const struct vt_host *host,
                          const struct vt_cfg *cfg, struct vt_err *err);

/* The answer of a ledger in this mode. */
vt_status vt_ledger_answer(struct vt_trial *t, enum vt_ledger_mode mode,
                           struct vt_rng *rng,
                           const struct vt_net_request *request,
                           uint32_t *http_status, struct vt_sink *answer);

#endif
