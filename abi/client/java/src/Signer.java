// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/**
 * Whatever can sign for an account: a {@link Key}, or your own bridge to an HSM. A signer that
 * wraps another must also forward {@link #address}.
 */
public interface Signer {
    Scheme scheme();

    Bytes publicKey();

    /** Signs the 32 bytes of a transaction's id. */
    Bytes sign(Bytes digest);

    /** Returns the account that it signs for in the {@code vt1...} form, as subchains accept it. */
    default String address() {
        return ownAddress();
    }

    /** Returns the address that follows from the public key. */
    default String ownAddress() {
        return Addresses.of(scheme().code, publicKey());
    }

    /**
     * Returns a signer for an account whose first key this one has replaced, or of which it is a
     * limited key.
     */
    default Signer forAccount(String account) {
        return new AccountSigner(Addresses.format(Addresses.parse(account)), this);
    }
}
