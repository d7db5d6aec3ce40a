/* SPDX-License-Identifier: Apache-2.0
 *
 * host.c - the ledger as the EVM sees it; abi/vt/evm.h has the contract.
 */
#include "base/bytes.h"
#include "base/list.h"
#include "base/status.h"
#include "modules/evm/private.h"
#include "modules/moves/moves.h"
#include "modules/permissions/permissions.h"

#define LOG_HEAD_LEN (VT_ADDRESS_LEN + 5u) /* of an encoded run_event */

_Static_assert(VT_LOG_BYTES_MAX + VT_CALL_RESULT_MAX <= VT_RUN_RESULT_MAX &&
                   VT_LOG_BYTES_MAX / LOG_HEAD_LEN <= VT_LOGS_MAX,
               "the logs fit into a result");

/* Solidity calls only addresses with code. This code reverts, so a tool that
 * simulates on a copy of the state does not take such a call for a success. */
static const uint8_t foreign_code[] = {0x5f, 0x5f, 0xfd};

static struct vt_evm_session *session_of(struct vt_evm_host *host)
{
    return VT_CONTAINER(host, struct vt_evm_session, host);
}

static struct vt_hash hash_of(const uint8_t word[32])
{
    struct vt_hash hash;

    memcpy(hash.b, word, sizeof hash.b);
    return hash;
}

/* ---- accounts ------------------------------------------------------------ */

/* Delegated code usually obeys the original key, so it ends with that key. */
static struct vt_hash stored_code(const struct vt_evm_place *place,
                                  const struct vt_account *account)
{
    const uint8_t role = (uint8_t)place->entry.role;

    return role == VT_EVM_ROLE_CONTRACT ||
                   (role == VT_EVM_ROLE_DELEGATE && !account->is_rotated)
               ? place->entry.id
               : (struct vt_hash){{0}};
}

static struct vt_view built_in_code(const struct vt_exec *x,
                                    const struct vt_evm_place *place)
{
    if (place->entry.role == VT_EVM_ROLE_TOKEN) {
        return x->rules->version >= VT_RULES_GRANTS_END ? vt_evm_token_code
                                                        : vt_evm_token_code_v3;
    }
    return vt_evm_is_foreign(place)
               ? vt_view_of(foreign_code, sizeof foreign_code)
               : vt_evm_predeployed(x->rules, place);
}

/* The long ones are not hashed for each look at their account. */
static struct vt_hash hash_of_built_in(struct vt_view code)
{
    struct vt_hash hash;

    if (code.ptr == vt_evm_token_code.ptr) {
        hash = vt_evm_token_code_hash;
    } else if (code.ptr == vt_evm_token_code_v3.ptr) {
        hash = vt_evm_token_code_v3_hash;
    } else if (code.ptr == vt_evm_multicall_code.ptr) {
        hash = vt_evm_multicall_code_hash;
    } else {
        vt_keccak256(code, hash.b);
    }
    return hash;
}

static void read_account(struct vt_exec *x, const uint8_t address[20],
                         uint64_t reserved_wei, struct vt_evm_account *out)
{
    struct vt_evm_place place;
    struct vt_account account;
    struct vt_wei balance;
    struct vt_view code;
    struct vt_hash hash;

    vt_evm_find(x, address, &place);
    vt_account_load(x->store, &place.owner, &account);
    *out = (struct vt_evm_account){.size = sizeof *out, .nonce = account.nonce};
    balance = (struct vt_wei){vt_bank_total(x, &place.owner, &vt_asset_gas),
                              place.entry.remainder};
    if (vt_wei_take(x->rules, &balance,
                    (struct vt_wei){.rest = reserved_wei})) {
        vt_wei_to_word(x->rules, balance, out->balance);
    }
    code = built_in_code(x, &place);
    hash = stored_code(&place, &account);
    if (code.len > 0 && vt_hash_is_zero(&hash)) {
        hash = hash_of_built_in(code);
    }
    memcpy(out->code_hash, hash.b, sizeof hash.b);
    if (!vt_address_eq(&place.owner, &place.alias)) {
        out->flags = VT_EVM_HAS_STORAGE | VT_EVM_KEY_REPLACED;
    }
    out->flags |= (vt_evm_is_foreign(&place) ? VT_EVM_FOREIGN : 0) |
                  (account.is_rotated ? VT_EVM_KEY_REPLACED : 0);
    if (account.is_rotated && x->rules->version >= VT_RULES_GRANTS_END) {
        out->flags |= VT_EVM_KEY_REVOKED;
    }
}

