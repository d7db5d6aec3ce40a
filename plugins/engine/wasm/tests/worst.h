/* SPDX-License-Identifier: Apache-2.0
 *
 * worst.h - the second part of the benchmark: the worst code for its gas.
 */
#ifndef VT_WASM_TESTS_WORST_H
#define VT_WASM_TESTS_WORST_H

#include <stdbool.h>

/* Prints the time per gas of the files of worst.mjs, as multiples of
 * `ordinary` seconds. Returns whether all meet the target. */
bool worst_compare(const char *cache, char *const *paths, int count,
                   double ordinary);

#endif
