// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import vtchain.Address;
import vtchain.Asset;
import vtchain.Call;
import vtchain.Chain;
import vtchain.ChainException;
import vtchain.Contract;
import vtchain.Internal;
import vtchain.Reentrant;
import vtchain.Remote;
import vtchain.StorageIndex;
import vtchain.StorageMap;
import vtchain.View;

/** Compares storage with collections in memory. */
@Contract
public class Bank {
    static class Seat {
        int number;
    }

    record Holding(Asset asset, Address owner) {}

    static class Quote {
        Asset asset = new Asset("0".repeat(64));
    }

    @Remote
    interface Self {
        void deposit(int id, int count);

        void rearrange(List<Integer> order, List<Integer> raised);

        void replaceLimits(int id);

        void addQuote();
    }

    @StorageIndex(name = "byBalance", fields = "balance")
    private final StorageMap<Integer, Account> accounts = new StorageMap<>();
    private final StorageMap<Integer, List<Integer>> notes = new StorageMap<>(List.of());
    @StorageIndex(name = "byNumber", fields = "number", unique = true)
    private final StorageMap<Integer, Seat> seats = new StorageMap<>(new Seat());
    private final StorageMap<Holding, List<Integer>> holdings = new StorageMap<>(List.of());
    private final StorageMap<Integer, List<Quote>> quotes = new StorageMap<>(List.of());

    /** Memory does not last, so it first repeats the earlier rounds. */
    public void compare(int seed, int round) {
        Program.Memory memory = new Program.Memory();
        List<String> expected = List.of();
        for (int i = 0; i <= round; i++) {
            memory.endCall();
            expected = new Program(memory, 100L * seed + i).run();
        }
        List<String> actual = new Program(new Stored(), 100L * seed + round).run();
        for (int i = 0; i < expected.size(); i++) {
            if (!expected.get(i).equals(actual.get(i))) {
                throw new AssertionError(expected.get(i) + " in memory, but " + actual.get(i));
            }
        }
    }

    @Reentrant
    public void deposit(int id, int count) {
        accounts.get(id).balance += count;
        accounts.get(id).addLine(count);
    }

    public void open(int first, int count) {
        for (int id = first; id < first + count; id++) {
            accounts.put(id, new Account(100));
        }
    }

    public void move(int payer, int payee) {
        Account source = accounts.get(payer);
        Account target = accounts.get(payee);
        source.balance -= 30;
        target.balance += 30;
        accounts.put(payer, source);
        accounts.put(payee, target);
    }

    @View
    public String show(int id) {
        return accounts.get(id).toString();
    }

    public void changeAndFail() {
        accounts.get(1).balance = 0;
        throw new IllegalStateException();
    }

    public void scheduleInterest() {
        Chain.schedule(Chain.time() + 1000, 50_000_000, "payInterest");
    }

    @Internal
    public void payInterest() {
        accounts.get(1).balance++;
    }

    /**
     * Adds 100 to some lines, and then keeps those with the given indexes. -1 is a new line. An
     * account without lines is removed.
     */
    @Reentrant
    public void rearrange(List<Integer> order, List<Integer> raised) {
        List<Account.Line> lines = accounts.get(1).lines;
        List<Account.Line> old = List.copyOf(lines);
        raised.forEach(index -> old.get(index).count += 100);
        lines.clear();
        order.forEach(index -> lines.add(index < 0 ? new Account.Line() : old.get(index)));
        if (lines.isEmpty()) {
            accounts.remove(1);
        }
    }

    public void holdSecondLine(List<Integer> counts, List<Integer> order, List<Integer> raised,
            int added) {
        Account account = accounts.get(1);
        account.lines.clear();
        counts.forEach(account::addLine);
        Account.Line second = account.lines.get(1);
        Call.to(Chain.self()).as(Self.class).rearrange(order, raised);
        second.count = counts.get(1) + added;
    }

    public int rearrangeFirst() {
        Call.to(Chain.self()).as(Self.class).rearrange(List.of(1), List.of(1));
        return accounts.get(1).lines.get(0).count;
    }

    @Reentrant
    public void addQuote() {
        quotes.get(1).add(new Quote());
    }

    public int quote() {
        addQuote();
        Call.to(Chain.self()).as(Self.class).addQuote();
        return quotes.get(1).size();
    }

