// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/** ECDSA on the curve P-256, with compressed keys, and signatures that are r and s. */
final class P256 {
    private static final int SIZE = 32;
    private static final ECDomainParameters CURVE =
            new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));

    private P256() {}

    static Bytes publicKey(Bytes secret) {
        BigInteger scalar = number(secret, 0);
        if (scalar.signum() == 0 || scalar.compareTo(CURVE.getN()) >= 0) {
            throw new InputException("these bytes are not a secret key of the scheme p256");
        }
        return new Bytes(
                new FixedPointCombMultiplier().multiply(CURVE.getG(), scalar).getEncoded(true));
    }

    static Bytes sign(Bytes secret, Bytes digest) {
        var engine = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
        engine.init(true, new ECPrivateKeyParameters(number(secret, 0), CURVE));
        BigInteger[] pair = engine.generateSignature(digest.data);
        return encode(pair[0], pair[1]);
    }

    static boolean verify(Bytes publicKey, Bytes digest, Bytes signature) {
        var engine = new ECDSASigner();
        engine.init(false,
                new ECPublicKeyParameters(CURVE.getCurve().decodePoint(publicKey.data), CURVE));
        return engine.verifySignature(digest.data, number(signature, 0), number(signature, SIZE));
    }

    static Bytes withLowS(Bytes signature) {
        return encode(number(signature, 0), number(signature, SIZE));
    }

    /** A chain accepts only the lower of the two values of s. */
    private static Bytes encode(BigInteger r, BigInteger s) {
        return new Bytes(ByteBuffer.allocate(2 * SIZE).put(BigIntegers.asUnsignedByteArray(SIZE, r))
                .put(BigIntegers.asUnsignedByteArray(SIZE, s.min(CURVE.getN().subtract(s))))
                .array());
    }

    private static BigInteger number(Bytes data, int offset) {
        return new BigInteger(1, data.data, offset, SIZE);
    }
}
