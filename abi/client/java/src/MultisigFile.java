// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Function;

/** The JSON files that the members of an account exchange with `vtchain` and the wallet. */
final class MultisigFile {
    private static final String FORMAT = "vtchain multisig 1";
    private static final int SIZE_MAX = 256 << 10;

    private MultisigFile() {}

    static JsonObject begin(String what) {
        var file = new JsonObject();
        file.addProperty("format", FORMAT);
        file.addProperty("what", what);
        return file;
    }

    static JsonObject parse(String text, String what) {
        if (text.length() > SIZE_MAX) {
            throw new InputException("a multisig file has at most " + SIZE_MAX + " characters");
        }
        if (!(Json.tree(text) instanceof JsonObject file
                && new JsonPrimitive(FORMAT).equals(file.get("format")))) {
            throw new InputException("its format is not '" + FORMAT + "'");
        }
        if (!text(file, "what").equals(what)) {
            throw new InputException("it is another kind of multisig file; 'what' must be " + what);
        }
        return file;
    }

    static String text(JsonObject object, String name) {
        if (object.get(name) instanceof JsonPrimitive value && value.isString()) {
            return value.getAsString();
        }
        throw new InputException("'" + name + "' is missing or is not a string");
    }

    static Bytes bytes(JsonObject object, String name) {
        String text = text(object, name);
        try {
            return Bytes.fromHex(text);
        } catch (InputException error) {
            throw new InputException("'" + name + "': " + error.getMessage());
        }
    }

    static <T> T load(Path file, Function<String, T> parser) {
        try (InputStream in = Files.newInputStream(file)) {
            return parser.apply(new String(in.readNBytes(SIZE_MAX + 1), UTF_8));
        } catch (IOException | InputException error) {
            throw InputException.inFile(file, error);
        }
    }

    static void save(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        } catch (IOException error) {
            throw InputException.inFile(file, error);
        }
    }
}
