// SPDX-License-Identifier: Apache-2.0
import java.util.Optional;
import vtchain.Address;
import vtchain.Amount;

/** What a borrower asks for. It never changes, and a loan has the id of its request. */
record Request(long id, Address borrower, Amount amount, int months, int maxRate, long closes,
        int points, String grade, Optional<Collateral> collateral, Rules rules) {

    /** The borrower names its value in the currency, and a lender agrees to that by quoting. */
    record Collateral(Vault.Funds funds, Amount value) {}

    Plan plan(int rate, int feeRate, long start) {
        return Plan.of(amount, months, rate, feeRate, start, rules.month());
    }
}
