// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.Cell;
import vtchain.Chain;
import vtchain.Contract;
import vtchain.Event;
import vtchain.Internal;
import vtchain.Payable;
import vtchain.StorageMap;
import vtchain.View;

/**
 * A market for loans in one currency. Rates are in basis points, and times in milliseconds.
 *
 * <p>Customers can simulate any method. So each one that takes an account or a request's id checks
 * the caller before its result or its error can depend on somebody else's data.
 */
@Contract
public class Market {
    /** Enough to try every quote on the exchange, and to make the longest plan. */
    private static final long CLOSE_GAS = 100_000_000;
    private static final int MONTHS_MAX = 60;
    private static final int QUOTES_MAX = 16;
    private static final int ASSETS_MAX = 16;
    private static final long OPEN_MAX = 30 * Rules.DAY;
    private static final int PAGE = 40;
    /** A ceiling that no quote meets. */
    private static final int NO_RATE = -1;

    /** The unit is the number of smallest units in a whole one of the currency. */
    record Setup(Address operator, Address records, Address scoring, Asset currency, long unit) {}

    record Holding(Asset asset, Amount held, Amount balance) {}

    record Overview(Setup setup, Rules rules, List<Holding> assets, long requests) {}

    /** The limit less the principal that is owed or requested is available. */
    record Standing(Optional<Credit.Score> score, Amount available) {}

    record Member(List<String> roles, boolean isSuspended) {}

    record Debt(Loan.Stored loan, Amount principal, Amount overdue, Amount payable,
            Amount payoff) {}

    /** A request has quotes while it is open, and a debt once it has been paid out. */
    record Deal(Request request, Optional<List<Quote>> quotes, Optional<Debt> debt) {}

    enum Shelf { OPEN, BORROWED, LENT, QUOTED }

    /** The id is negated, so that the newest comes first. */
    record Filed(Shelf shelf, Address account, long negatedId) {}

    record Payer(Address borrower, Address payer) {}

    record Requested(long id, Address borrower, Amount amount, int months) implements Event {}

    record Quoted(long id, Address lender, int annualRate) implements Event {}

    record Closed(long id, Optional<Address> lender) implements Event {}

    record Configured(Setup setup, Rules rules) implements Event {}

    private final Cell<Setup> setup = new Cell<>();
    private final Cell<Rules> rules = new Cell<>(Rules.STANDARD);
    private final Cell<Long> count = new Cell<>(0L);
    private final StorageMap<Address, Terms> terms = new StorageMap<>();
    private final StorageMap<Long, Request> requests = new StorageMap<>();
    /** The quotes of each open request, in chain order. */
    private final StorageMap<Long, List<Quote>> quotes = new StorageMap<>();
    private final StorageMap<Address, Amount> requested = new StorageMap<>(Amount.ZERO);
    private final StorageMap<Long, Loan.Stored> loans = new StorageMap<>();
    private final StorageMap<Filed, Boolean> shelves = new StorageMap<>();
    private final StorageMap<Asset, Amount> held = new StorageMap<>(Amount.ZERO);
    private final StorageMap<Address, Books.Account> accounts = new StorageMap<>(Books.Account.NEW);
    private final StorageMap<Books.Line, Books.Entry> lines = new StorageMap<>();
    private final StorageMap<Payer, Boolean> payers = new StorageMap<>();
    /** What a payout lost on its way because the currency burns, if it lost anything. */
    private final StorageMap<Long, Amount> burned = new StorageMap<>(Amount.ZERO);
    private final StorageMap<Address, Boolean> suspended = new StorageMap<>();
    private final Vault vault = new Vault(held);
    private final Books books = new Books(accounts, lines, setup);

    // ---- the operator ----

    /** Makes the caller the operator, and the chain's token with these decimals the currency. */
    public void init(Address records, Address scoring, int decimals) {
        setup.set(new Setup(Chain.caller(), records, scoring, Chain.token(), 1));
        setCurrency(Chain.token(), decimals);
        Credit.introduce(records);
    }

    /** Chooses the asset in which loans are paid out and owed, before the first request. */
    public void setCurrency(Asset currency, int decimals) {
        Setup old = requireOperator();
        if (count.get() > 0 || decimals < 0 || decimals > 18) {
            throw new Refusal.BadInput("give 0 to 18 decimals, before the first request");
        }
        long unit = 1;
        for (int i = 0; i < decimals; i++) {
            unit *= 10;
        }
        held.remove(old.currency);
        acceptAsset(currency);
        configure(new Setup(old.operator, old.records, old.scoring, currency, unit), rules.get());
    }

