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

struct slot {
    uint8_t account[32], key[32], value[32];
};

struct vt_xctx {
    struct vt_cell *cell;
    struct vt_cell_end *end;
    struct slot slots[VT_CELL_SLOTS];
    uint32_t count;
    size_t output;
};

void vt_cell_record(struct vt_cell_end *end, uint8_t what, const void *bytes,
                    size_t len)
{
    struct vt_view parts[3] = {vt_view_of(end->words.b, 32),
                               vt_view_of(&what, 1), vt_view_of(bytes, len)};
    struct vt_hash next;

    vt_hash_tagged("VTC/conform/1", parts, 3, &next);
    end->words = next;
}

/* Counts a call and says what is to become of it. */
static vt_status enter(struct vt_xctx *x, uint8_t what, const void *bytes,
                       size_t len)
{
    struct vt_cell *cell = x->cell;

    vt_cell_record(x->end, what, bytes, len);
    x->end->asked++;
    if (cell->refuse_at > 0 && x->end->asked > cell->refuse_at) {
        cell->refused_calls++;
    }
    return x->end->asked == cell->refuse_at ? cell->refusal : VT_OK;
}

static struct slot *find(struct vt_xctx *x, const uint8_t account[32],
                         const uint8_t key[32])
{
    for (uint32_t i = 0; i < x->count; i++) {
        if (memcmp(x->slots[i].account, account, 32) == 0 &&
            memcmp(x->slots[i].key, key, 32) == 0) {
            return &x->slots[i];
        }
    }
    return NULL;
}

static vt_status cell_load(struct vt_xctx *x, const uint8_t account[32],
                           const uint8_t key[32], uint8_t out[32],
                           uint32_t *warm)
{
    const struct slot *slot = find(x, account, key);

    memset(out, 0, 32);
    if (slot != NULL) {
        memcpy(out, slot->value, 32);
    }
    *warm = slot != NULL;
    return enter(x, 'l', key, 32);
}

static vt_status cell_store(struct vt_xctx *x, const uint8_t account[32],
                            const uint8_t key[32], const uint8_t value[32],
                            uint32_t *how)
{
    vt_status status = enter(x, 's', value, 32);
    struct slot *slot = find(x, account, key);

    *how = slot == NULL ? VT_STORED_NEW : VT_STORED_CHANGED;
    if (status != VT_OK) {
        return status;
    }
    if (slot == NULL) {
        if (x->count == VT_CELL_SLOTS) {
            x->end->is_limited = 1;
            return VT_E_LIMIT;
        }
        slot = &x->slots[x->count++];
        memcpy(slot->account, account, 32);
        memcpy(slot->key, key, 32);
    }
    memcpy(slot->value, value, 32);
    return VT_OK;
}

static vt_status cell_balance(struct vt_xctx *x, const uint8_t account[32],
                              uint8_t out_be[32])
{
    memset(out_be, 0, 32);
    out_be[31] = 100;
    return enter(x, 'b', account, 32);
}

static vt_status cell_code(struct vt_xctx *x, const uint8_t account[32],
                           struct vt_view *out)
{
    *out = vt_view_of(NULL, 0);
    return enter(x, 'c', account, 32);
}

/* Everybody is somebody without code. */
static vt_status cell_call(struct vt_xctx *x, const struct vt_vm_call *call,
                           struct vt_vm_result *result, struct vt_sink *output)
{
    (void)output;
    VT_EXPECT(x->cell->t, call->gas >= 0, "a call with %lld units of gas",
              (long long)call->gas);
    result->outcome = VT_OUT_DONE;
    result->gas_left = call->gas;
    result->gas_refund = 0;
    return enter(x, 'x', call->self, 32);
}

static vt_status cell_event(struct vt_xctx *x, const uint8_t account[32],
                            struct vt_tab topics, struct vt_view data)
{
    (void)account;
    VT_EXPECT(x->cell->t, topics.count <= VT_TOPICS_MAX,
              "an event with %u topics", topics.count);
    return enter(x, 'e', data.ptr, data.len);
}

static vt_status cell_block(struct vt_xctx *x, uint32_t field, uint8_t out[32])
{
    memset(out, 0, 32);
    out[31] = 7;
    return field < VT_BLOCK_HEIGHT || field > VT_BLOCK_CHAIN
               ? VT_E_UNSUPPORTED
               : enter(x, 'h', &field, sizeof field);
}

