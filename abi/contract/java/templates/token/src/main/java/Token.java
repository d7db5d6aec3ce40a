import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Call;
import vtchain.Cell;
import vtchain.Chain;
import vtchain.Contract;
import vtchain.Event;
import vtchain.Remote;
import vtchain.StorageMap;
import vtchain.View;

/** A token with a fixed supply and allowances. */
@Contract
public class Token {
    record Holder(Address owner, Amount balance) {}

    record Grant(Address owner, Address spender) {}

    record Transfer(Address from, Address to, Amount amount) implements Event {}

    record Approval(Address owner, Address spender, Amount amount) implements Event {}

    static class InsufficientBalance extends RuntimeException {
        InsufficientBalance(Amount balance, Amount needed) {
            super("the balance is " + balance + ", but " + needed + " is needed");
        }
    }

    static class InsufficientAllowance extends RuntimeException {
        InsufficientAllowance(Amount allowance, Amount needed) {
            super("the allowance is " + allowance + ", but " + needed + " is needed");
        }
    }

    static class NotOwner extends RuntimeException {
        NotOwner() {
            super("only the contract's owner may do this");
        }
    }

    @Remote
    interface OtherToken {
        void transfer(Address to, Amount amount);
    }

    private final Cell<Amount> supply = new Cell<>(Amount.ZERO);
    private final StorageMap<Address, Amount> balances = new StorageMap<>(Amount.ZERO);
    private final StorageMap<Grant, Amount> allowances = new StorageMap<>(Amount.ZERO);

    /** Gives the whole supply, by default 1000000, to the caller. */
    public void init(Optional<Amount> supply) {
        Amount total = supply.orElse(Amount.of(1_000_000));
        this.supply.set(total);
        store(balances, Chain.caller(), total);
    }

    @View
    public Amount totalSupply() {
        return supply.get();
    }

    @View
    public Amount balanceOf(Address owner) {
        return balances.get(owner);
    }

    @View
    public Amount allowance(Address owner, Address spender) {
        return allowances.get(new Grant(owner, spender));
    }

    /** Returns one page of holders in the order of their addresses. */
    @View
    public List<Holder> holders(Optional<Address> after, int limit) {
        List<Holder> page = new ArrayList<>();
        for (var entry : balances.page(after.orElse(null), limit)) {
            page.add(new Holder(entry.getKey(), entry.getValue()));
        }
        return page;
    }

    public void transfer(Address to, Amount amount) {
        move(Chain.caller(), to, amount);
    }

    /** Sets how much the spender may take from the caller. */
    public void approve(Address spender, Amount amount) {
        store(allowances, new Grant(Chain.caller(), spender), amount);
        Chain.emit(new Approval(Chain.caller(), spender, amount));
    }

    /** Spends part of the allowance that the caller has from another holder. */
    public void transferFrom(Address from, Address to, Amount amount) {
        Grant grant = new Grant(from, Chain.caller());
        Amount allowance = allowances.get(grant);
        if (allowance.isLessThan(amount)) {
            throw new InsufficientAllowance(allowance, amount);
        }
        store(allowances, grant, allowance.subtract(amount));
        move(from, to, amount);
    }

    /** Lets the owner pass on another token that was sent to this contract. */
    public void recover(Address token, Address to, Amount amount) {
        if (!Chain.caller().equals(Chain.owner().orElse(null))) {
            throw new NotOwner();
        }
        Call.to(token).as(OtherToken.class).transfer(to, amount);
    }

    private void move(Address from, Address to, Amount amount) {
        Amount balance = balances.get(from);
        if (balance.isLessThan(amount)) {
            throw new InsufficientBalance(balance, amount);
        }
        store(balances, from, balance.subtract(amount));
        store(balances, to, balances.get(to).add(amount));
        Chain.emit(new Transfer(from, to, amount));
    }

    /** A zero takes no storage. */
    private static <K> void store(StorageMap<K, Amount> map, K key, Amount amount) {
        if (amount.isZero()) {
            map.remove(key);
        } else {
            map.put(key, amount);
        }
    }
}
