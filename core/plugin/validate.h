/* SPDX-License-Identifier: Apache-2.0
 *
 * validate.h - what the validators share. Private to core/plugin.
 */
#ifndef VT_PLUGIN_VALIDATE_H
#define VT_PLUGIN_VALIDATE_H

#include "plugin/host.h"
#include "plugin/loans.h"

/* A table behind the validating host; it lives for ever. */
struct vt_wrapped {
    struct vt_wrapped *next;
    const void *inner;      /* the plugin's own */
    struct vt_loans *loans; /* what its calls are lent */
    char stem[40];
    /* what the host sees: a copy, whose functions the validator replaces */
    _Alignas(max_align_t) uint8_t table[];
};

/* Returns the copy of table, or NULL when there is no table or no memory.
 * Thread: one at a time. */
void *vt_wrap(const void *table, size_t size, const char *stem);
/* The one with this table; NULL when it is none of them. Thread: any. */
const struct vt_wrapped *vt_wrapped_of(const void *table);

/* The module a host was made for. */
const struct vt_module *vt_host_module(const struct vt_host *host);

/* Count and log a violation. by_host: the host broke the contract. */
void vt_violation(const char *stem, int by_host, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* The calling thread must be in this domain, when it is known. */
void vt_domain_check(const char *stem, const char *call, const char *want);
/* The plugin's function that this thread is in, NULL behind it: what belongs to
 * its beginning (VT_INIT) is a breach there. */
void vt_validate_enter(const char *call);
void vt_beginning_check(const char *stem, const char *call);
/* create and its like: VT_OK with an instance, or neither. Returns status,
 * or VT_E_INTERNAL for VT_OK without one. */
vt_status vt_made_check(const char *stem, const char *call, vt_status status,
                        const void *made);
/* What a function returned, and its verdict. */
void vt_verdict_check(const char *stem, const char *call, vt_status status,
                      uint32_t verdict);
/* One of the statuses that there are. */
void vt_status_check(const char *stem, const char *call, vt_status status);

#endif
