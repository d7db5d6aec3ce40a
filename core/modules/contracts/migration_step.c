/* SPDX-License-Identifier: Apache-2.0
 *
 * migration_step.c - runs a migration, in steps that are timers of the ledger.
 */
#include "base/bytes.h"
#include "ledger/ending.h"
#include "ledger/timer.h"
#include "modules/contracts/changes.h"
#include "modules/contracts/frame.h"
#include "modules/contracts/migration.h"

#include <inttypes.h>
#include <stdio.h>

/* A step begins no row after it has used this part of block_gas. */
#define STEP_SHARE 8u
#define SHOWN_KEY_MAX 1024u

struct step {
    struct vt_exec *x;
    const struct vt_address *contract;
    struct vt_address owner;
    struct vt_contract_migration migration;
    struct vt_migration_task task; /* It has no name if none is left. */
    int is_index;
    uint8_t cursor[VT_STORAGE_KEY_MAX];
    uint64_t used, affordable;    /* gas */
    uint64_t fates[VT_ROW_FATES]; /* rows, in this step */
    struct vt_buf row, error;
};

int vt_contract_is_migrating(struct vt_exec *x,
                             const struct vt_address *contract)
{
    struct vt_contract_migration migration;

    return x->rules->version >= VT_RULES_CONTRACT_DATA &&
           vt_contract_migration_load(x->store, contract, &migration);
}

void vt_migration_seek_tasks(const struct vt_address *contract, int is_index,
                             struct vt_scan *out)
{
    vt_migration_task_seek(contract, (uint8_t)is_index, vt_view_of(NULL, 0),
                           VT_ADDRESS_LEN + 1, out);
}

int vt_migration_next_entry(struct vt_exec *x,
                            const struct vt_address *contract,
                            struct vt_view name, struct vt_view after,
                            struct vt_scan *scan, struct vt_view *value)
{
    vt_storage_seek(contract, after.len > 0 ? after : name,
                    VT_ADDRESS_LEN + name.len + 1, scan);
    if (after.len == 0) {
        vt_entry_key_add(&scan->key, "", 1);
    }
    scan->has_started = after.len > 0;
    return vt_storage_next(x->store, scan, value);
}

/* Returns the kind of any task of the contract, or -1 if it has none. */
static int find_any_task(struct vt_exec *x, const struct vt_address *contract,
                         struct vt_migration_task *out)
{
    struct vt_scan scan;

    vt_migration_task_seek(contract, 0, vt_view_of(NULL, 0), VT_ADDRESS_LEN,
                           &scan);
    return x->rules->version >= VT_RULES_CONTRACT_DATA &&
                   vt_migration_task_next(x->store, &scan, out)
               ? scan.key.bytes[VT_ADDRESS_LEN]
               : -1;
}

size_t vt_migration_collect(struct vt_exec *x,
                            const struct vt_address *contract)
{
    struct vt_migration_task task;
    const int kind = find_any_task(x, contract, &task);

    if (kind < 0) {
        return 0;
    }
    vt_migration_task_delete(x->store, contract, (uint8_t)kind, task.name);
    return task.name.len + task.cursor.len;
}

static void schedule(struct vt_exec *x, const struct vt_address *contract,
                     struct vt_contract_migration *migration)
{
    struct vt_buf payload = VT_BUF_INIT(VT_TIMER_PAYLOAD_MAX);
    struct vt_timer timer = {.due_ms = (uint64_t)x->block.time_ms,
                             .sender = *contract,
                             .kind = VT_TX_MIGRATION_STEP};

    vt_store_fail(x->store,
                  vt_tx_migration_step_encode(migration->rows, &payload));
    timer.payload = vt_buf_view(&payload);
    vt_timer_add(x, &timer);
    migration->timer = timer.number;
    migration->due_ms = timer.due_ms;
    vt_buf_fini(&payload);
}

static void clear_count(struct vt_exec *x, const struct vt_address *contract,
                        struct vt_view key)
{
    struct vt_view count;

    if (vt_storage_load(x->store, contract, key, &count)) {
        vt_storage_delete(x->store, contract, key);
    }
}

void vt_migration_start(struct vt_exec *x, const struct vt_address *contract)
{
    struct vt_contract_migration migration;
    struct vt_migration_task task;

    if (find_any_task(x, contract, &task) < 0) {
        return;
    }
    if (vt_contract_migration_load(x->store, contract, &migration)) {
        vt_timer_cancel(x, migration.due_ms, migration.timer);
    } else {
        migration.since = x->block.height;
        clear_count(x, contract, VT_SKIPPED_ROWS_KEY);
        clear_count(x, contract, VT_DELETED_ROWS_KEY);
    }
    migration.error.len = 0;
    schedule(x, contract, &migration);
    vt_contract_migration_save(x->store, contract, &migration);
}

