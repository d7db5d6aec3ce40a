/* SPDX-License-Identifier: Apache-2.0
 *
 * rpc.c - contract.get, contract.package, contract.storage and contract.timers,
 * which read the state.
 */
#include "api/methods.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/utf8.h"
#include "ledger/index.h"
#include "modules/contracts/files.h"
#include "modules/contracts/interface.h"
#include "modules/contracts/kept.h"
#include "modules/contracts/migration.h"
#include "modules/ownership/ownership.h"

/* ---- contract.get -------------------------------------------------------- */

static void put_versions(struct vt_json_maker *m, const struct vt_state *state,
                         const struct vt_args *args,
                         const struct vt_contract *c)
{
    struct vt_paging page = vt_paging_of(args);

    vt_paging_select(&page, c->versions);
    vt_paging_put_next(m, &page);
    vt_json_open_array(m, "versions");
    for (uint64_t i = page.first + 1; i <= page.end; i++) {
        struct vt_contract_version v;

        if (vt_contract_version_get(state, &args->address, (uint32_t)i, &v) ==
            VT_OK) {
            vt_json_open_object(m, NULL);
            vt_json_put_u64(m, "number", i);
            vt_show_u64(m, "height", v.height);
            vt_json_put_hash(m, "code", &v.code);
            vt_json_close(m);
        }
    }
    vt_json_close(m);
}

static void put_last_timer(struct vt_json_maker *m, const struct vt_args *args)
{
    struct vt_last_timer timer;

    if (vt_last_timer_get(args->snap->state, &args->address, &timer) == VT_OK) {
        vt_json_open_object(m, "last_timer");
        vt_show_u64(m, "id", timer.id);
        vt_show_u64(m, "height", timer.height);
        vt_json_put_u64(m, "outcome", timer.outcome);
        vt_show_output(m, timer.outcome, timer.output);
        vt_json_close(m);
    }
}

static void put_migration(struct vt_json_maker *m,
                          const struct vt_contract_migration *migration)
{
    const int has_stopped = migration->error.len > 0;

    vt_json_open_object(m, "migration");
    vt_json_put_text(m, "status", has_stopped ? "stopped" : "running");
    vt_show_u64(m, "since", migration->since);
    vt_show_u64(m, "rows", migration->rows);
    vt_show_u64(m, "gas_used", migration->gas_used);
    vt_json_put_view(m, "task", migration->task);
    if (migration->row.len > 0) {
        (void)vt_show_value(m, "row", migration->row);
    }
    if (has_stopped) {
        vt_show_output(m, VT_OUT_REVERTED, migration->error);
    }
    vt_json_close(m);
}

static void put_count(struct vt_json_maker *m, const struct vt_args *args,
                      const char *name, struct vt_view key)
{
    struct vt_view count;

    if (vt_storage_get(args->snap->state, &args->address, key, &count) ==
        VT_OK) {
        (void)vt_show_value(m, name, count);
    }
}

static void put_deployment(struct vt_json_maker *m, const struct vt_args *args,
                           const struct vt_contract *c)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_deployment d = {0};
    struct vt_package package;
    struct vt_contract_migration migration;
    const int is_migrating =
        vt_contract_migration_get(args->snap->state, &args->address,
                                  &migration) == VT_OK;

    (void)vt_deployment_get(args->snap->state, &args->address, &d);
    vt_json_put_text(m, "status",
                     d.is_retired            ? "retired"
                     : d.paused_by_governors ? "paused_by_governors"
                     : d.paused_by_owner     ? "paused"
                     : is_migrating          ? "migrating"
                                             : "active");
    if (is_migrating) {
        put_migration(m, &migration);
    }
    if (!d.is_package) {
        return;
    }
    vt_json_put_hash(m, "package", &c->code);
    if (!vt_hash_is_zero(&d.runtime)) {
        vt_json_put_hash(m, "runtime", &d.runtime);
    }
    if (vt_contract_package(args->snap->state, &args->address, &bytes,
                            &package) == VT_OK) {
        (void)vt_show_value(m, "interface", package.interface);
        /* Without an interface, a contract may use any key itself. */
        if (package.interface.len > 0) {
            put_count(m, args, "skipped_rows", VT_SKIPPED_ROWS_KEY);
            put_count(m, args, "deleted_rows", VT_DELETED_ROWS_KEY);
        }
    }
    vt_buf_fini(&bytes);
    put_last_timer(m, args);
}

