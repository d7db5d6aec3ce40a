/* SPDX-License-Identifier: Apache-2.0
 *
 * trim.c - cuts results and events down to a signed-in account's part.
 *
 * From what others have done, only named members are copied, so that a member
 * which is added later stays hidden.
 */
#include "api/own/own.h"

#include "api/methods.h"
#include "base/bytes.h"

#define NAMES(...) ((const char *const[]){__VA_ARGS__, NULL})

static int is_one_of(const char *name, const char *const *names)
{
    while (*names != NULL && strcmp(*names, name) != 0) {
        names++;
    }
    return *names != NULL;
}

static void put_members(struct vt_json_maker *m, const struct vt_json *object,
                        const char *const *names, int are_wanted)
{
    const struct vt_json *value;
    const char *name = NULL;

    for (size_t i = 0; (value = vt_json_member(object, i, &name)) != NULL;
         i++) {
        if (is_one_of(name, names) == are_wanted) {
            vt_json_put(m, name, value);
        }
    }
}

void vt_own_put_except(struct vt_json_maker *m, const struct vt_json *object,
                       const char *const *names)
{
    put_members(m, object, names, 0);
}

/* Returns their number. With a NULL maker it only counts. */
static size_t put_hers(const struct vt_own *own, struct vt_json_maker *m,
                       const struct vt_json *items, const char *one,
                       const char *other)
{
    size_t count = 0;

    for (size_t i = 0; i < vt_json_count(items); i++) {
        const struct vt_json *item = vt_json_item(items, i);
        const int is_hers =
            vt_own_is_at(own, item, one) || vt_own_is_at(own, item, other);

        count += (size_t)is_hers;
        if (is_hers && m != NULL) {
            vt_json_put(m, NULL, item);
        }
    }
    return count;
}

void vt_own_put_items(const struct vt_own *own, struct vt_json_maker *m,
                      const char *key, const struct vt_json *items,
                      const char *one, const char *other)
{
    if (items != NULL) {
        vt_json_open_array(m, key);
        (void)put_hers(own, m, items, one, other);
        vt_json_close(m);
    }
}

static void put_empty_array(struct vt_json_maker *m, const char *key)
{
    vt_json_open_array(m, key);
    vt_json_close(m);
}

/* ---- the events of contracts --------------------------------------------- */

static int sees_event(const struct vt_own *own, const struct vt_json *event)
{
    const struct vt_json *fields = vt_json_at(event, "fields");
    struct vt_address contract;

    for (size_t i = 0; i < vt_json_count(fields); i++) {
        if (vt_own_is_at(own, vt_json_member(fields, i, NULL), "")) {
            return 1;
        }
    }
    return vt_address_parse(vt_json_text_or(event, "contract", ""), &contract,
                            NULL) == VT_OK &&
           vt_own_is_for_customers(own, &contract,
                                   vt_json_text_or(event, "name", ""));
}

static int sees_an_event(const struct vt_own *own, const struct vt_json *parent)
{
    const struct vt_json *events = vt_json_at(parent, "events");

    for (size_t i = 0; i < vt_json_count(events); i++) {
        if (sees_event(own, vt_json_item(events, i))) {
            return 1;
        }
    }
    return 0;
}

static void put_events(const struct vt_own *own, struct vt_json_maker *m,
                       const struct vt_json *parent)
{
    const struct vt_json *events = vt_json_at(parent, "events");

    vt_json_open_array(m, "events");
    for (size_t i = 0; i < vt_json_count(events); i++) {
        if (sees_event(own, vt_json_item(events, i))) {
            vt_json_put(m, NULL, vt_json_item(events, i));
        }
    }
    vt_json_close(m);
}

/* ---- what she has done --------------------------------------------------- */

static void put_her_run(const struct vt_own *own, struct vt_json_maker *m,
                        const char *key, const struct vt_json *run)
{
    if (run != NULL) {
        vt_json_open_object(m, key);
        vt_own_put_except(m, run, NAMES("events"));
        put_events(own, m, run);
        vt_json_close(m);
    }
}

