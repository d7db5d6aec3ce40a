// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The hash functions of the chain. */
final class Hashes {
    static final int SIZE = 32;
    static final Bytes ZERO = new Bytes(new byte[SIZE]);

    private Hashes() {}

    static Bytes parse(String text) {
        Bytes hash = Bytes.fromHex(text);
        if (hash.size() != SIZE) {
            throw new InputException("expected 64 hexadecimal digits, not " + text.length());
        }
        return hash;
    }

    static Bytes sha256(Bytes data) {
        return new Bytes(newDigest().digest(data.data));
    }

    /** The tagged hash of BIP 340. */
    static Bytes tagged(String tag, Bytes... parts) {
        MessageDigest digest = newDigest();
        byte[] prefix = digest.digest(tag.getBytes(UTF_8));
        digest.update(prefix);
        digest.update(prefix);
        for (Bytes part : parts) {
            digest.update(part.data);
        }
        return new Bytes(digest.digest());
    }

    /** The tagged hash of an entry's key, but for {@code prefix} bytes of its last part. */
    static Bytes place(String tag, int prefix, Bytes key) {
        byte[] place = tagged(tag, key).toArray();
        if (prefix > 0) {
            byte[] parts = key.toArray();
            System.arraycopy(parts, parts.length - SIZE, place, 0, prefix);
        }
        return new Bytes(place);
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException error) {
            throw new IllegalStateException("every Java platform has SHA-256", error);
        }
    }
}
