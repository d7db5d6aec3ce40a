// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/** The signing steps of BIP 340, on Bouncy Castle's curve arithmetic. */
final class Schnorr {
    private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");
    private static final BigInteger ORDER = CURVE.getN();

    /** A scalar, negated if necessary so that its point has an even y, and that point's x. */
    private record Pair(BigInteger scalar, Bytes x) {
        static Pair of(BigInteger scalar) {
            if (scalar.signum() == 0 || scalar.compareTo(ORDER) >= 0) {
                throw new InputException("these bytes are not a secret key of the scheme schnorr");
            }
            // Unlike the default multiplier, this one does the same steps for every scalar.
            ECPoint point =
                    new FixedPointCombMultiplier().multiply(CURVE.getG(), scalar).normalize();
            return new Pair(point.getAffineYCoord().testBitZero() ? ORDER.subtract(scalar) : scalar,
                    new Bytes(point.getAffineXCoord().getEncoded()));
        }
    }

    private Schnorr() {}

    static Bytes publicKey(Bytes secret) {
        return Pair.of(toNumber(secret)).x();
    }

    /** The auxiliary data is zero, as in the node. */
    static Bytes sign(Bytes secret, Bytes digest) {
        Pair key = Pair.of(toNumber(secret));
        Bytes masked =
                toBytes(key.scalar().xor(toNumber(Hashes.tagged("BIP0340/aux", Hashes.ZERO))));
        Pair nonce = Pair.of(
                toNumber(Hashes.tagged("BIP0340/nonce", masked, key.x(), digest)).mod(ORDER));
        BigInteger challenge =
                toNumber(Hashes.tagged("BIP0340/challenge", nonce.x(), key.x(), digest));
        Bytes s = toBytes(nonce.scalar().add(challenge.multiply(key.scalar())).mod(ORDER));
        return new Bytes(ByteBuffer.allocate(64).put(nonce.x().data).put(s.data).array());
    }

    private static BigInteger toNumber(Bytes bytes) {
        return new BigInteger(1, bytes.data);
    }

    private static Bytes toBytes(BigInteger number) {
        return new Bytes(BigIntegers.asUnsignedByteArray(32, number));
    }
}
