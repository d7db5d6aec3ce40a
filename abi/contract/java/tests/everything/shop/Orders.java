// SPDX-License-Identifier: Apache-2.0
package shop;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import vtchain.Cell;
import vtchain.StorageMap;
import vtchain.View;

/** Plain classes in storage, and the ways to change them. */
abstract class Orders extends Owned {
    abstract static class Document {
        private final String number;

        Document(String number) {
            this.number = number;
        }
    }

    static class Order extends Document {
        boolean paid;
        List<Line> lines = new ArrayList<>();
        Optional<Order> replaces = Optional.empty();
        transient int seen = 1;

        Order(String number) {
            super(number);
        }
    }

    record Line(String item, int[] counts) {}

    static final class Numbers {
        static long next;
        static final Random DICE = new Random(1);
        static final RandomGenerator COIN = new SplittableRandom(1);
    }

    private final StorageMap<String, Order> orders = new StorageMap<>();
    private final StorageMap<Integer, List<String>> tags = new StorageMap<>(new ArrayList<>());
    private final Cell<byte[]> seal = new Cell<>(new byte[1]);
    private final Line sample = new Line("tea", new int[] {1});
    private final transient Map<String, Long> cache = new HashMap<>();

    public void place(String number) {
        Order order = new Order(number);
        order.lines.add(sample);
        orders.put(number, order);
    }

    public int change(String how) {
        Order order = orders.get("a");
        switch (how) {
            case "field" -> order.paid = true;
            case "deep" -> order.lines.get(0).counts()[0]++;
            case "spoiled" -> order.replaces = Optional.of(new Order("b") {});
            case "stored" -> {
                order.paid = true;
                orders.put("a", order);
            }
            case "deleted" -> {
                order.paid = true;
                orders.remove("a");
            }
            case "new" -> {
                Order other = new Order("b");
                orders.put("b", other);
                other.paid = true;
            }
            case "scan" -> orders.entries().forEach(entry -> entry.getValue().lines.clear());
            case "fallback" -> tags.get(7).add("x");
            case "bytes" -> seal.get()[0] = 1;
            case "static" -> Numbers.next++;
            case "dice" -> Numbers.DICE.nextInt();
            case "coin" -> Numbers.COIN.nextBoolean();
            case "member" -> sample.counts()[0]++;
            case "cache" -> cache.put("a", Numbers.next);
            case "subclass" -> orders.put("a", new Order("a") {});
            case "null" -> orders.put("a", new Order(null));
            default -> {
                order.replaces = Optional.of(order);
                orders.put("a", order);
            }
        }
        return order.seen;
    }

    @View
    public boolean preview() {
        Numbers.next++;
        return orders.get("a").paid = true;
    }

    public List<String> tag(int key, String tag) {
        List<String> list = tags.get(key);
        list.add(tag);
        tags.put(key, list);
        return tags.get(key + 1);
    }

    /** Each row deletes the next one, and changes the one after that. */
    public List<String> skim() {
        List<String> seen = new ArrayList<>();
        for (int key = 0; key < 5; key++) {
            tags.put(key, List.of("old"));
        }
        for (var entry : tags.entries()) {
            seen.add(entry.getKey() + entry.getValue().get(0));
            tags.remove(entry.getKey() + 1);
            if (entry.getKey() < 3) {
                tags.put(entry.getKey() + 2, List.of("new"));
            }
        }
        return seen;
    }

    public String hideUnsupported(String pattern) {
        try {
            return String.format(pattern, 1.0);
        } catch (RuntimeException e) {
            return "invalid";
        }
    }

    static class Account {
        String owner;
        long balance;
        Optional<long[]> limits = Optional.of(new long[1]);

        static Account none() {
            return NOBODY;
        }

        @Override
        public boolean equals(Object other) {
            return this == other
                    || other instanceof Account that && owner != null && owner.equals(that.owner);
        }

        @Override
        public int hashCode() {
            return owner == null ? 0 : owner.hashCode();
        }
    }

    private static final Account NOBODY = new Account();
    private static final Line NONE = new Line("", new int[1]);

    private final StorageMap<String, Account> accounts = new StorageMap<>(Account.none());
    private final StorageMap<Integer, Line> offers = new StorageMap<>(NONE);

    public long credit(List<String> owners) {
        long total = 0;
        for (String owner : owners) {
            Account account = accounts.get(owner);
            account.owner = owner;
            total += (account.balance += 100) + ++account.limits.get()[0];
            accounts.put(owner, account);
        }
        return total;
    }

    public boolean lacksOffers() {
        return offers.get(1) == NONE && NONE.equals(offers.get(2))
                && offers.get(3).counts() == NONE.counts()
                && offers.get(4).hashCode() == NONE.hashCode() && offers.get(5) == offers.get(6);
    }

    /** Changes the values of two keys that were both read before either is stored. */
    public List<Integer> offerBoth(int key) {
        Line first = offers.get(key);
        Line second = offers.get(key + 1);
        first.counts()[0] += 100;
        second.counts()[0] += 5;
        offers.put(key, first);
        offers.put(key + 1, second);
        return List.of(offers.get(key).counts()[0], offers.get(key + 1).counts()[0],
                offers.get(key + 2).counts()[0]);
    }

    @View
    public List<Boolean> compare(String owner) {
        Account account = accounts.get(owner);
        Account none = Account.none();
        return List.of(account == none, none != account, account.equals(none),
                account == accounts.get("other"));
    }

    public List<Boolean> isAbsentAfterChange(String owner) {
        boolean wasAbsent = accounts.get(owner) == NOBODY && !accounts.containsKey(owner);
        accounts.get(owner).owner = owner;
        return List.of(wasAbsent, accounts.get(owner) == NOBODY, accounts.containsKey(owner));
    }

    /** Changes a list after its key was written. */
    public void changeAfter(String how) {
        tags.put(1, new ArrayList<>(List.of("a", "b")));
        List<String> list = tags.get(1);
        switch (how) {
            case "delete" -> tags.remove(1);
            case "replace" -> tags.put(1, List.copyOf(list));
            case "sublist" -> tags.put(1, list.subList(0, 1));
            default -> {
                tags.put(2, list);
                tags.remove(1);
            }
        }
        list.remove(0);
    }
}
