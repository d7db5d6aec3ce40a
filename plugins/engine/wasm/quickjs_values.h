/* SPDX-License-Identifier: Apache-2.0
 *
 * quickjs_values.h - converts between JSON and the simplest values of QuickJS.
 *
 * Inside the sandbox, writing requests and parsing answers would be most of a
 * call's work. So the host does both for integers and plain strings, which are
 * printable ASCII that JSON needs no escapes for. The SDK does all the rest.
 *
 * Values are handles in the runtime's memory, and a list of them is an array of
 * 32-bit words there. Failures are kept in the script. All of this is a
 * consensus rule.
 */
#ifndef VT_WASM_QUICKJS_VALUES_H
#define VT_WASM_QUICKJS_VALUES_H

#include "guest_script.h"

/* Which answers a shortcut converts, beside null, which becomes undefined. */
enum quickjs_answer { QUICKJS_NOTHING, QUICKJS_STRING, QUICKJS_BIGINT };

/* A shortcut is a host function that sends its arguments as a request, and
 * returns the answer. All that QuickJS keeps for a host function is its name,
 * so the name describes it:
 *
 *     OPERATION ANSWER INDEX START
 *
 * The first three are decimal numbers, each followed by one space. ANSWER is an
 * enum quickjs_answer. START is the JSON array up to the first argument. Two
 * functions of a global array supply the result in all other cases:
 *
 *   vtGeneral[INDEX](...arguments)  if the request was not sent
 *   vtGeneral[INDEX + 1](text)      if the answer, which is given as by
 *                                   vtRequest, was not converted
 *
 * Runs a shortcut, and returns its result as a new handle. */
uint64_t quickjs_shortcut(struct script *script, struct vt_view name,
                          uint64_t count, uint64_t arguments);

/* Converts a short JSON array of one to five plain strings, without white
 * space, into the list at *values, and returns their number. For any other text
 * it returns 0. */
uint32_t quickjs_strings(struct script *script, struct vt_view json,
                         uint32_t *values);

#endif
