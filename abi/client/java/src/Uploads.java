// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** Stores the code of contracts on the chain. */
public final class Uploads {
    private static final int PIECE_BYTES = 48 << 10;
    private static final int PIECE_BYTES_MIN = 256;

    private Uploads() {}

    /** Stores a package or a runtime, or resumes doing so, and returns its id. */
    public static String upload(Client client, Signer signer, Bytes data) {
        String id = Hashes.sha256(data).toString();
        if (client.rpc().contractsFile(id).send().value() != null) {
            return id;
        }
        Api.CodeUpload begun = client.rpc().contractsUpload(signer.address(), id).send().value();
        int offset = begun == null ? 0 : (int) begun.received();
        int size = PIECE_BYTES;
        while (offset < data.size()) {
            Bytes piece = data.slice(offset, Math.min(offset + size, data.size()));
            try {
                client.send(signer, new Ledger.TxUpload(id, data.size(), offset, piece));
                offset += piece.size();
            } catch (RejectedException error) {
                // The chain may limit transactions to less than the usual size.
                if (!error.code().equals("too_large") || size == PIECE_BYTES_MIN) {
                    throw error;
                }
                size = Math.max(size / 2, PIECE_BYTES_MIN);
            }
        }
        return id;
    }
}