void vt_evm_read_account(struct vt_exec *x, const uint8_t address[20],
                         struct vt_evm_account *out)
{
    read_account(x, address, 0, out);
}

struct vt_view vt_evm_read_code(struct vt_exec *x, const uint8_t address[20])
{
    struct vt_evm_place place;
    struct vt_account account;
    struct vt_view code;
    struct vt_hash hash;

    vt_evm_find(x, address, &place);
    vt_account_load(x->store, &place.owner, &account);
    code = built_in_code(x, &place);
    hash = stored_code(&place, &account);
    if (!vt_hash_is_zero(&hash) && !vt_evm_code_load(x->store, &hash, &code)) {
        vt_store_fail(x->store, VT_E_CORRUPT);
    }
    return code;
}

static uint64_t reserved_wei(const struct vt_evm_session *s,
                             const uint8_t address[20])
{
    return memcmp(address, s->transaction->sender, VT_ETH_ADDRESS_LEN) == 0
               ? s->fee_rest
               : 0;
}

static vt_status host_account(struct vt_evm_host *host,
                              const uint8_t address[20],
                              struct vt_evm_account *out)
{
    const struct vt_evm_session *s = session_of(host);

    read_account(s->x, address, reserved_wei(s, address), out);
    return s->x->store->failed;
}

static vt_status host_code(struct vt_evm_host *host, const uint8_t address[20],
                           struct vt_view *out)
{
    struct vt_exec *x = session_of(host)->x;

    *out = vt_evm_read_code(x, address);
    return x->store->failed;
}

static vt_status host_set_nonce(struct vt_evm_host *host,
                                const uint8_t address[20], uint64_t nonce)
{
    struct vt_exec *x = session_of(host)->x;
    const struct vt_address alias = vt_evm_alias(address);

    vt_exec_set_nonce(x, &alias, nonce);
    return x->store->failed;
}

/* A creation has marked its address as a contract's. Other code is delegated.
 */
static vt_status host_set_code(struct vt_evm_host *host,
                               const uint8_t address[20], struct vt_view code)
{
    struct vt_exec *x = session_of(host)->x;
    struct vt_evm_place place;

    vt_evm_find(x, address, &place);
    place.entry.id = (struct vt_hash){{0}};
    if (code.len > 0) {
        vt_keccak256(code, place.entry.id.b);
        vt_evm_code_save(x->store, &place.entry.id, code);
    }
    if (place.entry.role != VT_EVM_ROLE_CONTRACT) {
        place.entry.role =
            code.len > 0 ? VT_EVM_ROLE_DELEGATE : VT_EVM_ROLE_PLAIN;
    }
    vt_evm_keep(x, &place);
    return x->store->failed;
}

/* Otherwise a return to the original key would bring its delegation back. */
void vt_evm_end_grants(struct vt_exec *x, const struct vt_address *account)
{
    struct vt_evm_place place;

    vt_evm_find(x, vt_evm_shown(account), &place);
    if (place.entry.role == VT_EVM_ROLE_DELEGATE &&
        vt_address_eq(&place.owner, account)) {
        place.entry.role = VT_EVM_ROLE_PLAIN;
        place.entry.id = (struct vt_hash){{0}};
        vt_evm_keep(x, &place);
    }
}

static vt_status host_burn(struct vt_evm_host *host, const uint8_t address[20])
{
    struct vt_exec *x = session_of(host)->x;
    struct vt_evm_place place;

    vt_evm_find(x, address, &place);
    (void)vt_evm_pay(x, address, vt_evm_shown(&vt_address_black_hole),
                     vt_evm_balance(x, &place), VT_CAUSE(CONTRACT));
    return x->store->failed;
}

