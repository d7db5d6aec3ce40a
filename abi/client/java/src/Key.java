// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.io.IOException;
import java.nio.file.Path;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** A key pair in memory. It is immutable, and its methods throw {@link InputException}. */
public final class Key implements Signer {
    private static final int SIZE = 32;

    private final Scheme scheme;
    private final Bytes secret;
    private final Bytes publicKey;
    /** Null for the key's own account. */
    private final String account;

    public Key(Scheme scheme, Bytes secret) {
        this(scheme, secret, publicKeyOf(scheme, secret), null);
    }

    private Key(Scheme scheme, Bytes secret, Bytes publicKey, String account) {
        this.scheme = scheme;
        this.secret = secret;
        this.publicKey = publicKey;
        this.account = account;
    }

    private static Bytes publicKeyOf(Scheme scheme, Bytes secret) {
        if (secret.size() != SIZE) {
            throw new InputException("a secret key has 32 bytes");
        }
        return switch (scheme) {
            case SCHNORR -> Schnorr.publicKey(secret);
            case P256 -> P256.publicKey(secret);
            case MULTISIG -> throw new InputException("use MultisigAccount for several keys");
            case ED25519 -> {
                var point = new byte[Ed25519.PUBLIC_KEY_SIZE];
                Ed25519.generatePublicKey(secret.data, 0, point, 0);
                yield new Bytes(point);
            }
        };
    }

    public static Key generate(Scheme scheme) {
        return new Key(scheme, KeyFile.random(SIZE));
    }

    /** Opens a key file that has no password. */
    public static Key load(String file) {
        return load(Path.of(file), null);
    }

    /**
     * Opens a key file. Like {@code vtchain}, it refuses one that other users may read, and
     * the key signs for the account that a file {@code FILE.acts-for} records for it.
     *
     * @param password Null if the file has none.
     */
    public static Key load(Path file, char[] password) {
        Key key;
        try {
            key = parse(KeyFile.read(file), password);
        } catch (IOException | InputException error) {
            throw InputException.inFile(file, error);
        }
        return key.forAccount(KeyFile.accountOf(file, key.ownAddress()));
    }

    /** Opens the text of a file that {@code vtchain key new} or {@link #save} wrote. */
    public static Key parse(String text, char[] password) {
        return KeyFile.parse(text, password);
    }

    /** Returns the text of a key file, encrypted unless the password is null. */
    public String export(char[] password) {
        return KeyFile.format(this, secret, password);
    }

    /** Writes a file that only its owner may read. It never overwrites a file. */
    public void save(Path file, char[] password) {
        try {
            KeyFile.create(file, export(password));
        } catch (IOException error) {
            throw InputException.inFile(file, error);
        }
    }

    @Override
    public Scheme scheme() {
        return scheme;
    }

    @Override
    public String address() {
        return account == null ? ownAddress() : account;
    }

    @Override
    public Key forAccount(String account) {
        return new Key(scheme, secret, publicKey, Addresses.format(Addresses.parse(account)));
    }

    @Override
    public Bytes publicKey() {
        return publicKey;
    }

    /** It uses no randomness, so equal transactions have equal bytes. */
    @Override
    public Bytes sign(Bytes digest) {
        if (digest.size() != Hashes.SIZE) {
            throw new InputException("a key signs a hash of 32 bytes");
        }
        if (scheme == Scheme.P256) {
            return P256.sign(secret, digest);
        }
        if (scheme == Scheme.SCHNORR) {
            return Schnorr.sign(secret, digest);
        }
        var signature = new byte[Ed25519.SIGNATURE_SIZE];
        Ed25519.sign(secret.data, 0, digest.data, 0, Hashes.SIZE, signature, 0);
        return new Bytes(signature);
    }

    @Override
    public String toString() {
        return "Key[" + address() + "]";
    }
}
