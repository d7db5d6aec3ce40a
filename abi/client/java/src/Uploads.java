// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** Stores the code of contracts on the chain. */
public final class Uploads {
    private static final int PIECE_BYTES = 48 << 10;
    private static final int PIECE_BYTES_MIN = 256;
    /** How often other uploads of the same file and sender may set ours back. */
    private static final int SETBACKS_MAX = 32;

    private Uploads() {}

    /** Stores a package or a runtime, or resumes doing so, and returns its id. */
    public static String upload(Client client, Signer signer, Bytes data) {
        String id = Hashes.sha256(data).toString();
        int offset = uploadedBytes(client, signer, id, data.size());
        int setbacks = 0;
        int size = PIECE_BYTES;
        while (offset < data.size()) {
            Bytes piece = data.slice(offset, Math.min(offset + size, data.size()));
            try {
                client.send(signer, new Ledger.TxUpload(id, data.size(), offset, piece));
                offset += piece.size();
                continue;
            } catch (RejectedException error) {
                // The chain may limit transactions to less than the usual size.
                if (error.code().equals("too_large") && size > PIECE_BYTES_MIN) {
                    size = Math.max(size / 2, PIECE_BYTES_MIN);
                    continue;
                }
                throw error;
            } catch (ExecutionException error) {
                if (!error.code().equals("bad_piece")) {
                    throw error;
                }
            }
            // Another program with this key has sent a piece.
            int tried = offset;
            offset = uploadedBytes(client, signer, id, data.size());
            if (offset <= tried && ++setbacks > SETBACKS_MAX) {
                throw new RejectedException("other uploads with this key keep restarting the"
                        + " file; try again", "bad_piece", null);
            }
        }
        return id;
    }

    private static int uploadedBytes(Client client, Signer signer, String id, int size) {
        // In this order, an upload that ends in between is not started again.
        Api.CodeUpload begun = client.rpc().contractsUpload(signer.address(), id).send().value();
        if (client.rpc().contractsFile(id).send().value() != null) {
            return size;
        }
        return begun == null ? 0 : (int) begun.received();
    }
}
