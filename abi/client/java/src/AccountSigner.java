// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** What {@link Signer#forAccount} returns. */
record AccountSigner(String address, Signer key) implements Signer {
    /** Returns the account that a transaction must name, or null if it follows from the key. */
    static String namedBy(Signer signer) {
        String account = signer.address();
        return Addresses.parse(account).equals(Addresses.parse(signer.ownAddress()))
                ? null : account;
    }

    @Override
    public Scheme scheme() {
        return key.scheme();
    }

    @Override
    public Bytes publicKey() {
        return key.publicKey();
    }

    @Override
    public Bytes sign(Bytes digest) {
        return key.sign(digest);
    }
}
