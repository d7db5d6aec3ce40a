// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** A signature scheme. */
public enum Scheme {
    /** BIP 340 on secp256k1, the default of {@code vtchain key new}. */
    SCHNORR(1),
    ED25519(2),
    /** ECDSA on the curve P-256, for the keys of a {@link JcaSigner}. */
    P256(4);

    final int code;

    Scheme(int code) {
        this.code = code;
    }
}
