/* SPDX-License-Identifier: Apache-2.0
 *
 * script.h - parses the test files of docs/contract-tests.md. Thread: any.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_SCRIPT_H
#define VT_MODULES_CONTRACTS_CLI_SCRIPT_H

#include "base/arena.h"

#define VT_SCRIPT_MAX 1048576u /* bytes of a file */
#define VT_STEP_WORDS_MAX 64u

enum vt_verb {
    VT_VERB_TEST,
    VT_VERB_DEPLOY,
    VT_VERB_UPGRADE,
    VT_VERB_CALL,
    VT_VERB_ASK,
    VT_VERB_PAUSE,
    VT_VERB_RESUME,
    VT_VERB_RETIRE,
    VT_VERB_SEND,
    VT_VERB_EVENT,
    VT_VERB_EVENTS,
    VT_VERB_LOG,
    VT_VERB_STORAGE,
    VT_VERB_BALANCE,
    VT_VERB_WAIT,
    VT_VERB_ROLES,
    VT_VERB_ASSET,
    VT_VERB_ISSUE,
    VT_VERB_CONTROL,
    VT_VERB_CLAWBACK,
    VT_VERBS
};

enum vt_step_option {
    VT_STEP_AS,
    VT_STEP_FROM,
    VT_STEP_VALUE,
    VT_STEP_ASSET,
    VT_STEP_GAS,
    VT_STEP_ALL, /* It and those after it take no value. */
    VT_STEP_RUN_MIGRATE,
    VT_STEP_OPTIONS
};

/* Words keep their quotes. A string that the step does not have is NULL. */
struct vt_step {
    struct vt_step *next;
    enum vt_verb verb;
    unsigned line;
    const char *text;   /* the whole step; for `test`, its title */
    const char **words; /* after the verb, without options and expectation */
    size_t count;
    const char *option[VT_STEP_OPTIONS];
    const char *result;  /* => VALUE */
    const char *error;   /* => error NAME */
    const char *excerpt; /* the TEXT of `=> error NAME TEXT` or `log TEXT` */
};

/* Takes text as vt_text_read returns it. The steps live in the arena. Returns
 * VT_OK; VT_E_INVALID with "name:line: reason"; VT_E_NOMEM. */
vt_status vt_script_parse(const char *name, struct vt_view text,
                          struct vt_arena *arena, struct vt_step **first,
                          struct vt_err *err);
/* Splits one line as a step is split, and sets only out->words and out->count.
 * Returns as above, without the place. */
vt_status vt_script_words(struct vt_view text, struct vt_arena *arena,
                          struct vt_step *out, struct vt_err *err);

#endif
