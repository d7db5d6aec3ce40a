/* SPDX-License-Identifier: Apache-2.0
 *
 * sentence.h - a call in the words of its contract. Thread: main.
 */
#ifndef VT_MODULES_CONTRACTS_CLI_SENTENCE_H
#define VT_MODULES_CONTRACTS_CLI_SENTENCE_H

#include "modules/contracts/cli/target.h"

/* Prints the method's English sentence with its units applied, as a note. It
 * prints nothing if there is no sentence that names all of the call, and it
 * never fails. Arguments are borrowed; the call's input is canonical. */
void vt_sentence_print(struct vt_target *chain, const struct vt_json *interface,
                       const struct vt_declaration *declared,
                       const struct vt_invocation *call);

#endif
