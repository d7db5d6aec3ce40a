// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A random program on a map of accounts and a map of lists. It notes all that it sees. */
final class Program {
    private static final int KEYS = 6;
    private static final int STEPS = 40;

    interface Store {
        Account get(int key);

        void put(int key, Account account);

        void remove(int key);

        boolean containsKey(int key);

        void scan(BiConsumer<Integer, Account> visitor);

        List<Integer> keysByBalance();

        /** The key's list, which starts empty. */
        List<Integer> notes(int key);

        List<String> allNotes();

        /** Adds a line and its count to the balance, which storage does in a nested call. */
        void deposit(int key, int count);
    }

    static final class Memory implements Store {
        private final TreeMap<Integer, Account> accounts = new TreeMap<>();
        private final TreeMap<Integer, List<Integer>> notes = new TreeMap<>();

        /** Storage does not keep aliases from one call to the next. */
        void endCall() {
            accounts.replaceAll((key, account) -> account.copy());
        }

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
            accounts.forEach(visitor);
        }

        public List<Integer> keysByBalance() {
            List<Integer> keys = new ArrayList<>(accounts.keySet());
            keys.sort(Comparator.comparingInt(key -> accounts.get(key).balance));
            return keys;
        }

        public List<Integer> notes(int key) {
            return notes.computeIfAbsent(key, absent -> new ArrayList<>());
        }

        public List<String> allNotes() {
            List<String> all = new ArrayList<>();
            notes.forEach((key, list) -> all.add(key + "=" + list));
            return all;
        }

        public void deposit(int key, int count) {
            accounts.get(key).balance += count;
            accounts.get(key).addLine(count);
        }
    }

    private final List<Account> kept = new ArrayList<>(List.of(new Account(0)));
    private final List<String> trace = new ArrayList<>();
    private final Store store;
    private final Random random;
    /** A call back must not change a shared object, so a program does only one of the two. */
    private final boolean sharesObjects;

    Program(Store store, long seed) {
        this.store = store;
        random = new Random(seed);
        sharesObjects = seed % 2 == 0;
    }

    List<String> run() {
        store.scan((key, account) -> trace.add(key + ": " + account));
        for (int i = 0; i < STEPS; i++) {
            step(random.nextInt(KEYS), kept.get(random.nextInt(kept.size())), random.nextInt(50));
        }
        kept.forEach(account -> trace.add(account.toString()));
        return trace;
    }

    private void step(int key, Account any, int number) {
        switch (random.nextInt(13)) {
            case 0, 1 -> {
                Account account = store.get(key);
                trace.add(account + " is at " + kept.indexOf(account));
                kept.add(account == null ? any : account);
            }
            case 2 -> {
                kept.add(new Account(number));
                store.put(key, kept.get(kept.size() - 1));
            }
            case 3 -> store.put(key, sharesObjects ? any : any.copy());
            case 4 -> store.remove(key);
            case 5, 6 -> change(any, number);
            case 7 -> change(store.containsKey(key) ? store.get(key) : any, number);
            case 8 -> store.scan((found, account) -> {
                trace.add(found + " is at " + kept.indexOf(account));
                kept.add(account);
                change(found == key ? any : account, number);
            });
            case 9 -> trace.add("by balance " + store.keysByBalance());
            case 10 -> store.notes(key).add(number);
            case 11 -> trace.add("notes " + store.allNotes());
            default -> {
                if (!sharesObjects && store.containsKey(key)) {
                    store.deposit(key, number);
                }
            }
        }
    }

    private void change(Account account, int number) {
        Account other = kept.get(random.nextInt(kept.size()));
        switch (random.nextInt(7)) {
            case 0, 1 -> account.balance = number;
            case 2 -> account.addLine(number);
            case 3 -> account.lines.forEach(line -> line.count++);
            case 4 -> account.lines.removeIf(line -> line.count < number);
            case 5 -> account.limits.daily()[number % 2]++;
            default -> account.lines = (sharesObjects ? other : other.copy()).lines;
        }
    }
}