static void put_effects(const struct vt_own *own, struct vt_json_maker *m,
                        const struct vt_json *json)
{
    vt_own_put_items(own, m, "postings", vt_json_at(json, "postings"), "from",
                     "to");
    vt_own_put_items(own, m, "accounts", vt_json_at(json, "accounts"), "", "");
    vt_own_put_items(own, m, "subjects", vt_json_at(json, "subjects"), "", "");
}

/* The sentence has only the payload and the sender's own payments. */
static void put_her_payments(const struct vt_own *own, struct vt_json_maker *m,
                             const struct vt_json *outcome)
{
    const struct vt_json *payments = vt_json_at(outcome, "payments");

    if (vt_json_is_array(payments)) {
        vt_json_open_object(m, "outcome");
        vt_own_put_except(m, outcome, NAMES("payments", "payments_omitted"));
        vt_own_put_items(own, m, "payments", payments, "from", "to");
        vt_json_close(m);
    } else if (outcome != NULL) {
        vt_json_put(m, "outcome", outcome);
    }
}

/* Her call may pay others and emit their events. */
static void put_her_outcome(const struct vt_own *own, struct vt_json_maker *m,
                            const struct vt_json *json)
{
    vt_own_put_except(
        m, json, NAMES("run", "outcome", "postings", "accounts", "subjects"));
    put_her_payments(own, m, vt_json_at(json, "outcome"));
    put_her_run(own, m, "run", vt_json_at(json, "run"));
    put_effects(own, m, json);
}

/* A compound transaction that pays her may pay others too. */
static int is_her_transaction(const struct vt_own *own,
                              const struct vt_json *parent)
{
    return vt_own_is_at(own, parent, "tx.sender") ||
           (strcmp(vt_json_text_or(parent, "tx.kind", ""), "transfer") == 0 &&
            vt_own_is_at(own, parent, "tx.to"));
}

/* ---- what others have done ----------------------------------------------- */

static void put_other_run(const struct vt_own *own, struct vt_json_maker *m,
                          const struct vt_json *run)
{
    vt_json_open_object(m, "run");
    put_members(m, run, NAMES("outcome", "gas_used", "contract", "text"), 1);
    vt_json_put_text(m, "output", "");
    put_events(own, m, run);
    vt_json_close(m);
}

/* ---- results ------------------------------------------------------------- */

int vt_own_trim_answer(const struct vt_own *own, const struct vt_json *result,
                       struct vt_json_maker *m)
{
    put_her_run(own, m, "result", result);
    return 1;
}

int vt_own_trim_outcome(const struct vt_own *own, const struct vt_json *result,
                        struct vt_json_maker *m)
{
    vt_json_open_object(m, "result");
    put_her_outcome(own, m, result);
    return 1;
}

int vt_own_trim_transaction(const struct vt_own *own,
                            const struct vt_json *result,
                            struct vt_json_maker *m)
{
    const struct vt_json *run = vt_json_at(result, "run");

    if (is_her_transaction(own, result)) {
        return vt_own_trim_outcome(own, result, m);
    }
    vt_json_open_object(m, "result");
    put_members(m, result, NAMES("where", "stage", "height", "index"), 1);
    if (sees_an_event(own, run)) {
        put_other_run(own, m, run);
    }
    return 1;
}

int vt_own_trim_history(const struct vt_own *own, const struct vt_json *result,
                        struct vt_json_maker *m)
{
    const struct vt_json *rows = vt_json_at(result, "txs");

    vt_json_open_object(m, "result");
    vt_own_put_except(m, result, NAMES("txs"));
    vt_json_open_array(m, "txs");
    for (size_t i = 0; i < vt_json_count(rows); i++) {
        if (is_her_transaction(own, vt_json_item(rows, i))) {
            vt_json_open_object(m, NULL);
            put_her_outcome(own, m, vt_json_item(rows, i));
            vt_json_close(m);
        }
    }
    return 1;
}

