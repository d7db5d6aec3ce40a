// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.digests.KeccakDigest;
import org.bouncycastle.util.BigIntegers;

/** Addresses in Bech32m (BIP 350): {@code vt1...} on a main chain, {@code vs1...} on a subchain. */
public final class Addresses {
    static final int SIZE = 21;

    private static final String ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int[] GENERATOR = {
        0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3,
    };
    private static final int BECH32M = 0x2bc830a3;
    /** The 21 bytes of an address and 2 bits of padding fill this many letters. */
    private static final int LETTERS = 34;
    private static final int CHECKSUM_LETTERS = 6;
    private static final Pattern SHAPE = Pattern.compile("(?i)(v[ts])1(\\w{34})\\w{6}");
    private static final Pattern ETHEREUM_SHAPE = Pattern.compile("0x\\p{XDigit}{40}");
    private static final byte ETHEREUM_SCHEME = 8;

    /** The address of zero bytes, which means "none" in a record. */
    public static final String NONE = format(new Bytes(new byte[SIZE]));

    private Addresses() {}

    /** Returns the 21 bytes of an address in either form, or in Ethereum's. */
    public static Bytes parse(String text) {
        if (ETHEREUM_SHAPE.matcher(String.valueOf(text)).matches()
                && hasEthereumChecksum(text.substring(2))) {
            byte[] data = HexFormat.of().parseHex("00" + text.substring(2));
            // Ethereum's zero address is the burn address.
            data[0] = Arrays.equals(data, new byte[SIZE]) ? 0 : ETHEREUM_SCHEME;
            return new Bytes(data);
        }
        Matcher match = SHAPE.matcher(String.valueOf(text).toLowerCase(Locale.ROOT));
        if (match.matches()) {
            BigInteger number = BigInteger.ZERO;
            for (char letter : match.group(2).toCharArray()) {
                number = number.shiftLeft(5).or(BigInteger.valueOf(ALPHABET.indexOf(letter) & 31));
            }
            var data = new Bytes(BigIntegers.asUnsignedByteArray(SIZE, number.shiftRight(2)));
            String form = format(data, match.group(1));
            if (text.equals(form) || text.equals(form.toUpperCase(Locale.ROOT))) {
                return data;
            }
        }
        throw new InputException(
                "'" + text + "' is not an address such as vt1...; look for a typing error");
    }

    /** Whether both name one account. An Ethereum address does not show the scheme. */
    public static boolean same(String first, String second) {
        byte[] a = parse(first).data;
        byte[] b = parse(second).data;
        return Arrays.equals(a, 1, SIZE, b, 1, SIZE)
                && (a[0] == b[0] || a[0] == ETHEREUM_SCHEME || b[0] == ETHEREUM_SCHEME);
    }

    /** Returns the {@code vt1...} form, which subchains accept too. */
    public static String format(Bytes data) {
        return format(data, "vt");
    }

    /** Returns the form with a prefix, which is "vt" or "vs". */
    public static String format(Bytes data, String prefix) {
        if (data.size() != SIZE) {
            throw new InputException("an address has " + SIZE + " bytes, not " + data.size());
        }
        int checksum = 1;
        for (char letter : prefix.toCharArray()) {
            checksum = step(checksum, letter >> 5);
        }
        checksum = step(checksum, 0);
        for (char letter : prefix.toCharArray()) {
            checksum = step(checksum, letter & 31);
        }
        String body = letters(new BigInteger(1, data.data).shiftLeft(2), LETTERS);
        for (char letter : (body + "q".repeat(CHECKSUM_LETTERS)).toCharArray()) {
            checksum = step(checksum, ALPHABET.indexOf(letter));
        }
        return prefix + "1" + body
                + letters(BigInteger.valueOf(checksum ^ BECH32M), CHECKSUM_LETTERS);
    }

    static String of(int scheme, Bytes publicKey) {
        return ofDigest(scheme,
                Hashes.tagged("VTC/address/1", new Bytes(new byte[] {(byte) scheme}), publicKey));
    }

    /** Returns the address of the contract that a transaction with a request id has deployed. */
    static String ofContract(String transactionId) {
        return ofDigest(0, Hashes.tagged("VTC/contractaddress/2", Hashes.parse(transactionId)));
    }

    private static String ofDigest(int scheme, Bytes digest) {
        var data = ByteBuffer.allocate(SIZE).put((byte) scheme).put(digest.data, 0, SIZE - 1);
        return format(new Bytes(data.array()));
    }

    /** By EIP-55. Digits in one case carry no checksum. */
    private static boolean hasEthereumChecksum(String digits) {
        String lower = digits.toLowerCase(Locale.ROOT);
        String upper = digits.toUpperCase(Locale.ROOT);
        var keccak = new KeccakDigest(256);
        var hash = new byte[keccak.getDigestSize()];
        keccak.update(lower.getBytes(StandardCharsets.US_ASCII), 0, lower.length());
        keccak.doFinal(hash, 0);
        String nibbles = HexFormat.of().formatHex(hash);
        var cased = new StringBuilder();
        for (int i = 0; i < digits.length(); i++) {
            cased.append((nibbles.charAt(i) > '7' ? upper : lower).charAt(i));
        }
        return digits.equals(lower) || digits.equals(upper) || digits.contentEquals(cased);
    }

    private static String letters(BigInteger number, int count) {
        var text = new StringBuilder();
        for (int i = count - 1; i >= 0; i--) {
            text.append(ALPHABET.charAt(number.shiftRight(5 * i).intValue() & 31));
        }
        return text.toString();
    }

    private static int step(int checksum, int group) {
        int next = (checksum & 0x1ffffff) << 5 ^ group;
        for (int i = 0; i < GENERATOR.length; i++) {
            next ^= GENERATOR[i] * (checksum >> 25 + i & 1);
        }
        return next;
    }
}
