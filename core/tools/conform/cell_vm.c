/* SPDX-License-Identifier: Apache-2.0
 *
 * cell_vm.c - the mock host of a virtual machine. It has a few storage
 * entries and no other contracts, and its answers depend only on the call.
 */
#include "conform/cell.h"

#include "base/bytes.h"

#include <inttypes.h>
#include <string.h>

#define PRICE 10 /* of every function, plus one for each byte */
#define ENTRIES_MAX 8u
#define VALUE_MAX 1024u

struct entry {
    size_t key_len, value_len;
    uint8_t key[VT_VM_KEY_MAX], value[VALUE_MAX];
};

struct call {
    struct vt_vm_frame frame; /* first, so that the VM's pointer is ours */
    struct vt_cell *cell;
    struct vt_cell_end *end;
    int64_t gas; /* what was left when the host last saw it */
    int has_ended;
    uint32_t count;
    struct entry entries[ENTRIES_MAX];
};

static struct call *call_of(struct vt_vm_frame *frame)
{
    return (struct call *)(void *)frame;
}

static vt_status end_call(struct call *c, uint32_t outcome)
{
    c->has_ended = 1;
    c->end->outcome = (int32_t)outcome;
    c->frame.gas = c->gas = outcome > VT_OUT_REVERTED ? 0 : c->gas;
    return VT_E_STATE;
}

static void read_gas(struct call *c)
{
    VT_EXPECT(c->cell->t, c->frame.gas >= 0 && c->frame.gas <= c->gas,
              "R44: frame->gas went from %" PRId64 " to %" PRId64
              ": read it again after each host function, and never store less "
              "than 0",
              c->gas, c->frame.gas);
    c->gas = c->frame.gas;
}

/* Records a function and takes its price. */
static vt_status enter(struct vt_vm_frame *frame, uint8_t function,
                       struct vt_view data)
{
    struct call *c = call_of(frame);
    const int64_t price = PRICE + (int64_t)data.len;

    VT_EXPECT(c->cell->t, !c->has_ended,
              "R44: uses a host function after one returned VT_E_STATE");
    read_gas(c);
    vt_cell_record(c->end, function, data.ptr, data.len);
    if (++c->end->asked == c->cell->refuse_at) {
        return end_call(c, VT_OUT_LIMIT);
    }
    if (c->gas < price) {
        return end_call(c, VT_OUT_NO_GAS);
    }
    frame->gas = c->gas -= price;
    if (c->cell->during != NULL && c->end->asked == 1) {
        c->cell->during(c->cell, frame->depth);
    }
    return VT_OK;
}

static vt_status mock_finish(struct vt_vm_frame *frame, uint32_t outcome,
                             struct vt_view output)
{
    struct call *c = call_of(frame);

    if (outcome > VT_OUT_REVERTED && !c->has_ended) {
        vt_cell_record(c->end, 'F', output.ptr, output.len);
        return end_call(c, outcome);
    }
    if (enter(frame, 'f', output) != VT_OK) {
        return VT_E_STATE;
    }
    c->end->is_echo = vt_view_eq(output, vt_view_str(VT_CELL_INPUT));
    return end_call(c, outcome);
}

static struct entry *find(struct call *c, struct vt_view key)
{
    for (uint32_t i = 0; i < c->count; i++) {
        struct entry *e = &c->entries[i];

        if (vt_view_eq(key, vt_view_of(e->key, e->key_len))) {
            return e;
        }
    }
    return NULL;
}

static vt_status mock_get(struct vt_vm_frame *frame, struct vt_view key,
                          struct vt_view *value)
{
    const struct entry *e = find(call_of(frame), key);

    *value = e == NULL ? vt_view_str("") : vt_view_of(e->value, e->value_len);
    return enter(frame, 'g', key);
}

static vt_status mock_put(struct vt_vm_frame *frame, struct vt_view key,
                          struct vt_view value)
{
    struct call *c = call_of(frame);
    struct entry *e = find(c, key);

    if (enter(frame, 'p', value) != VT_OK) {
        return VT_E_STATE;
    }
    if (key.len > VT_VM_KEY_MAX || value.len > VALUE_MAX ||
        (e == NULL && c->count == ENTRIES_MAX)) {
        return end_call(c, VT_OUT_LIMIT);
    }
    vt_cell_record(c->end, 'k', key.ptr, key.len);
    e = e == NULL ? &c->entries[c->count++] : e;
    e->key_len = key.len;
    e->value_len = value.len;
    if (key.len > 0) {
        memmove(e->key, key.ptr, key.len);
    }
    if (value.len > 0) {
        memmove(e->value, value.ptr, value.len);
    }
    return VT_OK;
}

/* The other functions answer with nothing, or with zeros. */

static vt_status answer_zeros(struct vt_vm_frame *frame, uint8_t function,
                              struct vt_view data, uint8_t out[32])
{
    const vt_status status = enter(frame, function, data);

    memset(out, 0, 32);
    return status;
}

