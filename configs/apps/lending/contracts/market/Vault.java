// SPDX-License-Identifier: Apache-2.0
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.Chain;
import vtchain.ChainException;
import vtchain.Exchange;
import vtchain.StorageMap;

/** Moves all of the market's money, and counts how much of each asset it holds for others. */
final class Vault {
    record Funds(Asset asset, Amount amount) {
        Funds less(Amount spent) {
            return new Funds(asset, amount.subtract(spent));
        }
    }

    private final StorageMap<Asset, Amount> held;

    Vault(StorageMap<Asset, Amount> held) {
        this.held = held;
    }

    /** Takes what came with the call. */
    Funds receive() {
        Funds funds = new Funds(Chain.paidAsset(), Chain.paidAmount());
        if (funds.amount.isZero() || !held.containsKey(funds.asset)) {
            throw new Refusal.BadInput("send an amount of an asset that the market accepts");
        }
        held.put(funds.asset, held.get(funds.asset).add(funds.amount));
        return funds;
    }

    void send(Address to, Funds funds) {
        if (!funds.amount.isZero()) {
            Chain.transfer(to, funds.amount, funds.asset);
            release(funds.asset, funds.amount);
        }
    }

    /**
     * Pays exactly what is wanted out of the funds, through the exchange if the assets differ, and
     * returns the rest to their owner. If the funds do not suffice, it changes nothing.
     */
    boolean tryToPay(Address to, Funds wanted, Funds funds, Address owner) {
        Amount spent = wanted.amount;
        if (funds.asset.equals(wanted.asset)) {
            if (funds.amount.isLessThan(spent)) {
                return false;
            }
            send(to, wanted);
        } else {
            try {
                spent = Exchange.pay(to, wanted.asset, wanted.amount, funds.asset, funds.amount);
            } catch (ChainException refused) {
                return false;
            }
            release(funds.asset, spent);
        }
        send(owner, funds.less(spent));
        return true;
    }

    /** A timer is prepaid from the contract's balance, which must not touch what others own. */
    long schedule(long time, long gas, String method, Object... arguments) {
        long timer = Chain.schedule(time, gas, method, arguments);
        Asset asset = Chain.gasAsset();
        if (Chain.balance(Chain.self(), asset).isLessThan(held.get(asset))) {
            throw new Refusal.Underfunded("the market needs " + asset + " for timers");
        }
        return timer;
    }

    private void release(Asset asset, Amount amount) {
        held.put(asset, held.get(asset).subtract(amount));
    }
}
