/* SPDX-License-Identifier: Apache-2.0
 *
 * exec_invoke.c - deploys and upgrades packages, and calls contracts.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "ledger/timer.h"
#include "modules/bank/bank.h"
#include "modules/contracts/files.h"
#include "modules/contracts/garbage.h"
#include "modules/contracts/interface.h"
#include "modules/contracts/job.h"
#include "modules/contracts/migration.h"
#include "modules/contracts/prices.h"

struct opened {
    struct vt_buf bytes;
    struct vt_package package;
    struct vt_interface *interface;
};

static uint32_t open_package(struct vt_contract_job *job,
                             const struct vt_hash *id, struct opened *out)
{
    struct vt_ledger_store *store = job->x->store;
    struct vt_err err = VT_ERR_INIT;
    struct vt_code_file file;
    vt_status status = VT_OK;

    if (!vt_code_file_load(store, id, &file)) {
        return VT_TX_NO_FILE;
    }
    if (!vt_contract_job_spend(job, VT_GAS_FILE + VT_GAS_FILE_BYTE *
                                                      (uint64_t)file.size)) {
        return VT_TX_RUN_NO_GAS;
    }
    if (file.size > VT_CODE_FILE_MAX ||
        !vt_code_file_read(store, id, &out->bytes) ||
        vt_package_decode(vt_buf_view(&out->bytes), &out->package) != VT_OK) {
        vt_contract_job_refuse(job, "BadCode", "the file is not a package");
        return VT_TX_BAD_CODE;
    }
    if (!vt_contract_job_spend(job, VT_GAS_INTERFACE_BYTE *
                                        out->package.interface.len)) {
        return VT_TX_RUN_NO_GAS;
    }
    if (out->package.interface.len > 0) {
        status = vt_interface_parse_under(job->x->rules->version,
                                          out->package.interface,
                                          &out->interface, &err);
    }
    if (status != VT_OK) {
        vt_store_fail(store, status == VT_E_NOMEM ? status : VT_OK);
        (void)vt_err_wrap(&err, "interface");
        vt_contract_job_refuse(job, "BadCode", err.text);
        return VT_TX_BAD_CODE;
    }
    return VT_TX_DONE;
}

static void close_package(struct opened *opened)
{
    vt_interface_free(opened->interface);
    vt_buf_fini(&opened->bytes);
}

static vt_status compare(const struct vt_interface *old,
                         const struct vt_interface *next, struct vt_err *err)
{
    if ((old == NULL) != (next == NULL)) {
        return vt_err_set(err, VT_E_INVALID,
                          "an upgrade cannot add or remove the interface");
    }
    return next == NULL || vt_declaration_find(&next->methods,
                                               vt_view_str("migrate")) != NULL
               ? VT_OK
               : vt_interface_check_upgrade(old, next, err);
}

static uint32_t check_upgrade(struct vt_contract_job *job,
                              const struct vt_contract *c,
                              const struct vt_deployment *d,
                              const struct vt_hash *id,
                              const struct opened *next,
                              struct vt_buf *stranded)
{
    struct opened old = {.bytes = VT_BUF_INIT(VT_CODE_FILE_MAX)};
    struct vt_err err = VT_ERR_INIT;
    uint32_t code;

    if (!d->is_package) {
        vt_contract_job_refuse(
            job, "Incompatible",
            "a package cannot read the storage of a draft VM");
        return VT_TX_INCOMPATIBLE;
    }
    code = open_package(job, &c->code, &old);
    if (code == VT_TX_DONE && old.interface != NULL &&
        next->interface != NULL &&
        job->x->rules->version >= VT_RULES_CONTRACT_DATA) {
        code = vt_migration_plan(job, c, id, old.interface, next->interface,
                                 stranded);
    } else if (code == VT_TX_DONE &&
               compare(old.interface, next->interface, &err) != VT_OK) {
        vt_contract_job_refuse(job, "Incompatible", err.text);
        code = VT_TX_INCOMPATIBLE;
    }
    close_package(&old);
    return code;
}

static uint32_t check_needs(struct vt_exec *x, const struct vt_package *package)
{
    const struct vt_machine *m =
        vt_machines_find(x->rules->machines, package->bytecode);
    struct vt_code_file runtime;

    if (m == NULL || m->stable == NULL || m->stable->load == NULL) {
        return VT_TX_NO_MACHINE;
    }
    return vt_hash_is_zero(&package->runtime) ||
                   vt_code_file_load(x->store, &package->runtime, &runtime)
               ? VT_TX_DONE
               : VT_TX_NO_FILE;
}

/* Every contract language can declare a payable method, under one of these two
 * spellings, so none needs a keyword for this. */
static int declares_payments(const struct vt_interface *interface)
{
    static const char *const names[] = {"acceptPayments", "accept_payments"};

    for (size_t i = 0; interface != NULL && i < 2; i++) {
        const struct vt_declaration *method =
            vt_declaration_find(&interface->methods, vt_view_str(names[i]));

        if (method != NULL && (method->flags & VT_METHOD_PAYABLE) != 0) {
            return 1;
        }
    }
    return 0;
}

static void note_payments(struct vt_contract_job *job, const struct vt_hash *id,
                          const struct vt_interface *interface)
{
    if (job->x->rules->version < VT_RULES_ADDRESSES) {
        return;
    }
    if (declares_payments(interface)) {
        vt_accepts_payments_save(job->x->store, &job->message.to, id);
    } else {
        vt_accepts_payments_delete(job->x->store, &job->message.to);
    }
}

