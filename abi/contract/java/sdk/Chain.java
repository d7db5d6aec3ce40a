// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import vtchain.internal.Generated;
import vtchain.internal.Host;
import vtchain.internal.JsonReader;
import vtchain.internal.JsonWriter;
import vtchain.internal.Operation;

/** What a contract can ask of the chain. The node's errors are thrown as {@link ChainException}. */
public final class Chain {
    private static Address caller;
    private static Context context;

    private record Context(Address self, Address owner, long height, long time, String chainId,
            Asset asset, Amount amount) {}

    private Chain() {}

    /** The account or contract that called this method. */
    public static Address caller() {
        if (caller == null) {
            caller = address(Host.send(Operation.CALLER, Host.request()));
        }
        return caller;
    }

    /** This contract's address. */
    public static Address self() {
        return context().self;
    }

    /** The account that may upgrade this contract, if there is one. */
    public static Optional<Address> owner() {
        return Optional.ofNullable(context().owner);
    }

    public static long height() {
        return context().height;
    }

    /** The block's time in milliseconds since 1970. */
    public static long time() {
        return context().time;
    }

    public static String chainId() {
        return context().chainId;
    }

    /** The amount that came with this call. */
    public static Amount paidAmount() {
        return context().amount;
    }

    /** The asset that came with this call. */
    public static Asset paidAsset() {
        return context().asset;
    }

    /** The chain's token. Compare {@link #paidAsset} with it to check a payment. */
    public static Asset token() {
        return new Asset(nativeAssets().text());
    }

    /** The asset that pays for gas. */
    public static Asset gasAsset() {
        JsonReader in = nativeAssets();
        in.text();
        return new Asset(in.text());
    }

    /** The holder's balance in the chain's token. */
    public static Amount balance(Address holder) {
        return balance(holder, null);
    }

    public static Amount balance(Address holder, Asset asset) {
        JsonWriter request = Host.request().string(holder.text()).nullable(asset);
        return Amount.parse(Host.send(Operation.BALANCE, request).text());
    }

    /** Pays from this contract's balance in the chain's token. No code of the receiver runs. */
    public static void transfer(Address to, Amount amount) {
        transfer(to, amount, null);
    }

    public static void transfer(Address to, Amount amount, Asset asset) {
        Host.send(Operation.TRANSFER,
                Host.request().string(to.text()).string(amount.toString()).nullable(asset));
    }

    public static void emit(Event event) {
        Generated.dispatcher().emit(event);
    }

    /** Sets a timer that calls a method of this contract at a time, and returns the timer's id. */
    public static long schedule(long time, long gas, String method, Object... arguments) {
        JsonWriter request = Host.request().number(time);
        Generated.dispatcher().method(method).writeCall(request, arguments);
        return Host.send(Operation.SCHEDULE, request.number(gas)).number();
    }

    public static void cancel(long timer) {
        Host.send(Operation.CANCEL, Host.request().number(timer));
    }

    public static byte[] sha256(byte[] data) {
        return Host.send(Operation.HASH, Host.request().string("sha256").bytes(data)).bytes();
    }

    public static byte[] keccak256(byte[] data) {
        return Host.send(Operation.HASH, Host.request().string("keccak256").bytes(data)).bytes();
    }

    public static byte[] sm3(byte[] data) {
        return Host.send(Operation.HASH, Host.request().string("sm3").bytes(data)).bytes();
    }

    /** Returns the signer's address if the signature of a 32-byte hash is valid. */
    public static Optional<Address> verify(
            String scheme, byte[] publicKey, byte[] hash, byte[] signature) {
        return Optional.ofNullable(address(Host.send(Operation.VERIFY,
                Host.request().string(scheme).bytes(publicKey).bytes(hash).bytes(signature))));
    }

    /** The roles that the account's certificate gives it. */
    public static List<String> roles(Address account) {
        JsonReader answer = Host.send(Operation.ROLES, Host.request().string(account.text()));
        List<String> roles = new ArrayList<>();
        for (answer.open(); answer.hasNext();) {
            roles.add(answer.text());
        }
        return roles;
    }

    /** Writes a line that only traces and tests show. */
    public static void log(Object message) {
        Host.send(Operation.LOG, Host.request().string(String.valueOf(message)));
    }

    private static JsonReader nativeAssets() {
        return Host.send(Operation.ASSETS, Host.request()).open();
    }

    private static Context context() {
        if (context == null) {
            JsonReader in = Host.send(Operation.CONTEXT, Host.request()).open();
            context = new Context(address(in), address(in), in.number(), in.number(), in.text(),
                    in.takeNull() ? null : new Asset(in.text()), Amount.parse(in.text()));
        }
        return context;
    }

    private static Address address(JsonReader in) {
        return in.takeNull() ? null : new Address(in.text());
    }
}
