// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import java.util.Arrays;

/**
 * BIP 340 signatures through the system's libsecp256k1, which signs in constant time. Java 17 and
 * Bouncy Castle could only do so with {@code BigInteger}, whose time depends on the secret.
 */
final class Schnorr {
    private static final int CONTEXT_NONE = 1;
    private static final int KEYPAIR_SIZE = 96;
    private static final int POINT_SIZE = 64;
    private static final int SIGNATURE_SIZE = 64;

    private static Schnorr instance;

    private final NativeLibrary library = NativeLibrary.getInstance("secp256k1");
    /** Nothing changes it after the constructor, so threads may share it. */
    private final Pointer context;

    private Schnorr() {
        // An older library lacks this function, which fails here and not at the first payment.
        library.getFunction("secp256k1_schnorrsig_sign32");
        context = library.getFunction("secp256k1_context_create")
                .invokePointer(new Object[] {CONTEXT_NONE});
        // Blinding protects the secret keys against side channels.
        if (!succeeds("context_randomize", context, KeyFile.random(Hashes.SIZE).data)) {
            throw new IllegalStateException("libsecp256k1 could not blind its context");
        }
    }

    static Bytes publicKey(Bytes secret) {
        byte[] pair = call("keypair_create", KEYPAIR_SIZE, secret.data);
        byte[] point = call("keypair_xonly_pub", POINT_SIZE, null, pair);
        Arrays.fill(pair, (byte) 0);
        return new Bytes(call("xonly_pubkey_serialize", Hashes.SIZE, point));
    }

    /** The auxiliary data is zero, as in the node. */
    static Bytes sign(Bytes secret, Bytes digest) {
        byte[] pair = call("keypair_create", KEYPAIR_SIZE, secret.data);
        byte[] signature =
                call("schnorrsig_sign32", SIGNATURE_SIZE, digest.data, pair, Hashes.ZERO.data);
        Arrays.fill(pair, (byte) 0);
        return new Bytes(signature);
    }

    static boolean isPublicKey(Bytes key) {
        Schnorr schnorr = load();
        return schnorr.succeeds(
                "xonly_pubkey_parse", schnorr.context, new byte[POINT_SIZE], key.data);
    }

    static boolean verify(Bytes publicKey, Bytes digest, Bytes signature) {
        Schnorr schnorr = load();
        var point = new byte[POINT_SIZE];
        return signature.size() == SIGNATURE_SIZE
                && schnorr.succeeds("xonly_pubkey_parse", schnorr.context, point, publicKey.data)
                && schnorr.succeeds("schnorrsig_verify", schnorr.context, signature.data,
                        digest.data, new NativeLong(digest.size()), point);
    }

    /** Loads the library for the first Schnorr key, so that Ed25519 keys do without it. */
    private static synchronized Schnorr load() {
        if (instance == null) {
            try {
                instance = new Schnorr();
            } catch (LinkageError error) {
                throw new IllegalStateException("Schnorr keys need JNA and libsecp256k1 0.2 or later;"
                        + " on Debian, run `sudo apt install libsecp256k1-dev`", error);
            }
        }
        return instance;
    }

    /** Calls a function whose arguments begin with the context and the output. */
    private static byte[] call(String function, int outputSize, byte[]... inputs) {
        Schnorr schnorr = load();
        var output = new byte[outputSize];
        var arguments = new Object[2 + inputs.length];
        arguments[0] = schnorr.context;
        arguments[1] = output;
        System.arraycopy(inputs, 0, arguments, 2, inputs.length);
        if (!schnorr.succeeds(function, arguments)) {
            throw new InputException("these bytes are not a secret key of the scheme schnorr");
        }
        return output;
    }

    private boolean succeeds(String function, Object... arguments) {
        return library.getFunction("secp256k1_" + function).invokeInt(arguments) == 1;
    }
}
