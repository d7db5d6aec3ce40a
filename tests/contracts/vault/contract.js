// SPDX-License-Identifier: Apache-2.0
// Has one method for each thing that the commands and the test files can do.
import {cell, chain, ContractError, event, map} from 'vtchain';

export class Refused extends ContractError
{
}

export default class Vault
{
    static types = {
        Kind : [ 'open', 'closed' ],
        Note: {to: 'address[]', text: 'string', price: 'decimal', kind: 'Kind'},
    };

    static methods = {
        init : '(label: string?)',
        deposit: 'payable () -> amount',
        echo: 'view (note: Note) -> Note',
        say: 'view (text: string, flag: bool?) -> string',
        who: 'view () -> address',
        myRoles: 'view () -> string[]',
        put: '(owner: address, slot: int, text: string)',
        refuse: '(why: string)',
        later: '(ms: int, fails: bool)',
        tick: 'internal (fails: bool) -> int',
        spin: '()',
    };

    label = cell('string');
    ticked = cell('int');
    notes = map('address', 'int', 'string');
    Put = event({owner : 'address', slot: 'int'});

    init(label = 'none')
    {
        this.label.set(label);
    }

    deposit()
    {
        return chain.balance(chain.address, chain.asset);
    }

    echo(note)
    {
        return note;
    }

    say(text)
    {
        return text;
    }

    who()
    {
        return chain.caller;
    }

    myRoles()
    {
        return chain.roles(chain.caller);
    }

    put(owner, slot, text)
    {
        this.notes.set(owner, slot, text);
        this.Put.emit({owner, slot});
    }

    refuse(why)
    {
        chain.log('about to refuse');
        throw new Refused(why);
    }

    later(ms, fails)
    {
        chain.schedule(chain.time + ms, 'tick', [ fails ], 100000000n);
    }

    tick(fails)
    {
        if (fails)
            throw new Refused('in a timer');
        this.ticked.set(chain.time);
        return 7n;
    }

    spin()
    {
        for (;;)
            ;
    }
}
