/* SPDX-License-Identifier: Apache-2.0
 *
 * meter.c - runs an action of another module with the gas of a job or a call.
 */
#include "modules/contracts/meter.h"

#include "base/bytes.h"
#include "modules/contracts/prices.h"
#include "modules/contracts/run.h"
#include "modules/contracts/value.h"

#define EVENT_MAX 2048u

static struct vt_meter *meter_of(const struct vt_exec *x)
{
    const struct vt_block_usage *block = x->scratch[VT_MODULE_INDEX_CONTRACTS];

    return block == NULL ? NULL : block->meter;
}

int vt_meter_is_running(const struct vt_exec *x)
{
    return meter_of(x) != NULL;
}

uint32_t vt_meter_run(struct vt_exec *x, const struct vt_tx *tx)
{
    /* The kind is dispatched again, which counts its charge again. */
    (void)!vt_amount_sub(x->listed, vt_tx_charge(x->rules, tx), &x->listed);
    return tx->gas_limit > x->rules->block_gas ? VT_TX_GAS_LIMIT
                                               : vt_actions_run(x, tx, 1);
}

uint32_t vt_meter_act(struct vt_meter *meter, const struct vt_tx *action)
{
    struct vt_run *run = meter->run;
    struct vt_exec *x = run->x;
    uint32_t code;

    run->block->meter = meter;
    x->receipt.burned = vt_amount_u64(0);
    code = vt_meter_spend(x, VT_GAS_ACTION);
    code = code != VT_TX_DONE ? code : vt_exec_action(x, action);
    run->block->meter = NULL;
    /* Both are parts of one supply. */
    (void)!vt_amount_add(run->burned, x->receipt.burned, &run->burned);
    return code;
}

uint64_t vt_meter_gas_left(const struct vt_exec *x)
{
    return meter_of(x)->gas_left;
}

uint32_t vt_meter_spend(struct vt_exec *x, uint64_t gas)
{
    struct vt_meter *meter = meter_of(x);
    const int has_gas = gas <= meter->gas_left;

    meter->gas_left = has_gas ? meter->gas_left - gas : 0;
    return has_gas ? VT_TX_DONE : VT_TX_RUN_NO_GAS;
}

void vt_meter_return(struct vt_exec *x, struct vt_amount result)
{
    struct vt_meter *meter = meter_of(x);

    meter->has_result = 1;
    meter->result = result;
}

static void put_event(struct vt_buf *out, const struct vt_rules *rules,
                      const char *name, const struct vt_event_field *fields)
{
    vt_put_literal(out, "[");
    vt_put_json_text(out, vt_view_str(name));
    for (const struct vt_event_field *f = fields; f->name != NULL; f++) {
        vt_put_literal(out, f == fields ? ",{\"" : ",\"");
        vt_put_literal(out, f->name);
        vt_put_literal(out, "\":");
        if (f->text != NULL) {
            vt_put_json_text(out, vt_view_str(f->text));
        } else if (f->amount != NULL) {
            vt_put_json_amount(out, *f->amount);
        } else {
            vt_put_json_address(out, rules, f->address);
        }
    }
    vt_put_literal(out, "}]");
}

uint32_t vt_meter_emit(struct vt_exec *x, const struct vt_address *source,
                       const char *name, const struct vt_event_field *fields)
{
    struct vt_run *run = meter_of(x)->run;
    struct vt_run_event event = {.contract = *source, .topic_count = 1};
    struct vt_buf data = VT_BUF_INIT(EVENT_MAX);
    uint32_t code;

    put_event(&data, x->rules, name, fields);
    vt_event_topic(vt_view_str(name), &event.topic[0]);
    event.data = vt_buf_view(&data);
    code = vt_meter_spend(x, VT_GAS_EVENT + (uint64_t)VT_GAS_KEPT_BYTE *
                                                (data.len + VT_HASH_LEN));
    vt_store_fail(x->store, data.failed);
    if (code == VT_TX_DONE) {
        /* The buffer has room for one event beyond the limit. */
        vt_store_fail(x->store, vt_run_event_encode(&event, &run->events));
        if (++run->event_count > VT_RUN_EVENTS_MAX ||
            run->events.len > VT_RUN_DATA_MAX) {
            code = VT_TX_RUN_FAILED;
        }
    }
    vt_buf_fini(&data);
    return code;
}
