/* SPDX-License-Identifier: Apache-2.0
 *
 * host.c - the functions of struct vt_vm_host, with their prices and limits.
 */
#include "base/bytes.h"
#include "base/sm3.h"
#include "base/status.h"
#include "ledger/timer.h"
#include "modules/bank/controls.h"
#include "modules/certificates/certificates.h"
#include "modules/contracts/frame.h"
#include "modules/contracts/kept.h"
#include "wire/ethereum.h"

static struct vt_frame *own(struct vt_vm_frame *frame)
{
    return (struct vt_frame *)frame;
}

static vt_status proceed(struct vt_frame *f)
{
    return vt_frame_charge(f, 0) ? VT_OK : VT_E_STATE;
}

static int require(struct vt_frame *f, int condition, const char *reason)
{
    if (!condition) {
        vt_frame_fail(f, VT_OUT_TRAP, "Trap", vt_view_str(reason));
    }
    return !f->has_ended;
}

static int may_store(struct vt_frame *f)
{
    return require(f, !f->context->is_read_only,
                   "a read-only call cannot change anything");
}

static int is_no_converter(struct vt_frame *f)
{
    return require(f, f->message->row == NULL,
                   "a converter can change only storage");
}

static int may_write(struct vt_frame *f)
{
    return may_store(f) && is_no_converter(f);
}

static int is_untyped(struct vt_frame *f)
{
    return require(f, f->interface == NULL,
                   "a contract with an interface must use requests");
}

static int read_account(struct vt_frame *f, const uint8_t account[32],
                        struct vt_address *out)
{
    return require(f, vt_run_read_account(account, out), "not an address");
}

/* Counts one access to the state, and the bytes that it writes. */
static int touch(struct vt_frame *f, uint64_t gas, size_t written)
{
    struct vt_run *run = f->context->run;

    run->is_over |= run->slots >= VT_RUN_SLOTS_MAX ||
                    run->written + written > VT_RUN_WRITTEN_MAX;
    if (!vt_frame_charge(f, gas + VT_GAS_KEPT_BYTE * written)) {
        return 0;
    }
    run->slots++;
    run->written += written;
    run->block->entries++;
    run->block->written += written;
    return 1;
}

static int touch_account(struct vt_frame *f, uint64_t gas)
{
    (void)vt_run_count_account(f->context);
    return vt_frame_charge(f, gas);
}

/* ---- ending -------------------------------------------------------------- */

static void finish_typed(struct vt_frame *f, struct vt_view output)
{
    struct vt_err err = VT_ERR_INIT;
    struct vt_checker c = {
        .rules = f->x->rules, .out = &f->scratch, .err = &err};
    const struct vt_token *result =
        output.len == 0 ? NULL : vt_frame_parse(f, output, &f->tokens, &err);

    if (f->has_ended) {
        return;
    }
    if ((output.len > 0 && result == NULL) || !vt_frame_return(f, &c, result)) {
        vt_frame_fail(f, VT_OUT_REVERTED, "TypeError", vt_view_str(err.text));
    }
}

static vt_status host_finish(struct vt_vm_frame *frame, uint32_t outcome,
                             struct vt_view output)
{
    struct vt_frame *f = own(frame);

    if (outcome == VT_OUT_NO_GAS) {
        (void)vt_frame_charge(f, UINT64_MAX);
    } else if (outcome > VT_OUT_REVERTED) {
        vt_frame_fail(f, outcome > INT32_MAX ? VT_OUT_TRAP : outcome, "Trap",
                      output);
    } else if (f->interface != NULL && outcome == VT_OUT_DONE) {
        finish_typed(f, output);
    } else if (!vt_frame_charge(f, VT_GAS_KEPT_BYTE * output.len)) {
        return VT_E_STATE;
    } else if (f->interface != NULL) {
        vt_frame_fail(f, outcome, "Error", output);
    } else {
        vt_frame_end(f, outcome, output);
    }
    return VT_E_STATE;
}

/* ---- storage ------------------------------------------------------------- */

static int is_key(struct vt_frame *f, struct vt_view key)
{
    return require(f, key.len > 0 && key.len <= VT_STORAGE_KEY_MAX,
                   "a key has 1 to 224 bytes");
}

static vt_status host_get(struct vt_vm_frame *frame, struct vt_view key,
                          struct vt_view *value)
{
    struct vt_frame *f = own(frame);

