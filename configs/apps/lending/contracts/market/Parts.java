// SPDX-License-Identifier: Apache-2.0
import vtchain.Amount;

/** An amount of the currency, by what it is for. */
record Parts(Amount principal, Amount interest, Amount fees) {
    static final Parts NONE = new Parts(Amount.ZERO, Amount.ZERO, Amount.ZERO);

    static Parts ofPrincipal(Amount principal) {
        return new Parts(principal, Amount.ZERO, Amount.ZERO);
    }

    static Parts ofFees(Amount fees) {
        return new Parts(Amount.ZERO, Amount.ZERO, fees);
    }

    Amount total() {
        return principal.add(interest).add(fees);
    }

    Parts add(Parts other) {
        return new Parts(principal.add(other.principal), interest.add(other.interest),
                fees.add(other.fees));
    }

    Parts subtract(Parts other) {
        return new Parts(principal.subtract(other.principal), interest.subtract(other.interest),
                fees.subtract(other.fees));
    }

    /** What a payment covers: first the fees, then the interest, then the principal. */
    Parts coveredBy(Amount payment) {
        Amount toFees = payment.min(fees);
        Amount toInterest = payment.subtract(toFees).min(interest);
        return new Parts(payment.subtract(toFees).subtract(toInterest).min(principal), toInterest,
                toFees);
    }
}
