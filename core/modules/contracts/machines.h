/* SPDX-License-Identifier: Apache-2.0
 *
 * machines.h - the virtual machines of a chain, and code that was made ready
 * for them: compiled once, run many times, the least used goes.
 */
#ifndef VT_MODULES_CONTRACTS_MACHINES_H
#define VT_MODULES_CONTRACTS_MACHINES_H

#include <vt/engine.h>
#include <vt/signature.h>
#include <vt/vm.h>

#include "base/hash.h"

#define VT_MACHINES_MAX 8u

/* Exactly one of `table` (the draft interface) and `stable` is set. */
struct vt_machine {
    const struct vt_vm_engine *table;
    const struct vt_vm_table *stable;
    /* The chain's signature schemes, which contracts may use; borrowed. */
    const struct vt_signature *const *schemes;
    uint32_t scheme_count;
    struct vt_vm *vm;
    uint64_t revision; /* of the chain's rules for it */
};

static inline const char *vt_machine_bytecode(const struct vt_machine *m)
{
    return m->stable != NULL ? m->stable->bytecode : m->table->bytecode;
}

struct vt_machines;

VT_MUST_USE struct vt_machines *vt_machines_new(void);
/* Bounds the memory of loaded code; 256 MiB by default. Before anything runs.
 */
void vt_machines_limit(struct vt_machines *machines, uint64_t bytes);
/* Takes m->vm over. Returns VT_OK; VT_E_INVALID when another one runs the same
 * kind of code; VT_E_LIMIT. Before anything runs. */
vt_status vt_machines_add(struct vt_machines *machines,
                          const struct vt_machine *m);
/* Releases all loaded code that is not running. `machines` may be NULL.
 * Thread: any. */
void vt_machines_flush(struct vt_machines *machines);
/* What is ready is released, then the machines are destroyed. Thread: init. */
void vt_machines_free(struct vt_machines *machines);

/* NULL (machines may be): nothing of this chain runs such code. Thread: any. */
const struct vt_machine *vt_machines_find(const struct vt_machines *machines,
                                          struct vt_view bytecode);
/* The number-th, from 0; NULL past the last. */
const struct vt_machine *vt_machines_at(const struct vt_machines *machines,
                                        uint32_t number);

/* Loaded code. Whoever gets it gives it back. Thread: pool. */
struct vt_ready {
    const struct vt_machine *machine;
    int is_runtime;
    uint32_t rules; /* the version that loaded it; 0 for a draft VM */
    struct vt_code *code;
    struct vt_interface *interface; /* NULL if it has none */
    int64_t load_gas;
    uint64_t bytes;  /* of memory that the VM holds for it */
    uint64_t weight; /* as in vt_vm_loaded */
};
/* Finds code with the machine, the role and the rule version of `like`. Returns
 * NULL if it is not in the cache. */
const struct vt_ready *vt_machines_use(struct vt_machines *machines,
                                       const struct vt_ready *like,
                                       const struct vt_hash *id);
/* Takes over the code and the interface, also after an error. Returns VT_OK or
 * VT_E_NOMEM. */
vt_status vt_machines_keep(struct vt_machines *machines,
                           const struct vt_ready *loaded,
                           const struct vt_hash *id,
                           const struct vt_ready **out);
/* Finds or prepares code for a draft VM. Returns VT_OK, what the machine could
 * not do, or VT_E_NOMEM. */
vt_status vt_machines_take(struct vt_machines *machines,
                           const struct vt_machine *machine,
                           const struct vt_hash *id, struct vt_view code,
                           const struct vt_ready **out);
void vt_machines_give_back(struct vt_machines *machines,
                           const struct vt_ready *ready);

#endif