void vt_migration_suspend(struct vt_exec *x, const struct vt_address *contract)
{
    struct vt_contract_migration migration;

    if (vt_contract_migration_load(x->store, contract, &migration) &&
        migration.error.len == 0) {
        vt_timer_cancel(x, migration.due_ms, migration.timer);
        migration.row.len = 0;
        migration.error = vt_view_str(
            "[\"Paused\",\"the owner has paused the contract\",\"\"]");
        vt_contract_migration_save(x->store, contract, &migration);
    }
}

/* ---- one step ------------------------------------------------------------ */

/* Converters may write to any storage, so the indexes come last. */
static void choose_task(struct step *s)
{
    struct vt_migration_task task;
    struct vt_scan scan;

    s->is_index = find_any_task(s->x, s->contract, &s->task) == 1;
    if (!s->is_index) {
        s->task = (struct vt_migration_task){.place = UINT32_MAX};
        vt_migration_seek_tasks(s->contract, 0, &scan);
        while (vt_migration_task_next(s->x->store, &scan, &task)) {
            s->task = task.place < s->task.place ? task : s->task;
            s->used += VT_GAS_NEXT;
        }
    }
    s->migration.task = s->task.name;
    vt_buf_clear(&s->row);
}

static void stop_for_funds(struct step *s)
{
    vt_put_failure(&s->error, "InsufficientFunds",
                   vt_view_str("the owner has too little of the gas asset to "
                               "pay for the migration"));
}

/* Returns 0 after it has stopped the migration. */
static int call(struct step *s, struct vt_migration_row *row)
{
    const struct vt_rules *rules = s->x->rules;
    const uint64_t most =
        vt_timer_gas_max(rules) - rules->block_gas / STEP_SHARE;
    const uint64_t left = s->affordable - s->used;
    struct vt_contract_job job;
    uint32_t code = VT_TX_RUN_FAILED;

    vt_buf_clear(&s->row);
    if (vt_contract_job_begin(&job, s->x, s->contract,
                              left < most ? left : most)) {
        job.message.to = *s->contract;
        job.message.row = row;
        /* The output is the new value, and not a result. */
        job.output.max = VT_STORAGE_VALUE_MAX;
        code = vt_contract_job_call(&job);
        s->used += (uint64_t)job.run.used;
    }
    if (code == VT_TX_RUN_NO_GAS && left < most) {
        stop_for_funds(s);
    } else if (code != VT_TX_DONE &&
               (job.output.len == 0 || job.output.len > s->error.max)) {
        vt_put_failure(&s->error, "Error",
                       vt_view_str("the converter has failed"));
    } else if (code != VT_TX_DONE) {
        (void)vt_buf_put(&s->error, job.output.data, job.output.len);
    }
    vt_contract_job_end(&job);
    return code == VT_TX_DONE;
}

static struct vt_view key_in(const struct vt_scan *scan)
{
    return vt_view_of(scan->key.bytes + VT_ADDRESS_LEN,
                      scan->key.len - VT_ADDRESS_LEN);
}

static void delete_entry(struct step *s)
{
    struct vt_view value;
    struct vt_scan scan;

    s->task.deletes =
        vt_migration_next_entry(s->x, s->contract, s->task.name,
                                vt_view_of(NULL, 0), &scan, &value) != 0;
    if (s->task.deletes) {
        vt_storage_delete(s->x->store, s->contract, key_in(&scan));
        s->used += VT_GAS_WRITE + VT_GAS_INDEX;
        s->migration.rows++;
    }
}

static void visit_row(struct step *s)
{
    const struct vt_view name = s->task.name;
    const uint8_t *stop = memchr(name.ptr, '.', name.len);
    enum vt_row_fate fate = VT_ROW_KEPT;
    struct vt_migration_row row = {
        .storage = name, .shown = &s->row, .fate = &fate};
    struct vt_scan scan;

    if (stop != NULL) {
        row.storage.len = (size_t)(stop - name.ptr);
        row.index = vt_view_of(stop + 1, name.len - row.storage.len - 1);
    }
    s->task.visits =
        vt_migration_next_entry(s->x, s->contract, row.storage, s->task.cursor,
                                &scan, &row.value) != 0;
    row.key = key_in(&scan);
    if (s->task.visits && call(s, &row)) {
        memcpy(s->cursor, row.key.ptr, row.key.len);
        s->task.cursor = vt_view_of(s->cursor, row.key.len);
        s->migration.rows++;
        s->fates[fate]++;
    }
}

static void advance(struct step *s)
{
    if (s->used >= s->affordable) {
        stop_for_funds(s);
        return;
    }
    if (s->task.deletes) {
        delete_entry(s);
    } else if (s->task.visits) {
        visit_row(s);
    }
    s->used += VT_GAS_NEXT;
    if (!s->task.deletes && !s->task.visits) {
        vt_migration_task_delete(s->x->store, s->contract, (uint8_t)s->is_index,
                                 s->task.name);
        s->used += VT_GAS_WRITE;
        choose_task(s);
    }
}

