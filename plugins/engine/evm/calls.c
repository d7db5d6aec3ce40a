/* SPDX-License-Identifier: Apache-2.0
 *
 * calls.c - the instructions that call and create. They charge and prepare the
 * child frame; message.c runs it and puts its result on the stack.
 */
#include "../../common/ethereum/keccak.h"
#include "../../common/ethereum/transaction.h"
#include "instructions.h"
#include "message.h"

/* Moves gas to the child, but never the last 64th (EIP-150). */
static void forward_gas(struct evm_frame *f, uint64_t wanted)
{
    const uint64_t most = f->gas - f->gas / 64;

    f->child->message.gas = wanted < most ? wanted : most;
    f->gas -= f->child->message.gas;
}

/* The child does not start. The instruction gives 0 and gets its gas back. */
static enum evm_next decline(struct evm_frame *f, struct word *s)
{
    f->gas += f->child->message.gas;
    s[0] = word_of(0);
    return EVM_GO_ON;
}

static int can_pay(struct evm_frame *f, const struct word *value)
{
    const struct word balance = evm_balance_of(f->run, f->self);

    return !word_is_less(&balance, value);
}

/* Finds the child's code, and charges for all that depends on its account.
 * Returns 0 if that has ended the frame. */
static int aim(struct evm_frame *f, const struct word *address, int has_value)
{
    struct evm_account *to = evm_access(f, address);
    struct evm_account *delegate;
    struct vt_evm_account state;

    if (to == NULL || (has_value && !evm_charge(f, GAS_VALUE))) {
        return 0;
    }
    state = evm_state_of(f->run, to);
    if (has_value && evm_opcode(f) == VT_EVM_CALL && evm_is_empty(&state) &&
        !evm_charge(f, GAS_NEW_ACCOUNT)) {
        return 0;
    }
    delegate = evm_message_call(f->child, f->self, to, &state);
    if (delegate != NULL) {
        if (!evm_charge(f, GAS_WARM) ||
            evm_access(f, &delegate->node.key) == NULL) {
            return 0;
        }
        evm_message_delegate(f->child, delegate);
    }
    return 1;
}

/* CALL, CALLCODE, DELEGATECALL and STATICCALL. The operands are the gas, the
 * address, a value for the first two, the input's range and the output's. */
enum evm_next evm_op_call(struct evm_frame *f, struct word *s)
{
    const uint32_t kind = evm_opcode(f);
    const int takes_value = kind == VT_EVM_CALL || kind == VT_EVM_CALLCODE;
    const struct word *value = s + 4;
    const struct word *address = s + 4 + takes_value;
    const struct word *gas = address + 1;
    const int has_value = takes_value && !word_is_zero(value);
    struct vt_evm_message *message;
    struct evm_range input;

    if (has_value && kind == VT_EVM_CALL && evm_is_read_only(f)) {
        return evm_write_protected(f);
    }
    f->returned = (struct vt_view){NULL, 0};
    if (!evm_reach(f, s + 3, s + 2, &input) ||
        !evm_reach(f, s + 1, s, &f->return_range) ||
        evm_frame_open(f->run, f, kind) == NULL ||
        !aim(f, address, has_value)) {
        return EVM_ENDED;
    }
    forward_gas(f, word_saturated(gas));
    message = &f->child->message;
    message->input = evm_view(f, input);
    if (has_value) {
        message->gas += GAS_STIPEND;
        word_store(value, message->value);
    } else if (kind == VT_EVM_DELEGATECALL) {
        memcpy(message->value, f->message.value, sizeof message->value);
    }
    return message->depth > LIMIT_DEPTH || (has_value && !can_pay(f, value))
               ? decline(f, s)
               : EVM_CALLS;
}

/* EIP-1014. */
static void address_of_create2(const struct evm_account *creator,
                               const struct word *salt, struct vt_view initcode,
                               uint8_t out[VT_EVM_ADDRESS_LEN])
{
    uint8_t text[1 + VT_EVM_ADDRESS_LEN + 2 * WORD_BYTES] = {0xff};
    uint8_t hash[32];

    memcpy(text + 1, creator->address, VT_EVM_ADDRESS_LEN);
    word_store(salt, text + 1 + VT_EVM_ADDRESS_LEN);
    vt_keccak256(initcode, text + 1 + VT_EVM_ADDRESS_LEN + WORD_BYTES);
    vt_keccak256((struct vt_view){text, sizeof text}, hash);
    memcpy(out, hash + sizeof hash - VT_EVM_ADDRESS_LEN, VT_EVM_ADDRESS_LEN);
}

/* CREATE and CREATE2. The operands are the value, the code's range, and a salt
 * for the second. */
enum evm_next evm_op_create(struct evm_frame *f, struct word *s)
{
    const int has_salt = evm_opcode(f) == VT_EVM_CREATE2;
    const struct word *length = s + has_salt;
    const struct word *value = length + 2;
    const uint64_t word_price =
        GAS_INITCODE_WORD + (has_salt ? GAS_KECCAK_WORD : 0);
    uint8_t address[VT_EVM_ADDRESS_LEN];
    struct vt_evm_message *message;
    struct evm_range code;
    uint64_t nonce;

    if (evm_is_read_only(f)) {
        return evm_write_protected(f);
    }
    if (word_saturated(length) > LIMIT_INITCODE) {
        return evm_trap(f, "max initcode size exceeded");
    }
    f->returned = (struct vt_view){NULL, 0};
    f->return_range = (struct evm_range){0, 0};
    if (!evm_reach(f, length + 1, length, &code) ||
        !evm_charge(f, word_price * evm_words(code.len)) ||
        evm_frame_open(f->run, f, evm_opcode(f)) == NULL) {
        return EVM_ENDED;
    }
    forward_gas(f, UINT64_MAX);
    message = &f->child->message;
    message->input = evm_view(f, code);
    word_store(value, message->value);
    nonce = evm_state_of(f->run, f->self).nonce;
    if (message->depth > LIMIT_DEPTH || nonce == UINT64_MAX ||
        !can_pay(f, value)) {
        return decline(f, s);
    }
    EVM_HOST(f->run, set_nonce, f->self->address, nonce + 1);
    if (has_salt) {
        address_of_create2(f->self, s, message->input, address);
    } else {
        vt_eth_address_of_creation(f->self->address, nonce, address);
    }
    evm_message_create(f->child, f->self, address);
    return EVM_CALLS;
}
