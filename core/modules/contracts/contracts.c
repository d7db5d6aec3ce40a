/* SPDX-License-Identifier: Apache-2.0
 *
 * contracts.c - contract addresses, code ids, and the names of outcomes.
 */
#include "modules/contracts/contracts.h"

#include "base/bytes.h"

void vt_contract_address(const struct vt_address *publisher, uint64_t nonce,
                         struct vt_address *out)
{
    uint8_t number[8];
    const struct vt_view parts[] = {{publisher->b, VT_ADDRESS_LEN},
                                    {number, sizeof number}};
    struct vt_hash hash;

    vt_put_u64(number, nonce);
    vt_hash_tagged("VTC/contractaddress/1", parts, 2, &hash);
    out->b[0] = 0;
    memcpy(out->b + 1, hash.b, VT_ADDRESS_LEN - 1);
}

void vt_code_id(struct vt_view bytecode, struct vt_view code,
                struct vt_hash *out)
{
    uint8_t len[4];
    const struct vt_view parts[] = {{len, sizeof len}, bytecode, code};

    vt_put_u32(len, (uint32_t)bytecode.len);
    vt_hash_tagged("VTC/code/1", parts, 3, out);
}

const char *vt_outcome_text(uint32_t outcome)
{
    static const char *const texts[] = {
        "done",
        "refused",
        "out of gas",
        "broke a rule of its virtual machine",
        "not enough funds",
        "too many calls inside of calls",
        "too many entries, events or bytes of output"};

    return outcome < sizeof texts / sizeof texts[0]
               ? texts[outcome]
               : "failed by its virtual machine's rules";
}

/* A request id can be used again once it is forgotten, but a transaction id
 * never runs twice. */
void vt_contract_address_of_request(const struct vt_hash *tx_id,
                                    struct vt_address *out)
{
    struct vt_hash hash;

    vt_hash_bytes("VTC/contractaddress/2", tx_id->b, VT_HASH_LEN, &hash);
    out->b[0] = 0;
    memcpy(out->b + 1, hash.b, VT_ADDRESS_LEN - 1);
}

static void new_address(const struct vt_tx *tx, struct vt_address *out)
{
    if (vt_tx_has_request_id(tx)) {
        vt_contract_address_of_request(&tx->id, out);
    } else {
        vt_contract_address(&tx->sender, tx->nonce, out);
    }
}

struct vt_address vt_tx_contract_target(const struct vt_tx *tx,
                                        const struct vt_tx_contract *p)
{
    struct vt_address target = p->contract;

    if (p->act == VT_CONTRACT_PUBLISH) {
        new_address(tx, &target);
    }
    return target;
}

struct vt_hash vt_tx_contract_code_id(const struct vt_tx_contract *p)
{
    struct vt_hash id;

    vt_code_id(p->bytecode, p->code, &id);
    return id;
}

struct vt_address vt_tx_invoke_target(const struct vt_tx *tx,
                                      const struct vt_tx_invoke *p)
{
    struct vt_address target = p->contract;

    if (p->act == VT_INVOKE_DEPLOY) {
        new_address(tx, &target);
    }
    return target;
}

void vt_event_topic(struct vt_view name, struct vt_hash *out)
{
    vt_hash_tagged("VTC/contractevent/1", &name, 1, out);
}

uint32_t vt_contract_require_owner(const struct vt_contract *contract,
                                   const struct vt_address *sender)
{
    if (vt_address_eq(&contract->owner, &vt_address_black_hole)) {
        return VT_TX_SEALED;
    }
    return vt_address_eq(&contract->owner, sender) ? VT_TX_DONE
                                                   : VT_TX_NOT_PUBLISHER;
}

bool vt_contract_is_immutable(struct vt_ledger_store *store,
                              const struct vt_address *address)
{
    struct vt_contract contract;

    return vt_contract_load(store, address, &contract) &&
           vt_address_eq(&contract.owner, &vt_address_black_hole);
}

/* A migration could move the funds that the governors have frozen. */
uint32_t vt_deployment_allows_upgrade(const struct vt_deployment *deployment)
{
    if (deployment->is_retired) {
        return VT_TX_RETIRED;
    }
    return deployment->paused_by_governors ? VT_TX_FROZEN : VT_TX_DONE;
}