void vt_compute_contract_get(struct vt_answer *a, const struct vt_args *args)
{
    const struct vt_state *state = a->d.state;
    struct vt_view code = {NULL, 0};
    struct vt_account account;
    struct vt_contract c;
    struct vt_hash word;

    if (vt_contract_get(state, &args->address, &c) != VT_OK) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "there is no contract at this address");
        return;
    }
    vt_describe_address(&a->d, "contract", args->address);
    vt_describe_optional_address(&a->d, "owner", c.owner);
    vt_describe_offer(&a->d, VT_TX_CONTRACT_OWNERSHIP,
                      vt_view_of(args->address.b, VT_ADDRESS_LEN));
    vt_describe_number(&a->d, "since", c.since);
    vt_json_put_view(&a->json, "bytecode", c.bytecode);
    (void)vt_code_get(state, &c.code, &code);
    vt_json_put_hex(&a->json, "code", code);
    put_deployment(&a->json, args, &c);
    vt_json_put_u64(&a->json, "version", c.versions);
    put_versions(&a->json, state, args, &c);
    if (vt_account_get(state, &args->address, &account) == VT_OK) {
        vt_describe_token(&a->d, "balance", account.token);
    }
    if (args->has_key &&
        vt_slot_get(state, &args->address, &args->key, &word) == VT_OK) {
        vt_json_put_hash(&a->json, "entry", &word);
    }
}

/* ---- contract.package ---------------------------------------------------- */

/* In hexadecimal, the largest package would not fit into one response. */
#define PACKAGE_PART_MAX (1u << 20)

void vt_compute_contract_package(struct vt_answer *a,
                                 const struct vt_args *args)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_package package;
    const vt_status status = vt_contract_package(
        args->snap->state, &args->address, &bytes, &package);

    if (status == VT_OK) {
        const size_t first =
            args->first < bytes.len ? (size_t)args->first : bytes.len;
        const size_t left = bytes.len - first;

        vt_json_put_u64(&a->json, "size", bytes.len);
        vt_json_put_hex(&a->json, "bytes",
                        vt_view_of(bytes.data + first, left < PACKAGE_PART_MAX
                                                           ? left
                                                           : PACKAGE_PART_MAX));
    } else if (status == VT_E_NOTFOUND) {
        vt_answer_fail(
            a, VT_RPC_NOT_FOUND,
            "there is no contract with a package at this address, or "
            "it is retired");
    } else {
        vt_answer_fail(a, VT_RPC_INTERNAL,
                       "the package cannot be read (status %d)", (int)status);
    }
    vt_buf_fini(&bytes);
}

/* ---- contract.storage ---------------------------------------------------- */

/* `storage` is NULL for a contract without an interface. */
static void put_entry(struct vt_json_maker *m,
                      const struct vt_declaration *storage, struct vt_view key,
                      struct vt_view value)
{
    struct vt_buf parts = VT_BUF_INIT(VT_VM_TEXT_MAX);
    int is_typed;

    (void)vt_buf_put_u8(&parts, '[');
    is_typed = storage != NULL && vt_storage_key_decode(storage, key, &parts);
    parts.len -= parts.len > 1; /* the last comma */
    (void)vt_buf_put_u8(&parts, ']');
    vt_json_open_object(m, NULL);
    if (!is_typed || !vt_show_value(m, "key", vt_buf_view(&parts))) {
        vt_json_put_hex(m, "key_hex", key);
    }
    if (storage == NULL || !vt_show_value(m, "value", value)) {
        vt_json_put_hex(m, "value_hex", value);
    }
    vt_json_close(m);
    vt_buf_fini(&parts);
}

/* The cursor is the last key without the prefix, so it cannot lead out of it.
 */
static void put_page(struct vt_answer *a, const struct vt_args *args,
                     const struct vt_declaration *storage,
                     struct vt_view prefix)
{
    const size_t start = sizeof args->address.b;
    uint64_t left = args->page_size;
    struct vt_ledger_store *store = vt_answer_store(a);
    struct vt_entry_key last;
    struct vt_view value;
    struct vt_scan scan;

    vt_storage_seek(&args->address, prefix, start + prefix.len, &scan);
    if (args->has_after) {
        vt_entry_key_add(&scan.key, args->after.data, args->after.len);
        scan.has_started = 1;
    }
    vt_json_open_array(&a->json, "items");
    for (; left > 0 && vt_storage_next(store, &scan, &value); left--) {
        put_entry(&a->json, storage,
                  vt_view_of(scan.key.bytes + start, scan.key.len - start),
                  value);
    }
    vt_json_close(&a->json);
    last = scan.key;
    if (left == 0 && vt_storage_next(store, &scan, &value)) {
        vt_json_put_hex(&a->json, "next",
                        vt_view_of(last.bytes + scan.prefix_len,
                                   last.len - scan.prefix_len));
    } else {
        vt_json_put_null(&a->json, "next");
    }
}

