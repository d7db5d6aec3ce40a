/* SPDX-License-Identifier: Apache-2.0
 *
 * migration_plan.c - turns an upgrade into the tasks of a migration.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/migration.h"
#include "modules/contracts/prices.h"
#include "modules/contracts/value.h"

#include <inttypes.h>

struct plan {
    struct vt_exec *x;
    const struct vt_address *contract;
    struct vt_upgrade upgrade;
    uint64_t gas, gas_max;
    struct vt_buf *stranded; /* each timer's id, and the reason as text */
    struct vt_err err;
};

static int first_row(struct plan *p, struct vt_view name, struct vt_scan *scan,
                     struct vt_view *value)
{
    p->gas += VT_GAS_NEXT;
    return vt_migration_next_entry(p->x, p->contract, name, vt_view_of(NULL, 0),
                                   scan, value);
}

static int is_empty(void *plan, const struct vt_declaration *storage)
{
    struct vt_view value;
    struct vt_scan scan;

    return !first_row(plan, storage->name, &scan, &value);
}

/* Returns the newest version that had this package, or 0. */
static uint32_t find_version(struct plan *p, uint32_t versions,
                             const struct vt_hash *package)
{
    struct vt_contract_version version;

    for (uint32_t i = versions; i > 0 && versions - i < VT_UPGRADE_LOOK_BACK;
         i--) {
        if (vt_contract_version_load(p->x->store, p->contract, i, &version) &&
            vt_hash_eq(&version.code, package)) {
            return i;
        }
    }
    return 0;
}

static void save_task(struct plan *p, int is_index,
                      const struct vt_migration_task *task)
{
    p->gas +=
        VT_GAS_WRITE + VT_GAS_INDEX + 2 * (VT_GAS_KEPT_BYTE * task->name.len);
    vt_migration_task_save(p->x->store, p->contract, (uint8_t)is_index,
                           task->name, task);
}

/* ---- conversions --------------------------------------------------------- */

/* The rows of a storage that is half converted have two types, so only the
 * converter for the same data version can go on. It does so in the order of the
 * new code, which may be what mends the migration. */
static uint32_t plan_unfinished(struct plan *p)
{
    const struct vt_declarations *list = &p->upgrade.next->storage;
    struct vt_migration_task task;
    struct vt_scan scan;

    vt_migration_seek_tasks(p->contract, 0, &scan);
    while (vt_migration_task_next(p->x->store, &scan, &task)) {
        const struct vt_declaration *storage =
            vt_declaration_find(list, task.name);
        uint32_t place;

        p->gas += VT_GAS_NEXT;
        if (p->upgrade.raises_version || storage == NULL ||
            storage->converter == NULL) {
            (void)vt_err_set(&p->err, VT_E_INVALID,
                             "%.*s is not converted yet: keep its converter "
                             "and data_version = %u until it is",
                             VT_QUOTE(task.name), p->upgrade.old->data_version);
            return VT_TX_MIGRATING;
        }
        place = (uint32_t)(storage - list->items);
        if (task.place != place) {
            task.place = place;
            save_task(p, 0, &task);
        }
    }
    return VT_TX_DONE;
}

/* A wrong type for the old value is better found before the contract stops. */
static uint32_t check_old_type(struct plan *p,
                               const struct vt_declaration *storage,
                               struct vt_view value)
{
    const struct vt_declaration *converter = storage->converter;
    struct vt_buf checked = VT_BUF_INIT(VT_VM_TEXT_MAX);
    const vt_status status =
        vt_value_check(p->x->rules, converter->members[storage->count].type,
                       value, &checked, &p->err);

    p->gas +=
        (VT_GAS_JSON_BYTE + VT_GAS_JSON_TOKEN) * (value.len + checked.len);
    vt_buf_fini(&checked);
    vt_store_fail(p->x->store, status == VT_E_NOMEM ? status : VT_OK);
    if (status == VT_OK) {
        return VT_TX_DONE;
    }
    (void)vt_err_wrap(&p->err, "%.*s does not accept the stored values",
                      VT_QUOTE(converter->name));
    return VT_TX_INCOMPATIBLE;
}

static uint32_t plan_conversions(struct plan *p)
{
    const struct vt_declarations *list = &p->upgrade.next->storage;
    uint32_t code = VT_TX_DONE;

    for (uint32_t i = 0; code == VT_TX_DONE && i < list->count; i++) {
        const struct vt_declaration *storage = &list->items[i];
        struct vt_view value;
        struct vt_scan scan;

        if (storage->converter != NULL &&
            first_row(p, storage->name, &scan, &value)) {
            const struct vt_view key = vt_view_of(
                scan.key.bytes + VT_ADDRESS_LEN, scan.key.len - VT_ADDRESS_LEN);

            if (vt_migration_key_fits(p->x, storage, key)) {
                code = check_old_type(p, storage, value);
            }
            save_task(p, 0,
                      &(struct vt_migration_task){
                          .name = storage->name, .place = i, .visits = 1});
        }
    }
    return code;
}