    /** Accepts another asset as funds, payment and collateral. */
    public void acceptAsset(Asset asset) {
        requireOperator();
        held.put(asset, held.get(asset));
        if (holdings().size() > ASSETS_MAX) {
            throw new Refusal.BadInput("the market accepts at most " + ASSETS_MAX + " assets");
        }
        Chain.emit(new Notices.AssetAccepted(asset));
    }

    /** Replaces the scoring contract. It is tried once, so that a wrong address is refused. */
    public void setScoring(Address scoring) {
        Setup old = requireOperator();
        Credit.tryOut(scoring);
        configure(new Setup(old.operator, old.records, scoring, old.currency, old.unit),
                rules.get());
    }

    /** Sets the rules for later requests. */
    public void setRules(Rules next) {
        next.check();
        configure(requireOperator(), next);
    }

    /** Keeps a borrower or a lender from new business, or ends that. Its loans go on. */
    public void suspend(Address account, boolean isSuspended) {
        requireOperator();
        if (isSuspended) {
            suspended.put(account, true);
        } else {
            suspended.remove(account);
        }
        Chain.emit(new Notices.Suspension(account, isSuspended));
    }

    // ---- lenders ----

    /** Publishes or replaces the caller's terms. Earlier quotes stay as they are. */
    public void publishTerms(String name, Amount maxAmount, int maxMonths, int minPoints, int rate,
            int feeRate) {
        Address lender = requireRole("lender");
        Terms published = new Terms(lender, name, maxAmount, maxMonths, minPoints, rate, feeRate);
        published.check();
        terms.put(lender, published);
        Chain.emit(new Notices.TermsChanged(lender));
    }

    public void withdrawTerms() {
        if (terms.containsKey(Chain.caller())) {
            terms.remove(Chain.caller());
            Chain.emit(new Notices.TermsChanged(Chain.caller()));
        }
    }

    /** Makes a binding quote. Send the funds in any accepted asset; what is not needed returns. */
    @Payable
    public Plan.Cost quote(long id, int rate, int feeRate) {
        Address lender = requireRole("lender");
        Request request = requestOf(id);
        List<Quote> list = quotesBeforeClosing(request);
        terms.find(lender).orElseThrow(() -> new Refusal.OutsideTerms("publish your terms first"))
                .checkQuote(request, rate, feeRate);
        if (lender.equals(request.borrower()) || indexOf(lender, list) >= 0
                || list.size() == QUOTES_MAX) {
            throw new Refusal.NotAllowed(
                    "a request takes one quote each from " + QUOTES_MAX + " other accounts");
        }
        Plan.Cost cost = request.plan(rate, feeRate, 0).cost();
        if (cost.annualRate() > request.rules().rateCap()) {
            throw new Refusal.OverLimit("the annual rate with the fee exceeds the market's cap");
        }
        Vault.Funds funds = vault.receive();
        if (funds.asset().equals(setup.get().currency)
                && funds.amount().isLessThan(request.amount())) {
            throw new Refusal.Underfunded("send the amount of the loan with the quote");
        }
        list.add(new Quote(lender, rate, feeRate, cost, funds));
        shelves.put(new Filed(Shelf.QUOTED, lender, -id), true);
        Chain.emit(new Quoted(id, lender, cost.annualRate()));
        Chain.emit(new Notices.QuoteReceived(id, request.borrower(), lender, cost.annualRate()));
        return cost;
    }

    /** Takes the caller's quote and its funds back. A new quote goes to the end of the order. */
    public void withdrawQuote(long id) {
        List<Quote> list = quotesOf(id);
        int index = indexOf(Chain.caller(), list);
        if (index < 0) {
            throw new Refusal.NotAllowed("you have no quote for request " + id);
        }
        vault.send(Chain.caller(), list.remove(index).funds());
        shelves.remove(new Filed(Shelf.QUOTED, Chain.caller(), -id));
        Chain.emit(new Notices.QuoteWithdrawn(id, requestOf(id).borrower(), Chain.caller()));
    }

    // ---- borrowers ----