    *value = vt_view_of(NULL, 0);
    if (is_key(f, key) && touch(f, VT_GAS_READ, 0)) {
        vt_storage_load(f->x->store, &f->context->self, key, value);
        (void)vt_frame_charge(f, VT_GAS_READ_BYTE * value->len);
    }
    return proceed(f);
}

int vt_frame_put(struct vt_frame *f, struct vt_view key, struct vt_view value)
{
    const struct vt_address *self = &f->context->self;
    struct vt_view old;

    if (!may_store(f) || !is_key(f, key) ||
        !require(f, value.len <= VT_STORAGE_VALUE_MAX,
                 "a value has at most 32768 bytes") ||
        !touch(f, VT_GAS_WRITE, key.len + value.len)) {
        return 0;
    }
    vt_storage_load(f->x->store, self, key, &old);
    if (!vt_frame_charge(
            f, (old.len == 0) == (value.len == 0) ? 0 : VT_GAS_INDEX) ||
        vt_view_eq(old, value)) {
        return !f->has_ended;
    }
    if (value.len == 0) {
        vt_storage_delete(f->x->store, self, key);
    } else {
        vt_storage_save(f->x->store, self, key, value);
    }
    return vt_frame_charge(f, 0);
}

static vt_status host_put(struct vt_vm_frame *frame, struct vt_view key,
                          struct vt_view value)
{
    struct vt_frame *f = own(frame);

    return is_untyped(f) && vt_frame_put(f, key, value) ? VT_OK : VT_E_STATE;
}

static int starts_with(struct vt_view text, struct vt_view prefix)
{
    return text.len >= prefix.len &&
           vt_view_eq(vt_view_of(text.ptr, prefix.len), prefix);
}

static vt_status host_next(struct vt_vm_frame *frame, struct vt_view prefix,
                           struct vt_view after, struct vt_view *key,
                           struct vt_view *value)
{
    struct vt_frame *f = own(frame);
    const int continues = vt_view_cmp(after, prefix) >= 0;
    struct vt_scan scan;

    *key = *value = vt_view_of(NULL, 0);
    if (!require(f,
                 prefix.len <= VT_STORAGE_KEY_MAX &&
                     after.len <= VT_STORAGE_KEY_MAX,
                 "a key has at most 224 bytes") ||
        !touch(f, VT_GAS_NEXT, 0) ||
        (continues && !starts_with(after, prefix))) {
        return proceed(f);
    }
    vt_storage_seek(&f->context->self, continues ? after : prefix,
                    VT_ADDRESS_LEN + prefix.len, &scan);
    scan.has_started = continues;
    if (vt_storage_next(f->x->store, &scan, value)) {
        *key = vt_view_of(f->found_key, scan.key.len - VT_ADDRESS_LEN);
        memcpy(f->found_key, scan.key.bytes + VT_ADDRESS_LEN, key->len);
        (void)vt_frame_charge(f, VT_GAS_READ_BYTE * value->len);
    }
    return proceed(f);
}

int vt_frame_step(struct vt_frame *f, struct vt_scan *scan, int is_reverse,
                  struct vt_view *key, struct vt_view *value)
{
    *key = *value = vt_view_of(NULL, 0);
    if (touch(f, VT_GAS_NEXT, 0) &&
        (is_reverse ? vt_index_previous(f->x->store, scan, value)
                    : vt_storage_next(f->x->store, scan, value))) {
        *key = vt_view_of(scan->key.bytes + VT_ADDRESS_LEN,
                          scan->key.len - VT_ADDRESS_LEN);
    }
    return vt_frame_charge(f, VT_GAS_READ_BYTE * value->len);
}

/* ---- accounts ------------------------------------------------------------ */

static vt_status host_balance(struct vt_vm_frame *frame,
                              const uint8_t account[32],
                              const uint8_t asset[32], uint8_t out_be[32])
{
    struct vt_frame *f = own(frame);
    struct vt_address address;
    struct vt_hash id;

    memcpy(id.b, asset, sizeof id.b);
    if (read_account(f, account, &address) && touch_account(f, VT_GAS_READ)) {
        vt_run_amount(vt_bank_total(f->x, &address, &id), out_be);
    }
    return proceed(f);
}

static vt_status host_code(struct vt_vm_frame *frame, const uint8_t account[32],
                           uint8_t out[32])
{
    struct vt_frame *f = own(frame);
    struct vt_address address;
    struct vt_contract contract;

    if (read_account(f, account, &address) && touch_account(f, VT_GAS_READ)) {
        vt_contract_load(f->x->store, &address, &contract);
        memcpy(out, contract.code.b, sizeof contract.code.b);
    }
    return proceed(f);
}

