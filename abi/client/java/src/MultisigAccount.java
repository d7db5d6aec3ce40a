// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * An account for which any {@code threshold} of 2 to 16 keys sign. It holds no secret, and its
 * methods throw {@link InputException}.
 *
 * @param keys The members' public keys. The constructor sorts them.
 * @param address The account that they sign for, in the {@code vt1...} form. The constructor takes
 *     null for their {@linkplain #ownAddress own}.
 */
public record MultisigAccount(Scheme scheme, int threshold, List<Bytes> keys, String address) {
    private static final int KEYS_MAX = 16;
    private static final int KEY_SIZE = 32;

    private record Members(MultisigAccount account, SortedMap<Integer, Signer> signers)
            implements Signer {
        @Override
        public Scheme scheme() {
            return Scheme.MULTISIG;
        }

        @Override
        public String address() {
            return account.address();
        }

        @Override
        public Bytes publicKey() {
            return account.publicKey();
        }

        @Override
        public Bytes sign(Bytes digest) {
            var signatures = new TreeMap<Integer, Bytes>();
            signers.entrySet().stream().limit(account.threshold()).forEach(
                    member -> signatures.put(member.getKey(), member.getValue().sign(digest)));
            return account.combine(signatures);
        }
    }

    public MultisigAccount {
        if (scheme != Scheme.SCHNORR && scheme != Scheme.ED25519) {
            throw new InputException("the keys of an account must be Schnorr or Ed25519 keys");
        }
        keys = keys.stream().sorted().toList();
        if (keys.size() < 2 || keys.size() > KEYS_MAX
                || keys.stream().distinct().count() < keys.size()) {
            throw new InputException("an account needs 2 to " + KEYS_MAX + " different keys");
        }
        if (keys.stream().anyMatch(key -> key.size() != KEY_SIZE)) {
            throw new InputException("each public key must have " + KEY_SIZE + " bytes");
        }
        for (Bytes key : keys) {
            if (!(scheme == Scheme.SCHNORR
                    ? Schnorr.isPublicKey(key) : Ed25519.validatePublicKeyPartial(key.data, 0))) {
                throw new InputException(key + " is not a valid "
                        + scheme.name().toLowerCase(Locale.ROOT) + " key");
            }
        }
        if (threshold < 1 || threshold > keys.size()) {
            throw new InputException(
                    "the threshold is " + threshold + ", but must be from 1 to " + keys.size());
        }
        address = address == null
                ? Addresses.of(Scheme.MULTISIG.code, encode(scheme, threshold, keys))
                : Addresses.format(Addresses.parse(address));
    }

    public MultisigAccount(Scheme scheme, int threshold, List<Bytes> keys) {
        this(scheme, threshold, keys, null);
    }

    /**
     * Reads a file that {@code vtchain key multisig}, the wallet or {@link #save} wrote. Like
     * {@link Key#load}, it honours a file {@code FILE.acts-for}.
     */
    public static MultisigAccount load(Path file) {
        MultisigAccount found = MultisigFile.load(file, MultisigAccount::parse);
        return found.forAccount(KeyFile.accountOf(file, found.ownAddress()));
    }

    public static MultisigAccount parse(String text) {
        return readFrom(MultisigFile.parse(text, "account"));
    }

    /** Returns the text of the account's file. */
    public String export() {
        return addTo(MultisigFile.begin("account")) + "\n";
    }

    /** It never overwrites a file. */
    public void save(Path file) {
        MultisigFile.save(file, export());
    }

    /** Returns the address that follows from the keys and the threshold. */
    public String ownAddress() {
        return Addresses.of(Scheme.MULTISIG.code, publicKey());
    }

    /** Returns these members as the keys of an account that has rotated to them. */
    public MultisigAccount forAccount(String account) {
        return new MultisigAccount(scheme, threshold, keys, String.valueOf(account));
    }

    /** Returns a signer for the account, given at least {@code threshold} of its members. */
    public Signer signer(List<? extends Signer> members) {
        var signers = new TreeMap<Integer, Signer>();
        members.forEach(member -> signers.put(indexOf(member.publicKey()), member));
        checkCount(signers.size());
        return new Members(this, signers);
    }

    /** Returns how many signatures the fee of a signer's transaction must cover. */
    static int signaturesOf(Signer signer) {
        return signer.scheme() == Scheme.MULTISIG ? signer.publicKey().data[1] : 1;
    }

    static MultisigAccount readFrom(JsonObject file) {
        if (!(file.get("account") instanceof JsonObject account
                && account.get("keys") instanceof JsonArray keys
                && keys.asList().stream().allMatch(JsonElement::isJsonPrimitive)
                && account.get("all") instanceof JsonPrimitive all && all.isBoolean()
                && account.get("threshold") instanceof JsonPrimitive threshold
                && threshold.toString().matches("\\d{1,9}"))) {
            throw new InputException("it has no account with 'all', 'threshold' and 'keys'");
        }
        if (all.getAsBoolean()) {
            throw new InputException("all keys of this account sign as one (MuSig2), which this"
                    + " library cannot do; use `vtchain tx sign` or the wallet");
        }
        Scheme scheme = switch (MultisigFile.text(account, "scheme")) {
            case "schnorr" -> Scheme.SCHNORR;
            case "ed25519" -> Scheme.ED25519;
            default -> throw new InputException("the scheme must be schnorr or ed25519");
        };
        var found = new MultisigAccount(scheme, threshold.getAsInt(),
                keys.asList().stream().map(key -> Bytes.fromHex(key.getAsString())).toList());
        if (account.has("address") && !Addresses.parse(MultisigFile.text(account, "address"))
                .equals(Addresses.parse(found.address()))) {
            throw new InputException("its address is not that of its keys and threshold");
        }
        return found;
    }

    JsonObject addTo(JsonObject file) {
        var account = new JsonObject();
        account.addProperty("scheme", scheme.name().toLowerCase(Locale.ROOT));
        account.addProperty("all", false);
        account.addProperty("threshold", threshold);
        account.add("keys", Json.GSON.toJsonTree(keys.stream().map(Bytes::toString).toList()));
        account.addProperty("address", ownAddress());
        file.add("account", account);
        return file;
    }

    /** Returns the list that stands for a public key in a transaction. */
    Bytes publicKey() {
        return encode(scheme, threshold, keys);
    }

    private static Bytes encode(Scheme scheme, int threshold, List<Bytes> keys) {
        return Writer.encode("account", out -> {
            List.of(scheme.code, threshold, keys.size()).forEach(value -> out.number(value, 1));
            keys.forEach(out::raw);
        });
    }

    int indexOf(Bytes key) {
        if (!keys.contains(key)) {
            throw new InputException("the key " + key + " does not belong to the account");
        }
        return keys.indexOf(key);
    }

    boolean verifies(int index, Bytes digest, Bytes signature) {
        Bytes key = keys.get(index);
        if (scheme == Scheme.SCHNORR) {
            return Schnorr.verify(key, digest, signature);
        }
        return signature.size() == Ed25519.SIGNATURE_SIZE
                && Ed25519.verify(signature.data, 0, key.data, 0, digest.data, 0, Hashes.SIZE);
    }

    /** Joins exactly {@code threshold} of the signatures, which are given by key index. */
    Bytes combine(SortedMap<Integer, Bytes> signatures) {
        checkCount(signatures.size());
        List<Map.Entry<Integer, Bytes>> chosen =
                signatures.entrySet().stream().limit(threshold).toList();
        return Writer.encode("signature", out -> {
            out.number(chosen.stream().mapToInt(entry -> 1 << entry.getKey()).sum(), 2);
            chosen.forEach(entry -> out.bytes(entry.getValue(), new Limits(2, 0, Limits.NONE)));
        });
    }

    private void checkCount(int count) {
        if (count < threshold) {
            throw new InputException(threshold + " of " + keys.size()
                    + " keys must sign, but only " + count + " did");
        }
    }
}