/* ---- storage and logs ---------------------------------------------------- */

/* Returns 0 unless the slot is one that an ERC-20 contract shares with the
 * bank. Hashed slots, which most are, need no look at the address. */
static int is_of_bank(struct vt_exec *x, const uint8_t address[20],
                      const uint8_t slot[32], struct vt_hash *asset)
{
    struct vt_evm_place place;

    if (!vt_evm_token_maps(slot)) {
        return 0;
    }
    vt_evm_find(x, address, &place);
    *asset = place.entry.id;
    return place.entry.role == VT_EVM_ROLE_TOKEN;
}

void vt_evm_read_slot(struct vt_exec *x, const uint8_t address[20],
                      const uint8_t slot[32], uint8_t out[32])
{
    const struct vt_address storage = vt_evm_storage_of(x, address);
    const struct vt_hash key = hash_of(slot);
    struct vt_amount place;
    struct vt_hash value;

    if (vt_evm_is_history(address) && vt_run_read_amount(slot, &place) &&
        vt_amount_cmp(place, vt_amount_u64(VT_EVM_BLOCK_HASHES)) < 0) {
        vt_evm_ring_get(x, (uint32_t)place.lo, out);
    } else if (is_of_bank(x, address, slot, &value)) {
        vt_evm_token_load(x, &value, slot, out);
    } else {
        vt_evm_slot_load(x->store, &storage, &key, &value);
        memcpy(out, value.b, sizeof value.b);
    }
}

static vt_status host_load(struct vt_evm_host *host, const uint8_t address[20],
                           const uint8_t slot[32], uint8_t out[32])
{
    const struct vt_evm_session *s = session_of(host);
    struct vt_amount balance;

    vt_evm_read_slot(s->x, address, slot, out);
    /* A holder who pays itself must see the debit. */
    if (s->debit.is_open && memcmp(slot, s->debit.slot, 32) == 0 &&
        vt_run_read_amount(out, &balance) &&
        vt_amount_sub(balance, s->debit.amount, &balance)) {
        vt_run_amount(balance, out);
    }
    return s->x->store->failed;
}

static vt_status host_store(struct vt_evm_host *host, const uint8_t address[20],
                            const uint8_t slot[32], const uint8_t value[32],
                            struct vt_evm_ending *answer)
{
    struct vt_evm_session *s = session_of(host);
    const struct vt_address storage = vt_evm_storage_of(s->x, address);
    const struct vt_hash key = hash_of(slot);
    const struct vt_hash word = hash_of(value);
    struct vt_hash asset;

    if (is_of_bank(s->x, address, slot, &asset)) {
        vt_evm_token_store(s, &asset, slot, value, answer);
    } else if (vt_hash_is_zero(&word)) {
        vt_evm_slot_delete(s->x->store, &storage, &key);
    } else {
        vt_evm_slot_save(s->x->store, &storage, &key, &word);
    }
    return s->x->store->failed;
}

static vt_status host_log(struct vt_evm_host *host, const uint8_t address[20],
                          struct vt_view topics, struct vt_view data,
                          struct vt_evm_ending *answer)
{
    struct vt_evm_session *s = session_of(host);
    struct vt_run *run = s->context.run;
    struct vt_run_event event = {.contract = vt_evm_alias(address),
                                 .data = data};

    if (topics.len > sizeof event.topic) {
        return VT_E_INTERNAL;
    }
    if (run->events.len + LOG_HEAD_LEN + topics.len + data.len >
        VT_LOG_BYTES_MAX) {
        answer->outcome = VT_OUT_LIMIT;
        answer->output = vt_view_str("the logs exceed 960 KiB");
        return VT_OK;
    }
    for (size_t at = 0; at < topics.len; at += VT_HASH_LEN) {
        event.topic[event.topic_count++] = hash_of(topics.ptr + at);
    }
    run->event_count++;
    vt_store_fail(s->x->store, vt_run_event_encode(&event, &run->events));
    if (s->tracer != NULL) {
        s->tracer->log(s->tracer, address, topics, data);
    }
    return s->x->store->failed;
}

