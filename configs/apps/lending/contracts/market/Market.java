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
import vtchain.Payable;
import vtchain.StorageMap;
import vtchain.View;

/** A market for loans in one currency. Rates are in basis points, and times in milliseconds. */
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

    record Debt(Loan.Stored loan, Amount principal, Amount overdue, Amount payable,
            Amount payoff) {}

    /** A request has quotes while it is open, and a debt once it has been paid out. */
    record Deal(Request request, Optional<List<Quote>> quotes, Optional<Debt> debt) {}

    enum Shelf { OPEN, BORROWED, LENT }

    /** The id is negated, so that the newest comes first. */
    record Filed(Shelf shelf, Address account, long negatedId) {}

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
    private final Vault vault = new Vault(held);
    private final Books books = new Books(accounts, lines);

    // ---- the operator ----

    /** Makes the caller the operator, and the chain's token with these decimals the currency. */
    public void init(Address records, Address scoring, int decimals) {
        setup.set(new Setup(Chain.caller(), records, scoring, Chain.token(), 1));
        setCurrency(Chain.token(), decimals);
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

    // ---- lenders ----

    /** Publishes or replaces the caller's terms. Earlier quotes stay as they are. */
    public void publishTerms(String name, Amount maxAmount, int maxMonths, int minPoints, int rate,
            int feeRate) {
        Address lender = requireRole("lender");
        Terms published = new Terms(lender, name, maxAmount, maxMonths, minPoints, rate, feeRate);
        published.check();
        terms.put(lender, published);
    }

    public void withdrawTerms() {
        terms.remove(Chain.caller());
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
        quotes.put(id, list);
        Chain.emit(new Quoted(id, lender, cost.annualRate()));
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
        quotes.put(id, list);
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

    /**
     * Pays up to this amount of the currency out of what is sent, and returns the amount paid. What
     * is not needed returns. Anybody may pay for a borrower.
     */
    @Payable
    public Amount repay(long id, Amount amount) {
        if (amount.isZero()) {
            throw new Refusal.BadInput("a payment is more than 0");
        }
        Loan loan = currentLoan(id);
        Amount paid = loan.repay(amount, setup.get().currency, vault.receive(), Chain.caller());
        loans.put(id, loan.stored());
        return paid;
    }

    // ---- timers, which anybody may stand in for ----

    /** After a request's closing time, pays out the earliest quote that meets it. */
    public void close(long id) {
        Request request = requestOf(id);
        if (Chain.time() < request.closes()) {
            throw new Refusal.NotAllowed("request " + id + " still takes quotes");
        }
        boolean isCertified = Chain.roles(request.borrower()).contains("borrower");
        int maxRate = isCertified ? request.maxRate() : NO_RATE;
        quotes.find(id).ifPresent(list -> award(request, list, maxRate));
    }

    /** Applies the late fees and the default that are due. */
    public void review(long id) {
        Loan loan = currentLoan(id);
        loan.setTimer();
        loans.put(id, loan.stored());
    }

    // ---- views ----

    @View
    public Overview overview() {
        return new Overview(setup.get(), rules.get(), holdings(), count.get());
    }

    @View
    public List<String> rolesOf(Address account) {
        return Chain.roles(account);
    }

    /** A borrower's score with its reasons, if a provider attests a record. */
    @View
    public Standing standing(Address borrower) {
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

    /** A request or a loan. An idle chain's time stands still, so a caller may give a later one. */
    @View
    public Deal deal(long id, Optional<Long> time) {
        long now = Math.max(Chain.time(), time.orElse(0L));
        return new Deal(requestOf(id), quotes.find(id), loans.find(id).map(loan -> {
            Plan plan = new Plan(loan.plan(), loan.quote().rate());
            return new Debt(loan, plan.principal(), plan.overdue(now), plan.payable(now),
                    plan.payoff(now));
        }));
    }

    /** A page of ids below this one, the newest first. The open requests are the market's. */
    @View
    public List<Long> ids(Shelf shelf, Address account, Optional<Long> below) {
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
        return accounts.get(account);
    }

    /** A page of an account's statement, or of the market's, after this many lines. */
    @View
    public List<Books.Entry> statement(Address account, long skipped) {
        return books.statement(account, skipped);
    }

    // ---- helpers ----

    /** Ends a request. A quote is passed over if its lender is revoked or its funds fall short. */
    private Optional<Address> award(Request request, List<Quote> list, int maxRate) {
        long id = request.id();
        Address borrower = request.borrower();
        var payout = new Vault.Funds(setup.get().currency, request.amount());
        Optional<Address> winner = Optional.empty();
        for (Quote quote : list) {
            if (winner.isEmpty() && quote.cost().annualRate() <= maxRate
                    && Chain.roles(quote.lender()).contains("lender")
                    && vault.tryToPay(borrower, payout, quote.funds(), quote.lender())) {
                winner = Optional.of(quote.lender());
                loans.put(id, Loan.begin(request, quote, vault, books).stored());
                shelves.put(new Filed(Shelf.LENT, quote.lender(), -id), true);
            } else {
                vault.send(quote.lender(), quote.funds());
            }
        }
        if (winner.isEmpty()) {
            request.collateral().ifPresent(collateral -> vault.send(borrower, collateral.funds()));
        }
        quotes.remove(id);
        shelves.remove(new Filed(Shelf.OPEN, Chain.self(), -id));
        requested.put(borrower, requested.get(borrower).subtract(request.amount()));
        Chain.emit(new Closed(id, winner));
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
        return new ArrayList<>(quotes.find(id).orElseThrow(() -> new Refusal.NotOpen(id)));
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

    private static Address requireRole(String role) {
        if (!Chain.roles(Chain.caller()).contains(role)) {
            throw new Refusal.NotCertified(role);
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