static const struct vt_vm_state state = {
    .size = VT_UPTO(struct vt_vm_state, block),
    .load = cell_load,
    .store = cell_store,
    .balance = cell_balance,
    .code = cell_code,
    .call = cell_call,
    .event = cell_event,
    .block = cell_block,
};

static vt_status take_output(struct vt_sink *sink, const void *bytes,
                             size_t len)
{
    struct vt_xctx *x = sink->ctx;

    if (len > VT_CELL_OUTPUT_MAX - x->output) {
        x->end->is_limited = 1;
        return VT_E_LIMIT;
    }
    x->output += len;
    vt_cell_record(x->end, 'o', bytes, len);
    return VT_OK;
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
    cell->table = t->module->engine;
    cell->stable = t->module->vm;
}

vt_status vt_cell_open(struct vt_cell *cell, const struct vt_host *host,
                       const struct vt_cfg *cfg, struct vt_err *err)
{
    vt_status status = cell->stable != NULL
                           ? cell->stable->create(host, cfg, &cell->vm, err)
                           : cell->table->create(host, cfg, &cell->vm, err);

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
    (cell->stable != NULL ? cell->stable->destroy
                          : cell->table->destroy)(cell->vm);
    cell->vm = NULL;
}

struct vt_view vt_cell_sample(const struct vt_cell *cell)
{
    if (cell->stable != NULL && cell->stable->transact != NULL) {
        vt_trial_skip(cell->t, "not for a virtual machine with `transact`");
    }
    return cell->stable != NULL ? cell->stable->sample
                                : vt_view_of(cell->table->sample,
                                             (size_t)cell->table->sample_len);
}

struct vt_view vt_cell_endless(const struct vt_cell *cell)
{
    return cell->stable != NULL ? cell->stable->endless : cell->table->endless;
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
    vt_status status;

    if (cell->stable == NULL) {
        return cell->table->validate(cell->vm, cell->table->revision_max,
                                     vt_cell_fenced(cell, code), verdict, err);
    }
    status = vt_cell_load(cell, code, VT_CELL_LOAD_GAS, &loaded, err);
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
    return cell->stable != NULL
               ? cell->stable->gas_table(cell->vm, cell->stable->revision_max,
                                         out)
               : cell->table->gas_table(cell->vm, cell->table->revision_max,
                                        out);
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

static vt_status run_draft(struct vt_cell *cell, struct vt_view code,
                           int64_t gas, struct vt_cell_end *end)
{
    const uint64_t revision = cell->table->revision_max;
    struct vt_xctx x = {.cell = cell, .end = end};
    struct vt_sink sink = {.size = VT_UPTO(struct vt_sink, write),
                           .ctx = &x,
                           .write = take_output};
    struct vt_vm_call call = {.size = sizeof call,
                              .revision = revision,
                              .gas = gas,
                              .self = {1},
                              .caller = {2}};
    /* whoever says nothing of it keeps nothing */
    struct vt_vm_result result = {.size = sizeof result, .gas_left = 0};
    struct vt_err err = VT_ERR_INIT;
    struct vt_code *ready = NULL;
    vt_status status = cell->table->prepare(
        cell->vm, revision, vt_cell_fenced(cell, code), &ready, &err);

    memset(end, 0, sizeof *end);
    cell->refused_calls = 0;
    VT_EXPECT(cell->t, (status == VT_OK) == (ready != NULL),
              "prepare returned %d and %s code", status,
              ready == NULL ? "no" : "some");
    if (status != VT_OK) {
        return status;
    }
    call.input = vt_view_str(VT_CELL_INPUT);
    end->status = cell->table->execute(cell->vm, ready, &state, &x, &call,
                                       &result, &sink);
    end->outcome = result.outcome;
    end->gas_left = result.gas_left;
    cell->table->release(cell->vm, ready);
    return VT_OK;
}

vt_status vt_cell_run(struct vt_cell *cell, struct vt_view code, int64_t gas,
                      struct vt_cell_end *end)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_vm_loaded loaded;
    vt_status status;

    if (cell->stable == NULL) {
        return run_draft(cell, code, gas, end);
    }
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