static vt_status host_roles(struct vt_vm_frame *frame,
                            const uint8_t account[32], struct vt_view *roles)
{
    struct vt_frame *f = own(frame);
    struct vt_address address;

    *roles = vt_view_of(NULL, 0);
    if (read_account(f, account, &address) &&
        touch_account(f, 2 * (uint64_t)VT_GAS_READ)) {
        *roles =
            vt_participant_roles(f->x->store, &address, f->x->block.time_ms);
    }
    return proceed(f);
}

/* Contracts pay refunds in the calls of other users, as an auction repays the
 * last bidder. If that could fail, a bidder could stop the auction by retiring,
 * so the payment goes to the last owner, as the contract's balances did. If a
 * control stops either of them, it stays with the contract under that control,
 * and the owner can collect it later. */
static struct vt_address heir_of(struct vt_exec *x, const struct vt_address *to,
                                 const struct vt_hash *asset)
{
    struct vt_contract contract;

    return x->rules->version >= VT_RULES_ENDINGS &&
                   vt_address_standing(x->store, to) == VT_STANDING_RETIRED &&
                   vt_contract_load(x->store, to, &contract) &&
                   vt_controls_may_send(x, to, asset) == VT_TX_DONE &&
                   vt_controls_may_receive(x, &contract.owner, asset) ==
                       VT_TX_DONE
               ? contract.owner
               : *to;
}

int vt_frame_transfer(struct vt_frame *f, const struct vt_address *to,
                      const struct vt_hash *asset, struct vt_amount amount,
                      uint32_t *code)
{
    struct vt_address heir;

    if (!may_write(f) || !touch_account(f, VT_GAS_TRANSFER)) {
        return 0;
    }
    heir = heir_of(f->x, to, asset);
    *code =
        vt_run_pay(f->context->run, &f->context->self, &heir, asset, &amount);
    return vt_frame_charge(f, 0);
}

int vt_frame_call(struct vt_frame *f, struct vt_run_message *message)
{
    const int pays = !vt_amount_is_zero(message->amount);
    struct vt_sink sink;

    if (!is_no_converter(f) ||
        !require(f,
                 !pays || !(f->context->is_read_only || message->is_read_only),
                 "a read-only call cannot send assets") ||
        !touch_account(f,
                       VT_GAS_CALL + (pays ? (uint64_t)VT_GAS_TRANSFER : 0))) {
        return 0;
    }
    message->caller = f->context->self;
    message->gas = message->gas < f->shown.gas ? message->gas : f->shown.gas;
    vt_buf_clear(&f->answer);
    f->answer.max = VT_RUN_OUTPUT_MAX;
    vt_buf_sink(&f->answer, &sink);
    vt_run_send(f->context->run, f->context, message, &sink);
    vt_run_check_memory(f->x, &f->answer);
    f->answer.max = VT_VM_TEXT_MAX;
    f->answer.failed = VT_OK;
    return vt_frame_charge(f,
                           (uint64_t)(message->gas - message->result.gas_left));
}

static vt_status host_call(struct vt_vm_frame *frame,
                           const struct vt_vm_message *given, uint32_t *outcome,
                           struct vt_view *output)
{
    struct vt_frame *f = own(frame);
    struct vt_run_message message = {.is_read_only =
                                         (given->flags & VT_VM_READ_ONLY) != 0,
                                     .gas = given->gas};

    *output = vt_view_of(NULL, 0);
    memcpy(message.asset.b, given->asset, sizeof message.asset.b);
    if (!read_account(f, given->to, &message.to) ||
        !require(
            f,
            given->flags <= (VT_VM_READ_ONLY | VT_VM_ALLOW_REENTRY) &&
                given->gas >= 0 && given->input.len <= VT_VM_TEXT_MAX &&
                vt_run_read_amount(given->amount_be, &message.amount),
            "the flags, gas, amount or input of a message are out of range") ||
        !vt_frame_charge(f, VT_GAS_READ_BYTE * given->input.len)) {
        return VT_E_STATE;
    }
    /* The input may be the output of the last call, which this one replaces. */
    vt_buf_clear(&f->scratch);
    vt_store_fail(f->x->store,
                  vt_buf_put(&f->scratch, given->input.ptr, given->input.len));
    message.input = vt_buf_view(&f->scratch);
    f->context->allows_reentry = (given->flags & VT_VM_ALLOW_REENTRY) != 0;
    if (vt_frame_call(f, &message)) {
        *outcome = (uint32_t)message.result.outcome;
        *output = vt_buf_view(&f->answer);
    }
    return proceed(f);
}

