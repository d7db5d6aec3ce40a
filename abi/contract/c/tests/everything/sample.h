/* SPDX-License-Identifier: Apache-2.0 */
#ifndef VT_ABI_CONTRACT_C_TESTS_EVERYTHING_SAMPLE_H
#define VT_ABI_CONTRACT_C_TESTS_EVERYTHING_SAMPLE_H

#include "vtchain.h"

VT_ENUM(State, open, on_hold, closed);
VT_NESTED(vt_int_optional);
VT_NESTED(vt_int_optional_list);

VT_RECORD(Sample, (vt_bool, flag), (vt_int32, small), (vt_int, large),
          (vt_amount, amount), (vt_bigint, big), (vt_decimal, price),
          (vt_int_optional_list_list, grid), (vt_string_list, words),
          (vt_string, some_text), (vt_bytes, data), (vt_address, who),
          (vt_asset, asset), (State, state), (State_optional, maybe));

#endif
