// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonObject;
import java.nio.file.Path;

/**
 * One member's signature of a {@link Proposal}, in the file format of {@code vtchain tx sign} and
 * the wallet. Its methods throw {@link InputException}.
 *
 * @param id The id of the transaction.
 * @param key The member's public key.
 */
public record MemberSignature(String id, Bytes key, Bytes signature) {
    public static MemberSignature load(Path file) {
        return MultisigFile.load(file, MemberSignature::parse);
    }

    public static MemberSignature parse(String text) {
        JsonObject file = MultisigFile.parse(text, "signature");
        return new MemberSignature(MultisigFile.bytes(file, "id").toString(),
                MultisigFile.bytes(file, "key"), MultisigFile.bytes(file, "signature"));
    }

    /** Returns the text of its file. */
    public String export() {
        JsonObject file = MultisigFile.begin("signature");
        file.addProperty("id", id);
        file.addProperty("key", key.toString());
        file.addProperty("signature", signature.toString());
        return file + "\n";
    }

    /** It never overwrites a file. */
    public void save(Path file) {
        MultisigFile.save(file, export());
    }
}