static vt_status host_block_hash(struct vt_evm_host *host, uint64_t number,
                                 uint8_t out[32])
{
    struct vt_exec *x = session_of(host)->x;

    vt_evm_ring_get(x, (uint32_t)(number % VT_EVM_BLOCK_HASHES), out);
    return x->store->failed;
}

/* ---- frames -------------------------------------------------------------- */

static int is_creation(const struct vt_evm_message *m)
{
    return m->kind == VT_EVM_CREATE || m->kind == VT_EVM_CREATE2;
}

static int runs_as_caller(const struct vt_evm_message *m)
{
    return m->kind == VT_EVM_DELEGATECALL || m->kind == VT_EVM_CALLCODE;
}

/* Each session has transient storage of its own, so a contract's own guard
 * against re-entry would not see a call that comes back through another VM.
 * The last frame is that VM's contract, which its own rules guard. */
static int is_waiting(const struct vt_evm_session *s, const uint8_t address[20])
{
    for (s = s->outer; s != NULL; s = s->outer) {
        for (size_t i = 0; i + 1 < vt_evm_depth(s); i++) {
            if (memcmp(vt_evm_frame_at(s, i)->self, address,
                       VT_ETH_ADDRESS_LEN) == 0) {
                return 1;
            }
        }
    }
    return 0;
}

/* Returns NULL, or why the frame must not run. */
static const char *find_obstacle(struct vt_evm_session *s,
                                 const struct vt_evm_message *m)
{
    struct vt_exec *x = s->x;
    struct vt_evm_place from;

    if (m->kind != VT_EVM_SELFDESTRUCT && is_waiting(s, m->to)) {
        return "the contract has called another VM, and cannot be re-entered";
    }
    if (is_creation(m) &&
        vt_permissions_lacking(vt_policy_of(x), x->store, x->block.time_ms,
                               &s->principal, VT_MAY_DEPLOY) != 0) {
        return "the sender has no role that may deploy contracts on this chain";
    }
    /* Anybody can make delegated code act for its account. */
    vt_evm_find(x, m->from, &from);
    return from.entry.role == VT_EVM_ROLE_DELEGATE &&
                   !vt_may_transact(x, &from.owner)
               ? "the account has no role that may transact on this chain"
               : NULL;
}

static uint32_t move_value(struct vt_evm_session *s,
                           const struct vt_evm_message *m)
{
    const struct vt_rules *rules = s->x->rules;
    const struct vt_wei reserved = {.rest = reserved_wei(s, m->from)};
    struct vt_evm_place place;
    struct vt_wei balance;
    struct vt_wei value;

    if (!vt_wei_of_word(rules, m->value, &value)) {
        return VT_TX_NO_FUNDS;
    }
    if (vt_amount_is_zero(value.units) && value.rest == 0) {
        return VT_TX_DONE;
    }
    vt_evm_find(s->x, m->from, &place);
    balance = vt_evm_balance(s->x, &place);
    if (!vt_wei_take(rules, &balance, reserved) ||
        !vt_wei_take(rules, &balance, value)) {
        return VT_TX_NO_FUNDS;
    }
    vt_evm_find(s->x, m->to, &place);
    if (m->kind == VT_EVM_CALL && vt_evm_is_foreign(&place)) {
        return VT_TX_DONE; /* The call to the other VM pays. */
    }
    return vt_evm_pay(s->x, m->from, m->to, value,
                      m->depth == 0 ? VT_CAUSE(TRANSFER) : VT_CAUSE(CONTRACT));
}

static void admit_frame(struct vt_evm_session *s,
                        const struct vt_evm_message *m,
                        struct vt_evm_ending *answer)
{
    const char *obstacle = find_obstacle(s, m);
    uint32_t code = VT_TX_DONE;
    struct vt_evm_place place;

