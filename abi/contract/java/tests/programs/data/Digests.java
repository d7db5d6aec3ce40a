// SPDX-License-Identifier: Apache-2.0

import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Hashes, checksums, seeded primes and very large products. */
public class Digests {
    public static void main(String[] args) throws Exception {
        byte[] data = new byte[300];
        Random random = new Random(1);
        random.nextBytes(data);
        for (String name : List.of("MD5", "SHA-1", "SHA-224", "SHA-256", "SHA-384", "SHA-512")) {
            MessageDigest hash = MessageDigest.getInstance(name);
            Mac mac = Mac.getInstance("Hmac" + name.replace("-", ""));
            mac.init(new SecretKeySpec(data, 0, 100, "key"));
            mac.update(data, 3, 9);
            for (byte[] result : List.of(hash.digest(data), hash.digest(), mac.doFinal(data))) {
                System.out.println(HexFormat.of().formatHex(result));
            }
        }
        for (Checksum sum : List.of(new CRC32(), new CRC32C(), new Adler32())) {
            sum.update(data, 5, 200);
            sum.update(-3);
            System.out.println(sum.getValue());
        }
        System.out.println(UUID.nameUUIDFromBytes(data));
        System.out.println(BigInteger.probablePrime(64, random) + " " + random.nextInt());
        BigInteger large = new BigInteger(9000, random);
        System.out.println(large.multiply(large.negate()).hashCode() + " "
                + large.multiply(large).hashCode());
    }
}
