/* SPDX-License-Identifier: Apache-2.0
 *
 * host.h - the host side of struct vt_host: services granted per kind.
 *
 * One instance per (module, chain). Consensus and signature plugins get log,
 * metrics, crypto; storage, settlement and service get the clock as well, and
 * settlement the network. A virtual machine that compiles gets vt.native/1.
 */
#ifndef VT_PLUGIN_HOST_H
#define VT_PLUGIN_HOST_H

#include "plugin/registry.h"
#include "wire/tx.h"

/* Signature schemes a chain has loaded, for vt.crypto/1 verify. */
struct vt_schemes {
    const struct vt_signature *scheme[8];
    uint32_t count;
    /* The rules accept envelopes from version 3. Otherwise they are as invalid
     * as a wrong signature, also in the proof that a batch is invalid. */
    int accepts_version_3;
};

static inline int vt_schemes_accept(const struct vt_schemes *schemes,
                                    const struct vt_tx *tx)
{
    return tx->version < VT_TX_VERSION_3 || schemes->accepts_version_3;
}

/* NULL when not loaded. */
const struct vt_signature *vt_schemes_by_code(const struct vt_schemes *schemes,
                                              uint32_t code);

/* Returns 1 when the scheme has a verifiable random function. */
int vt_scheme_has_vrf(const struct vt_signature *scheme);
/* Returns 1 when the scheme aggregates signatures. */
int vt_scheme_aggregates(const struct vt_signature *scheme);
/* Returns 1 when several keys can make one signature. */
int vt_scheme_has_groups(const struct vt_signature *scheme);

struct vt_tx;
/* Signatures of transactions: verdicts[i] for txs[i]. Returns VT_OK,
 * VT_E_NOMEM, what a scheme could not do. Thread: any. */
vt_status vt_txs_verify(const struct vt_schemes *schemes,
                        const struct vt_tx *const *txs, size_t count,
                        uint8_t *verdicts);
/* Does flaw show that the batch holds a transaction without a good signature of
 * one of these schemes? Returns VT_OK with VT_GOOD (it does) or VT_BAD, or what
 * the scheme could not do. Thread: any. */
vt_status vt_flaw_check(const struct vt_schemes *schemes, const uint8_t id[32],
                        struct vt_view flaw, uint32_t *verdict);

/* The longest answers of vt.net/1 and of x.net/1, in bytes. */
#define VT_NET_ANSWER_MAX (UINT32_C(64) << 20)
#define VT_DRAFT_NET_ANSWER_MAX (UINT32_C(1) << 20)

/* Who carries the requests of both; as struct vt_svc_net.ask. */
struct vt_net_door {
    vt_status (*ask)(void *ctx, const struct vt_net_request *request,
                     uint32_t *http_status, struct vt_sink *answer,
                     struct vt_err *err);
    void *ctx;
};

struct vt_host_args {
    const struct vt_module *module;
    enum vt_plugin_kind kind;
    const char *host_name;            /* "vtchaind", "vtchain sim" */
    const char *chain_name;           /* for log lines and metrics; copied */
    const struct vt_schemes *schemes; /* borrowed until free; may be NULL */
    uint64_t (*mono_ns)(void *ctx);   /* for vt.clock/1; may be NULL */
    int64_t (*wall_ms)(void *ctx);
    void *clock_ctx;
    struct vt_net_door net; /* ask NULL: no network */
    const char *native_dir; /* for vt.native/1; copied; may be NULL */
    int is_dry_run;         /* grants x.dryrun/1 */
};

/* The returned host lives until vt_host_free. */
VT_MUST_USE const struct vt_host *vt_host_new(const struct vt_host_args *args);
void vt_host_free(const struct vt_host *host);

/* Prometheus text of all metrics of all live hosts, appended to out.
 * Thread: any. */
vt_status vt_host_metrics_print(struct vt_buf *out);

/* The core's own metrics, same exposition: name without prefix, labels as
 * `chain="main"` text or NULL. Handles are valid for ever. One named
 * x_nanoseconds_total is shown as x_seconds_total, in seconds. Thread: any. */
uint32_t vt_metric_counter(const char *name, const char *labels,
                           const char *help);
uint32_t vt_metric_gauge(const char *name, const char *labels,
                         const char *help);
void vt_metric_add(uint32_t handle, uint64_t delta);
void vt_metric_set(uint32_t handle, int64_t value);
/* Those a plugin (its stem) declared for a chain, in order: the name it gave,
 * with its unit, and the value now. Thread: any. */
void vt_metric_of_plugin(const char *stem, const char *chain,
                         void (*fn)(void *ctx, const char *name, int64_t value),
                         void *ctx);

/* One metric of this process, handles counting from 1. Returns 0 past the last.
 * Thread: any. */
struct vt_metric_row {
    const char *name, *help; /* live for ever */
    int is_counter;
    int64_t value;
};
int vt_metric_get(uint32_t handle, struct vt_metric_row *out);

/*
 * Validating host: a table with the same interface whose functions check
 * domains, re-entry, sizes, reserved fields, room and the life of views around
 * each call, and report through log level PLUGIN_MISBEHAVING. Views in events
 * are placed in guard pages unmapped on return. The result lives for ever.
 * Returns the table itself when it is NULL or memory is out.
 */
const struct vt_consensus *vt_validate_consensus(
    const struct vt_consensus *table, const char *stem);
const struct vt_storage *vt_validate_storage(const struct vt_storage *table,
                                             const char *stem);
const struct vt_signature *vt_validate_signature(
    const struct vt_signature *table, const char *stem);
const struct vt_vm_engine *vt_validate_engine(const struct vt_vm_engine *table,
                                              const char *stem);
const struct vt_vm_table *vt_validate_vm(const struct vt_vm_table *table,
                                         const char *stem);
const struct vt_settlement *vt_validate_settlement(
    const struct vt_settlement *table, const char *stem);
const struct vt_adapter *vt_validate_adapter(const struct vt_adapter *table,
                                             const char *stem);
/* Replaces both tables of a service, or neither. */
void vt_validate_service(struct vt_module *module);
/* All tables of *module become such ones. Thread: one at a time. */
void vt_validate_module(struct vt_module *module);
/* Violations seen so far in this process. Thread: any. */
uint64_t vt_validate_violations(void);
/* The calling thread runs in this domain now ("init", "chain", "pool", NULL =
 * unknown: not checked). Set by whoever owns the thread. */
void vt_validate_set_domain(const char *domain);

#endif
