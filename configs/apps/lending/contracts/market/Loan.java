// SPDX-License-Identifier: Apache-2.0
import java.util.List;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.Chain;

/** A loan after its payout: payments, late fees and default. It lives for one call. */
final class Loan {
    /** Enough for a late fee and a default on the longest plan. */
    private static final long REVIEW_GAS = 30_000_000;
    /** A reminder comes a tenth of a month before the due time, which is about three days. */
    private static final int REMINDER_SHARE = 10;

    enum State { ACTIVE, REPAID, DEFAULTED, RECOVERED }

    /** What is stored. A timer reviews the loan at the time {@code review}. */
    record Stored(Quote quote, long start, State state, long review, List<Plan.Instalment> plan) {}

    private final Request request;
    private final Quote quote;
    private final long start;
    private final Plan plan;
    private final Vault vault;
    private final Books books;
    private State state;
    private long review;

    Loan(Request request, Stored stored, Vault vault, Books books) {
        this.request = request;
        this.quote = stored.quote;
        this.start = stored.start;
        this.plan = new Plan(stored.plan, quote.rate());
        this.vault = vault;
        this.books = books;
        this.state = stored.state;
        this.review = stored.review;
    }

    /** Books a loan that has just been paid out. */
    static Loan begin(Request request, Quote quote, Vault vault, Books books) {
        long now = Chain.time();
        Plan plan = request.plan(quote.rate(), quote.feeRate(), now);
        var stored = new Stored(quote, now, State.ACTIVE, now, plan.rows);
        Loan loan = new Loan(request, stored, vault, books);
        loan.book(now, Books.Kind.PAYOUT, Parts.ofPrincipal(request.amount()));
        loan.setTimer();
        loan.setReminder(now);
        return loan;
    }

    Stored stored() {
        return new Stored(quote, start, state, review, plan.rows);
    }

    /** Applies each passed deadline as of its own time, so a late timer changes nothing. */
    void catchUp() {
        while (state == State.ACTIVE && nextDeadline() <= Chain.time()) {
            long time = nextDeadline();
            if (time == lateFeeTime()) {
                Amount fee = plan.chargeLateFee(request.rules().lateFee());
                book(time, Books.Kind.LATE_FEE, Parts.ofFees(fee));
            } else {
                declareDefault(time);
            }
        }
    }

    /** Payments only postpone the next deadline, so the timer that is set is never too late. */
    void setTimer() {
        if (state == State.ACTIVE && review <= Chain.time()) {
            review = nextDeadline();
            vault.schedule(review, REVIEW_GAS, "review", request.id());
        }
    }

    /** Announces what is unpaid of the instalment with this due time, and plans the next. */
    void remind(long due) {
        if (state != State.ACTIVE) {
            return;
        }
        for (Plan.Instalment row : plan.rows) {
            if (row.due() == due && row.isOpen()) {
                Chain.emit(new Notices.InstalmentDue(request.id(), request.borrower(),
                        row.unpaid().total(), books.currency(), due));
            }
        }
        setReminder(due);
    }

    /** Pays the lender up to this amount out of the funds, and returns what it has paid. */
    Amount repay(Amount most, Asset currency, Vault.Funds funds, Address payer) {
        long now = Chain.time();
        if (plan.payoff(now).isZero()) {
            throw new Refusal.NothingOwed(request.id());
        }
        Parts paid = plan.pay(most, now);
        var wanted = new Vault.Funds(currency, paid.total());
        if (!vault.tryToPay(quote.lender(), wanted, funds, payer)) {
            throw new Refusal.Underfunded("what you have sent does not buy this payment");
        }
        book(now, Books.Kind.PAYMENT, paid);
        if (plan.payoff(now).isZero() && state == State.DEFAULTED) {
            state = State.RECOVERED;
        } else if (plan.payoff(now).isZero()) {
            state = State.REPAID;
            book(now, Books.Kind.REPAID, Parts.NONE);
            request.collateral().ifPresent(held -> vault.send(request.borrower(), held.funds()));
        }
        return paid.total();
    }

    /** Plans the reminder of the first unpaid instalment that is due after this time. */
    private void setReminder(long after) {
        for (Plan.Instalment row : plan.rows) {
            if (row.due() > after && row.isOpen()) {
                long time = row.due() - request.rules().month() / REMINDER_SHARE;
                vault.schedule(Math.max(time, Chain.time() + 1), REVIEW_GAS, "remind",
                        request.id(), row.due());
                return;
            }
        }
    }

    private void declareDefault(long time) {
        plan.accelerate(time);
        book(time, Books.Kind.DEFAULT, Parts.ofPrincipal(plan.principal()));
        request.collateral().ifPresent(collateral -> seize(collateral, time));
        state = plan.payoff(time).isZero() ? State.RECOVERED : State.DEFAULTED;
    }

    /** The lender gets what covers the debt at the agreed value, and the borrower the rest. */
    private void seize(Request.Collateral collateral, long time) {
        Parts covered = plan.pay(collateral.value(), time);
        Vault.Funds all = collateral.funds();
        Amount value = collateral.value();
        Amount surplus = all.amount().scale(value.subtract(covered.total()), value);
        vault.send(quote.lender(), all.less(surplus));
        vault.send(request.borrower(), new Vault.Funds(all.asset(), surplus));
        book(time, Books.Kind.COLLATERAL, covered);
    }

    private long lateFeeTime() {
        return plan.oldestDue(true) + request.rules().grace();
    }

    private long nextDeadline() {
        return Math.min(lateFeeTime(), plan.oldestDue(false) + request.rules().defaultAfter());
    }

    private void book(long time, Books.Kind kind, Parts parts) {
        Address borrower = request.borrower();
        books.enter(new Books.Entry(time, request.id(), kind, borrower, quote.lender(), parts));
    }
}
