// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.Cell;
import vtchain.Chain;
import vtchain.Event;
import vtchain.StorageMap;

/** The statements and totals of each borrower and lender. The market's address stands for all. */
final class Books {
    private static final int PAGE = 40;

    enum Kind { PAYOUT, PAYMENT, LATE_FEE, DEFAULT, COLLATERAL, REPAID }

    /** One line of a statement. Only payouts, payments and collateral move money. */
    record Entry(long time, long loan, Kind kind, Address borrower, Address lender, Parts parts) {}

    record Booked(Entry entry) implements Event {}

    record Line(Address account, long number) {}

    record Totals(int loans, int repaid, int late, int defaults, Amount paidOut, Parts paidBack) {
        static final Totals NONE = new Totals(0, 0, 0, 0, Amount.ZERO, Parts.NONE);

        Amount outstanding() {
            return paidOut.subtract(paidBack.principal());
        }

        Totals after(Entry entry) {
            Kind kind = entry.kind;
            return new Totals(loans + (kind == Kind.PAYOUT ? 1 : 0),
                    repaid + (kind == Kind.REPAID ? 1 : 0),
                    late + (kind == Kind.LATE_FEE ? 1 : 0),
                    defaults + (kind == Kind.DEFAULT ? 1 : 0),
                    kind == Kind.PAYOUT ? paidOut.add(entry.parts.principal()) : paidOut,
                    kind == Kind.PAYMENT || kind == Kind.COLLATERAL
                            ? paidBack.add(entry.parts) : paidBack);
        }
    }

    record Account(Totals borrowed, Totals lent, long lines) {
        static final Account NEW = new Account(Totals.NONE, Totals.NONE, 0);
    }

    private final StorageMap<Address, Account> accounts;
    private final StorageMap<Line, Entry> lines;
    private final Cell<Market.Setup> setup;

    Books(StorageMap<Address, Account> accounts, StorageMap<Line, Entry> lines,
            Cell<Market.Setup> setup) {
        this.accounts = accounts;
        this.lines = lines;
        this.setup = setup;
    }

    Asset currency() {
        return setup.get().currency();
    }

    void enter(Entry entry) {
        post(entry.borrower, entry, true);
        post(entry.lender, entry, false);
        post(Chain.self(), entry, false);
        Chain.emit(new Booked(entry));
        announce(entry);
    }

    List<Entry> statement(Address account, long skipped) {
        List<Entry> page = new ArrayList<>();
        for (var line : lines.page(new Line(account, skipped), PAGE, account)) {
            page.add(line.getValue());
        }
        return page;
    }

    private void announce(Entry entry) {
        Amount sum = entry.parts.total();
        switch (entry.kind) {
            case PAYMENT -> Chain.emit(new Notices.PaymentMade(
                    entry.loan, entry.borrower, entry.lender, sum, currency()));
            case LATE_FEE -> Chain.emit(new Notices.InstalmentLate(
                    entry.loan, entry.borrower, entry.lender, sum, currency()));
            case DEFAULT -> Chain.emit(new Notices.Defaulted(
                    entry.loan, entry.borrower, entry.lender, sum, currency()));
            default -> {
                // The market announces a payout, and the other kinds follow one of the above.
            }
        }
    }

    private void post(Address address, Entry entry, boolean isBorrower) {
        Account old = accounts.get(address);
        accounts.put(address, new Account(isBorrower ? old.borrowed.after(entry) : old.borrowed,
                isBorrower ? old.lent : old.lent.after(entry), old.lines + 1));
        lines.put(new Line(address, old.lines + 1), entry);
    }
}
