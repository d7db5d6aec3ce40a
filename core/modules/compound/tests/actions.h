/* SPDX-License-Identifier: Apache-2.0
 *
 * actions.h - collects actions, and sends them on the harness's ledger.
 */
#ifndef VT_MODULES_COMPOUND_TESTS_ACTIONS_H
#define VT_MODULES_COMPOUND_TESTS_ACTIONS_H

#include "modules/contracts/tests/harness.h"

void add_bytes(uint16_t kind, struct vt_view payload);
void add(uint16_t kind, const void *payload);
void add_transfer(uint32_t to, const struct vt_hash *asset, uint64_t units);
void add_call(int contract, const char *input);
/* Makes one block and empties the list. `sponsor` may be NULL. */
uint32_t send_actions(uint32_t who, const struct vt_address *sponsor);
uint64_t balance(uint32_t who, const struct vt_hash *asset);

#endif
