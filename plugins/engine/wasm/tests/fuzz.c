/* SPDX-License-Identifier: Apache-2.0
 *
 * fuzz.c - the libFuzzer target for the decoder and the interpreter.
 */
#include "exercise.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    exercise_module(data, size);
    return 0;
}