/* ---- indexes ------------------------------------------------------------- */

/* Returns the index of the same name in another interface, or NULL. */
static const struct vt_declaration *counterpart(
    const struct vt_interface *other, const struct vt_declaration *storage,
    const struct vt_declaration *index)
{
    const struct vt_declaration *found =
        vt_declaration_find(&other->storage, storage->name);

    return found == NULL ? NULL
                         : vt_declaration_find(
                               &(struct vt_declarations){found->indexes,
                                                         found->index_count},
                               index->name);
}

/* The compatibility checks have compared the types. */
static int is_same_index(const struct vt_declaration *old,
                         const struct vt_declaration *next)
{
    int is_same =
        old != NULL && old->count == next->count && old->flags == next->flags;

    for (uint32_t i = 0; is_same && i < old->count; i++) {
        is_same = vt_view_eq(old->members[i].name, next->members[i].name);
    }
    return is_same;
}

static int is_unfinished(struct plan *p, const struct vt_declaration *index)
{
    struct vt_migration_task task;

    p->gas += VT_GAS_READ;
    return vt_migration_task_load(p->x->store, p->contract, 1, index->name,
                                  &task);
}

static void plan_index(struct plan *p, const struct vt_declaration *storage,
                       const struct vt_declaration *index, int is_kept)
{
    if (is_unfinished(p, index) || !is_empty(p, storage)) {
        save_task(p, 1,
                  &(struct vt_migration_task){.name = index->name,
                                              .deletes = 1,
                                              .visits = is_kept != 0});
    }
}

static int needs_building(struct plan *p, const struct vt_declaration *storage,
                          const struct vt_declaration *index)
{
    const struct vt_upgrade *u = &p->upgrade;

    if (!is_same_index(counterpart(u->old, storage, index), index)) {
        return 1;
    }
    /* A migration may write to the rows that a half-built index has passed.
     * Without a data version, `migrate` may change every type. */
    return u->raises_version
               ? storage->converter != NULL || is_unfinished(p, index)
               : u->runs_migrate;
}

static void plan_indexes(struct plan *p, const struct vt_interface *interface,
                         int is_next)
{
    for (uint32_t i = 0; i < interface->storage.count; i++) {
        const struct vt_declaration *storage = &interface->storage.items[i];

        for (uint32_t k = 0; k < storage->index_count; k++) {
            const struct vt_declaration *index = &storage->indexes[k];

            if (is_next
                    ? needs_building(p, storage, index)
                    : counterpart(p->upgrade.next, storage, index) == NULL) {
                plan_index(p, storage, index, is_next);
            }
        }
    }
}

/* ---- timers -------------------------------------------------------------- */

/* Whether the input names a method that can change state, and fits it. */
static int can_run(struct plan *p, const struct vt_interface *interface,
                   struct vt_view input, struct vt_err *err)
{
    struct vt_buf checked = VT_BUF_INIT(VT_VM_TEXT_MAX);
    const struct vt_declaration *method;
    const vt_status status =
        vt_input_check(p->x->rules, interface, input, &method, &checked, err);

    p->gas +=
        (VT_GAS_JSON_BYTE + VT_GAS_JSON_TOKEN) * (input.len + checked.len) +
        (uint64_t)VT_GAS_JSON_TOKEN * interface->methods.count;
    vt_buf_fini(&checked);
    vt_store_fail(p->x->store, status == VT_E_NOMEM ? status : VT_OK);
    if (status == VT_OK && (method->flags & VT_METHOD_VIEW) != 0) {
        (void)vt_err_set(err, VT_E_INVALID, "%.*s is a view",
                         VT_QUOTE(method->name));
        return 0;
    }
    return status == VT_OK;
}

static void plan_timer(struct plan *p, uint64_t id, struct vt_view input)
{
    struct vt_err reason = VT_ERR_INIT;
    struct vt_err ignored = VT_ERR_INIT;

    if (!can_run(p, p->upgrade.next, input, &reason) &&
        can_run(p, p->upgrade.old, input, &ignored)) {
        p->gas += VT_GAS_READ + VT_GAS_KEPT_BYTE * strlen(reason.text);
        (void)vt_buf_put_u64(p->stranded, id);
        vt_store_fail(p->x->store,
                      vt_buf_put_var(p->stranded, vt_view_str(reason.text)));
    }
}

static void plan_queued_timer(struct plan *p, const struct vt_timer *timer)
{
    struct vt_tx_wake wake;

    if (timer->kind == VT_TX_WAKE &&
        vt_address_eq(&timer->sender, p->contract) &&
        vt_tx_wake_decode(timer->payload, &wake) == VT_OK) {
        plan_timer(p, wake.id, wake.input);
    }
}