    /**
     * Asks for a loan, and returns the request's id. What is sent along is the collateral; in
     * another asset than the currency, it needs a value.
     */
    @Payable
    public long request(Amount amount, int months, int maxRate, long openFor,
            Optional<Amount> collateralValue) {
        Address borrower = requireRole("borrower");
        if (amount.isLessThan(Amount.of(setup.get().unit)) || months < 1 || months > MONTHS_MAX
                || maxRate < 0 || openFor < 1 || openFor > OPEN_MAX) {
            throw new Refusal.BadInput("ask for at least one whole unit over 1 to " + MONTHS_MAX
                    + " months, and take quotes for at most 30 days");
        }
        Standing standing = standing(borrower);
        Credit.Score score = standing.score.orElseThrow(Refusal.NoRecord::new);
        if (standing.available.isLessThan(amount)) {
            throw new Refusal.OverLimit("only " + standing.available + " smallest units are left");
        }
        long id = count.get() + 1;
        count.set(id);
        requests.put(id, new Request(id, borrower, amount, months, maxRate, Chain.time() + openFor,
                score.points(), score.grade(), takeCollateral(collateralValue), rules.get()));
        quotes.put(id, List.of());
        requested.put(borrower, requested.get(borrower).add(amount));
        shelves.put(new Filed(Shelf.OPEN, Chain.self(), -id), true);
        shelves.put(new Filed(Shelf.BORROWED, borrower, -id), true);
        vault.schedule(Chain.time() + openFor, CLOSE_GAS, "close", id);
        Chain.emit(new Requested(id, borrower, amount, months));
        Chain.emit(new Notices.Listed(id, true));
        return id;
    }

    /** Takes the earliest quote whose annual rate is at most this one, and returns its lender. */
    public Address accept(long id, int maxRate) {
        requireRole("borrower");
        Request request = ownRequest(id);
        return award(request, quotesBeforeClosing(request), maxRate)
                .orElseThrow(Refusal.NoMatch::new);
    }

    /** Ends the caller's request, and returns all funds and the collateral. */
    public void cancel(long id) {
        award(ownRequest(id), quotesOf(id), NO_RATE);
    }

    /** Lets another account repay the caller's loans, and so learn what is owed; or ends that. */
    public void allowPayer(Address payer, boolean isAllowed) {
        Payer key = new Payer(Chain.caller(), payer);
        if (isAllowed) {
            requireCertified("borrower");
            payers.put(key, true);
        } else if (payers.containsKey(key)) {
            payers.remove(key);
        } else {
            return;
        }
        Chain.emit(new Notices.PayerAllowed(key.borrower, payer, isAllowed));
    }

    /**
     * Pays up to this amount of the currency out of what is sent, and returns the amount paid. What
     * is not needed returns. Those who see the loan may pay, and those whom the borrower allows.
     */
    @Payable
    public Amount repay(long id, Amount amount) {
        if (amount.isZero()) {
            throw new Refusal.BadInput("a payment is more than 0");
        }
        if (!payers.containsKey(new Payer(requestOf(id).borrower(), Chain.caller()))) {
            requireParty(id);
        }
        Loan loan = currentLoan(id);
        Amount paid = loan.repay(amount, setup.get().currency, vault.receive(), Chain.caller());
        loans.put(id, loan.stored());
        return paid;
    }

    // ---- timers, for which those who see a request or a loan may stand in ----

    /** After a request's closing time, pays out the earliest quote that meets it. */
    public void close(long id) {
        Request request = deal(id, Optional.empty()).request;
        if (Chain.time() < request.closes()) {
            throw new Refusal.NotAllowed("request " + id + " still takes quotes");
        }
        int maxRate = isEligible(request.borrower(), "borrower") ? request.maxRate() : NO_RATE;
        quotes.find(id).ifPresent(list -> award(request, list, maxRate));
    }

    /** Applies the late fees and the default that are due. */
    public void review(long id) {
        requireParty(id);
        Loan loan = currentLoan(id);
        loan.setTimer();
        loans.put(id, loan.stored());
    }

    /** Announces the instalment with this due time, if it is unpaid. */
    @Internal
    public void remind(long id, long due) {
        new Loan(requestOf(id), loans.get(id), vault, books).remind(due);
    }

    // ---- views ----

    /** Customers get 0 for the funds that are held, which would show what others send. */
    @View
    public Overview overview() {
        List<Holding> assets = holdings();
        if (!viewer().seesAll()) {
            for (int i = 0; i < assets.size(); i++) {
                assets.set(i, new Holding(assets.get(i).asset, Amount.ZERO, Amount.ZERO));
            }
        }
        return new Overview(setup.get(), rules.get(), assets, count.get());
    }

    @View
    public List<String> rolesOf(Address account) {
        viewer().require(account);
        return Chain.roles(account);
    }

    @View
    public Member member(Address account) {
        return new Member(rolesOf(account), suspended.containsKey(account));
    }

    /** A page of those who have ever requested a loan, after this one. */
    @View
    public List<Address> borrowers(Optional<Address> after) {
        return accountsIn(requested, after);
    }

    /** A page of the suspended accounts, after this one. */
    @View
    public List<Address> suspensions(Optional<Address> after) {
        return accountsIn(suspended, after);
    }