/* A new contract has no code and no runtime in *c and *d. */
static uint32_t install(struct vt_contract_job *job, const struct vt_hash *id,
                        struct vt_contract *c, struct vt_deployment *d,
                        struct vt_buf *stranded)
{
    struct opened next = {.bytes = VT_BUF_INIT(VT_CODE_FILE_MAX)};
    struct vt_exec *x = job->x;
    uint32_t code = open_package(job, id, &next);

    if (code == VT_TX_DONE) {
        code = check_needs(x, &next.package);
    }
    if (code == VT_TX_DONE && c->versions > 0) {
        code = check_upgrade(job, c, d, id, &next, stranded);
    }
    if (code == VT_TX_DONE) {
        vt_garbage_count_use(x, id, 1);
        vt_garbage_count_use(x, &next.package.runtime, 1);
        vt_garbage_count_use(x, &c->code, -1);
        vt_garbage_count_use(x, &d->runtime, -1);
        c->code = *id;
        c->bytecode = next.package.bytecode;
        d->is_package = 1;
        d->has_v4_code = x->rules->version >= 4;
        d->runtime = next.package.runtime;
        vt_contract_add_version(job, c);
        /* This outlasts the ownership, so sealing gains no share. */
        vt_timers_set_owner(x, &job->message.to, &c->owner);
        vt_deployment_save(x->store, &job->message.to, d);
        note_payments(job, id, next.interface);
        if (c->versions > 1) {
            vt_migration_start(x, &job->message.to);
        }
    }
    close_package(&next);
    return code;
}

static uint32_t act(struct vt_contract_job *job, const struct vt_tx *tx,
                    const struct vt_tx_invoke *p)
{
    struct vt_run_message *m = &job->message;
    struct vt_contract c = {.owner = tx->sender, .since = job->x->block.height};
    struct vt_buf stranded = VT_BUF_INIT(SIZE_MAX); /* Gas limits it. */
    struct vt_deployment d;
    uint32_t code = VT_TX_DONE;

    m->to = vt_tx_invoke_target(tx, p);
    m->asset = p->asset;
    m->amount = p->amount;
    m->input = p->input;
    if (p->act == VT_INVOKE_CALL
            ? !vt_run_can_call(job->x, &m->to)
            : p->act != VT_INVOKE_DEPLOY &&
                  !vt_contract_load(job->x->store, &m->to, &c)) {
        return VT_TX_NO_CONTRACT;
    }
    if (p->act != VT_INVOKE_CALL) {
        m->kind =
            p->act == VT_INVOKE_DEPLOY ? VT_CALL_PUBLISH : VT_CALL_UPGRADE;
        vt_deployment_load(job->x->store, &m->to, &d);
        code = vt_contract_require_owner(&c, &tx->sender);
        code = code == VT_TX_DONE ? vt_deployment_allows_upgrade(&d) : code;
        code = code == VT_TX_DONE ? install(job, &p->code, &c, &d, &stranded)
                                  : code;
    }
    code = code == VT_TX_DONE ? vt_contract_job_call(job) : code;
    if (code == VT_TX_DONE && stranded.len > 0) {
        code = vt_migration_check_timers(job, vt_buf_view(&stranded));
    }
    vt_buf_fini(&stranded);
    return code;
}

static int carries_payment(const struct vt_tx *tx)
{
    struct vt_tx_contract draft;
    struct vt_tx_invoke call;

    return tx->kind == VT_TX_INVOKE
               ? vt_tx_invoke_decode(tx->payload, &call) == VT_OK &&
                     !vt_amount_is_zero(call.amount)
               : vt_tx_contract_decode(tx->payload, &draft) == VT_OK &&
                     draft.act != VT_CONTRACT_SEAL &&
                     !vt_amount_is_zero(draft.value);
}

/* Both kinds of transaction begin with their action. */
struct vt_amount vt_contract_charge(const struct vt_rules *rules,
                                    const struct vt_tx *tx)
{
    const uint8_t act = tx->payload.len == 0 ? 0 : tx->payload.ptr[0];
    const struct vt_amount code =
        vt_amount_u64(act == VT_INVOKE_DEPLOY || act == VT_INVOKE_UPGRADE
                          ? rules->fees.contract
                          : 0);
    const struct vt_amount payment = vt_payment_charge(rules, tx);

    _Static_assert((int)VT_INVOKE_DEPLOY == (int)VT_CONTRACT_PUBLISH &&
                       (int)VT_INVOKE_UPGRADE == (int)VT_CONTRACT_UPGRADE,
                   "the actions differ");
    return !vt_amount_is_zero(payment) && carries_payment(tx)
               ? vt_amount_add_or_max(code, payment)
               : code;
}

uint32_t vt_invoke_admit(struct vt_exec *x, const struct vt_tx *tx,
                         const struct vt_tx_invoke *p)
{
    struct vt_contract c;

    if (tx->gas_limit > x->rules->block_gas) {
        return VT_TX_GAS_LIMIT;
    }
    /* The file or the contract may come from a transaction that still waits. */
    return p->act == VT_INVOKE_UPGRADE &&
                   vt_contract_load(x->store, &p->contract, &c)
               ? vt_contract_require_owner(&c, &tx->sender)
               : VT_TX_DONE;
}

uint32_t vt_invoke_execute(struct vt_exec *x, const struct vt_tx *tx,
                           const struct vt_tx_invoke *p)
{
    struct vt_contract_job job;
    uint32_t code = VT_TX_DONE;

    if (tx->gas_limit > x->rules->block_gas) {
        return VT_TX_GAS_LIMIT;
    }
    if (vt_contract_job_begin(&job, x, &tx->sender, tx->gas_limit)) {
        code = act(&job, tx, p);
    }
    vt_contract_job_settle(&job);
    vt_contract_job_end(&job);
    return code;
}
