/* SPDX-License-Identifier: Apache-2.0
 *
 * state.c - the instructions that read and write accounts, storage and logs.
 */
#include "instructions.h"

#include "opcodes.h"

/* Keccak-256 of no bytes. */
static const struct word empty_code_hash = {
    {0x7bfad8045d85a470, 0xe500b653ca82273b, 0x927e7db2dcc703c0,
     0xc5d2460186f7233c}};

/* ---- accounts and blocks ------------------------------------------------- */

struct evm_account *evm_access(struct evm_frame *f, const struct word *address)
{
    struct evm_account *account = evm_account_of(f->run, address);

    return !evm_raise(f->run, &account->is_warm) ||
                   evm_charge(f, GAS_COLD_ACCOUNT - GAS_WARM)
               ? account
               : NULL;
}

enum evm_next evm_op_balance(struct evm_frame *f, struct word *s)
{
    const struct evm_account *account = evm_access(f, s);

    if (account == NULL) {
        return EVM_ENDED;
    }
    s[0] = evm_balance_of(f->run, account);
    return EVM_GO_ON;
}

enum evm_next evm_op_selfbalance(struct evm_frame *f, struct word *s)
{
    s[0] = evm_balance_of(f->run, f->self);
    return EVM_GO_ON;
}

/* A delegation is not followed: its 23 bytes are the code (EIP-7702). */
static struct vt_view bytes_of(struct evm_run *run,
                               const struct evm_account *account)
{
    const struct vt_evm_account state = evm_state_of(run, account);
    const struct evm_code *code = evm_code_of(run, account, &state);

    return code != NULL ? (struct vt_view){code->bytes, code->len}
                        : (struct vt_view){NULL, 0};
}

enum evm_next evm_op_extcodesize(struct evm_frame *f, struct word *s)
{
    const struct evm_account *account = evm_access(f, s);

    if (account == NULL) {
        return EVM_ENDED;
    }
    s[0] = word_of(bytes_of(f->run, account).len);
    return EVM_GO_ON;
}

enum evm_next evm_op_extcodecopy(struct evm_frame *f, struct word *s)
{
    const struct evm_account *account = evm_access(f, s + 3);

    return account != NULL ? evm_copy_padded(f, s, bytes_of(f->run, account))
                           : EVM_ENDED;
}

enum evm_next evm_op_extcodehash(struct evm_frame *f, struct word *s)
{
    const struct evm_account *account = evm_access(f, s);
    struct vt_evm_account state;

    if (account == NULL) {
        return EVM_ENDED;
    }
    state = evm_state_of(f->run, account);
    s[0] = evm_has_code(&state) || evm_is_empty(&state)
               ? word_load(state.code_hash)
               : empty_code_hash;
    return EVM_GO_ON;
}

enum evm_next evm_op_blockhash(struct evm_frame *f, struct word *s)
{
    const uint64_t current = f->run->host->block->number;
    const uint64_t number = word_saturated(s);
    uint8_t hash[32] = {0};

    if (number < current && current - number <= LIMIT_BLOCK_HASHES) {
        EVM_HOST(f->run, block_hash, number, hash);
    }
    s[0] = word_load(hash);
    return EVM_GO_ON;
}

/* ---- storage ------------------------------------------------------------- */

static struct word load(struct evm_frame *f, const uint8_t key[WORD_BYTES])
{
    uint8_t value[WORD_BYTES] = {0};

    EVM_HOST(f->run, load, f->self->address, key, value);
    return word_load(value);
}

enum evm_next evm_op_sload(struct evm_frame *f, struct word *s)
{
    struct evm_slot *slot = evm_slot_of(f->run, f->self, s);
    uint8_t key[WORD_BYTES];

    if (evm_raise(f->run, &slot->is_warm) &&
        !evm_charge(f, GAS_COLD_SLOT - GAS_WARM)) {
        return EVM_ENDED;
    }
    word_store(s, key);
    s[0] = load(f, key);
    return EVM_GO_ON;
}

/* The price of a warm SSTORE by EIP-2200 and EIP-3529. It adjusts the refund.
 */
static uint64_t price_store(struct evm_run *run, const struct word *original,
                            const struct word *current,
                            const struct word *value)
{
    const uint64_t first_write =
        word_is_zero(original) ? GAS_SLOT_SET : GAS_SLOT_RESET;

    if (word_equals(current, value)) {
        return GAS_WARM;
    }
    if (!word_is_zero(original) && word_is_zero(value)) {
        run->refund += REFUND_SLOT_CLEARED;
    }
    if (!word_is_zero(original) && word_is_zero(current)) {
        /* If the host has cleared the slot, there was no refund for it. */
        run->refund -= run->refund < REFUND_SLOT_CLEARED ? run->refund
                                                         : REFUND_SLOT_CLEARED;
    }
    if (word_equals(original, value)) {
        run->refund += first_write - GAS_WARM;
    }
    return word_equals(original, current) ? first_write : GAS_WARM;
}

