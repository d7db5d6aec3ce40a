/* SPDX-License-Identifier: Apache-2.0
 *
 * steps.h - runs the steps of a test file on a chain. Thread: main.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_STEPS_H
#define VT_MODULES_CONTRACTS_CLI_STEPS_H

#include "modules/contracts/cli/script.h"
#include "modules/contracts/cli/target.h"
#include "modules/contracts/cli/values.h"

#define VT_TEST_CONTRACTS_MAX 32u
#define VT_TEST_ASSETS_MAX 16u
#define VT_TEST_PACKAGES_MAX 64u /* of all files together */
#define VT_TEST_TEXT_MAX (2 * (size_t)VT_SCRIPT_MAX)

struct vt_test_contract {
    const char *name;
    struct vt_address address;
    const struct vt_interface *interface;
};

struct vt_tester {
    /* The caller sets these two and zeroes the rest. They are borrowed. */
    struct vt_target *target;
    const char *dir; /* the default of --from */

    struct {
        char *source;
        struct vt_cli_package *package;
    } packages[VT_TEST_PACKAGES_MAX];
    size_t package_count;

    /* The current test. */
    const char *file;
    struct vt_test_contract contracts[VT_TEST_CONTRACTS_MAX];
    size_t contract_count;
    struct vt_cli_asset assets[VT_TEST_ASSETS_MAX]; /* that it has registered */
    size_t asset_count;
    struct vt_json *last_tx, *last_run; /* outcomes, or NULL */

    /* The last step. After a mismatch, `got` is not empty. */
    uint64_t gas_used;
    struct vt_buf expected, got;
};

/* These return 0, or an exit code with the command's error set. */

/* Opens or builds a package, once for all tests. The tester owns *out. */
int vt_tester_package(struct vt_tester *t, const char *source,
                      const struct vt_cli_package **out);
/* Starts a test of `file`, which stays borrowed. */
int vt_tester_begin(struct vt_tester *t, const char *file);
/* A mismatch is not an error. The step stays borrowed until the next test. */
int vt_tester_step(struct vt_tester *t, const struct vt_step *step);
void vt_tester_fini(struct vt_tester *t);

/* serve.c. Runs the steps that arrive on standard input, until it ends. */
int vt_tester_serve(struct vt_tester *t);

/* ---- checks.c, for steps.c ----------------------------------------------- */

/* Reads words with the names of the test's accounts and contracts. */
struct vt_word_reader vt_tester_reader(struct vt_tester *t);
int vt_tester_address(struct vt_tester *t, const char *word,
                      struct vt_address *out);
int vt_tester_contract(struct vt_tester *t, const char *name,
                       struct vt_test_contract **out);
/* Compares an outcome with the step's expectation. `method` may be NULL. */
int vt_check_outcome(struct vt_tester *t, const struct vt_step *step,
                     const struct vt_declaration *method,
                     const struct vt_json *outcome);
/* Runs one of the steps that only look: event, events, log, storage, balance.
 */
int vt_check_step(struct vt_tester *t, const struct vt_step *step);
int vt_tester_sender(struct vt_tester *t, const struct vt_step *step,
                     struct vt_address *out);
/* Sends a transaction whose payload is this record of its kind, and compares
 * the outcome with what the step expects. */
int vt_tester_send(struct vt_tester *t, const struct vt_step *step,
                   uint16_t kind, const void *record);
/* Returns NULL unless the current test has registered this symbol. */
const struct vt_cli_asset *vt_tester_own_asset(const struct vt_tester *t,
                                               const char *symbol);
/* Finds such an asset or one of the chain. A NULL name means the default. */
int vt_tester_asset(struct vt_tester *t, const char *name,
                    struct vt_cli_asset *out);
int vt_asset_step(struct vt_tester *t, const struct vt_step *step);

#endif
