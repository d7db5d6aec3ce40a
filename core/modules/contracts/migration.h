/* SPDX-License-Identifier: Apache-2.0
 *
 * migration.h - the work on a contract's data that follows an upgrade. Private
 * to this module. Ownership, threads and errors are as in ledger/module.h.
 *
 * An upgrade records a task for each storage to convert and each index to
 * delete or build. A timer of the ledger then works through them, one step in a
 * block. Each task has a cursor, which moves together with the row's change, so
 * no row is handled twice. A row that fails, or the owner's pause, stops the
 * migration until the owner upgrades or resumes the contract.
 */
#ifndef VT_MODULES_CONTRACTS_MIGRATION_H
#define VT_MODULES_CONTRACTS_MIGRATION_H

#include "ledger/index.h"
#include "modules/contracts/interface.h"
#include "modules/contracts/job.h"

enum vt_row_fate { VT_ROW_KEPT, VT_ROW_SKIPPED, VT_ROW_DELETED, VT_ROW_FATES };

/* What one call of a step works on. */
struct vt_migration_row {
    struct vt_view storage, index; /* names; no index means a conversion */
    struct vt_view key, value;
    struct vt_buf *shown;   /* The call writes the key there, as JSON. */
    enum vt_row_fate *fate; /* The call sets it unless the row is kept. */
};

/* The keys in the contract's storage that count the rows which its last
 * migration has skipped and deleted. No storage or index can have such a name.
 */
#define VT_SKIPPED_ROWS_KEY vt_view_of(".skipped", sizeof ".skipped")
#define VT_DELETED_ROWS_KEY vt_view_of(".deleted", sizeof ".deleted")

/* Marks the input of an upgrade: its owner states that `migrate` is to run. */
void vt_upgrade_confirm(struct vt_buf *input);
/* Removes that mark, and refuses an input with which `migrate` would be
 * repeated by mistake, or whose arguments would be lost. Returns VT_TX_DONE, or
 * VT_TX_BAD_MIGRATION with the reason in `err`. */
uint32_t vt_upgrade_judge_input(const struct vt_interface *old,
                                const struct vt_interface *next,
                                struct vt_view *input, struct vt_err *err);
/* Whether two names of methods differ only in case and underscores. */
int vt_is_same_converter(struct vt_view a, struct vt_view b);
/* Returns VT_E_INVALID, with the right name in `err`, if a method of the new
 * code seems to be meant as a converter but would not run. */
vt_status vt_upgrade_check_names(const struct vt_upgrade *upgrade,
                                 uint32_t version, struct vt_err *err);
/* Whether every input that can change state under `old` is valid under `next`.
 */
int vt_interface_keeps_inputs(const struct vt_interface *old,
                              const struct vt_interface *next);
/* Whether a stored key is a canonical one of the types that its storage
 * declares now. */
int vt_migration_key_fits(struct vt_exec *x,
                          const struct vt_declaration *storage,
                          struct vt_view key);

/* Returns 0 before VT_RULES_CONTRACT_DATA. */
int vt_contract_is_migrating(struct vt_exec *x,
                             const struct vt_address *contract);

/* Judges the upgrade of job->message.to from contract->code to `package`, and
 * records its tasks. Returns the receipt's code, with the job's result after a
 * refusal. The caller then undoes the effects. `stranded` receives the timers
 * that the new code could not run. */
uint32_t vt_migration_plan(struct vt_contract_job *job,
                           const struct vt_contract *contract,
                           const struct vt_hash *package,
                           const struct vt_interface *old,
                           const struct vt_interface *next,
                           struct vt_buf *stranded);
/* Refuses the upgrade if one of those timers still waits. It follows the call,
 * because `migrate` may cancel them. */
uint32_t vt_migration_check_timers(struct vt_contract_job *job,
                                   struct vt_view stranded);
/* Starts or continues the migration, if there is something to do. */
void vt_migration_start(struct vt_exec *x, const struct vt_address *contract);
/* Stops a migration that runs, because its owner has paused the contract. */
void vt_migration_suspend(struct vt_exec *x, const struct vt_address *contract);
/* Deletes a task of a retired contract. Returns its size, or 0 if none is left.
 */
size_t vt_migration_collect(struct vt_exec *x,
                            const struct vt_address *contract);

/* Starts a scan of the contract's tasks of one kind. */
void vt_migration_seek_tasks(const struct vt_address *contract, int is_index,
                             struct vt_scan *out);
/* Finds the first entry of a storage or an index after the key `after`, which
 * may be empty. The key lies in the scan. Returns 0 if there is none. */
int vt_migration_next_entry(struct vt_exec *x,
                            const struct vt_address *contract,
                            struct vt_view name, struct vt_view after,
                            struct vt_scan *scan, struct vt_view *value);

#endif
