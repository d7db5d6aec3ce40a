/* SPDX-License-Identifier: Apache-2.0
 *
 * relay.h - the ledger simulation's contract on a draft VM. The rules of
 * sim/ledger/part.h apply.
 *
 * A relay counts its calls in its slot 0, and passes on the tokens that come
 * with each. Any input but a struct vt_relay_input changes nothing.
 */
#ifndef VT_MODULES_CONTRACTS_SIM_RELAY_H
#define VT_MODULES_CONTRACTS_SIM_RELAY_H

#include "modules/contracts/sim/part.h"

/* The name of the plugin and of its code format, and its only valid code. */
#define VT_RELAY "relay"

enum vt_relay_ending {
    VT_RELAY_DONE,
    VT_RELAY_REVERT,
    VT_RELAY_TRESPASS /* It writes to the caller's storage. */
};

struct vt_relay_input {
    struct vt_address to;
    uint8_t ending;
};

/* The model of a chain's only relay. */
struct vt_relay {
    int exists;
    struct vt_address address;
    uint64_t calls;
};

extern const struct vt_plugin vt_relay_plugin;

/* Waits, and publishes the relay if there is none. Returns NULL if that fails.
 */
const struct vt_address *vt_relay_of(struct vt_lsim_chain *c);
/* Generators. */
void vt_relay_call(struct vt_lsim_chain *c);
void vt_relay_upgrade(struct vt_lsim_chain *c);
/* Returns 0, and books nothing, if the transaction is not about the relay. */
int vt_relay_predict(struct vt_lsim_chain *c, const struct vt_lsim_outcome *o);
void vt_relay_check(struct vt_lsim_chain *c);

#endif
