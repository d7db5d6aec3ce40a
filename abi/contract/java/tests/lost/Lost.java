// SPDX-License-Identifier: Apache-2.0

import java.util.List;
import vtchain.Amount;
import vtchain.Cell;
import vtchain.Chain;
import vtchain.Contract;
import vtchain.Event;

/** The build must report each line that has a comment, with the comment's text. */
@Contract
public class Lost {
    record Paid(Amount amount) implements Event {}

    private final Cell<Amount> total = new Cell<>(Amount.ZERO);

    public void pay(Amount amount, List<Amount> more) {
        new Paid(amount); // Chain.emit
        Paid forgotten = new Paid(amount); // Chain.emit
        Paid emitted = new Paid(amount);
        Chain.emit(emitted);
        more.stream().peek(total::set); // never runs
        more.stream().peek(total::set).toList();
    }
}