    if (obstacle == NULL && !runs_as_caller(m) &&
        m->kind != VT_EVM_STATICCALL &&
        !(s->is_paid && m->depth == 0 && m->kind == VT_EVM_CALL)) {
        code = move_value(s, m);
    }
    if (code == VT_TX_NO_FUNDS) {
        answer->outcome = VT_OUT_NO_FUNDS;
    } else if (code != VT_TX_DONE || obstacle != NULL) {
        vt_evm_refuse(s, answer,
                      obstacle != NULL ? obstacle : vt_tx_code_text(code));
    } else if (is_creation(m)) {
        /* Its constructor may pay already, and then counts as a contract. The
         * VM has yet to look for a collision, so no other owner is hidden. */
        vt_evm_find(s->x, m->to, &place);
        if (place.entry.role == VT_EVM_ROLE_PLAIN &&
            vt_address_eq(&place.owner, &place.alias)) {
            place.entry.role = VT_EVM_ROLE_CONTRACT;
            vt_evm_keep(s->x, &place);
            /* On another chain its creator could put other code there. */
            vt_moves_note_key(s->x, &place.alias, &vt_address_black_hole);
        }
    }
}

static vt_status host_enter(struct vt_evm_host *host,
                            const struct vt_evm_message *message,
                            struct vt_evm_ending *answer)
{
    struct vt_evm_session *s = session_of(host);
    struct vt_evm_frame frame = {.mark = vt_run_here(s->context.run)};

    memcpy(frame.caller, message->from, sizeof frame.caller);
    memcpy(frame.self, runs_as_caller(message) ? message->from : message->to,
           sizeof frame.self);
    if (s->tracer != NULL) {
        s->tracer->enter(s->tracer, message);
    }
    if (!vt_store_fail(s->x->store,
                       vt_buf_put(&s->frames, &frame, sizeof frame))) {
        admit_frame(s, message, answer);
    }
    return s->x->store->failed;
}

static vt_status host_leave(struct vt_evm_host *host,
                            const struct vt_evm_ending *ending)
{
    struct vt_evm_session *s = session_of(host);

    if (vt_evm_depth(s) == 0) {
        return VT_E_INTERNAL;
    }
    if (s->tracer != NULL) {
        s->tracer->leave(s->tracer, ending);
    }
    if (s->halt != NULL && vt_evm_depth(s) == 1 &&
        ending->outcome != VT_OUT_DONE && ending->outcome != VT_OUT_REVERTED &&
        ending->output.len > 0) {
        (void)vt_err_set(s->halt, VT_E_INVALID, "%.*s", (int)ending->output.len,
                         (const char *)ending->output.ptr);
    }
    if (ending->outcome != VT_OUT_DONE) {
        vt_run_go_back(s->context.run,
                       &vt_evm_frame_at(s, vt_evm_depth(s) - 1)->mark);
    }
    s->frames.len -= sizeof(struct vt_evm_frame);
    s->debit.is_open = 0;
    return s->x->store->failed;
}

static vt_status host_call(struct vt_evm_host *host,
                           const struct vt_evm_message *message,
                           struct vt_evm_ending *answer)
{
    struct vt_evm_session *s = session_of(host);

    answer->gas_left = message->gas;
    if (runs_as_caller(message)) {
        vt_evm_refuse(s, answer,
                      "the code of another VM cannot be delegated to");
    } else if (vt_evm_depth(s) > VT_EVM_FOREIGN_DEPTH_MAX) {
        vt_evm_refuse(s, answer, "another VM cannot be called from this depth");
    } else {
        vt_evm_call_foreign(s, message, answer);
    }
    return s->x->store->failed;
}

const struct vt_evm_host vt_evm_host_functions = {
    .size = VT_UPTO(struct vt_evm_host, call),
    .account = host_account,
    .code = host_code,
    .load = host_load,
    .store = host_store,
    .set_nonce = host_set_nonce,
    .set_code = host_set_code,
    .burn = host_burn,
    .log = host_log,
    .block_hash = host_block_hash,
    .enter = host_enter,
    .leave = host_leave,
    .call = host_call};
