/* SPDX-License-Identifier: Apache-2.0
 *
 * machines.c - a small table of machines, a bounded one of ready code.
 */
#include "modules/contracts/machines.h"

#include "base/alloc.h"
#include "base/bytes.h"
#include "base/list.h"
#include "base/log.h"
#include "base/map.h"
#include "base/status.h"
#include "modules/contracts/interface.h"

#include <pthread.h>

#define CACHE_BYTES_DEFAULT (256u << 20)
#define ENTRIES_MAX (1u << 22)
/* A draft VM does not say how much memory its code holds. */
#define DRAFT_BYTES_MIN (1u << 20)
#define DRAFT_BYTES_PER_BYTE 64u

/* The same file can be loaded by several machines, in two roles, and under
 * several rule versions. */
struct key {
    struct vt_hash id;
    uint8_t machine, is_runtime, rules;
};

struct ready {
    struct vt_ready shown; /* first: callers have its address */
    struct vt_list list;   /* the last used one is last */
    struct key key;
    uint32_t users;
    uint64_t bytes;
};

struct vt_machines {
    struct vt_machine item[VT_MACHINES_MAX];
    uint32_t count;
    pthread_mutex_t lock; /* of all below */
    struct vt_map *by_id;
    struct vt_list used;
    uint64_t bytes, bytes_max; /* beyond it only what runs stays */
};

static const uint8_t map_seed[16] = "ready code";

struct vt_machines *vt_machines_new(void)
{
    struct vt_machines *m = vt_alloc(sizeof *m);

    if (m == NULL) {
        return NULL;
    }
    m->by_id = vt_map_new(sizeof(struct key), ENTRIES_MAX, map_seed);
    if (m->by_id == NULL || pthread_mutex_init(&m->lock, NULL) != 0) {
        vt_map_free(m->by_id);
        vt_free(m);
        return NULL;
    }
    vt_list_init(&m->used);
    m->bytes_max = CACHE_BYTES_DEFAULT;
    return m;
}

void vt_machines_limit(struct vt_machines *machines, uint64_t bytes)
{
    machines->bytes_max = bytes;
}

vt_status vt_machines_add(struct vt_machines *machines,
                          const struct vt_machine *m)
{
    if (vt_machines_find(machines, vt_view_str(vt_machine_bytecode(m))) !=
        NULL) {
        return VT_E_INVALID;
    }
    if (machines->count == VT_MACHINES_MAX) {
        return VT_E_LIMIT;
    }
    machines->item[machines->count++] = *m;
    return VT_OK;
}

static void unload(const struct vt_ready *ready)
{
    const struct vt_machine *m = ready->machine;

    (m->stable != NULL ? m->stable->release : m->table->release)(m->vm,
                                                                 ready->code);
    vt_interface_free(ready->interface);
}

static void release(struct vt_machines *machines, struct ready *r)
{
    (void)vt_map_remove(machines->by_id, &r->key);
    vt_list_remove(&r->list);
    machines->bytes -= r->bytes;
    unload(&r->shown);
    vt_free(r);
}

void vt_machines_flush(struct vt_machines *machines)
{
    if (machines == NULL) {
        return;
    }
    (void)pthread_mutex_lock(&machines->lock);
    VT_LIST_FOR_SAFE (item, next, &machines->used) {
        struct ready *r = VT_CONTAINER(item, struct ready, list);

        if (r->users == 0) {
            release(machines, r);
        }
    }
    (void)pthread_mutex_unlock(&machines->lock);
}

void vt_machines_free(struct vt_machines *machines)
{
    if (machines == NULL) {
        return;
    }
    while (!vt_list_empty(&machines->used)) {
        release(machines,
                VT_CONTAINER(machines->used.next, struct ready, list));
    }
    for (uint32_t i = 0; i < machines->count; i++) {
        const struct vt_machine *m = &machines->item[i];

        (m->stable != NULL ? m->stable->destroy : m->table->destroy)(m->vm);
    }
    vt_map_free(machines->by_id);
    (void)pthread_mutex_destroy(&machines->lock);
    vt_free(machines);
}

const struct vt_machine *vt_machines_find(const struct vt_machines *machines,
                                          struct vt_view bytecode)
{
    for (uint32_t i = 0; machines != NULL && i < machines->count; i++) {
        const struct vt_machine *m = &machines->item[i];

        if (vt_view_eq(vt_view_str(vt_machine_bytecode(m)), bytecode)) {
            return m;
        }
    }
    return NULL;
}