/* ---- events and timers --------------------------------------------------- */

int vt_frame_emit(struct vt_frame *f, struct vt_tab topics, struct vt_view data)
{
    const uint64_t size =
        data.len + sizeof(struct vt_hash) * (uint64_t)topics.count;

    if (may_write(f) &&
        vt_frame_charge(f, VT_GAS_EVENT + VT_GAS_KEPT_BYTE * size)) {
        (void)vt_run_state.event(f->context, f->shown.self, topics, data);
    }
    return vt_frame_charge(f, 0);
}

static vt_status host_event(struct vt_vm_frame *frame, struct vt_tab topics,
                            struct vt_view data)
{
    struct vt_frame *f = own(frame);

    return is_untyped(f) && vt_frame_emit(f, topics, data) ? VT_OK : VT_E_STATE;
}

/* Returns 0 if the contract cannot pay. */
static int set_timer(struct vt_frame *f, struct vt_timer *timer,
                     const struct vt_tx_wake *wake)
{
    struct vt_exec *x = f->x;
    const size_t savepoint = vt_store_savepoint(x->store);
    struct vt_buf payload = VT_BUF_INIT(VT_TIMER_PAYLOAD_MAX);
    struct vt_amount price = {0, 0};
    int is_set;

    /* A contract from before rule version 3 has no such entry yet. */
    if (!vt_address_eq(&f->contract->owner, &vt_address_black_hole)) {
        vt_timers_set_owner(x, &timer->sender, &f->contract->owner);
    }
    vt_store_fail(x->store, vt_tx_wake_encode(wake, &payload));
    timer->payload = vt_buf_view(&payload);
    is_set = vt_amount_mul_u64(vt_amount_u64(wake->gas), x->rules->gas_price,
                               &price) &&
             vt_bank_send(x, &timer->sender, &x->block.proposer, &vt_asset_gas,
                          price, NULL, VT_CAUSE(TIMER_FEE)) == VT_TX_DONE &&
             vt_timer_set(x, timer) == VT_TX_DONE;
    if (is_set) {
        vt_contract_timer_save(x->store, &timer->sender, wake->id,
                               timer->due_ms);
    } else {
        vt_store_rollback(x->store, savepoint);
        f->context->run->obstacle = (struct vt_obstacle){
            .reason = VT_OBSTACLE_NO_FUNDS,
            .subject = timer->sender,
            .needed = vt_amount_add_or_max(price, x->rules->fee_min)};
    }
    vt_buf_fini(&payload);
    return is_set;
}

/* A timer's id is its number plus one, because 0 stands for none. */
static vt_status host_schedule(struct vt_vm_frame *frame, int64_t time_ms,
                               struct vt_view input, int64_t gas, uint64_t *id)
{
    struct vt_frame *f = own(frame);
    const uint64_t gas_max = vt_timer_gas_max(f->x->rules);
    const int64_t now = f->x->block.time_ms;
    /* A time in the past would let it overtake the timers that wait. */
    struct vt_timer timer = {.due_ms =
                                 (uint64_t)(time_ms > now ? time_ms : now + 1),
                             .sender = f->context->self,
                             .kind = VT_TX_WAKE};
    struct vt_tx_wake wake = {.gas = (uint64_t)gas, .input = input};

    *id = 0;
    if (may_write(f) &&
        require(f, input.len <= VT_TIMER_INPUT_MAX,
                "a timer's input has at most 960 bytes") &&
        require(f, wake.gas <= gas_max,
                "a timer may use at most half of a block's gas") &&
        touch(f, VT_GAS_TIMER, input.len)) {
        vt_timer_count_load(f->x->store, &wake.id);
        wake.id++;
        /* By the time it runs, the code may no longer be warm. */
        wake.gas += f->load_gas;
        wake.gas = wake.gas < gas_max ? wake.gas : gas_max;
        *id = set_timer(f, &timer, &wake) ? wake.id : 0;
    }
    return proceed(f);
}

static vt_status host_cancel(struct vt_vm_frame *frame, uint64_t id)
{
    struct vt_frame *f = own(frame);

    if (may_write(f) && touch(f, VT_GAS_WRITE + VT_GAS_INDEX, 0)) {
        vt_contract_timer_cancel(f->x, &f->context->self, id);
    }
    return proceed(f);
}