static void put_typed_page(struct vt_answer *a, const struct vt_args *args,
                           const struct vt_interface *interface)
{
    const struct vt_json *parts = vt_json_at(args->json, "prefix");
    const struct vt_declaration *storage = vt_declaration_find(
        &interface->storage,
        vt_view_str(args->has_storage ? args->storage : ""));
    struct vt_buf json = VT_BUF_INIT(VT_VM_TEXT_MAX);
    struct vt_buf prefix = VT_BUF_INIT(VT_STORAGE_KEY_MAX);
    struct vt_err err = {.size = sizeof err, .text = "'prefix' is too long"};

    (void)(parts == NULL ? vt_buf_printf(&json, "[]")
                         : vt_json_print(parts, 0, &json));
    if (storage == NULL) {
        vt_call_fail_param(a->call, "storage",
                           "see `interface` in contract.get",
                           "'storage' must name a storage of the contract");
    } else if (json.failed != VT_OK ||
               vt_storage_key_encode(args->chain->rules, storage,
                                     vt_buf_view(&json), &prefix,
                                     &err) != VT_OK) {
        vt_call_fail_param(a->call, "prefix", "the first parts of the key",
                           err.text);
    } else {
        put_page(a, args, storage, vt_buf_view(&prefix));
    }
    vt_buf_fini(&json);
    vt_buf_fini(&prefix);
}

void vt_compute_contract_storage(struct vt_answer *a,
                                 const struct vt_args *args)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_interface *interface = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_package package;
    vt_status status = vt_contract_package(args->snap->state, &args->address,
                                           &bytes, &package);

    if (status == VT_OK && package.interface.len > 0) {
        status = vt_interface_parse(package.interface, &interface, &err);
    }
    if (status == VT_E_NOTFOUND) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "no package runs at this address: there is no contract, "
                       "it is retired, or it has the slots of a draft VM");
    } else if (status != VT_OK) {
        vt_answer_fail(a, VT_RPC_INTERNAL, "the package cannot be read");
    } else if (interface != NULL) {
        put_typed_page(a, args, interface);
    } else if (args->has_storage || vt_json_at(args->json, "prefix") != NULL) {
        vt_call_fail_param(a->call, "storage", "nothing",
                           "the contract has no interface: leave out "
                           "'storage' and 'prefix'");
    } else {
        put_page(a, args, NULL, vt_view_str(""));
    }
    vt_interface_free(interface);
    vt_buf_fini(&bytes);
}

/* ---- contract.timers ----------------------------------------------------- */

#define CURSOR_LEN 16u

/* The list merges the contract's queue in the kernel with its kept timers, in
 * the order of these two numbers. */
struct position {
    uint64_t due_ms, id;
};

struct item {
    struct vt_kept_timer timer; /* Only a kept one has a reason. */
    int is_kept;
};

static int next_queued(struct vt_ledger_store *store,
                       const struct vt_address *contract, struct position after,
                       struct vt_kept_timer *out)
{
    struct vt_timer_slot slot;
    struct vt_timer timer;
    struct vt_tx_wake wake;
    struct vt_scan scan;

    /* An id is the timer's number plus one. */
    vt_timer_slot_seek(contract, VT_TX_WAKE, after.due_ms, after.id,
                       VT_ADDRESS_LEN + sizeof timer.kind, &scan);
    if (!vt_timer_slot_next(store, &scan, &slot) ||
        !vt_queued_timer_load(store, slot.number, &timer) ||
        vt_tx_wake_decode(timer.payload, &wake) != VT_OK) {
        return 0;
    }
    *out = (struct vt_kept_timer){.id = wake.id,
                                  .due_ms = timer.due_ms,
                                  .gas = wake.gas,
                                  .input = wake.input};
    return 1;
}

/* Returns 0 at the end of the list. */
static int next_item(struct vt_ledger_store *store,
                     const struct vt_address *contract, struct position after,
                     struct item *out)
{
    const int has_queued = next_queued(store, contract, after, &out->timer);
    struct vt_kept_timer kept;
    struct vt_scan scan;

