/* SPDX-License-Identifier: Apache-2.0 */
#include "vtchain.h"

VT_CONTRACT(Token);

VT_RECORD(Holder, (vt_address, owner), (vt_amount, balance));

VT_CELL(vt_amount, supply);
VT_MAP(vt_amount, balances, (vt_address, owner));
VT_MAP(vt_amount, allowances, (vt_address, owner), (vt_address, spender));

VT_EVENT(Transfer, (vt_address, from), (vt_address, to), (vt_amount, amount));
VT_EVENT(Approval, (vt_address, owner), (vt_address, spender),
         (vt_amount, amount));

VT_ERROR(InsufficientBalance);
VT_ERROR(InsufficientAllowance);
VT_ERROR(NotOwner);

/* The method that `recover` calls on other tokens. */
VT_REMOTE(void, transfer, (vt_address, to), (vt_amount, amount));

static void set_balance(vt_address owner, vt_amount balance)
{
    if (balance == 0) {
        vt_delete(balances, owner);
    } else {
        vt_put(balances, owner, balance);
    }
}

static void move(vt_address from, vt_address to, vt_amount amount)
{
    vt_amount balance = vt_get(balances, from);

    vt_require(balance >= amount, InsufficientBalance,
               "the balance is too low");
    set_balance(from, balance - amount);
    set_balance(to, vt_get(balances, to) + amount);
    vt_emit(Transfer, from, to, amount);
}

/* Runs once, at deployment, and gives the whole supply to the caller. */
VT_METHOD(void, init, (vt_amount_optional, supply))
{
    vt_amount total = supply.present ? supply.value : 1000000;

    vt_put(supply, total);
    set_balance(vt_caller(), total);
}

VT_METHOD(void, transfer, (vt_address, to), (vt_amount, amount))
{
    move(vt_caller(), to, amount);
}

VT_METHOD(void, approve, (vt_address, spender), (vt_amount, amount))
{
    vt_address owner = vt_caller();

    vt_put(allowances, owner, spender, amount);
    vt_emit(Approval, owner, spender, amount);
}

VT_METHOD(void, transfer_from, (vt_address, from), (vt_address, to),
          (vt_amount, amount))
{
    vt_address spender = vt_caller();
    vt_amount allowed = vt_get(allowances, from, spender);

    if (allowed < amount) {
        vt_fail(InsufficientAllowance, "the allowance is too low");
    }
    vt_put(allowances, from, spender, allowed - amount);
    move(from, to, amount);
}

/* Lets the owner pass on another token that was sent to this contract. */
VT_METHOD(void, recover, (vt_address, token), (vt_address, to),
          (vt_amount, amount))
{
    vt_address_optional owner = vt_context().owner;

    if (!owner.present || !vt_same_address(owner.value, vt_caller())) {
        vt_fail(NotOwner, "only the owner may recover tokens");
    }
    vt_call(transfer, token, to, amount);
}

VT_VIEW(vt_amount, total_supply)
{
    return vt_get(supply);
}

VT_VIEW(vt_amount, balance_of, (vt_address, owner))
{
    return vt_get(balances, owner);
}

VT_VIEW(vt_amount, allowance, (vt_address, owner), (vt_address, spender))
{
    return vt_get(allowances, owner, spender);
}

/* Returns one page of holders. Pass its last owner to get the next page. */
VT_VIEW(Holder_list, holders, (vt_address_optional, after), (vt_int32, limit))
{
    balances_scan scan = {
        .limit = limit, .after = after.present, .key.owner = after.value};
    Holder_list page = {0};

    while (vt_next(balances, &scan)) {
        vt_append(&page, (Holder){scan.key.owner, scan.value});
    }
    return page;
}
