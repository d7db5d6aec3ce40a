/* SPDX-License-Identifier: Apache-2.0
 *
 * sentence.h - says in one sentence what a transaction did, with the wording of
 * its kind's schema. Private to core/api/outcome. Arguments are borrowed, and
 * errors stay in the buffer. Thread: any.
 */
#ifndef VT_API_OUTCOME_SENTENCE_H
#define VT_API_OUTCOME_SENTENCE_H

#include "api/outcome/outcome.h"

enum vt_language { VT_ENGLISH, VT_CHINESE, VT_LANGUAGES };

/* One variant of a schema's `says`; docs/modules.md has the format. */
struct vt_kind_wording {
    const char *kind;
    const char *condition;           /* tests, separated by spaces */
    const char *verb, *past;         /* They precede the English text. */
    const char *texts[VT_LANGUAGES]; /* with {PATH:FORM} */
    bool may_be_step;                /* of work that tx.process describes */
};
/* Generated, and ended by a NULL kind. The first that fits applies. */
extern const struct vt_kind_wording vt_kind_wordings[];

/* What the sender has lost or gained of one asset, the fee apart. */
struct vt_flow {
    char text[64 + VT_LABEL_SIZE]; /* such as "12.5 BVC" */
    bool is_spent;
};

struct vt_outcome_sentence {
    const struct vt_describe *d;
    /* The payload's JSON, with `sender` and perhaps `spent` and `payee`. */
    const struct vt_json *fields;
    enum vt_outcome_result result;
    bool is_trial;
    const struct vt_flow *flows;
    size_t flow_count;
};

/* Returns whether the transaction may be one step of longer work. */
bool vt_outcome_say(const struct vt_outcome_sentence *sentence,
                    enum vt_language language, struct vt_buf *out);

#endif
