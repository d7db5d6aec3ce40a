// SPDX-License-Identifier: Apache-2.0
// Takes any asset, and pays it out on request.
import {chain} from 'vtchain';

export default class Till
{
    static methods = {
        deposit : 'payable () -> asset',
        pay: '(to: address, amount: amount, asset: asset)',
    };

    deposit()
    {
        return chain.asset;
    }

    pay(to, amount, asset)
    {
        chain.transfer(to, amount, asset);
    }
}
