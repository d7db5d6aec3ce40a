/* SPDX-License-Identifier: Apache-2.0
 *
 * workload.c - see workload.h. Only the transactions of one account have a
 * known order, so each account is its own registrar, data node and sponsor.
 */
#include "modules/applications/tests/workload.h"

#include "base/bytes.h"
#include "config/roles.h"
#include "ledger/module.h"
#include "modules/applications/applications.h"
#include "modules/certificates/certificates.h"
#include "modules/compound/compound.h"
#include "modules/contracts/contracts.h"
#include "modules/hosting/hosting.h"
#include "modules/sponsor/sponsor.h"

#include <stdio.h>

#define GAS 20000000u
#define FEE 1000u
#define USE_FEE 101u

/* clang-format off */
enum step {
    UPLOAD, DEPLOY, CERTIFY, BIND, ENROL, STORE, PROVE, PUBLISH, SPONSOR, USE,
    UPGRADE, ROLL_BACK, RENT, RETIRE, ERASE, STEPS
};
/* clang-format on */

/* What one round of an account's steps is about. */
struct round {
    char name[24];
    struct vt_hash unique; /* the certificate's id, and the file's one piece */
    struct vt_hash root, file, code;
    struct vt_address contract;
};

void vt_app_workload_client(uint32_t index, const char *address,
                            struct vt_buf *ini)
{
    (void)vt_buf_printf(ini,
                        "[genesis]\n%s = 1000 BVG\n[registrars]\nr%u = %s\n",
                        address, index, address);
}

static struct round round_of(struct vt_view package, const struct vt_tx *tx)
{
    const uint64_t first = tx->nonce - tx->nonce % STEPS;
    struct round r;

    vt_contract_address(&tx->sender, first + DEPLOY, &r.contract);
    vt_hash_plain(r.contract.b, sizeof r.contract.b, &r.unique);
    vt_hash_plain(package.ptr, package.len, &r.code);
    vt_piece_leaf(vt_view_of(r.unique.b, VT_HASH_LEN), &r.root);
    (void)vt_merkle_root((struct vt_hash[]){r.root}, 1, &r.root);
    r.file = vt_file_id(&tx->sender, &r.root, VT_HASH_LEN);
    (void)snprintf(r.name, sizeof r.name, "app-%08x",
                   (unsigned)vt_get_u32(r.unique.b));
    return r;
}

static void encode_use(const struct round *r, const struct vt_tx *tx,
                       struct vt_buf *out)
{
    struct vt_buf actions = VT_BUF_INIT(VT_TX_MAX);

    (void)vt_tx_app_pay_encode(
        &(struct vt_tx_app_pay){vt_view_str(r->name), 2, vt_amount_u64(FEE)},
        out);
    (void)vt_action_encode(
        &(struct vt_action){.kind = VT_TX_APP_PAY, .payload = vt_buf_view(out)},
        &actions);
    vt_buf_clear(out);
    (void)vt_tx_invoke_encode(
        &(struct vt_tx_invoke){.act = VT_INVOKE_CALL,
                               .contract = r->contract,
                               .input = vt_view_str("[\"add\",1]")},
        out);
    (void)vt_action_encode(
        &(struct vt_action){.kind = VT_TX_INVOKE, .payload = vt_buf_view(out)},
        &actions);
    vt_buf_clear(out);
    (void)vt_tx_compound_encode(
        &(struct vt_tx_compound){.sponsor = tx->sender,
                                 .count = 2,
                                 .actions = vt_buf_view(&actions)},
        out);
    vt_buf_fini(&actions);
}

vt_status vt_app_workload(struct vt_view package, struct vt_tx *tx,
                          struct vt_buf *payload)
{
    const struct round r = round_of(package, tx);
    const struct vt_view name = vt_view_str(r.name);
    const struct vt_view url = vt_view_str("http://node.example");
    const struct vt_tx_app_publish version = {
        .name = name,
        .label = name,
        .title = name,
        .bundle = r.file,
        .use_fee = vt_amount_u64(USE_FEE),
        .provider_share = 30,
        .contract_count = 1,
        .contracts = {r.contract.b, VT_ADDRESS_LEN}};
    const struct {
        uint16_t kind;
        const void *value;
    } steps[STEPS] = {
        [UPLOAD] = {VT_TX_UPLOAD,
                    &(struct vt_tx_upload){.file = r.code,
                                           .size = (uint32_t)package.len,
                                           .data = package}},
        [DEPLOY] = {VT_TX_INVOKE,
                    &(struct vt_tx_invoke){.act = VT_INVOKE_DEPLOY,
                                           .code = r.code}},
        [CERTIFY] = {VT_TX_CERTIFICATE,
                     &(struct vt_tx_certificate){.state = VT_CERTIFICATE_GOOD,
                                                 .id = r.unique,
                                                 .not_after_ms = INT64_MAX,
                                                 .roles = VT_ROLE_APPLICATION |
                                                          VT_ROLE_DATA,
                                                 .name = name}},
        [BIND] = {VT_TX_PARTICIPANT,
                  &(struct vt_tx_participant){tx->sender, r.unique, name}},
        [ENROL] = {VT_TX_DATA_NODE, &url},
        [STORE] = {VT_TX_FILE_STORE,
                   &(struct vt_tx_file_store){r.root,
                                              VT_HASH_LEN,
                                              1,
                                              vt_amount_u64(1000000),
                                              0,
                                              {{0}}}},
        [PROVE] = {VT_TX_FILE_PROOF,
                   &(struct vt_tx_file_proof){
                       .file = r.file, .piece = {r.unique.b, VT_HASH_LEN}}},
        [PUBLISH] = {VT_TX_APP_PUBLISH, &version},
        [SPONSOR] = {VT_TX_SPONSOR,
                     &(struct vt_tx_sponsor){.budget =
                                                 vt_amount_u64(UINT64_MAX)}},
        [USE] = {VT_TX_COMPOUND, NULL},
        [UPGRADE] = {VT_TX_APP_PUBLISH, &version},
        [ROLL_BACK] = {VT_TX_APP_SELECT, &(struct vt_tx_app_select){name, 1}},
        [RENT] = {VT_TX_FILE_RENT,
                  &(struct vt_tx_file_rent){r.file, vt_amount_u64(5)}},
        [RETIRE] = {VT_TX_APP_SELECT, &(struct vt_tx_app_select){name, 0}},
        [ERASE] = {VT_TX_FILE_ERASE, &r.file}};
    const uint64_t step = tx->nonce % STEPS;

    tx->kind = steps[step].kind;
    tx->gas_limit = GAS;
    tx->fee = vt_amount_u64(FEE);
    if (step == USE) {
        encode_use(&r, tx, payload);
        return payload->failed;
    }
    return vt_record_encode(vt_tx_type_find(tx->kind)->record,
                            steps[step].value, payload);
}
