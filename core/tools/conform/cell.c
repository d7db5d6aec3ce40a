/* SPDX-License-Identifier: Apache-2.0
 *
 * cell.c - see cell.h. All it answers follows from what it is asked.
 */
#include "conform/cell.h"

#include "base/bytes.h"
#include "base/status.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

void vt_cell_record(struct vt_cell_end *end, uint8_t what, const void *bytes,
                    size_t len)
{
    struct vt_view parts[3] = {vt_view_of(end->words.b, 32),
                               vt_view_of(&what, 1), vt_view_of(bytes, len)};
    struct vt_hash next;

    vt_hash_tagged("VTC/conform/1", parts, 3, &next);
    end->words = next;
}

/* ---- life ---------------------------------------------------------------- */

/* A page that faults, with room for code before it: one for the process, which
 * may see thousands of machines. */
static uint8_t *make_fence(struct vt_trial *t)
{
    const size_t page = (size_t)sysconf(_SC_PAGESIZE);
    uint8_t *room = mmap(NULL, VT_CELL_CODE_MAX + page, PROT_READ | PROT_WRITE,
                         MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

    VT_EXPECT(t,
              room != MAP_FAILED &&
                  mprotect(room + VT_CELL_CODE_MAX, page, PROT_NONE) == 0,
              "no memory for code");
    return room + VT_CELL_CODE_MAX;
}

struct vt_view vt_cell_fenced(const struct vt_cell *cell, struct vt_view code)
{
    static uint8_t *fence;

    fence = fence == NULL ? make_fence(cell->t) : fence;
    VT_EXPECT(cell->t, code.len <= VT_CELL_CODE_MAX,
              "its sample has more than %u bytes", VT_CELL_CODE_MAX);
    if (code.len > 0) {
        memmove(fence - code.len, code.ptr, code.len);
    }
    return vt_view_of(fence - code.len, code.len);
}

void vt_cell_init(struct vt_cell *cell, struct vt_trial *t)
{
    memset(cell, 0, sizeof *cell);
    cell->t = t;
    cell->stable = t->module->vm;
    if (cell->stable == NULL) {
        vt_trial_skip(t, "only for " VT_IF_VM);
    }
}

vt_status vt_cell_open(struct vt_cell *cell, const struct vt_host *host,
                       const struct vt_cfg *cfg, struct vt_err *err)
{
    vt_status status = cell->stable->create(host, cfg, &cell->vm, err);

    VT_EXPECT(cell->t, (status == VT_OK) == (cell->vm != NULL),
              "create returned %d and %s machine", status,
              cell->vm == NULL ? "no" : "a");
    return status;
}

void vt_cell_begin(struct vt_cell *cell, struct vt_trial *t,
                   struct vt_probe *probe)
{
    struct vt_err err = VT_ERR_INIT;

    vt_probe_init(probe, t);
    vt_cell_init(cell, t);
    VT_EXPECT(t,
              vt_cell_open(cell, vt_probe_host(probe), &t->cfg, &err) == VT_OK,
              "create: %s", err.text);
}

void vt_cell_close(struct vt_cell *cell)
{
    cell->stable->destroy(cell->vm);
    cell->vm = NULL;
}

struct vt_view vt_cell_sample(const struct vt_cell *cell)
{
    if (cell->stable->transact != NULL) {
        vt_trial_skip(cell->t, "not for a virtual machine with `transact`");
    }
    return cell->stable->sample;
}

int vt_cell_is_same(const struct vt_cell_end *a, const struct vt_cell_end *b)
{
    return a->status == b->status && a->outcome == b->outcome &&
           a->gas_left == b->gas_left && vt_hash_eq(&a->words, &b->words);
}

vt_status vt_cell_validate(struct vt_cell *cell, struct vt_view code,
                           uint32_t *verdict, struct vt_err *err)
{
    struct vt_vm_loaded loaded;
    const vt_status status =
        vt_cell_load(cell, code, VT_CELL_LOAD_GAS, &loaded, err);

    *verdict = loaded.code != NULL ? VT_GOOD : VT_BAD;
    if (loaded.code != NULL) {
        cell->stable->release(cell->vm, loaded.code);
    } else if (status == VT_OK && loaded.outcome == VT_OUT_NO_GAS) {
        (void)vt_err_set(err, VT_E_LIMIT, "loading runs out of gas");
    }
    return status;
}

vt_status vt_cell_prices(struct vt_cell *cell, struct vt_sink *out)
{
    return cell->stable->gas_table(cell->vm, cell->stable->revision_max, out);
}

static vt_status take_prices(struct vt_sink *sink, const void *bytes,
                             size_t len)
{
    (void)sink;
    (void)bytes;
    (void)len;
    return VT_OK;
}

vt_status vt_cell_check(struct vt_cell *cell, struct vt_view code,
                        struct vt_err *err)
{
    struct vt_sink sink = {.size = VT_UPTO(struct vt_sink, write),
                           .write = take_prices};
    uint32_t verdict = VT_BAD;
    vt_status status = vt_cell_validate(cell, code, &verdict, err);

    if (status == VT_OK) {
        VT_EXPECT(cell->t, verdict == VT_GOOD, "refuses its own sample: %s",
                  err->text);
        status = vt_cell_prices(cell, &sink);
    }
    return status;
}

vt_status vt_cell_run(struct vt_cell *cell, struct vt_view code, int64_t gas,
                      struct vt_cell_end *end)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_vm_loaded loaded;
    vt_status status;

    memset(end, 0, sizeof *end);
    status = vt_cell_load(cell, code, VT_CELL_LOAD_GAS, &loaded, &err);
    if (status == VT_OK) {
        VT_EXPECT(cell->t, loaded.code != NULL,
                  "valid code loads with outcome %u: %s", loaded.outcome,
                  err.text);
        vt_cell_execute(cell, loaded.code, gas, 0, end);
        cell->stable->release(cell->vm, loaded.code);
    }
    return status;
}