    /** A borrower's score with its reasons, if a provider attests a record. */
    @View
    public Standing standing(Address borrower) {
        viewer().require(borrower);
        Books.Totals totals = accounts.get(borrower).borrowed();
        Optional<Credit.Score> score = Credit.score(setup.get(), borrower, totals);
        Amount limit = score.map(Credit.Score::limit).orElse(Amount.ZERO);
        Amount used = totals.outstanding().add(requested.get(borrower));
        return new Standing(score, limit.subtract(used.min(limit)));
    }

    /** A page of the lenders' terms, after this lender. */
    @View
    public List<Terms> lenders(Optional<Address> after) {
        List<Terms> page = new ArrayList<>();
        for (var entry : terms.page(after.orElse(null), PAGE)) {
            page.add(entry.getValue());
        }
        return page;
    }

    /**
     * A request or a loan. An idle chain's time stands still, so a caller may give a later one.
     * Lenders see each open request, but only their own quote for it.
     */
    @View
    public Deal deal(long id, Optional<Long> time) {
        Request request = requestOf(id);
        Optional<List<Quote>> open = quotes.find(id);
        Viewer viewer = viewer();
        if (open.isPresent() && !viewer.sees(request.borrower())) {
            int own = indexOf(viewer.address(), open.get());
            Viewer.check(viewer.isLender() || own >= 0);
            List<Quote> shown = own < 0 ? List.of() : List.of(open.get().get(own));
            return new Deal(request, Optional.of(shown), Optional.empty());
        }
        requireParty(id);
        long now = Math.max(Chain.time(), time.orElse(0L));
        return new Deal(request, open, loans.find(id).map(loan -> {
            Plan plan = new Plan(loan.plan(), loan.quote().rate());
            return new Debt(loan, plan.principal(), plan.overdue(now), plan.payable(now),
                    plan.payoff(now));
        }));
    }

    /** The private file with the record of a request's borrower. Reading it needs her grant. */
    @View
    public Optional<byte[]> recordOf(long id) {
        return Credit.file(setup.get(), deal(id, Optional.empty()).request.borrower());
    }

    /** A page of ids below this one, the newest first. The open requests are the market's. */
    @View
    public List<Long> ids(Shelf shelf, Address account, Optional<Long> below) {
        Viewer viewer = viewer();
        Viewer.check(viewer.sees(account) || shelf == Shelf.OPEN && viewer.isLender());
        Filed after = below.map(id -> new Filed(shelf, account, -id)).orElse(null);
        List<Long> page = new ArrayList<>();
        for (var entry : shelves.page(after, PAGE, shelf, account)) {
            page.add(-entry.getKey().negatedId);
        }
        return page;
    }

    /** The totals of an account, or with the market's address those of all loans. */
    @View
    public Books.Account account(Address account) {
        viewer().require(account);
        return accounts.get(account);
    }

    /** A page of an account's statement, or of the market's, after this many lines. */
    @View
    public List<Books.Entry> statement(Address account, long skipped) {
        viewer().require(account);
        return books.statement(account, skipped);
    }

    /** What the chain burned of a loan's payout. Version 1.0 did not record it. */
    @View
    public Amount burnedOf(long id) {
        requireParty(id);
        return burned.get(id);
    }

    // ---- helpers ----

    private Viewer viewer() {
        return Viewer.calling(setup.get().operator);
    }

    private <V> List<Address> accountsIn(StorageMap<Address, V> map, Optional<Address> after) {
        Viewer.check(viewer().seesAll());
        List<Address> page = new ArrayList<>();
        for (var entry : map.page(after.orElse(null), PAGE)) {
            page.add(entry.getKey());
        }
        return page;
    }

    /** Admits a request's borrower, the lender who has paid it out, and those who see all. */
    private void requireParty(long id) {
        Viewer viewer = viewer();
        Viewer.check(viewer.sees(requestOf(id).borrower())
                || shelves.containsKey(new Filed(Shelf.LENT, viewer.address(), -id)));
    }

    /** The borrower's balance before the payout tells what has arrived. */
    private void announcePayout(Request request, Address lender, Asset currency, Amount before) {
        Amount amount = request.amount();
        Amount gain = Chain.balance(request.borrower(), currency).subtract(before);
        Amount arrived = gain.isLessThan(amount) ? gain : amount;
        if (arrived.isLessThan(amount)) {
            burned.put(request.id(), amount.subtract(arrived));
        }
        Chain.emit(new Notices.PaidOut(
                request.id(), request.borrower(), lender, amount, currency, arrived));
    }

