// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.io.Serializable;
import java.util.Optional;

/** Two hexadecimal strings, which can be stored and sent again after a restart. */
public record SignedTransaction(String id, String raw) implements Serializable {
    private static final int VERSION = 1;
    private static final int VERSION_3 = 3;
    private static final int VERSION_3_SIZE_MAX = 65_536;
    private static final int MULTISIG_SCHEME = 3;
    private static final int GUARD_NONCE = 0;
    private static final int GUARD_REQUEST_KEY = 2;
    /** What the node reports as the nonce of a transaction with a request id. */
    private static final long NO_NONCE = (1L << 53) - 1;
    private static final String DOMAIN = "VTC/tx/1";

    /** The content of a transaction. */
    public record Decoded(String id, String sender, Envelope envelope, Payload payload) {}

    /**
     * What protects a transaction of version 3 against replay in place of a nonce.
     *
     * @param id 32 bytes in hexadecimal.
     * @param isKeyed Whether the id is the hash of a key that the sender chose, or else random.
     * @param expiresMs The last block time that the transaction may have, in Unix milliseconds.
     */
    public record RequestId(String id, boolean isKeyed, long expiresMs) {}

    private record Content(Decoded decoded, Optional<RequestId> requestId) {}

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

    /**
     * Reads the hexadecimal bytes of a transaction. It does not verify the signature. One with a
     * {@linkplain #decodeRequestId request id} has the placeholder nonce 2^53 - 1.
     */
    public static Decoded decode(String raw) {
        return read(Bytes.fromHex(raw)).decoded();
    }

    /** Reads the request id of a transaction. The result is empty if it has a nonce. */
    public static Optional<RequestId> decodeRequestId(String raw) {
        return read(Bytes.fromHex(raw)).requestId();
    }

    private static Content read(Bytes raw) {
        return Reader.decode("transaction", raw, in -> {
            boolean isVersion3 = readVersion(in, raw.size()) == VERSION_3;
            String chainId = in.hash();
            int scheme = (int) in.number(1);
            boolean isMultisig = scheme == MULTISIG_SCHEME;
            var keyLimits = new Limits(4, 0, isMultisig ? 1027 : isVersion3 ? 4096 : 64);
            var signatureLimits = new Limits(4, 0, isMultisig ? 4130 : isVersion3 ? 8192 : 256);
            String sender = Addresses.of(scheme, in.bytes(keyLimits));
            Optional<RequestId> requestId = isVersion3 ? readRequestId(in) : Optional.empty();
            long nonce = requestId.isPresent() ? NO_NONCE : in.number(8);
            long validUntil = requestId.isPresent() ? 0 : in.number(8);
            var envelope = new Envelope(
                    chainId, nonce, validUntil, in.number(8), in.amount(Limits.AMOUNT));
            var payload = new Payload.Raw((int) in.number(2), in.bytes(Limits.SIZED));
            Bytes id = Hashes.tagged(DOMAIN, in.consumed());
            in.at("signature").bytes(signatureLimits);
            return new Content(
                    new Decoded(id.toString(), sender, envelope, typed(payload)), requestId);
        });
    }

    private static long readVersion(Reader in, int size) {
        long version = in.number(2);
        if (version == VERSION) {
            return version;
        }
        if (version != VERSION_3) {
            throw new InputException("its version is not known");
        }
        if (in.number(1) != 0) {
            throw new InputException("it has a reserved form");
        }
        if (size > VERSION_3_SIZE_MAX) {
            throw new InputException("it has more than " + VERSION_3_SIZE_MAX + " bytes");
        }
        return version;
    }

    private static Optional<RequestId> readRequestId(Reader in) {
        long guard = in.number(1);
        if (guard == GUARD_NONCE) {
            return Optional.empty();
        }
        if (guard > GUARD_REQUEST_KEY) {
            throw new InputException("its guard is not known");
        }
        var found = new RequestId(in.hash(), guard == GUARD_REQUEST_KEY, in.number(8));
        if (found.expiresMs() < 0) {
            throw new InputException("its expiry is not below 2^63");
        }
        return Optional.of(found);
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