enum evm_next evm_op_sstore(struct evm_frame *f, struct word *s)
{
    struct vt_evm_ending answer = evm_blank_answer();
    uint8_t key[WORD_BYTES];
    uint8_t value[WORD_BYTES];
    struct evm_slot *slot;
    struct word current;
    uint64_t price;

    if (evm_is_read_only(f)) {
        return evm_write_protected(f);
    }
    if (f->gas <= GAS_STIPEND) {
        return evm_out_of_gas(f);
    }
    word_store(s + 1, key);
    word_store(s, value);
    current = load(f, key);
    slot = evm_slot_of(f->run, f->self, s + 1);
    if (!slot->is_written) {
        slot->is_written = 1;
        slot->original = current;
        slot->next_written = f->self->written;
        f->self->written = slot;
    }
    price = evm_raise(f->run, &slot->is_warm) ? GAS_COLD_SLOT : 0;
    if (!evm_charge(f, price +
                           price_store(f->run, &slot->original, &current, s))) {
        return EVM_ENDED;
    }
    EVM_HOST(f->run, store, f->self->address, key, value, &answer);
    return evm_obey(f, &answer);
}

enum evm_next evm_op_tload(struct evm_frame *f, struct word *s)
{
    s[0] = evm_transient_of(f->self, s);
    return EVM_GO_ON;
}

enum evm_next evm_op_tstore(struct evm_frame *f, struct word *s)
{
    if (evm_is_read_only(f)) {
        return evm_write_protected(f);
    }
    evm_assign(f->run, &evm_slot_of(f->run, f->self, s + 1)->transient, s);
    return EVM_GO_ON;
}

/* ---- logs and self-destruction ------------------------------------------- */

enum evm_next evm_op_log(struct evm_frame *f, struct word *s)
{
    const size_t count = (size_t)(evm_opcode(f) - OP_LOG0);
    struct vt_evm_ending answer = evm_blank_answer();
    uint8_t bytes[VT_TOPICS_MAX * WORD_BYTES];
    const struct vt_view topics = {bytes, count * WORD_BYTES};
    struct evm_range data;

    if (evm_is_read_only(f)) {
        return evm_write_protected(f);
    }
    if (!evm_reach(f, s + count + 1, s + count, &data) ||
        !evm_charge(f, GAS_LOG_BYTE * (uint64_t)data.len)) {
        return EVM_ENDED;
    }
    for (size_t i = 0; i < count; i++) {
        word_store(s + count - 1 - i, bytes + i * WORD_BYTES);
    }
    EVM_HOST(f->run, log, f->self->address, topics, evm_view(f, data), &answer);
    return evm_obey(f, &answer);
}

/* The host sees the payment as a frame of its own, and may refuse it. */
static enum evm_next pay_heir(struct evm_frame *f,
                              const struct evm_account *heir,
                              const struct word *balance)
{
    struct vt_evm_message message = {.size = sizeof message,
                                     .kind = VT_EVM_SELFDESTRUCT,
                                     .depth = f->message.depth + 1};
    struct vt_evm_ending answer = evm_blank_answer();
    enum evm_next next;

    word_store(balance, message.value);
    memcpy(message.from, f->self->address, sizeof message.from);
    memcpy(message.to, heir->address, sizeof message.to);
    EVM_HOST(f->run, enter, &message, &answer);
    next = evm_obey(f, &answer);
    answer = next == EVM_GO_ON ? evm_blank_answer() : f->ending;
    answer.gas_left = 0;
    EVM_HOST(f->run, leave, &answer);
    return next;
}

/* EIP-6780: only an account from this transaction is destroyed. */
enum evm_next evm_op_selfdestruct(struct evm_frame *f, struct word *s)
{
    struct evm_account *heir;
    struct vt_evm_account state;
    struct word balance;

    if (evm_is_read_only(f)) {
        return evm_write_protected(f);
    }
    heir = evm_account_of(f->run, s);
    if (evm_raise(f->run, &heir->is_warm) && !evm_charge(f, GAS_COLD_ACCOUNT)) {
        return EVM_ENDED;
    }
    state = evm_state_of(f->run, heir);
    balance = evm_balance_of(f->run, f->self);
    if ((evm_is_empty(&state) && !word_is_zero(&balance) &&
         !evm_charge(f, GAS_NEW_ACCOUNT)) ||
        pay_heir(f, heir, &balance) != EVM_GO_ON) {
        return EVM_ENDED;
    }
    if (f->self->is_created) {
        (void)evm_raise(f->run, &f->self->is_destroyed);
        if (heir == f->self) {
            EVM_HOST(f->run, burn, f->self->address);
        }
    }
    return evm_op_stop(f, s);
}
