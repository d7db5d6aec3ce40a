/* SPDX-License-Identifier: Apache-2.0
 *
 * calls_engine.c - the calls of virtual machines.
 */
#include "conform/calls_inside.h"

#include <inttypes.h>

static vt_status m_create(const struct vt_host *host, const struct vt_cfg *cfg,
                          struct vt_vm **out, struct vt_err *err)
{
    vt_call(0, "create()");
    return vt_watched.engine->create(host, cfg, out, err);
}

static void m_destroy(struct vt_vm *vm)
{
    vt_call(0, "destroy(%s)", vm == NULL ? "NULL" : "");
    vt_watched.engine->destroy(vm);
}

static vt_status m_validate(struct vt_vm *vm, uint64_t revision,
                            struct vt_view code, uint32_t *verdict,
                            struct vt_err *err)
{
    vt_call(0, "validate(revision %" PRIu64 ", code of %zu bytes)", revision,
            code.len);
    return vt_watched.engine->validate(vm, revision, code, verdict, err);
}

static vt_status m_prepare(struct vt_vm *vm, uint64_t revision,
                           struct vt_view code, struct vt_code **out,
                           struct vt_err *err)
{
    vt_call(0, "prepare(revision %" PRIu64 ", code of %zu bytes)", revision,
            code.len);
    return vt_watched.engine->prepare(vm, revision, code, out, err);
}

static vt_status m_execute(struct vt_vm *vm, const struct vt_code *code,
                           const struct vt_vm_state *state, struct vt_xctx *x,
                           const struct vt_vm_call *call,
                           struct vt_vm_result *result, struct vt_sink *output)
{
    vt_call(0, "execute(gas %" PRId64 ", input of %zu bytes)", call->gas,
            call->input.len);
    return vt_watched.engine->execute(vm, code, state, x, call, result, output);
}

static vt_status m_gas_table(struct vt_vm *vm, uint64_t revision,
                             struct vt_sink *out)
{
    vt_call(0, "gas_table(revision %" PRIu64 ")", revision);
    return vt_watched.engine->gas_table(vm, revision, out);
}

const struct vt_vm_engine *vt_watch_engine(const struct vt_vm_engine *table)
{
    static struct vt_vm_engine mine;

    vt_watched.engine = table;
    mine = *table;
    mine.create = m_create;
    mine.destroy = m_destroy;
    mine.validate = m_validate;
    mine.prepare = m_prepare;
    mine.execute = m_execute;
    mine.gas_table = m_gas_table;
    return &mine;
}

/* ---- the stable interface ------------------------------------------------ */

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
