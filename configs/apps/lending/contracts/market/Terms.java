// SPDX-License-Identifier: Apache-2.0
import vtchain.Address;
import vtchain.Amount;

/** Whom a lender serves, and its list prices in basis points. A quote may only undercut them. */
record Terms(Address lender, String name, Amount maxAmount, int maxMonths, int minPoints, int rate,
        int feeRate) {
    private static final int NAME_MAX = 60;

    void check() {
        if (name.isEmpty() || name.length() > NAME_MAX) {
            throw new Refusal.BadInput("a name has 1 to " + NAME_MAX + " characters");
        }
        if (rate < 0 || rate >= Rates.SEARCH_MAX || feeRate < 0 || feeRate > Rates.WHOLE) {
            throw new Refusal.BadInput("the rate is below 1,000 % and the fee at most 100 %");
        }
    }

    void checkQuote(Request request, int quotedRate, int quotedFee) {
        if (maxAmount.isLessThan(request.amount()) || request.months() > maxMonths
                || request.points() < minPoints) {
            throw new Refusal.OutsideTerms("your terms exclude this amount, duration or score");
        }
        if (quotedRate < 0 || quotedRate > rate || quotedFee < 0 || quotedFee > feeRate) {
            throw new Refusal.OutsideTerms("your terms allow no higher rate or fee");
        }
    }
}
