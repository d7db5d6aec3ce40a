// SPDX-License-Identifier: Apache-2.0
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import vtchain.Amount;

/**
 * A loan's instalments. It does not touch the chain. The running instalment is the first that is
 * not past its due time: its interest is owed in full, and that of later ones is not yet.
 */
final class Plan {
    /** One monthly payment, with what is still unpaid and what has been paid of it. */
    record Instalment(long due, Parts unpaid, Amount paid, boolean isLate) {
        Instalment owing(Parts parts) {
            return new Instalment(due, parts, paid, isLate);
        }

        Instalment paying(Parts parts) {
            return new Instalment(due, unpaid.subtract(parts), paid.add(parts.total()), isLate);
        }

        boolean isOpen() {
            return !unpaid.total().isZero();
        }
    }

    /** What a borrower compares: all payments less the principal, and the rate with fees. */
    record Cost(Amount monthly, Amount total, int annualRate) {}

    final List<Instalment> rows;
    private final int rate;

    Plan(List<Instalment> rows, int rate) {
        this.rows = new ArrayList<>(rows);
        this.rate = rate;
    }

    /** Equal monthly payments, of which the first also has the fee. */
    static Plan of(Amount principal, int months, int rate, int feeRate, long start, long month) {
        Plan plan = new Plan(List.of(), rate);
        for (int i = 1; i <= months; i++) {
            plan.rows.add(new Instalment(start + i * month, Parts.NONE, Amount.ZERO, false));
        }
        plan.spread(principal, 0);
        Instalment first = plan.rows.get(0);
        Parts fee = Parts.ofFees(Rates.part(principal, feeRate));
        plan.rows.set(0, first.owing(first.unpaid.add(fee)));
        return plan;
    }

    /** The cost of a plan on which nothing has been paid. */
    Cost cost() {
        Parts all = unpaid(0, rows.size());
        List<BigInteger> payments = new ArrayList<>();
        for (Instalment row : rows) {
            payments.add(row.unpaid.total().toBigInteger());
        }
        Parts first = rows.get(0).unpaid;
        return new Cost(first.principal().add(first.interest()), all.interest().add(all.fees()),
                Rates.annualRate(all.principal(), payments));
    }

    Amount principal() {
        return unpaid(0, rows.size()).principal();
    }

    Amount overdue(long now) {
        return unpaid(0, running(now)).total();
    }

    /** What is overdue, and the running instalment. */
    Amount payable(long now) {
        return unpaid(0, firstLater(now)).total();
    }

    /** The payment that would end the loan. */
    Amount payoff(long now) {
        return payable(now).add(unpaid(firstLater(now), rows.size()).principal());
    }

    /**
     * Applies at most the payoff, to the oldest instalment first. What exceeds the running one
     * repays principal early, which makes all later ones smaller.
     */
    Parts pay(Amount payment, long now) {
        int later = firstLater(now);
        Parts paid = Parts.NONE;
        for (int i = 0; i < later; i++) {
            Parts covered = rows.get(i).unpaid.coveredBy(payment.subtract(paid.total()));
            rows.set(i, rows.get(i).paying(covered));
            paid = paid.add(covered);
        }
        Amount rest = unpaid(later, rows.size()).principal();
        Parts early = Parts.ofPrincipal(payment.subtract(paid.total()).min(rest));
        if (!early.principal().isZero()) {
            rows.set(later - 1, rows.get(later - 1).owing(early).paying(early));
            spread(rest.subtract(early.principal()), later);
        }
        return paid.add(early);
    }

    /** The due time of the oldest unpaid instalment, optionally of those without a late fee. */
    long oldestDue(boolean skipsLate) {
        int index = oldest(skipsLate);
        return index < 0 ? Long.MAX_VALUE / 2 : rows.get(index).due;
    }

    /** Adds the late fee to the oldest unpaid instalment that has none, and returns it. */
    Amount chargeLateFee(int feeRate) {
        int index = oldest(true);
        Instalment row = rows.get(index);
        Amount fee = Rates.part(row.unpaid.total(), feeRate);
        rows.set(index, new Instalment(row.due, row.unpaid.add(Parts.ofFees(fee)), row.paid, true));
        return fee;
    }

    /** Makes the running instalment and all remaining principal due now. No more interest runs. */
    void accelerate(long now) {
        int index = running(now);
        if (index < rows.size()) {
            Instalment row = rows.get(index);
            Parts rest = Parts.ofPrincipal(unpaid(index + 1, rows.size()).principal());
            rows.subList(index, rows.size()).clear();
            rows.add(new Instalment(now, row.unpaid.add(rest), row.paid, false));
        }
    }

    private void spread(Amount principal, int from) {
        Amount payment = Rates.annuity(principal, rate, rows.size() - from);
        Amount balance = principal;
        for (int i = from; i < rows.size(); i++) {
            Amount interest = Rates.interest(balance, rate);
            Amount part = i == rows.size() - 1 ? balance : payment.subtract(interest).min(balance);
            rows.set(i, rows.get(i).owing(new Parts(part, interest, Amount.ZERO)));
            balance = balance.subtract(part);
        }
    }

    private int oldest(boolean skipsLate) {
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).isOpen() && !(skipsLate && rows.get(i).isLate)) {
                return i;
            }
        }
        return -1;
    }

    private int running(long now) {
        int index = 0;
        while (index < rows.size() && rows.get(index).due < now) {
            index++;
        }
        return index;
    }

    private int firstLater(long now) {
        return Math.min(running(now) + 1, rows.size());
    }

    private Parts unpaid(int from, int to) {
        Parts sum = Parts.NONE;
        for (int i = from; i < to; i++) {
            sum = sum.add(rows.get(i).unpaid);
        }
        return sum;
    }
}