    public List<Integer> editInLoop() {
        List<Integer> replaced = new ArrayList<>();
        for (var rows = accounts.entries().iterator(); rows.hasNext();) {
            var row = rows.next();
            if (row.getKey() == 2) {
                rows.remove();
            }
            replaced.add(row.setValue(new Account(row.getKey())).balance);
            row.getValue().balance += 10;
        }
        return replaced;
    }

    /** The second row moves to the end before the loop gets there. */
    public List<Integer> overtake() {
        Account second = accounts.get(2);
        List<Integer> ids = new ArrayList<>();
        for (var row : accounts.index("byBalance")) {
            ids.add(row.getKey());
            row.getValue().balance += 1000;
            second.balance = 500;
        }
        return ids;
    }

    /** The rows together take far more memory than a contract has. */
    public void scanLargeRows() {
        int[] limits = accounts.get(0).limits.daily();
        for (var row : accounts.entries()) {
            if (row.getKey() % 100 == 1) {
                row.getValue().balance++;
            } else {
                row.getValue().ballast = new byte[120_000];
            }
        }
        limits[0] = 7;
    }

    public void seat(int first, int second) {
        seats.get(1).number = first;
        seats.get(2).number = second;
    }

    public void takeOverSeat() {
        Seat seat = new Seat();
        seat.number = seats.get(1).number;
        seats.get(1).number = 99;
        seats.put(3, seat);
    }

    public void swapSeats(boolean replacesFirst) {
        Seat first = seats.get(1);
        Seat second = seats.get(2);
        Seat moved = replacesFirst ? new Seat() : first;
        int number = first.number;
        moved.number = second.number;
        second.number = number;
        seats.put(1, moved);
        seats.put(2, second);
    }

    /** Returns the number of seats after the refusal. */
    public int catchDuplicate(boolean usesPut) {
        Seat seat = seats.get(2);
        seat.number = 1;
        try {
            if (usesPut) {
                seats.put(2, seat);
            } else {
                seats.index("byNumber").first();
            }
        } catch (ChainException e) {
            seat.number = 2;
        }
        int count = 0;
        for (var row : seats.entries()) {
            count++;
        }
        return count;
    }

    @Reentrant
    public void replaceLimits(int id) {
        accounts.get(id).limits = new Account.Limits(new int[] {50, 50});
    }

    public void shareLimitsAcrossCall(int limit) {
        accounts.get(1).limits.daily()[0] = limit;
        accounts.get(2).limits = accounts.get(1).limits;
        Call.to(Chain.self()).as(Self.class).replaceLimits(2);
    }

    public void keepEqualPartAcrossScan() {
        List<Account.Line> lines = resetLines();
        for (var row : accounts.range().from(1)) {
            row.getValue().ballast = new byte[120_000];
        }
        lines.add(new Account.Line());
    }

    private List<Account.Line> resetLines() {
        return accounts.get(0).lines = new ArrayList<>();
    }

    /** The node would make arguments of the types Asset and Address canonical. */
    public boolean isOneKey(String asset, String owner, String otherAsset, String otherOwner) {
        holdings.get(new Holding(new Asset(asset), new Address(owner))).add(1);
        return holdings.containsKey(new Holding(new Asset(otherAsset), new Address(otherOwner)));
    }

    private final class Stored implements Program.Store {
        public Account get(int key) {
            return accounts.get(key);
        }

        public void put(int key, Account account) {
            accounts.put(key, account);
        }

        public void remove(int key) {
            accounts.remove(key);
        }

        public boolean containsKey(int key) {
            return accounts.containsKey(key);
        }

        public void scan(BiConsumer<Integer, Account> visitor) {
            accounts.entries().forEach(row -> visitor.accept(row.getKey(), row.getValue()));
        }

        public List<Integer> keysByBalance() {
            List<Integer> keys = new ArrayList<>();
            accounts.index("byBalance").forEach(row -> keys.add(row.getKey()));
            return keys;
        }

        public List<Integer> notes(int key) {
            return notes.get(key);
        }

        public List<String> allNotes() {
            List<String> all = new ArrayList<>();
            notes.entries().forEach(row -> all.add(row.getKey() + "=" + row.getValue()));
            return all;
        }

        public void deposit(int key, int count) {
            Call.to(Chain.self()).as(Self.class).deposit(key, count);
        }
    }
}