    vt_kept_timer_seek(contract, after.due_ms, after.id, VT_ADDRESS_LEN, &scan);
    scan.has_started = 1;
    /* A kept timer that is queued again is in both, and counts as queued. */
    out->is_kept =
        vt_kept_timer_next(store, &scan, &kept) &&
        (!has_queued || kept.due_ms < out->timer.due_ms ||
         (kept.due_ms == out->timer.due_ms && kept.id < out->timer.id));
    if (out->is_kept) {
        out->timer = kept;
    }
    return has_queued || out->is_kept;
}

static void put_timer(struct vt_answer *a, const struct vt_args *args,
                      const struct item *item)
{
    static const char *const reasons[] = {
        [VT_OBSTACLE_PAUSED] = "paused",
        [VT_OBSTACLE_SUSPENDED] = "suspended",
        [VT_OBSTACLE_USE_FEE] = "use_fee",
        [VT_OBSTACLE_NO_FUNDS] = "no_funds",
        [VT_OBSTACLE_GAS_LIMIT] = "gas_limit",
        [VT_OBSTACLE_ASSET_CONTROL] = "asset_control",
        [VT_OBSTACLE_INVALID_WRITE] = "invalid_write",
        [VT_OBSTACLE_FAILED] = "failed"};
    const struct vt_kept_timer *timer = &item->timer;
    const int is_due =
        timer->due_ms <= (uint64_t)args->snap->status.final_time_ms;

    vt_json_open_object(&a->json, NULL);
    vt_describe_number(&a->d, "id", timer->id);
    vt_describe_number(&a->d, "due_ms", timer->due_ms);
    vt_describe_number(&a->d, "gas", timer->gas);
    vt_describe_text(&a->d, "input", timer->input);
    vt_json_put_text(&a->json, "status",
                     item->is_kept ? "kept"
                     : is_due      ? "queued"
                                   : "scheduled");
    if (item->is_kept) {
        vt_json_put_text(&a->json, "reason", reasons[timer->reason]);
        vt_describe_address(&a->d, "subject", timer->subject);
        vt_describe_number(&a->d, "failed_at", timer->height);
        vt_json_put_bool(&a->json, "automatic",
                         vt_kept_timer_is_automatic(&args->address, timer));
        vt_describe_gas(&a->d, "retry_fee",
                        vt_timer_retry_fee(a->d.rules, timer));
    }
    if (item->is_kept && timer->reason == VT_OBSTACLE_FAILED) {
        vt_describe_text(&a->d, "error",
                         timer->error.len > 0 && vt_utf8_is_plain(timer->error)
                             ? timer->error
                             : vt_view_str(vt_outcome_text(timer->outcome)));
    }
    vt_json_close(&a->json);
}

static void put_timers(struct vt_answer *a, const struct vt_args *args,
                       struct position at)
{
    struct vt_ledger_store *store = vt_answer_store(a);
    uint8_t cursor[CURSOR_LEN];
    struct item item;
    struct vt_deployment d;
    int has_more;

    /* A retired contract's timers stay in the state for a while, but never run.
     */
    vt_deployment_load(store, &args->address, &d);
    has_more = !d.is_retired && next_item(store, &args->address, at, &item);
    vt_json_open_array(&a->json, "items");
    for (uint64_t left = args->page_size; left > 0 && has_more; left--) {
        put_timer(a, args, &item);
        at = (struct position){item.timer.due_ms, item.timer.id};
        has_more = next_item(store, &args->address, at, &item);
    }
    vt_json_close(&a->json);
    if (has_more) {
        vt_put_u64(cursor, at.due_ms);
        vt_put_u64(cursor + sizeof at.due_ms, at.id);
        vt_json_put_hex(&a->json, "next", vt_view_of(cursor, sizeof cursor));
    } else {
        vt_json_put_null(&a->json, "next");
    }
}

void vt_compute_contract_timers(struct vt_answer *a, const struct vt_args *args)
{
    struct position at = {0, 0};
    struct vt_contract contract;

    if (a->d.rules->version < VT_RULES_KEPT_TIMERS) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "timers can be listed from rule version 3; see `vtchain "
                       "chain upgrade`");
    } else if (vt_contract_get(a->d.state, &args->address, &contract) !=
               VT_OK) {
        vt_answer_fail(a, VT_RPC_NOT_FOUND,
                       "there is no contract at this address");
    } else if (args->has_after && args->after.len != CURSOR_LEN) {
        vt_call_fail_param(a->call, "after", "`next` of the last page",
                           "'after' is not a cursor of this list");
    } else {
        if (args->has_after) {
            at.due_ms = vt_get_u64(args->after.data);
            at.id = vt_get_u64(args->after.data + sizeof at.due_ms);
        }
        put_timers(a, args, at);
    }
}