const struct vt_machine *vt_machines_at(const struct vt_machines *machines,
                                        uint32_t number)
{
    return machines != NULL && number < machines->count
               ? &machines->item[number]
               : NULL;
}

/* ---- ready code ---------------------------------------------------------- */

static struct key key_of(const struct vt_machines *machines,
                         const struct vt_ready *ready, const struct vt_hash *id)
{
    return (struct key){*id, (uint8_t)(ready->machine - machines->item),
                        ready->is_runtime != 0, (uint8_t)ready->rules};
}

const struct vt_ready *vt_machines_use(struct vt_machines *machines,
                                       const struct vt_ready *like,
                                       const struct vt_hash *id)
{
    const struct key key = key_of(machines, like, id);
    struct ready *r;

    (void)pthread_mutex_lock(&machines->lock);
    r = vt_map_get(machines->by_id, &key);
    if (r != NULL) {
        r->users++;
        vt_list_remove(&r->list);
        vt_list_append(&machines->used, &r->list);
    }
    (void)pthread_mutex_unlock(&machines->lock);
    return r == NULL ? NULL : &r->shown;
}

/* Those nobody runs, the longest unused first. */
static void make_room(struct vt_machines *machines, uint64_t bytes)
{
    VT_LIST_FOR_SAFE (item, next, &machines->used) {
        struct ready *r = VT_CONTAINER(item, struct ready, list);

        if (vt_map_count(machines->by_id) < ENTRIES_MAX / 2 &&
            machines->bytes + bytes <= machines->bytes_max) {
            return;
        }
        if (r->users == 0) {
            release(machines, r);
        }
    }
}

/* Two may have compiled the same at a time: the first one stays, the other goes
 * when it has run. */
static vt_status keep(struct vt_machines *machines, struct ready *r)
{
    struct ready *known;
    vt_status status = VT_OK;

    (void)pthread_mutex_lock(&machines->lock);
    known = vt_map_get(machines->by_id, &r->key);
    if (known == NULL) {
        make_room(machines, r->bytes);
        status = vt_map_put(machines->by_id, &r->key, r, NULL);
    }
    if (known == NULL && status == VT_OK) {
        vt_list_append(&machines->used, &r->list);
        machines->bytes += r->bytes;
    }
    (void)pthread_mutex_unlock(&machines->lock);
    return status;
}

vt_status vt_machines_keep(struct vt_machines *machines,
                           const struct vt_ready *loaded,
                           const struct vt_hash *id,
                           const struct vt_ready **out)
{
    const struct vt_interface *interface = loaded->interface;
    struct ready *r = vt_alloc(sizeof *r);

    *out = NULL;
    if (r != NULL) {
        *r = (struct ready){.shown = *loaded,
                            .key = key_of(machines, loaded, id),
                            .users = 1,
                            .bytes = sizeof *r + loaded->bytes};
        r->bytes += interface == NULL ? 0 : interface->arena.used_bytes;
        vt_list_init(&r->list);
    }
    if (r == NULL || keep(machines, r) != VT_OK) {
        unload(loaded);
        vt_free(r);
        return VT_E_NOMEM;
    }
    *out = &r->shown;
    return VT_OK;
}

vt_status vt_machines_take(struct vt_machines *machines,
                           const struct vt_machine *machine,
                           const struct vt_hash *id, struct vt_view code,
                           const struct vt_ready **out)
{
    struct vt_ready loaded = {.machine = machine,
                              .bytes = DRAFT_BYTES_PER_BYTE * code.len};
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    *out = vt_machines_use(machines, &loaded, id);
    if (*out != NULL) {
        return VT_OK;
    }
    status = machine->table->prepare(machine->vm, machine->revision, code,
                                     &loaded.code, &err);
    if (status != VT_OK) {
        vt_log("ledger", VT_LOG_ERROR,
               "%s: code that was good cannot be "
               "prepared: %s",
               machine->table->bytecode, err.text);
        return status;
    }
    loaded.bytes =
        loaded.bytes < DRAFT_BYTES_MIN ? DRAFT_BYTES_MIN : loaded.bytes;
    return vt_machines_keep(machines, &loaded, id, out);
}

void vt_machines_give_back(struct vt_machines *machines,
                           const struct vt_ready *ready)
{
    struct ready *r = VT_CONTAINER((uintptr_t)ready, struct ready, shown);

    (void)pthread_mutex_lock(&machines->lock);
    if (--r->users == 0 && vt_list_empty(&r->list)) { /* the twin was kept */
        unload(&r->shown);
        vt_free(r);
    }
    (void)pthread_mutex_unlock(&machines->lock);
}
