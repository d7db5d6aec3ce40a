/* SPDX-License-Identifier: Apache-2.0
 *
 * storage.c - checks stored values against their declared types. The chain
 * checks every write, so a mismatch is what a migration has left behind.
 */
#include "base/bytes.h"
#include "base/status.h"
#include "modules/contracts/files.h"
#include "modules/contracts/interface.h"
#include "monitor/inside.h"

#define STEP_ENTRIES 32u
#define CHECKED_MAX (4 * (size_t)VT_STORAGE_VALUE_MAX)

struct vt_interface *vt_interface_of(const struct vt_state *state,
                                     const struct vt_address *contract)
{
    struct vt_buf bytes = VT_BUF_INIT(VT_CODE_FILE_MAX);
    struct vt_interface *interface = NULL;
    struct vt_err err = VT_ERR_INIT;
    struct vt_package package;

    if (vt_contract_package(state, contract, &bytes, &package) == VT_OK &&
        package.interface.len > 0) {
        (void)vt_interface_parse(package.interface, &interface, &err);
    }
    vt_buf_fini(&bytes);
    return interface;
}

/* Makes scans.interface that of the contract, or NULL if it has none. */
static void load_interface(struct vt_monitor *m, const struct vt_state *state,
                           const struct vt_address *address)
{
    struct vt_scans *scans = &m->scans;
    struct vt_deployment deployment;
    struct vt_contract contract;

    (void)vt_contract_get(state, address, &contract);
    (void)vt_deployment_get(state, address, &deployment);
    if (scans->interface != NULL && !deployment.is_retired &&
        vt_hash_eq(&contract.code, &scans->code)) {
        return;
    }
    vt_interface_free(scans->interface);
    scans->interface = vt_interface_of(state, address);
    scans->code = contract.code;
}

/* Returns VT_E_INVALID with the cause if the entry does not match. */
static vt_status check_entry(const struct vt_rules *rules,
                             const struct vt_declaration *storage,
                             struct vt_view key, struct vt_view value,
                             struct vt_err *err)
{
    struct vt_buf checked = VT_BUF_INIT(CHECKED_MAX);
    vt_status status;

    if (storage == NULL) {
        status = vt_err_set(err, VT_E_INVALID, "it is not declared any more");
    } else if (!vt_storage_key_decode(storage, key, &checked)) {
        status = vt_err_set(err, VT_E_INVALID, "a key has other types");
    } else {
        vt_buf_clear(&checked);
        status = vt_value_check(rules, storage->result, value, &checked, err);
    }
    vt_buf_fini(&checked);
    return status;
}

/* A key starts with the name of its storage and a zero byte. */
static void inspect_entry(struct vt_monitor *m,
                          const struct vt_chain_view *view, struct vt_view key,
                          struct vt_view value)
{
    const struct vt_view name =
        vt_view_of(key.ptr, strnlen((const char *)key.ptr, key.len));
    struct vt_err err = VT_ERR_INIT;
    struct vt_migration_task task;

    /* The chain keeps the entries of an index, whose name has a full stop. */
    if (memchr(name.ptr, '.', name.len) != NULL ||
        vt_migration_task_get(view->state, &m->scans.contract, 0, name,
                              &task) == VT_OK) {
        return;
    }
    vt_monitor_count(m, VT_COUNT_VALUES_CHECKED, 1);
    if (check_entry(view->rules,
                    vt_declaration_find(&m->scans.interface->storage, name),
                    key, value, &err) == VT_E_INVALID) {
        vt_findings_report(m->findings,
                           &(struct vt_report){.kind = VT_FINDING_STORED_TYPE,
                                               .contract = &m->scans.contract,
                                               .cause = name,
                                               .height = view->height},
                           "storage %.*s has an entry that does not match the "
                           "interface: %s",
                           (int)name.len, (const char *)name.ptr, err.text);
    }
}

/* Positions the scan behind all keys of the current contract. */
static void skip_contract(struct vt_scans *scans)
{
    uint8_t last[VT_STORAGE_KEY_MAX + 1];

    memset(last, 0xff, sizeof last);
    vt_storage_seek(&scans->contract, vt_view_of(last, sizeof last), 0,
                    &scans->storage);
}

int vt_storage_step(struct vt_monitor *m, const struct vt_chain_view *view)
{
    struct vt_scans *scans = &m->scans;
    const struct vt_entry_key *at = &scans->storage.key;
    const size_t prefix = sizeof scans->contract;
    struct vt_ledger_store store;
    struct vt_view value;
    int has_more = 1;

    if (at->type == NULL) {
        scans->contract = vt_address_black_hole;
        skip_contract(scans);
    }
    vt_store_init(&store, view->state, m->seed);
    for (size_t i = 0; i < STEP_ENTRIES; i++) {
        has_more = vt_storage_next(&store, &scans->storage, &value);
        if (!has_more) {
            scans->storage.key.type = NULL;
            break;
        }
        if (memcmp(at->bytes, &scans->contract, prefix) != 0) {
            memcpy(&scans->contract, at->bytes, prefix);
            vt_contract_review(m, &scans->contract);
            load_interface(m, view->state, &scans->contract);
        } else if (i == 0) { /* it may have been upgraded since the last step */
            load_interface(m, view->state, &scans->contract);
        }
        if (scans->interface == NULL) {
            skip_contract(scans);
            break;
        }
        inspect_entry(m, view, vt_view_of(at->bytes + prefix, at->len - prefix),
                      value);
    }
    vt_store_fini(&store);
    return has_more;
}
