// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.io.Serializable;
import java.util.Optional;

/** Two hexadecimal strings, which can be stored and sent again after a restart. */
public record SignedTransaction(String id, String raw) implements Serializable {
    private static final int VERSION = 1;
    private static final int VERSION_3 = 3;
    private static final int VERSION_3_SIZE_MAX = 65_536;
    private static final int FORM_OWN_KEY = 0;
    private static final int FORM_ACCOUNT = 1;
    private static final int GUARD_NONCE = 0;
    private static final int GUARD_RANDOM_ID = 1;
    private static final int GUARD_REQUEST_KEY = 2;
    private static final int KEY_SIZE_MAX = 256;
    private static final String DOMAIN = "VTC/tx/1";

    /**
     * The content of a transaction.
     *
     * @param signer The address of the key that signs; see {@link Signer#forAccount}.
     */
    public record Decoded(
            String id, String sender, String signer, Envelope envelope, Payload payload) {}

    /**
     * What protects a transaction of version 3 against replay in place of a nonce.
     *
     * @param id 32 bytes in hexadecimal.
     * @param isKeyed Whether the id is the hash of a key that the sender chose, or else random.
     * @param expiresMs The last block time that the transaction may have, in Unix milliseconds.
     */
    public record RequestId(String id, boolean isKeyed, long expiresMs) {
        /** The key is the sender's name for an order, and has 1 to 256 bytes of UTF-8. */
        public static RequestId ofKey(String key, long expiresMs) {
            return new RequestId(hashKey(key), true, expiresMs);
        }

        /** It begins with its expiry, which saves the nodes work. */
        public static RequestId random(long expiresMs) {
            String id = "%08x%s".formatted((int) expiresMs, KeyFile.random(Hashes.SIZE - 4));
            return new RequestId(id, false, expiresMs);
        }
    }

    /** Signs without a node. */
    public static SignedTransaction sign(Signer signer, Payload payload, Envelope envelope) {
        Bytes body = unsigned(AccountSigner.namedBy(signer), signer.scheme().code,
                signer.publicKey(), payload, envelope);
        return assemble(body, signer.sign(idOf(body)));
    }

    /** Encodes everything before the signature. The account is null if it is the key's own. */
    static Bytes unsigned(
            String account, int scheme, Bytes publicKey, Payload payload, Envelope envelope) {
        Bytes data = payload.encode();
        boolean isVersion3 = envelope.version() == VERSION_3 || account != null;
        if (!isVersion3 && (envelope.version() != VERSION || envelope.requestId() != null)) {
            throw new InputException("an envelope has version 1 or 3, and only 3 has a request id");
        }
        return Writer.encode("transaction", out -> {
            out.number(isVersion3 ? VERSION_3 : VERSION, 2);
            if (isVersion3) {
                out.number(account == null ? FORM_OWN_KEY : FORM_ACCOUNT, 1);
            }
            out.at("chain_id", envelope.chainId()).hash(envelope.chainId());
            if (account != null) {
                out.address(account);
            }
            out.number(scheme, 1);
            out.bytes(publicKey, Limits.SIZED);
            writeGuard(out, envelope, isVersion3);
            out.number(envelope.gasLimit(), 8);
            out.at("fee", envelope.fee()).amount(envelope.fee(), Limits.AMOUNT);
            out.at("payload", data).number(payload.transactionKind(), 2);
            out.bytes(data, Limits.SIZED);
        });
    }

    static Bytes idOf(Bytes unsigned) {
        return Hashes.tagged(DOMAIN, unsigned);
    }

    static SignedTransaction assemble(Bytes unsigned, Bytes signature) {
        return new SignedTransaction(idOf(unsigned).toString(), Writer.encode("signature", out -> {
            out.raw(unsigned);
            out.bytes(signature, Limits.SIZED);
        }).toString());
    }

