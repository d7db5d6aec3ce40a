// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializationContext;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Converts the records of {@link Api} to and from the node's JSON, for example to store a proof.
 */
public final class Json {
    /** A BigInteger is a string, because many JSON readers would round it. */
    static final Gson GSON = new GsonBuilder().disableHtmlEscaping()
            .registerTypeAdapter(long.class, (JsonDeserializer<Long>) Json::readLong)
            .registerTypeAdapter(Long.class, (JsonDeserializer<Long>) Json::readLong)
            .registerTypeAdapter(BigInteger.class, (JsonSerializer<BigInteger>)
                    (value, type, context) -> new JsonPrimitive(value.toString()))
            .registerTypeAdapter(BigDecimal.class, (JsonSerializer<BigDecimal>)
                    (value, type, context) -> new JsonPrimitive(value.toPlainString()))
            .registerTypeAdapter(Api.Transaction.class,
                    (JsonDeserializer<Api.Transaction>) Json::readTransaction)
            .create();

    private Json() {}

    public static String format(Object value) {
        return GSON.toJson(value);
    }

    public static <T> T parse(String text, Class<T> type) {
        return convert(GSON, tree(text), type);
    }

    static JsonElement tree(String text) {
        try {
            return JsonParser.parseString(text);
        } catch (JsonParseException error) {
            throw new InputException("the text is not JSON", error);
        }
    }

    static <T> T convert(Gson gson, JsonElement value, Type type) {
        try {
            return gson.fromJson(value, type);
        } catch (RuntimeException error) {
            // Gson reports a mismatch with one of many unrelated exceptions.
            throw new InputException(
                    "the value is no " + type.getTypeName() + ": " + error.getMessage(), error);
        }
    }

    /** The node writes large numbers as strings. Those from 2^63 on become unsigned longs. */
    private static Long readLong(JsonElement value, Type type, JsonDeserializationContext context) {
        String text = value.getAsString();
        return text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
    }

    private static Api.Transaction readTransaction(
            JsonElement value, Type type, JsonDeserializationContext context) {
        JsonObject fields = value.getAsJsonObject().deepCopy();
        JsonPrimitive kind = fields.getAsJsonPrimitive("kind");
        Type record = Api.transactionClass(kind.getAsString());
        // A newer node names a kind whose number this release does not know.
        if (record == Api.UnknownTransaction.class && kind.isString()) {
            fields.remove("kind");
        }
        return context.deserialize(fields, record);
    }
}
