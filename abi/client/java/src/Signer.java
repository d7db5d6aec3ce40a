// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** Whatever can sign for an account: a {@link Key}, or your own bridge to an HSM. */
public interface Signer {
    Scheme scheme();

    Bytes publicKey();

    /** Signs the 32 bytes of a transaction's id. */
    Bytes sign(Bytes digest);

    /** Returns the code of the account's scheme, which differs for a {@link MultisigAccount}. */
    default int schemeCode() {
        return scheme().code;
    }

    /** Returns the {@code vt1...} form, which subchains accept too. */
    default String address() {
        return Addresses.of(schemeCode(), publicKey());
    }

    /**
     * Returns a signer for an account whose first key this one has replaced, or of which it is a
     * limited key.
     */
    default Signer forAccount(String account) {
        return new AccountSigner(Addresses.format(Addresses.parse(account)), this);
    }
}
