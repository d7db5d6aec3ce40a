/* SPDX-License-Identifier: Apache-2.0
 *
 * loading.c - loads packages and runtimes, and charges for that.
 *
 * Loading can take a thousand times as long as a call, but a price cannot
 * depend on what this node has cached. So the state lists the files that were
 * paid for last. A call pays to load a file unless it is on that list, and
 * every node's cache is expected to hold the list.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/files.h"
#include "modules/contracts/frame.h"

#define ID_BYTES sizeof(struct vt_hash)
/* The files on the list weigh at most three quarters of the default of
 * `contracts.cache`. The rest is for their interfaces and for other code. */
#define WEIGHT_PER_PLACE (3u << 20)

/* A contract's runtime. */
struct shared {
    const struct vt_hash *id;
    const struct vt_ready *ready; /* NULL if it has none */
};

struct load {
    struct vt_frame *f;
    const struct vt_hash *id;
    struct vt_vm_program program;
    int64_t limit;
    struct vt_ready ready;
    struct vt_err err;
};

static uint64_t count_places(struct vt_ledger_store *store,
                             const struct vt_hash *id)
{
    uint64_t count = 0;
    struct vt_view ids;

    vt_warm_code_load(store, &ids);
    for (size_t at = 0; at + ID_BYTES <= ids.len; at += ID_BYTES) {
        count += memcmp(ids.ptr + at, id->b, ID_BYTES) == 0;
    }
    return count;
}

/* The bytes of the places that the last file of a list has. */
static size_t last_run(struct vt_view ids)
{
    const uint8_t *last = ids.ptr + ids.len - ID_BYTES;
    size_t run = ID_BYTES;

    while (run + ID_BYTES <= ids.len &&
           memcmp(last - run, last, ID_BYTES) == 0) {
        run += ID_BYTES;
    }
    return run;
}

/* Moves a file to the end of the list, with as many places as it weighs. A file
 * has all its places or none, so one that outweighs the list empties it. */
static void make_warm(struct vt_ledger_store *store, const struct vt_hash *id,
                      uint64_t weight)
{
    uint8_t next[VT_WARM_CODE_MAX * ID_BYTES];
    size_t at = sizeof next;
    struct vt_view ids = {NULL, 0};

    if (weight / WEIGHT_PER_PLACE < VT_WARM_CODE_MAX) {
        for (uint64_t i = 0; i <= weight / WEIGHT_PER_PLACE; i++) {
            at -= ID_BYTES;
            memcpy(next + at, id->b, ID_BYTES);
        }
        vt_warm_code_load(store, &ids);
    }
    while (ids.len >= ID_BYTES) {
        const size_t run = last_run(ids);

        ids.len -= run;
        if (memcmp(ids.ptr + ids.len, id->b, ID_BYTES) == 0) {
            continue;
        }
        if (run > at) {
            break;
        }
        at -= run;
        memcpy(next + at, ids.ptr + ids.len, run);
    }
    vt_warm_code_save(store, vt_view_of(next + at, sizeof next - at));
}

static int spend(struct load *l, int64_t gas)
{
    l->ready.load_gas += gas;
    return l->ready.load_gas <= l->limit;
}

/* These return an outcome, with the reason for a refusal in l->err. */
static uint32_t open_package(struct load *l)
{
    struct vt_ledger_store *store = l->f->x->store;
    struct vt_package package;
    vt_status status;

    /* The deployment has checked both the package and its interface. */
    if (vt_store_fail(store, vt_package_decode(l->program.code, &package))) {
        return VT_OUT_TRAP;
    }
    l->program.code = package.code;
    if (!spend(l, VT_GAS_INTERFACE_BYTE * (int64_t)package.interface.len)) {
        return VT_OUT_NO_GAS;
    }
    status = package.interface.len == 0
                 ? VT_OK
                 : vt_interface_parse(package.interface, &l->ready.interface,
                                      &l->err);
    return vt_store_fail(store, status) ? VT_OUT_TRAP : VT_OUT_DONE;
}

static uint32_t ask_vm(struct load *l)
{
    const struct vt_machine *m = l->f->machine;
    struct vt_ledger_store *store = l->f->x->store;
    struct vt_vm_loaded loaded = {.size = VT_UPTO(struct vt_vm_loaded, weight)};

    if (l->program.code.len > VT_VM_CODE_MAX &&
        l->program.code.len > m->stable->runtime_max) {
        (void)vt_err_set(&l->err, VT_E_LIMIT,
                         "the runtime is too large for this virtual machine");
        return VT_OUT_TRAP;
    }
    l->program.size = VT_UPTO(struct vt_vm_program, image);
    l->program.rules = l->ready.rules;
    l->program.revision = m->revision;
    l->program.gas = l->limit - l->ready.load_gas;
    if (vt_store_fail(store,
                      m->stable->load(m->vm, &l->program, &loaded, &l->err))) {
        return VT_OUT_TRAP;
    }
    if (loaded.outcome != VT_OUT_DONE) {
        return loaded.outcome == VT_OUT_NO_GAS ? VT_OUT_NO_GAS : VT_OUT_TRAP;
    }
    l->ready.code = loaded.code;
    l->ready.bytes = loaded.footprint;
    l->ready.weight = l->ready.rules >= VT_RULES_IMAGES ? loaded.weight : 0;
    if (loaded.gas_used < 0 || loaded.gas_used > l->program.gas) {
        vt_store_fail(store, VT_E_INTERNAL);
    } else {
        l->ready.load_gas += loaded.gas_used;
    }
    return VT_OUT_DONE;
}