static vt_status mock_request(struct vt_vm_frame *frame, uint32_t operation,
                              struct vt_view request, uint32_t *verdict,
                              struct vt_view *answer)
{
    (void)operation;
    *verdict = VT_BAD;
    *answer = vt_view_str("[\"NotAllowed\",\"the contract has no interface\"]");
    return enter(frame, 'q', request);
}

static vt_status mock_next(struct vt_vm_frame *frame, struct vt_view prefix,
                           struct vt_view after, struct vt_view *key,
                           struct vt_view *value)
{
    (void)after;
    *key = *value = vt_view_str("");
    return enter(frame, 'n', prefix);
}

static vt_status mock_balance(struct vt_vm_frame *frame,
                              const uint8_t account[32],
                              const uint8_t asset[32], uint8_t out_be[32])
{
    (void)asset;
    return answer_zeros(frame, 'b', vt_view_of(account, 32), out_be);
}

static vt_status mock_code(struct vt_vm_frame *frame, const uint8_t account[32],
                           uint8_t out[32])
{
    return answer_zeros(frame, 'c', vt_view_of(account, 32), out);
}

static vt_status mock_call(struct vt_vm_frame *frame,
                           const struct vt_vm_message *message,
                           uint32_t *outcome, struct vt_view *output)
{
    *outcome = VT_OUT_DONE;
    *output = vt_view_str("");
    return enter(frame, 'x', message->input);
}

static vt_status mock_event(struct vt_vm_frame *frame, struct vt_tab topics,
                            struct vt_view data)
{
    (void)topics;
    return enter(frame, 'e', data);
}

static vt_status mock_schedule(struct vt_vm_frame *frame, int64_t time_ms,
                               struct vt_view input, int64_t gas, uint64_t *id)
{
    (void)time_ms;
    (void)gas;
    *id = 0;
    return enter(frame, 's', input);
}

static vt_status mock_cancel(struct vt_vm_frame *frame, uint64_t id)
{
    return enter(frame, 'C', vt_view_of(&id, sizeof id));
}

static vt_status mock_hash(struct vt_vm_frame *frame, uint32_t algorithm,
                           struct vt_view data, uint8_t out[32])
{
    (void)algorithm;
    return answer_zeros(frame, 'h', data, out);
}

static vt_status mock_verify(struct vt_vm_frame *frame, struct vt_view scheme,
                             struct vt_view public_key, struct vt_view message,
                             struct vt_view signature, uint8_t signer[32])
{
    (void)scheme;
    (void)public_key;
    (void)signature;
    return answer_zeros(frame, 'v', message, signer);
}

static vt_status mock_roles(struct vt_vm_frame *frame,
                            const uint8_t account[32], struct vt_view *roles)
{
    *roles = vt_view_str("");
    return enter(frame, 'r', vt_view_of(account, 32));
}

static const struct vt_vm_host mock = {
    .size = VT_UPTO(struct vt_vm_host, roles),
    .finish = mock_finish,
    .request = mock_request,
    .get = mock_get,
    .put = mock_put,
    .next = mock_next,
    .balance = mock_balance,
    .code = mock_code,
    .call = mock_call,
    .event = mock_event,
    .schedule = mock_schedule,
    .cancel = mock_cancel,
    .hash = mock_hash,
    .verify = mock_verify,
    .roles = mock_roles,
};

vt_status vt_cell_load(struct vt_cell *cell, struct vt_view code, int64_t gas,
                       struct vt_vm_loaded *loaded, struct vt_err *err)
{
    const struct vt_vm_program program = {.size = sizeof program,
                                          .revision =
                                              cell->stable->revision_max,
                                          .gas = gas,
                                          .code = vt_cell_fenced(cell, code)};
    vt_status status;

    *loaded = (struct vt_vm_loaded){.size = sizeof *loaded};
    status = cell->stable->load(cell->vm, &program, loaded, err);
    VT_EXPECT(cell->t,
              (status == VT_OK && loaded->outcome == VT_OUT_DONE) ==
                  (loaded->code != NULL),
              "R29: load returned %d with outcome %u and %s code", status,
              loaded->outcome, loaded->code == NULL ? "no" : "some");
    return status;
}

void vt_cell_execute(struct vt_cell *cell, struct vt_code *code, int64_t gas,
                     uint32_t depth, struct vt_cell_end *end)
{
    struct call c = {.frame = {.size = VT_UPTO(struct vt_vm_frame, input),
                               .depth = depth,
                               .flags = cell->flags,
                               .gas = gas,
                               .height = 7,
                               .time_ms = 7000,
                               .self = {1},
                               .caller = {2},
                               .input = vt_view_str(VT_CELL_INPUT)},
                     .cell = cell,
                     .end = end,
                     .gas = gas};

    memset(end, 0, sizeof *end);
    end->status = cell->stable->execute(cell->vm, code, &mock, &c.frame);
    VT_EXPECT(cell->t, end->status != VT_E_STATE || !c.has_ended,
              "R25: execute returned the host's VT_E_STATE, which would halt "
              "the chain: return VT_OK");
    if (!c.has_ended) {
        read_gas(&c);
    }
    end->gas_left = c.gas;
}