/* The owner pays, because the contract's balance may belong to its users. */
static void find_payer(struct step *s)
{
    const uint64_t price = s->x->rules->gas_price;
    struct vt_amount balance;
    struct vt_contract contract;

    vt_contract_load(s->x->store, s->contract, &contract);
    s->owner = contract.owner;
    balance = vt_bank_balance(s->x, &s->owner, &vt_asset_gas);
    s->affordable = price == 0
                        ? UINT64_MAX
                        : (balance.hi > 0 ? UINT64_MAX : balance.lo) / price;
}

static void pay(struct step *s)
{
    struct vt_exec *x = s->x;
    const size_t savepoint = vt_store_savepoint(x->store);
    const uint64_t gas = s->used < s->affordable ? s->used : s->affordable;

    if (x->rules->gas_price > 0 && gas > 0 &&
        vt_bank_send(x, &s->owner, &x->block.proposer, &vt_asset_gas,
                     vt_amount_u64(gas * x->rules->gas_price), NULL,
                     VT_CAUSE(TIMER_FEE)) != VT_TX_DONE) {
        vt_store_rollback(x->store, savepoint);
    }
    s->migration.gas_used += gas;
    x->receipt.gas_used = s->used;
}

/* The count outlasts the migration, which may end in its upgrade's block. */
static void add_count(struct step *s, struct vt_view key, uint64_t rows)
{
    struct vt_view stored;
    uint64_t count = 0;
    char text[24];

    if (rows == 0) {
        return;
    }
    vt_storage_load(s->x->store, s->contract, key, &stored);
    for (size_t i = 0; i < stored.len; i++) {
        count = 10 * count + (uint64_t)(stored.ptr[i] - '0');
    }
    (void)snprintf(text, sizeof text, "%" PRIu64, count + rows);
    vt_storage_save(s->x->store, s->contract, key, vt_view_str(text));
    s->used += VT_GAS_WRITE;
}

static void save(struct step *s)
{
    struct vt_exec *x = s->x;

    if (s->task.name.len == 0) {
        vt_contract_migration_delete(x->store, s->contract);
        (void)vt_contracts_notice(x, s->contract, VT_STANDING_ACTIVE);
        return;
    }
    s->migration.row = vt_buf_view(&s->row);
    s->migration.error = vt_buf_view(&s->error);
    if (s->error.len == 0) {
        schedule(x, s->contract, &s->migration);
    }
    vt_contract_migration_save(x->store, s->contract, &s->migration);
    vt_migration_task_save(x->store, s->contract, (uint8_t)s->is_index,
                           s->task.name, &s->task);
}

uint32_t vt_migration_step_admit(struct vt_exec *x, const struct vt_tx *tx,
                                 const uint64_t *p)
{
    (void)p;
    return vt_wake_permit(x, tx);
}

/* With its last row, a step may need all the gas of a block's timers. */
uint32_t vt_migration_step_fits(struct vt_exec *x, const struct vt_tx *tx)
{
    const struct vt_block_usage *used = x->scratch[VT_MODULE_INDEX_CONTRACTS];

    return used == NULL || tx->scheme != 0 || used->timer_gas == 0
               ? VT_TX_DONE
               : VT_TX_BLOCK_GAS;
}

uint32_t vt_migration_step_execute(struct vt_exec *x, const struct vt_tx *tx,
                                   const uint64_t *p)
{
    struct step s = {.x = x,
                     .contract = &tx->sender,
                     .row = VT_BUF_INIT(SHOWN_KEY_MAX),
                     .error = VT_BUF_INIT(VT_RUN_OUTPUT_MAX)};
    const struct vt_posting_origin outer = x->store->origin;
    struct vt_run run;

    (void)p;
    if (!vt_store_fail(x->store, vt_run_begin(x, &run)) &&
        vt_contract_migration_load(x->store, s.contract, &s.migration) &&
        s.migration.error.len == 0) {
        find_payer(&s);
        choose_task(&s);
        /* Converters cannot pay, so no posting gets this origin. */
        x->store->origin = (struct vt_posting_origin){
            VT_POSTED_BY_BLOCK, VT_MIGRATION_WRITER_INDEX};
        do {
            advance(&s);
        } while (s.task.name.len > 0 && s.error.len == 0 &&
                 s.used < x->rules->block_gas / STEP_SHARE &&
                 vt_block_has_room(run.block) && x->store->failed == VT_OK);
        add_count(&s, VT_SKIPPED_ROWS_KEY, s.fates[VT_ROW_SKIPPED]);
        add_count(&s, VT_DELETED_ROWS_KEY, s.fates[VT_ROW_DELETED]);
        x->store->origin = outer;
        vt_run_check_memory(x, &s.row);
        vt_run_check_memory(x, &s.error);
        run.block->timer_gas += s.used + 1;
        pay(&s);
        save(&s);
    }
    vt_run_end(&run);
    vt_buf_fini(&s.row);
    vt_buf_fini(&s.error);
    return VT_TX_DONE;
}
