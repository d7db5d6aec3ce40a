/* SPDX-License-Identifier: Apache-2.0
 *
 * message.h - message calls and creations, from a blank frame to its ending.
 * Thread: that of the transaction.
 */
#ifndef VT_EVM_MESSAGE_H
#define VT_EVM_MESSAGE_H

#include "frame.h"

/* Makes a blank frame a call of `to`, and finds the code. If `to` delegates
 * (EIP-7702), this returns the delegate and finds no code: the caller pays for
 * the access, and then calls evm_message_delegate. Otherwise it returns NULL.
 */
struct evm_account *evm_message_call(struct evm_frame *f,
                                     struct evm_account *from,
                                     struct evm_account *to,
                                     const struct vt_evm_account *state_of_to);
void evm_message_delegate(struct evm_frame *f,
                          const struct evm_account *delegate);

/* Makes a blank frame a creation, and warms the new address. */
void evm_message_create(struct evm_frame *f, struct evm_account *from,
                        const uint8_t address[20]);

/* Runs the outermost frame and all that it calls, without recursion. Its
 * message has the gas, the value and the input by now. Afterwards the frame has
 * its `ending`, or the run has a fault. */
void evm_message_run(struct evm_frame *f);

#endif