    static String hashKey(String key) {
        Bytes data = Bytes.fromText(key);
        if (data.size() == 0 || data.size() > KEY_SIZE_MAX) {
            throw new InputException("the request id has " + data.size()
                    + " bytes; give a key of 1 to " + KEY_SIZE_MAX + ", such as an order number");
        }
        return Hashes.tagged("VTC/requestkey/1", data).toString();
    }

    private static void writeGuard(Writer out, Envelope envelope, boolean isVersion3) {
        RequestId request = envelope.requestId() == null && envelope.nonce() == Envelope.NO_NONCE
                && isVersion3
                ? RequestId.random(System.currentTimeMillis() + SendOptions.EXPIRY_DEFAULT_MS)
                : envelope.requestId();
        if (request != null) {
            if (envelope.validUntil() != 0
                    || envelope.nonce() != 0 && envelope.nonce() != Envelope.NO_NONCE) {
                throw new InputException(
                        "a request id replaces the nonce and validUntil; leave them 0");
            }
            out.number(request.isKeyed() ? GUARD_REQUEST_KEY : GUARD_RANDOM_ID, 1);
            out.at("request_id", request.id()).hash(request.id());
            out.at("expires_ms", request)
                    .number(request.expiresMs(), new Limits(8, 0, Long.MAX_VALUE));
            return;
        }
        if (isVersion3) {
            out.number(GUARD_NONCE, 1);
        }
        out.number(envelope.nonce(), 8);
        out.number(envelope.validUntil(), 8);
    }

    /**
     * Reads the hexadecimal bytes of a transaction. It does not verify the signature. One with a
     * request id has the placeholder nonce 2^53 - 1.
     */
    public static Decoded decode(String raw) {
        return read(Bytes.fromHex(raw));
    }

    private static Decoded read(Bytes raw) {
        return Reader.decode("transaction", raw, in -> {
            boolean isVersion3 = readVersion(in, raw.size()) == VERSION_3;
            long form = isVersion3 ? in.number(1) : FORM_OWN_KEY;
            if (form > FORM_ACCOUNT) {
                throw new InputException("it has a reserved form");
            }
            String chainId = in.hash();
            String account = form == FORM_ACCOUNT ? in.address() : null;
            int scheme = (int) in.number(1);
            boolean isMultisig = scheme == Scheme.MULTISIG.code;
            var keyLimits = new Limits(4, 0, isMultisig ? 1027 : isVersion3 ? 4096 : 64);
            var signatureLimits = new Limits(4, 0, isMultisig ? 4130 : isVersion3 ? 8192 : 256);
            String signer = Addresses.of(scheme, in.bytes(keyLimits));
            if (signer.equals(account)) {
                throw new InputException("it names its key's own account");
            }
            Optional<RequestId> requestId = isVersion3 ? readRequestId(in) : Optional.empty();
            long nonce = requestId.isPresent() ? Envelope.NO_NONCE : in.number(8);
            long validUntil = requestId.isPresent() ? 0 : in.number(8);
            var envelope = new Envelope(chainId, nonce, validUntil, in.number(8),
                    in.amount(Limits.AMOUNT), isVersion3 ? VERSION_3 : VERSION,
                    requestId.orElse(null));
            var payload = new Payload.Raw((int) in.number(2), in.bytes(Limits.SIZED));
            Bytes id = idOf(in.consumed());
            in.at("signature").bytes(signatureLimits);
            return new Decoded(id.toString(), account == null ? signer : account, signer,
                    envelope, typed(payload));
        });
    }

    private static long readVersion(Reader in, int size) {
        long version = in.number(2);
        if (version == VERSION) {
            return version;
        }
        if (version != VERSION_3) {
            throw new InputException(
                    "it has neither version 1 nor 3; read an Ethereum transaction with tx.get");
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
    static Payload typed(Payload.Raw payload) {
        try {
            return Ledger.payload(payload.transactionKind(), payload.data()).orElse(payload);
        } catch (InputException malformed) {
            return payload;
        }
    }
}
