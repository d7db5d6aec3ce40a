/* SPDX-License-Identifier: Apache-2.0
 *
 * Uses every type and operation, for everything.test.
 */
#include "sample.h"

#include <string.h>

VT_CONTRACT(Everything);

VT_RECORD(Part, (vt_string, some_text), (vt_int_optional, extra));
VT_RECORD(Payment, (vt_asset, asset), (vt_amount, amount));
VT_RECORD(Facts, (vt_address, contract), (vt_address_optional, owner),
          (vt_address, caller), (vt_int, time_ms), (vt_bool, has_chain));

VT_MAP(vt_int, squares, (State, state), (vt_string, name), (vt_int32, index));
VT_CELL(vt_int, tick_sum);

VT_EVENT(Paid, (vt_address, from), (Payment, payment));
VT_EVENT(Ticked);
VT_ERROR(Refused);

VT_REMOTE(Payment, deposit);
VT_REMOTE(void, misbehave, (vt_string, how));
VT_REMOTE(Part, echo, (Sample, sample));
VT_REMOTE(vt_int, facts);
VT_REMOTE(vt_int, ticks);

VT_VIEW(Sample, echo, (Sample, sample))
{
    return sample;
}

VT_METHOD(void, fill, (State, state), (vt_string, name), (vt_int32, count))
{
    for (vt_int32 i = 0; i < count; i++) {
        vt_put(squares, state, name, i, (vt_int)i * i); /* fails: key */
    }
}

VT_VIEW(vt_int_list, page, (State, state), (vt_string, name),
        (vt_int32_optional, after), (vt_int32, limit))
{
    squares_scan scan = {.limit = limit,
                         .prefix = 2,
                         .after = after.present,
                         .key = {state, name, after.value}};
    vt_int_list values = {0};

    while (vt_next(squares, &scan)) {
        vt_append(&values, scan.value);
    }
    return values;
}

VT_METHOD(vt_int, drain, (State, state))
{
    squares_scan scan = {.limit = 1000, .prefix = 1, .key.state = state};
    vt_int sum = 0;

    while (vt_next(squares, &scan)) {
        sum += vt_get(squares, state, scan.key.name, scan.key.index);
        vt_delete(squares, state, scan.key.name, scan.key.index);
    }
    return sum;
}

VT_VIEW(Facts, facts)
{
    struct vt_context now = vt_context();

    return (Facts){now.self, now.owner, vt_caller(), now.time_ms,
                   now.height > 0 && now.chain[0] != '\0'};
}

VT_METHOD_WITH(VT_PAYABLE, Payment, deposit)
{
    struct vt_context now = vt_context();
    Payment payment = {now.asset, now.amount};

    vt_emit(Paid, vt_caller(), payment);
    return payment;
}

VT_VIEW(vt_amount, holds, (vt_address, who), (vt_asset_optional, asset))
{
    return vt_balance(who, asset.present ? asset.value : vt_token());
}

VT_METHOD(void, pay, (vt_address, to), (vt_amount, amount))
{
    vt_transfer(to, amount, vt_token()); /* fails: pay */
}

VT_METHOD(Payment, relay, (vt_address, to), (vt_amount, amount),
          (vt_asset, asset))
{
    struct vt_call options = {.to = to, .amount = amount, .asset = asset};

    return vt_call_with(deposit, &options);
}

VT_METHOD(void, misbehave, (vt_string, how))
{
    volatile vt_int few[2] = {0, 0};

    vt_put(tick_sum, 99);
    vt_require(strcmp(how, "named") != 0, Refused, "no"); /* fails: named */
    if (strcmp(how, "panic") == 0) {
        few[strlen(how)] = 1; /* fails: panic */
    }
    while (strcmp(how, "loop") == 0) {
        few[0] = few[1];
    }
}

VT_METHOD(vt_string, attempt, (vt_address, to), (vt_string, how))
{
    struct vt_error error;
    struct vt_call options = {.to = to, .gas = 5000000, .error = &error};

    vt_call_with(misbehave, &options, how);
    return error.name == NULL ? "fine" : error.name;
}

VT_VIEW(Part, narrow, (vt_address, to), (Sample, sample))
{
    return vt_call(echo, to, sample);
}

VT_VIEW(vt_int, misread, (vt_address, to))
{
    return vt_call(facts, to); /* fails: misread */
}

VT_METHOD_WITH(VT_IS_VIEW | VT_REENTRANT, vt_int, ticks)
{
    return vt_get(tick_sum);
}

VT_VIEW(vt_int, ticks_of, (vt_address, to))
{
    return vt_call(ticks, to);
}

VT_METHOD_WITH(VT_INTERNAL, void, tick, (vt_int, n))
{
    vt_put(tick_sum, vt_get(tick_sum) + n);
    vt_emit(Ticked);
}

VT_METHOD(void, later, (vt_int, n), (vt_bool, cancel))
{
    vt_int timer = vt_schedule(tick, vt_context().time_ms + 5000, 5000000, n);

    if (cancel) {
        vt_cancel(timer);
    }
}

VT_METHOD(void, migrate, (vt_int, n))
{
    vt_put(tick_sum, n);
}

VT_VIEW(vt_bytes, national, (vt_bytes, data))
{
    return vt_sm3(data);
}

VT_VIEW(vt_bytes, digest, (vt_bytes, data), (vt_bool, keccak))
{
    return keccak ? vt_keccak256(data) : vt_sha256(data);
}

VT_VIEW(vt_bool, is_signed, (vt_bytes, key), (vt_bytes, message),
        (vt_bytes, signature))
{
    return vt_verify("schnorr", key, message, signature).present;
}

VT_VIEW(vt_asset_list, native_assets)
{
    vt_asset_list assets = {0};

    vt_append(&assets, vt_token());
    vt_append(&assets, vt_gas_asset());
    return assets;
}

VT_VIEW(vt_string_list, roles_of, (vt_address, who))
{
    return vt_roles(who);
}

VT_METHOD(void, say, (vt_amount, amount))
{
    vt_log(vt_format("%s units", vt_amount_text(amount)));
}

VT_VIEW(vt_bool, parses, (vt_string_optional, text))
{
    vt_address caller = vt_caller();

    return vt_same_address(
        caller, vt_parse_address(text.present ? text.value : caller.text));
}

VT_VIEW(vt_amount, calculate, (vt_amount, a), (vt_string, sign), (vt_amount, b))
{
    switch (sign[0]) {
    case '+':
        return a + b; /* fails: sum */
    case '-':
        return a - b;
    case '*':
        return a * b;
    case '/':
        return a / b;
    default:
        return a % b;
    }
}

VT_VIEW(vt_amount, to_amount, (vt_int, n))
{
    return n;
}

VT_VIEW(vt_decimal, same_decimal, (vt_decimal, value))
{
    return value;
}

VT_VIEW(vt_int, churn, (vt_int32, count))
{
    vt_int_list numbers = {0};

    for (vt_int32 i = 0; i < count; i++) {
        vt_append(&numbers, i);
    }
    return numbers.count == 0 ? 0 : numbers.items[numbers.count - 1];
}
