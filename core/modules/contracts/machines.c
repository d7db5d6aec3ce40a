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

#include <pthread.h>

/* beyond them only what runs stays */
#define READY_MAX 256u
#define READY_BYTES_MAX (4u << 20) /* of code, before it was made ready */

struct ready {
    struct vt_ready shown; /* first: callers have its address */
    struct vt_list list;   /* the last used one is last */
    struct vt_hash id;
    uint32_t users;
    size_t len; /* of the code */
};

struct vt_machines {
    struct vt_machine item[VT_MACHINES_MAX];
    uint32_t count;
    pthread_mutex_t lock; /* of all below */
    struct vt_map *by_id;
    struct vt_list used;
    size_t bytes; /* of all of them */
};

static const uint8_t map_seed[16] = "ready code";

struct vt_machines *vt_machines_new(void)
{
    struct vt_machines *m = vt_alloc(sizeof *m);

    if (m == NULL) {
        return NULL;
    }
    m->by_id = vt_map_new(32, 64u * READY_MAX, map_seed);
    if (m->by_id == NULL || pthread_mutex_init(&m->lock, NULL) != 0) {
        vt_map_free(m->by_id);
        vt_free(m);
        return NULL;
    }
    vt_list_init(&m->used);
    return m;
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

static void release(struct vt_machines *machines, struct ready *r)
{
    const struct vt_machine *m = r->shown.machine;

    (void)vt_map_remove(machines->by_id, r->id.b);
    vt_list_remove(&r->list);
    machines->bytes -= r->len;
    m->table->release(m->vm, r->shown.code);
    vt_free(r);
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

static struct ready *use(struct vt_machines *machines, const struct vt_hash *id)
{
    struct ready *r;

    (void)pthread_mutex_lock(&machines->lock);
    r = vt_map_get(machines->by_id, id->b);
    if (r != NULL) {
        r->users++;
        vt_list_remove(&r->list);
        vt_list_append(&machines->used, &r->list);
    }
    (void)pthread_mutex_unlock(&machines->lock);
    return r;
}

/* Those nobody runs, the longest unused first. */
static void make_room(struct vt_machines *machines)
{
    VT_LIST_FOR_SAFE (item, next, &machines->used) {
        struct ready *r = VT_CONTAINER(item, struct ready, list);

        if (vt_map_count(machines->by_id) < READY_MAX &&
            machines->bytes < READY_BYTES_MAX) {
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
    known = vt_map_get(machines->by_id, r->id.b);
    if (known == NULL) {
        make_room(machines);
        status = vt_map_put(machines->by_id, r->id.b, r, NULL);
    }
    if (known == NULL && status == VT_OK) {
        vt_list_append(&machines->used, &r->list);
        machines->bytes += r->len;
    }
    (void)pthread_mutex_unlock(&machines->lock);
    return status;
}

vt_status vt_machines_take(struct vt_machines *machines,
                           const struct vt_machine *machine,
                           const struct vt_hash *id, struct vt_view code,
                           const struct vt_ready **out)
{
    struct ready *r = use(machines, id);
    struct vt_err err = VT_ERR_INIT;
    vt_status status;

    if (r != NULL) {
        *out = &r->shown;
        return VT_OK;
    }
    r = vt_alloc(sizeof *r);
    if (r == NULL) {
        return VT_E_NOMEM;
    }
    vt_list_init(&r->list);
    r->id = *id;
    r->users = 1;
    r->len = code.len;
    r->shown.machine = machine;
    status = machine->table->prepare(machine->vm, machine->revision, code,
                                     &r->shown.code, &err);
    if (status != VT_OK) {
        vt_log("ledger", VT_LOG_ERROR,
               "%s: code that was good cannot be "
               "prepared: %s",
               machine->table->bytecode, err.text);
        vt_free(r);
        return status;
    }
    status = keep(machines, r);
    if (status != VT_OK) {
        machine->table->release(machine->vm, r->shown.code);
        vt_free(r);
        return status;
    }
    *out = &r->shown;
    return VT_OK;
}

void vt_machines_give_back(struct vt_machines *machines,
                           const struct vt_ready *ready)
{
    struct ready *r = VT_CONTAINER((uintptr_t)ready, struct ready, shown);

    (void)pthread_mutex_lock(&machines->lock);
    if (--r->users == 0 && vt_list_empty(&r->list)) { /* the twin was kept */
        r->shown.machine->table->release(r->shown.machine->vm, r->shown.code);
        vt_free(r);
    }
    (void)pthread_mutex_unlock(&machines->lock);
}
