// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.io.Serializable;

/** Two hexadecimal strings, which can be stored and sent again after a restart. */
public record SignedTransaction(String id, String raw) implements Serializable {
    private static final int VERSION = 1;
    private static final String DOMAIN = "VTC/tx/1";

    /** The content of a transaction. */
    public record Decoded(String id, String sender, Envelope envelope, Payload payload) {}

    /** Signs without a node. */
    public static SignedTransaction sign(Signer signer, Payload payload, Envelope envelope) {
        Bytes data = payload.encode();
        Bytes body = Writer.encode("transaction", out -> {
            out.number(VERSION, 2);
            out.at("chain_id", envelope.chainId()).hash(envelope.chainId());
            out.number(signer.scheme().code, 1);
            out.bytes(signer.publicKey(), Limits.SIZED);
            out.number(envelope.nonce(), 8);
            out.number(envelope.validUntil(), 8);
            out.number(envelope.gasLimit(), 8);
            out.at("fee", envelope.fee()).amount(envelope.fee(), Limits.AMOUNT);
            out.at("payload", data).number(payload.transactionKind(), 2);
            out.bytes(data, Limits.SIZED);
        });
        Bytes id = Hashes.tagged(DOMAIN, body);
        Bytes signature = signer.sign(id);
        return new SignedTransaction(id.toString(), Writer.encode("signature", out -> {
            out.raw(body);
            out.bytes(signature, Limits.SIZED);
        }).toString());
    }

    /** Reads the hexadecimal bytes of a transaction. It does not verify the signature. */
    public static Decoded decode(String raw) {
        return Reader.decode("transaction", Bytes.fromHex(raw), in -> {
            if (in.number(2) != VERSION) {
                throw new InputException("its version is not known");
            }
            String chainId = in.hash();
            String sender = Addresses.of((int) in.number(1), in.bytes(Limits.SIZED));
            var envelope = new Envelope(
                    chainId, in.number(8), in.number(8), in.number(8), in.amount(Limits.AMOUNT));
            var payload = new Payload.Raw((int) in.number(2), in.bytes(Limits.SIZED));
            Bytes id = Hashes.tagged(DOMAIN, in.consumed());
            in.at("signature").bytes(Limits.SIZED);
            return new Decoded(id.toString(), sender, envelope, typed(payload));
        });
    }

    /** A block may hold a transaction of a newer kind, or one that failed as malformed. */
    private static Payload typed(Payload.Raw payload) {
        try {
            return Ledger.payload(payload.transactionKind(), payload.data()).orElse(payload);
        } catch (InputException malformed) {
            return payload;
        }
    }
}