static int pays_for_next(struct plan *p)
{
    p->gas += VT_GAS_NEXT;
    return p->gas <= p->gas_max;
}

static void plan_timers(struct plan *p)
{
    struct vt_ledger_store *store = p->x->store;
    struct vt_kept_timer kept;
    struct vt_timer_slot slot;
    struct vt_timer timer;
    struct vt_scan scan;

    vt_kept_timer_seek(p->contract, 0, 0, VT_ADDRESS_LEN, &scan);
    while (pays_for_next(p) && vt_kept_timer_next(store, &scan, &kept)) {
        plan_timer(p, kept.id, kept.input);
    }
    vt_timer_slot_seek(p->contract, VT_TX_WAKE, 0, 0,
                       VT_ADDRESS_LEN + sizeof timer.kind, &scan);
    while (pays_for_next(p) && vt_timer_slot_next(store, &scan, &slot) &&
           vt_queued_timer_load(store, slot.number, &timer)) {
        p->gas += VT_GAS_READ;
        plan_queued_timer(p, &timer);
    }
    /* The queue of rule version 2 empties in the first blocks of version 3. */
    vt_timer_seek(0, 0, 0, &scan);
    while (pays_for_next(p) && vt_timer_next(store, &scan, &timer)) {
        plan_queued_timer(p, &timer);
    }
}

/* The call has succeeded, and its gas stays used. */
static void refuse_after_call(struct vt_contract_job *job, const char *message)
{
    const int64_t gas_left = job->message.result.gas_left;

    vt_buf_clear(&job->output);
    vt_buf_clear(&job->run.events);
    job->run.event_count = 0;
    memset(&job->run.burned, 0, sizeof job->run.burned);
    vt_contract_job_refuse(job, "Incompatible", message);
    job->message.result.gas_left = gas_left;
}

uint32_t vt_migration_check_timers(struct vt_contract_job *job,
                                   struct vt_view stranded)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_rd rd;

    vt_rd_init(&rd, stranded);
    for (uint64_t id = vt_rd_u64(&rd); id != 0; id = vt_rd_u64(&rd)) {
        const struct vt_view reason = vt_rd_var(&rd, sizeof err.text);
        uint64_t due_ms;

        if (vt_contract_timer_load(job->x->store, &job->message.to, id,
                                   &due_ms)) {
            (void)vt_err_set(&err, VT_E_INVALID,
                             "the waiting timer %" PRIu64
                             " would fail: keep its "
                             "method, or cancel it in migrate (%.*s)",
                             id, (int)reason.len, (const char *)reason.ptr);
            refuse_after_call(job, err.text);
            return VT_TX_INCOMPATIBLE;
        }
    }
    return VT_TX_DONE;
}

/* ---- the whole plan ------------------------------------------------------ */

uint32_t vt_migration_plan(struct vt_contract_job *job,
                           const struct vt_contract *contract,
                           const struct vt_hash *package,
                           const struct vt_interface *old,
                           const struct vt_interface *next,
                           struct vt_buf *stranded)
{
    const int has_migrate =
        vt_declaration_find(&next->methods, vt_view_str("migrate")) != NULL;
    struct plan p = {
        .x = job->x,
        .contract = &job->message.to,
        .upgrade = {.old = old,
                    .next = next,
                    .versions = contract->versions,
                    .is_same_package = vt_hash_eq(&contract->code, package),
                    .is_empty = is_empty,
                    .ctx = &p},
        .gas_max = job->gas_limit,
        .stranded = stranded,
        .err = VT_ERR_INIT};
    uint32_t code;

    if (has_migrate || next->data_version > 0) {
        p.upgrade.former_version =
            find_version(&p, contract->versions, package);
    }
    code = vt_upgrade_judge(&p.upgrade, &p.err);
    if (code == VT_TX_DONE) {
        code = vt_upgrade_judge_input(old, next, &job->message.input, &p.err);
    }
    code = code == VT_TX_DONE ? plan_unfinished(&p) : code;
    if (code == VT_TX_DONE && p.upgrade.raises_version) {
        code = plan_conversions(&p);
    }
    if (code == VT_TX_DONE) {
        plan_indexes(&p, old, 0);
        plan_indexes(&p, next, 1);
    }
    if (code == VT_TX_DONE && !vt_interface_keeps_inputs(old, next)) {
        plan_timers(&p);
    }
    if (!vt_contract_job_spend(job, p.gas)) {
        return VT_TX_RUN_NO_GAS;
    }
    if (code != VT_TX_DONE) {
        vt_contract_job_refuse(
            job, code == VT_TX_MIGRATING ? "Migrating" : "Incompatible",
            p.err.text);
    }
    job->message.skips_migrate = has_migrate && !p.upgrade.runs_migrate;
    return code;
}
