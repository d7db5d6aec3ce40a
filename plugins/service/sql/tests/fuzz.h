/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.h - the fuzz target for the scanner of events. It aborts on a finding.
 */
#ifndef SQL_TESTS_FUZZ_H
#define SQL_TESTS_FUZZ_H

#include <stddef.h>
#include <stdint.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#endif
