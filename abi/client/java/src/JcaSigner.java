// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import org.bouncycastle.util.BigIntegers;

/**
 * Signs with a P-256 or Ed25519 key of a security provider, such as SunPKCS11 for a token. Threads
 * may share it, and its methods throw {@link InputException}.
 */
public final class JcaSigner implements Signer {
    /** How the X.509 encodings of the two kinds of public key begin. */
    private static final String P256_HEAD =
            "3059301306072a8648ce3d020106082a8648ce3d03010703420004";
    private static final String ED25519_HEAD = "302a300506032b6570032100";
    private static final BigInteger P256_ORDER = new BigInteger(
            "ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551", 16);

    private final PrivateKey key;
    private final Provider provider;
    private final Scheme scheme;
    private final Bytes publicKey;

    /** The provider is the one that holds the private key. */
    public JcaSigner(KeyPair pair, Provider provider) {
        this.key = pair.getPrivate();
        this.provider = provider;
        byte[] encoded = pair.getPublic().getEncoded();
        String hex = new Bytes(encoded).toString();
        if (hex.startsWith(P256_HEAD)) {
            scheme = Scheme.P256;
            publicKey = Bytes.fromHex(((encoded[encoded.length - 1] & 1) == 0 ? "02" : "03")
                    + hex.substring(P256_HEAD.length(), P256_HEAD.length() + 64));
        } else if (hex.startsWith(ED25519_HEAD)) {
            scheme = Scheme.ED25519;
            publicKey = Bytes.fromHex(hex.substring(ED25519_HEAD.length()));
        } else {
            throw new InputException("the key is neither a P-256 nor an Ed25519 key");
        }
    }

    @Override
    public Scheme scheme() {
        return scheme;
    }

    @Override
    public Bytes publicKey() {
        return publicKey;
    }

    @Override
    public Bytes sign(Bytes digest) {
        if (scheme == Scheme.ED25519) {
            return sign("Ed25519", digest);
        }
        Bytes signature = sign("NONEwithECDSAinP1363Format", digest);
        // A chain accepts only the lower of the two values of s.
        var s = new BigInteger(1, signature.slice(32, 64).data);
        return new Bytes(ByteBuffer.allocate(64).put(signature.data, 0, 32)
                .put(BigIntegers.asUnsignedByteArray(32, s.min(P256_ORDER.subtract(s)))).array());
    }

    private Bytes sign(String algorithm, Bytes digest) {
        try {
            Signature engine = Signature.getInstance(algorithm, provider);
            engine.initSign(key);
            engine.update(digest.data);
            return new Bytes(engine.sign());
        } catch (GeneralSecurityException error) {
            throw new InputException(provider.getName() + " did not sign: " + error.getMessage());
        }
    }
}
