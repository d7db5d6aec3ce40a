/* SPDX-License-Identifier: Apache-2.0
 *
 * validate.c - see validate.h.
 */
#include "plugin/validate.h"

#include "base/alloc.h"
#include "base/log.h"

#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#define ROOMS 16u
#define ROOM_BYTES (size_t)(4u << 20)

static _Atomic uint64_t violations;
static _Thread_local const char *domain;
static _Thread_local const char *inside;
static struct vt_wrapped *_Atomic all;

/* ---- tables -------------------------------------------------------------- */

void *vt_wrap(const void *table, size_t size, const char *stem)
{
    struct vt_wrapped *w = table == NULL ? NULL : vt_alloc(sizeof *w + size);

    if (w == NULL) {
        return NULL;
    }
    w->loans = vt_loans_new(ROOMS, ROOM_BYTES);
    if (w->loans == NULL) {
        vt_free(w);
        return NULL;
    }
    w->inner = table;
    memcpy(w->table, table, size);
    (void)snprintf(w->stem, sizeof w->stem, "%s", stem);
    w->next = atomic_load(&all);
    atomic_store(&all, w);
    return w->table;
}

const struct vt_wrapped *vt_wrapped_of(const void *table)
{
    const struct vt_wrapped *w = atomic_load(&all);

    while (w != NULL && table != w->table) {
        w = w->next;
    }
    return w;
}

void vt_validate_module(struct vt_module *m)
{
    m->consensus = vt_validate_consensus(m->consensus, m->stem);
    m->storage = vt_validate_storage(m->storage, m->stem);
    m->signature = vt_validate_signature(m->signature, m->stem);
    m->engine = vt_validate_engine(m->engine, m->stem);
    m->vm = vt_validate_vm(m->vm, m->stem);
    m->settlement = vt_validate_settlement(m->settlement, m->stem);
    m->adapter = vt_validate_adapter(m->adapter, m->stem);
    vt_validate_service(m);
}

/* ---- violations ---------------------------------------------------------- */

uint64_t vt_validate_violations(void)
{
    return atomic_load(&violations);
}

void vt_violation(const char *stem, int by_host, const char *fmt, ...)
{
    char text[256];
    va_list args;

    va_start(args, fmt);
    (void)vsnprintf(text, sizeof text, fmt, args);
    va_end(args);
    atomic_fetch_add(&violations, 1);
    vt_log(stem, by_host ? VT_LOG_HOST_MISBEHAVING : VT_LOG_PLUGIN_MISBEHAVING,
           "%s", text);
}

void vt_validate_set_domain(const char *name)
{
    domain = name;
}

void vt_domain_check(const char *stem, const char *call, const char *want)
{
    if (domain != NULL && strcmp(domain, want) != 0 &&
        strcmp(domain, "init") != 0) {
        vt_violation(stem, 1, "%s called in domain %s, belongs to %s", call,
                     domain, want);
    }
}

void vt_validate_enter(const char *call)
{
    inside = call;
}

void vt_beginning_check(const char *stem, const char *call)
{
    if (inside != NULL) {
        vt_violation(stem, 0, "R30: %s: called in %s, belongs to create", call,
                     inside);
    }
}

vt_status vt_made_check(const char *stem, const char *call, vt_status status,
                        const void *made)
{
    if (status == VT_OK && made == NULL) {
        vt_violation(stem, 0, "R29: %s: VT_OK, but *out is NULL", call);
        return VT_E_INTERNAL;
    }
    if (status != VT_OK && made != NULL) {
        vt_violation(stem, 0, "R29: %s: failed, but *out is not NULL", call);
    }
    return status;
}

void vt_status_check(const char *stem, const char *call, vt_status status)
{
    if (status > 0) {
        vt_violation(stem, 0, "R23: %s: returned %d", call, status);
    }
}

void vt_verdict_check(const char *stem, const char *call, vt_status status,
                      uint32_t verdict)
{
    vt_status_check(stem, call, status);
    if (status == VT_OK && verdict != VT_GOOD && verdict != VT_BAD) {
        vt_violation(stem, 0, "R25: %s: verdict %u", call, verdict);
    }
}