    /** Ends a request. It passes over a quote whose lender is not eligible or lacks funds. */
    private Optional<Address> award(Request request, List<Quote> list, int maxRate) {
        long id = request.id();
        Address borrower = request.borrower();
        var payout = new Vault.Funds(setup.get().currency, request.amount());
        Amount before = Chain.balance(borrower, payout.asset());
        Optional<Address> winner = Optional.empty();
        for (Quote quote : list) {
            if (winner.isEmpty() && quote.cost().annualRate() <= maxRate
                    && isEligible(quote.lender(), "lender")
                    && vault.tryToPay(borrower, payout, quote.funds(), quote.lender())) {
                winner = Optional.of(quote.lender());
                loans.put(id, Loan.begin(request, quote, vault, books).stored());
                shelves.put(new Filed(Shelf.LENT, quote.lender(), -id), true);
                announcePayout(request, quote.lender(), payout.asset(), before);
            } else {
                vault.send(quote.lender(), quote.funds());
                Chain.emit(new Notices.QuoteReturned(id, quote.lender()));
            }
            shelves.remove(new Filed(Shelf.QUOTED, quote.lender(), -id));
        }
        if (winner.isEmpty()) {
            request.collateral().ifPresent(collateral -> vault.send(borrower, collateral.funds()));
            Chain.emit(new Notices.Lapsed(id, borrower));
        }
        quotes.remove(id);
        shelves.remove(new Filed(Shelf.OPEN, Chain.self(), -id));
        requested.put(borrower, requested.get(borrower).subtract(request.amount()));
        Chain.emit(new Closed(id, winner));
        Chain.emit(new Notices.Listed(id, false));
        return winner;
    }

    private Optional<Request.Collateral> takeCollateral(Optional<Amount> named) {
        if (Chain.paidAmount().isZero() && named.isEmpty()) {
            return Optional.empty();
        }
        Vault.Funds funds = vault.receive();
        boolean isCurrency = funds.asset().equals(setup.get().currency);
        Amount value = isCurrency ? funds.amount() : named.orElse(Amount.ZERO);
        if (value.isZero()) {
            throw new Refusal.BadInput("give the collateral's value in the currency");
        }
        return Optional.of(new Request.Collateral(funds, value));
    }

    private Loan currentLoan(long id) {
        Loan.Stored stored = loans.find(id).orElseThrow(() -> new Refusal.NothingOwed(id));
        Loan loan = new Loan(requestOf(id), stored, vault, books);
        loan.catchUp();
        return loan;
    }

    private Request requestOf(long id) {
        return requests.find(id)
                .orElseThrow(() -> new Refusal.BadInput("there is no request " + id));
    }

    private Request ownRequest(long id) {
        Request request = requestOf(id);
        if (!request.borrower().equals(Chain.caller())) {
            throw new Refusal.NotAllowed("only the borrower may do this");
        }
        return request;
    }

    private List<Quote> quotesOf(long id) {
        return quotes.find(id).orElseThrow(() -> new Refusal.NotOpen(id));
    }

    private List<Quote> quotesBeforeClosing(Request request) {
        if (Chain.time() >= request.closes()) {
            throw new Refusal.NotOpen(request.id());
        }
        return quotesOf(request.id());
    }

    private List<Holding> holdings() {
        List<Holding> all = new ArrayList<>();
        for (var entry : held.entries()) {
            Asset asset = entry.getKey();
            all.add(new Holding(asset, entry.getValue(), Chain.balance(Chain.self(), asset)));
        }
        return all;
    }

    private void configure(Setup nextSetup, Rules nextRules) {
        setup.set(nextSetup);
        rules.set(nextRules);
        Chain.emit(new Configured(nextSetup, nextRules));
    }

    private Setup requireOperator() {
        Setup current = setup.get();
        if (!Chain.caller().equals(current.operator)) {
            throw new Refusal.NotAllowed("only the operator may do this");
        }
        return current;
    }

    private boolean isEligible(Address account, String role) {
        return Chain.roles(account).contains(role) && !suspended.containsKey(account);
    }

    private static void requireCertified(String role) {
        if (!Chain.roles(Chain.caller()).contains(role)) {
            throw new Refusal.NotCertified(role);
        }
    }

    private Address requireRole(String role) {
        requireCertified(role);
        if (suspended.containsKey(Chain.caller())) {
            throw new Refusal.AccountSuspended();
        }
        return Chain.caller();
    }

    private static int indexOf(Address lender, List<Quote> list) {
        for (int i = 0; i < list.size(); i++) {
            if (list.get(i).lender().equals(lender)) {
                return i;
            }
        }
        return -1;
    }
}
