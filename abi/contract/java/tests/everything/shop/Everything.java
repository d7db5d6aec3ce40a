// SPDX-License-Identifier: Apache-2.0
package shop;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.Call;
import vtchain.Cell;
import vtchain.Chain;
import vtchain.ChainException;
import vtchain.Contract;
import vtchain.Event;
import vtchain.Internal;
import vtchain.Payable;
import vtchain.Reentrant;
import vtchain.Remote;
import vtchain.StorageMap;
import vtchain.View;

/** Uses every operation of the ABI and every type. */
@Contract
public class Everything extends Orders {
    private enum State { OPEN, CLOSED }

    private record Values(boolean flag, int small, long large, Amount amount, BigInteger big,
            BigDecimal exact, String text, byte[] data, Address who, Asset asset, State state,
            Optional<Long> maybe, List<List<String>> table, long[] numbers, State[] states) {}

    record Tree(int value, List<Tree> children) {}

    record Slot(String shelf, int position) {}

    record Context(Address caller, Address self, Optional<Address> owner, long time) {}

    record Paid(Address from, Amount amount, Asset asset) implements Event {}

    static class Refused extends Exception {
        private static final long serialVersionUID = 1;

        Refused(String reason) {
            super(reason);
        }
    }

    @Remote
    interface Peer {
        long depth(Tree tree);

        void pay();

        void refuse(String reason);

        void spin();

        long callBack(Address back);

        int rings();
    }

    private final Cell<Values> kept = new Cell<>();
    private final Cell<Integer> rung = new Cell<>(0);
    private final StorageMap<Slot, Long> stock = new StorageMap<>();
    private transient int scratch;

    public void migrate(String text) {
        label.set(text);
    }

    public Values keep(Values values) {
        kept.set(values);
        return kept.get();
    }

    @View
    public String echo(String text, Optional<Integer> times) {
        return text.repeat(times.orElse(1));
    }

    @View
    public long depth(Tree tree) {
        long deepest = 0;
        for (Tree child : tree.children()) {
            deepest = Math.max(deepest, depth(child));
        }
        return deepest + 1;
    }

    public int bump() {
        return ++scratch;
    }

    public void fill(String shelf, int count) {
        for (int i = 0; i < count; i++) {
            stock.put(new Slot(shelf, i - 2), (long) i);
        }
    }

    public boolean take(Slot slot) {
        boolean found = stock.containsKey(slot);
        stock.remove(slot);
        return found;
    }

    @View
    public long total(String shelf) {
        long sum = 0;
        for (var entry : stock.entries(shelf)) {
            sum += entry.getValue();
        }
        return sum;
    }

    @View
    public List<Slot> slots(Optional<Slot> after, int limit) {
        List<Slot> slots = new ArrayList<>();
        stock.page(after.orElse(null), limit).forEach(entry -> slots.add(entry.getKey()));
        return slots;
    }

    public Context context() {
        Chain.log("chain id of " + Chain.chainId().length() + " digits; " + (Chain.height() > 0));
        return new Context(Chain.caller(), Chain.self(), Chain.owner(), Chain.time());
    }

    @Payable
    public void pay() {
        Chain.emit(new Paid(Chain.caller(), Chain.paidAmount(), Chain.paidAsset()));
    }

    public Amount withdraw(Amount amount, Optional<Asset> asset) {
        Chain.transfer(Chain.caller(), amount, asset.orElse(null));
        return Chain.balance(Chain.self(), asset.orElse(null));
    }

    public long forward(Address peer, Amount amount) {
        Call.to(peer).paying(amount).as(Peer.class).pay();
        return Call.to(peer).as(Peer.class).depth(new Tree(1, List.of(new Tree(2, List.of()))));
    }

    public String survive(Address peer, boolean endless) {
        try {
            Peer limited = Call.to(peer).withGas(3_000_000).as(Peer.class);
            if (endless) {
                limited.spin();
            }
            limited.refuse("closed");
            return "no error";
        } catch (ChainException e) {
            return e.name();
        }
    }

    public long bounce(Address peer) {
        return Call.to(peer).as(Peer.class).callBack(Chain.self());
    }

    public long callBack(Address back) {
        return Call.to(back).as(Peer.class).rings();
    }

    public long remind(long delay, int times) {
        return Chain.schedule(Chain.time() + delay, 20_000_000, "ring", times);
    }

    public void cancel(long timer) {
        Chain.cancel(timer);
    }

    public void remindAndCancel(long delay) {
        cancel(remind(delay, 100));
    }

    @Internal
    public void ring(int times) {
        rung.set(rung.get() + times);
    }

    @View
    @Reentrant
    public int rings() {
        return rung.get();
    }

    @View
    public List<byte[]> hashes(byte[] data) {
        return List.of(Chain.sha256(data), Chain.keccak256(data), Chain.sm3(data));
    }

    @View
    public boolean verify(String scheme, byte[] key, byte[] hash, byte[] signature) {
        return Chain.verify(scheme, key, hash, signature).isPresent();
    }

    @View
    public List<Asset> nativeAssets() {
        return List.of(Chain.token(), Chain.gasAsset());
    }

    @View
    public List<String> roles(Address account) {
        return Chain.roles(account);
    }

    public void refuse(String reason) throws Refused {
        rung.set(-1);
        throw new Refused(reason);
    }

    public int divide(int divisor) {
        try {
            return 1 / divisor;
        } finally {
            scratch++;
        }
    }

    public String nothing() {
        return null;
    }

    @View
    public void writeInView() {
        rung.set(1);
    }

    public void spin() {
        while (true) {
            scratch++;
        }
    }

    public int recurse(int depth) {
        return recurse(depth + 1) / (depth | 1) + recurse(depth + 2);
    }

    public int hoard(int length) {
        return new long[length].length;
    }
}
