// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** A signature scheme. */
public enum Scheme {
    /** BIP 340 on secp256k1, the default of {@code vtchain key new}. */
    SCHNORR(1),
    ED25519(2);

    /** The {@link Signer#schemeCode} of ECDSA on the curve P-256, which has no constant here. */
    public static final int P256_CODE = 4;

    final int code;

    Scheme(int code) {
        this.code = code;
    }
}