int vt_own_trim_proof(const struct vt_own *own, const struct vt_json *result,
                      struct vt_json_maker *m)
{
    struct vt_buf raw = VT_BUF_INIT(VT_TX_MAX);
    struct vt_tx_transfer transfer;
    struct vt_tx tx;
    const int is_hers =
        vt_json_get_hex(result, "tx", &raw, NULL) == VT_OK &&
        vt_tx_parse(vt_buf_view(&raw), &tx, NULL) == VT_OK &&
        (vt_own_is(own, &tx.sender) ||
         (tx.kind == VT_TX_TRANSFER &&
          vt_tx_transfer_decode(tx.payload, &transfer) == VT_OK &&
          vt_own_is(own, &transfer.to)));

    vt_buf_fini(&raw);
    vt_json_put(m, "result", result);
    return is_hers;
}

static void put_block(struct vt_json_maker *m, const struct vt_json *block)
{
    vt_own_put_except(m, block, NAMES("txs"));
    put_empty_array(m, "txs");
}

int vt_own_trim_block(const struct vt_own *own, const struct vt_json *result,
                      struct vt_json_maker *m)
{
    (void)own;
    vt_json_open_object(m, "result");
    put_block(m, result);
    return 1;
}

int vt_own_trim_contract(const struct vt_own *own, const struct vt_json *result,
                         struct vt_json_maker *m)
{
    (void)own;
    vt_json_open_object(m, "result");
    vt_own_put_except(m, result, NAMES("last_timer", "migration"));
    return 1;
}

/* ---- events -------------------------------------------------------------- */

static int put_timer(const struct vt_own *own, struct vt_json_maker *m,
                     const struct vt_json *data)
{
    const struct vt_json *run = vt_json_at(data, "run");

    put_members(m, data,
                NAMES("chain", "height", "block", "index", "time_ms", "timer"),
                1);
    put_other_run(own, m, run);
    put_effects(own, m, data);
    return sees_an_event(own, run) ||
           put_hers(own, NULL, vt_json_at(data, "accounts"), "", "") > 0;
}

/* Returns 0 if she has no part in it. */
static int put_event(const struct vt_own *own, struct vt_json_maker *m,
                     const char *name, const struct vt_json *data)
{
    if (strcmp(name, "contract") == 0) {
        vt_own_put_except(m, data, NAMES("events"));
        put_events(own, m, data);
        return sees_an_event(own, data);
    }
    if (strcmp(name, "transaction") == 0 && is_her_transaction(own, data)) {
        put_her_outcome(own, m, data);
        return 1;
    }
    if (strcmp(name, "timer") == 0) {
        return put_timer(own, m, data);
    }
    if (strcmp(name, "final") == 0) {
        put_block(m, data);
        return 1;
    }
    vt_json_put_members(m, data);
    return strcmp(name, "posting") == 0
               ? vt_own_is_at(own, data, "from") ||
                     vt_own_is_at(own, data, "to")
               : is_one_of(name, NAMES("halted", "evicted"));
}

vt_status vt_own_trim_event(const struct vt_own *own, const char *name,
                            struct vt_view data, struct vt_buf *out)
{
    struct vt_json *whole = NULL;
    struct vt_json *part = NULL;
    struct vt_json_maker m;
    vt_status status = vt_json_parse(data, data.len, &whole, NULL);
    int has_part;

    if (status != VT_OK) {
        return status;
    }
    vt_json_begin(&m);
    has_part = put_event(own, &m, name, whole);
    status = vt_json_end(&m, &part);
    if (status == VT_OK && has_part) {
        status = vt_json_print(part, 0, out);
    }
    vt_json_free(part);
    vt_json_free(whole);
    return status;
}
