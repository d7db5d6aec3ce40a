// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** A signature scheme. */
public enum Scheme {
    /** BIP 340 on secp256k1, the default of {@code vtchain key new}. */
    SCHNORR(1),
    ED25519(2),
    /** That of a {@link MultisigAccount}. No single key has it. */
    MULTISIG(3),
    /** ECDSA on the curve P-256. */
    P256(4);

    final int code;

    Scheme(int code) {
        this.code = code;
    }
}
