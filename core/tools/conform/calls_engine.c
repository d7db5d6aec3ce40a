/* SPDX-License-Identifier: Apache-2.0
 *
 * calls_engine.c - the calls of virtual machines.
 */
#include "conform/calls_inside.h"

#include <inttypes.h>

static vt_status v_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          struct vt_vm **out, struct vt_err *err)
{
    vt_call(0, "create()");
    return vt_watched.vm->create(host, cfg, out, err);
}

static void v_destroy(struct vt_vm *vm)
{
    vt_call(0, "destroy()");
    vt_watched.vm->destroy(vm);
}

static vt_status v_load(struct vt_vm *vm, const struct vt_vm_program *program,
                        struct vt_vm_loaded *loaded, struct vt_err *err)
{
    vt_call(0, "load(gas %" PRId64 ", code of %zu bytes)", program->gas,
            program->code.len);
    return vt_watched.vm->load(vm, program, loaded, err);
}

static vt_status v_execute(struct vt_vm *vm, struct vt_code *code,
                           const struct vt_vm_host *host,
                           struct vt_vm_frame *frame)
{
    vt_call(0, "execute(gas %" PRId64 ", depth %" PRIu32 ")", frame->gas,
            frame->depth);
    return vt_watched.vm->execute(vm, code, host, frame);
}

const struct vt_vm_table *vt_watch_vm(const struct vt_vm_table *table)
{
    static struct vt_vm_table mine;

    vt_watched.vm = table;
    mine = *table;
    mine.create = v_create;
    mine.destroy = v_destroy;
    mine.load = v_load;
    mine.execute = v_execute;
    return &mine;
}