/* ---- cryptography -------------------------------------------------------- */

static vt_status host_hash(struct vt_vm_frame *frame, uint32_t algorithm,
                           struct vt_view data, uint8_t out[32])
{
    struct vt_frame *f = own(frame);
    const int has_sm3 = f->x->rules->version >= VT_RULES_SCHEMES;
    struct vt_hash hash = {{0}};

    if (!require(f,
                 algorithm == VT_VM_SHA256 || algorithm == VT_VM_KECCAK256 ||
                     (algorithm == VT_VM_SM3 && has_sm3),
                 "unknown hash algorithm") ||
        !vt_frame_charge(f,
                         VT_GAS_HASH + VT_GAS_HASH_BYTE * (uint64_t)data.len)) {
        return VT_E_STATE;
    }
    if (algorithm == VT_VM_SHA256) {
        vt_hash_plain(data.ptr, data.len, &hash);
    } else if (algorithm == VT_VM_KECCAK256) {
        vt_keccak256(data, hash.b);
    } else {
        /* A node without SM3 must stop rather than reach another result. */
        vt_store_fail(f->x->store, vt_sm3(data, hash.b));
    }
    memcpy(out, hash.b, sizeof hash.b);
    return proceed(f);
}

static uint64_t scheme_price(uint32_t code)
{
    switch (code) {
    case VT_SCHEME_SCHNORR:
    case VT_SCHEME_ED25519:
    case VT_SCHEME_P256:
        return VT_GAS_VERIFY;
    case VT_SCHEME_PASSKEY:
    case VT_SCHEME_SECP256K1:
        return VT_GAS_VERIFY_PASSKEY;
    case VT_SCHEME_MLDSA:
        return VT_GAS_VERIFY_MLDSA;
    default:
        return VT_GAS_VERIFY_SLOW;
    }
}

static uint64_t verify_price(const struct vt_frame *f, struct vt_view scheme)
{
    if (f->x->rules->version < VT_RULES_SCHEMES) {
        return VT_GAS_VERIFY;
    }
    for (uint32_t i = 0; i < f->machine->scheme_count; i++) {
        const struct vt_signature *s = f->machine->schemes[i];

        if (vt_view_eq(scheme, vt_view_str(s->scheme))) {
            return scheme_price(s->code);
        }
    }
    return VT_GAS_VERIFY;
}

/* A key that its account has replaced may be stolen. The price of a check
 * covers this read. */
static int is_revoked(struct vt_frame *f, const struct vt_address *key)
{
    struct vt_account account = {0};

    if (f->x->rules->version >= VT_RULES_GRANTS_END) {
        vt_account_load(f->x->store, key, &account);
    }
    return account.is_rotated;
}

static vt_status host_verify(struct vt_vm_frame *frame, struct vt_view scheme,
                             struct vt_view public_key, struct vt_view message,
                             struct vt_view signature, uint8_t signer[32])
{
    struct vt_frame *f = own(frame);

    memset(signer, 0, 32);
    if (!vt_frame_charge(f, verify_price(f, scheme))) {
        return VT_E_STATE;
    }
    for (uint32_t i = 0; i < f->machine->scheme_count; i++) {
        const struct vt_signature *s = f->machine->schemes[i];
        uint32_t verdict = VT_BAD;
        struct vt_address address;

        if (vt_view_eq(scheme, vt_view_str(s->scheme)) &&
            message.len == VT_HASH_LEN && public_key.len == s->pk_len &&
            signature.len > 0 && signature.len <= s->sig_max) {
            vt_store_fail(f->x->store, s->verify(public_key, message.ptr,
                                                 signature, &verdict));
        }
        if (verdict == VT_GOOD) {
            vt_address_from_key((uint8_t)s->code, public_key, &address);
            if (!is_revoked(f, &address)) {
                vt_run_account(&address, signer);
            }
        }
    }
    return proceed(f);
}

const struct vt_vm_host vt_frame_host = {
    .size = VT_UPTO(struct vt_vm_host, roles),
    .finish = host_finish,
    .request = vt_frame_request,
    .get = host_get,
    .put = host_put,
    .next = host_next,
    .balance = host_balance,
    .code = host_code,
    .call = host_call,
    .event = host_event,
    .schedule = host_schedule,
    .cancel = host_cancel,
    .hash = host_hash,
    .verify = host_verify,
    .roles = host_roles,
};
