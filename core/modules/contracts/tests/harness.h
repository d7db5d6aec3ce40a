/* SPDX-License-Identifier: Apache-2.0
 *
 * harness.h - a ledger with a stable VM whose contracts are scripts of the
 * test.
 *
 * The first argument of every method is the index of a script. Each line of a
 * script is an operation's name and its request. In all text, $0 to $2 stand
 * for the accounts and $A to $C for the contracts, with their quotes.
 */
#ifndef VT_MODULES_CONTRACTS_TESTS_HARNESS_H
#define VT_MODULES_CONTRACTS_TESTS_HARNESS_H

#include "base/bytes.h"
#include "ledger/rules.h"
#include "modules/contracts/files.h"
#include "support/ledger_box.h"
#include "unit/suite.h"

#include <stdio.h>

#define LOAD_GAS 700000

struct harness {
    struct vt_ledger_box box;
    struct vt_machines *machines;
    struct vt_address contracts[3];
    const char *scripts[4];
    /* Runs if the input names no script. */
    void (*raw)(const struct vt_vm_host *host, struct vt_vm_frame *frame);
    struct vt_buf answers; /* one on each line; an error starts with ! */
    struct vt_buf result;
    struct vt_run_result run; /* of the last transaction that had one */
    struct vt_trace *trace;
    struct vt_hash asset; /* sent with the next call */
    uint64_t amount;
    uint32_t loads, loaded;
    uint64_t weight; /* of the code that is loaded next */
};
extern struct harness h;
extern const char usual_interface[];

/* The chain's only signature scheme is "echo", or else those given, which must
 * last until the end. */
void harness_begin(void);
void harness_begin_with(const struct vt_signature *const *schemes,
                        uint32_t count);
void harness_end(void);
/* Both return text that lasts for a few calls. */
const char *expand(const char *text);
const char *output(void);
/* Each of these makes one block. */
void idle(void);
uint32_t submit(uint32_t who, uint16_t kind, const void *payload);
uint32_t invoke(uint32_t who, enum vt_invoke_act act, int contract,
                const struct vt_hash *code, const char *input);
struct vt_hash upload(struct vt_view bytes);
struct vt_hash upload_package(const char *interface, const char *code);
/* Deploys the usual interface as account 0. */
void deploy(int contract);
/* Gives up the ownership as account 0. */
uint32_t make_immutable(int contract);
/* Calls `run` of contract A as account 0 with this script. */
uint32_t run(const char *script);

#define EXPECT_ANSWERS(text)                                                   \
    ck_assert_str_eq(vt_buf_text(&h.answers), expand(text))
#define EXPECT_OUTPUT(text) ck_assert_str_eq(output(), expand(text))

#endif