static uint32_t read_and_load(struct load *l)
{
    struct vt_ledger_store *store = l->f->x->store;
    struct vt_buf bytes = VT_BUF_INIT(VT_RUNTIME_FILE_MAX);
    struct vt_code_file file;
    uint32_t outcome = VT_OUT_DONE;

    vt_code_file_load(store, l->id, &file);
    if (!spend(l, VT_GAS_FILE + VT_GAS_FILE_BYTE * (int64_t)file.size)) {
        return VT_OUT_NO_GAS;
    }
    if (!vt_code_file_read(store, l->id, &bytes)) {
        vt_store_fail(store, VT_E_CORRUPT); /* A contract still uses it. */
        outcome = VT_OUT_TRAP;
    }
    l->program.code = vt_buf_view(&bytes);
    if (outcome == VT_OUT_DONE && !l->program.is_runtime) {
        outcome = open_package(l);
    }
    if (outcome == VT_OUT_DONE) {
        outcome = ask_vm(l);
    }
    vt_buf_fini(&bytes);
    return outcome;
}

static const struct vt_ready *find_or_load(struct load *l)
{
    struct vt_frame *f = l->f;
    struct vt_machines *machines = f->x->rules->machines;
    const struct vt_ready *ready = vt_machines_use(machines, &l->ready, l->id);
    uint32_t outcome;

    if (ready != NULL) {
        return ready;
    }
    outcome = read_and_load(l);
    if (outcome == VT_OUT_DONE) {
        vt_store_fail(f->x->store,
                      vt_machines_keep(machines, &l->ready, l->id, &ready));
        return ready;
    }
    vt_interface_free(l->ready.interface);
    if (outcome == VT_OUT_NO_GAS && l->limit < VT_GAS_LOAD_MAX) {
        (void)vt_frame_charge(f, UINT64_MAX);
        return NULL;
    }
    if (outcome == VT_OUT_NO_GAS) {
        (void)vt_err_set(&l->err, VT_E_LIMIT,
                         "loading it takes more than %d gas", VT_GAS_LOAD_MAX);
    }
    f->context->run->has_bad_code = 1;
    vt_frame_fail(
        f, VT_OUT_TRAP, "BadCode",
        vt_view_of(l->err.text, strnlen(l->err.text, sizeof l->err.text)));
    return NULL;
}

static const struct vt_ready *acquire(struct vt_frame *f,
                                      const struct vt_hash *id, int is_runtime,
                                      struct shared runtime)
{
    const uint64_t places = count_places(f->x->store, id);
    const int is_paid = places > 0;
    struct load l = {
        .f = f,
        .id = id,
        .program = {.is_runtime = is_runtime != 0,
                    .runtime =
                        runtime.ready == NULL ? NULL : runtime.ready->code},
        .limit = is_paid || f->shown.gas > VT_GAS_LOAD_MAX ? VT_GAS_LOAD_MAX
                                                           : f->shown.gas,
        .ready = {.machine = f->machine,
                  .is_runtime = is_runtime,
                  .rules = f->x->rules->version},
        .err = VT_ERR_INIT};
    const struct vt_ready *ready = find_or_load(&l);

    if (ready == NULL) {
        (void)vt_frame_charge(f, 0);
        return NULL;
    }
    if (!vt_frame_charge(f, is_paid ? 0 : (uint64_t)ready->load_gas)) {
        vt_machines_give_back(f->x->rules->machines, ready);
        return NULL;
    }
    f->load_gas += (uint64_t)ready->load_gas;
    /* An image is cheap to load, and must not displace its own runtime. */
    if (!is_paid && ready->weight > 0 && runtime.ready != NULL) {
        make_warm(f->x->store, runtime.id, runtime.ready->weight);
    }
    /* A file that was listed under rule version 2 has only one place so far. */
    if (places <= ready->weight / WEIGHT_PER_PLACE) {
        make_warm(f->x->store, id, ready->weight);
    }
    vt_trace_load(f, id, ready->load_gas, is_paid);
    return ready;
}

const struct vt_ready *vt_frame_load(struct vt_frame *f,
                                     const struct vt_hash *runtime_id)
{
    struct shared runtime = {runtime_id, NULL};
    const struct vt_ready *ready;

    if (f->machine == NULL || f->machine->stable == NULL) {
        vt_frame_fail(f, VT_OUT_TRAP, "BadCode",
                      vt_view_str("no VM of this chain runs this code"));
    }
    if (vt_frame_charge(f, VT_GAS_FRAME) && !vt_hash_is_zero(runtime_id)) {
        runtime.ready = acquire(f, runtime_id, 1, runtime);
    }
    ready = f->has_ended ? NULL : acquire(f, &f->contract->code, 0, runtime);
    if (runtime.ready != NULL) {
        vt_machines_give_back(f->x->rules->machines, runtime.ready);
    }
    return ready;
}
