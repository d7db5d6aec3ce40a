// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Signature;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Signs with a P-256 or Ed25519 key of a security provider, such as SunPKCS11 for a token. Threads
 * may share it, and its methods throw {@link InputException}.
 */
public final class JcaSigner implements Signer {
    /** How the X.509 encodings of the two kinds of public key begin. */
    private static final String P256_HEAD =
            "3059301306072a8648ce3d020106082a8648ce3d03010703420004";
    private static final String ED25519_HEAD = "302a300506032b6570032100";
    /** Nobody can find a transaction with this id. */
    private static final Bytes PROBE = Bytes.fromText("VTChain checks this key pair now");

    private final PrivateKey key;
    private final Provider provider;
    private final boolean isP256;
    private final Bytes publicKey;

    /** The provider holds the private key. One signature proves that the keys are a pair. */
    public JcaSigner(KeyPair pair, Provider provider) {
        this.key = pair.getPrivate();
        this.provider = provider;
        byte[] encoded = pair.getPublic().getEncoded();
        String hex = new Bytes(encoded).toString();
        isP256 = hex.startsWith(P256_HEAD);
        if (isP256) {
            publicKey = Bytes.fromHex(((encoded[encoded.length - 1] & 1) == 0 ? "02" : "03")
                    + hex.substring(P256_HEAD.length(), P256_HEAD.length() + 64));
        } else if (hex.startsWith(ED25519_HEAD)) {
            publicKey = Bytes.fromHex(hex.substring(ED25519_HEAD.length()));
        } else {
            throw new InputException("the key is neither a P-256 nor an Ed25519 key");
        }
        Bytes signature = sign(PROBE);
        if (!(isP256 ? P256.verify(publicKey, PROBE, signature) : Ed25519.verify(
                signature.data, 0, publicKey.data, 0, PROBE.data, 0, PROBE.size()))) {
            throw new InputException("the private and the public key are not a pair, so nobody"
                    + " could sign for their address; check their labels and ids in the token");
        }
    }

    @Override
    public Scheme scheme() {
        return isP256 ? Scheme.P256 : Scheme.ED25519;
    }

    @Override
    public Bytes publicKey() {
        return publicKey;
    }

    @Override
    public Bytes sign(Bytes digest) {
        return isP256 ? P256.withLowS(sign("NONEwithECDSAinP1363Format", digest))
                : sign("Ed25519", digest);
    }

    private Bytes sign(String algorithm, Bytes digest) {
        try {
            Signature engine = Signature.getInstance(algorithm, provider);
            engine.initSign(key);
            engine.update(digest.data);
            return new Bytes(engine.sign());
        } catch (GeneralSecurityException | ProviderException error) {
            throw new InputException("nothing was sent, because " + provider.getName()
                    + " did not sign: " + error.getMessage() + "; check the token's session",
                    error);
        }
    }
}
