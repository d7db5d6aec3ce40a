// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonDeserializationContext;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** A contract's interface, and the conversions between Java and the JSON of the contract ABI. */
record ContractInterface(String name, List<Declaration> types, List<Declaration> methods,
        List<Declaration> events) {
    record Field(String name, String type) {}

    /** A type, a method or an event. */
    record Declaration(
            String name, List<Field> fields, List<Field> params, String returns, boolean view) {}

    private static final Gson GSON = new GsonBuilder().serializeNulls().disableHtmlEscaping()
            .registerTypeAdapter(long.class, (JsonDeserializer<Long>) ContractInterface::readLong)
            .registerTypeAdapter(Long.class, (JsonDeserializer<Long>) ContractInterface::readLong)
            .registerTypeAdapter(Bytes.class, (JsonDeserializer<Bytes>)
                    (value, type, context) -> Bytes.fromHex(value.getAsString()))
            .registerTypeAdapter(byte[].class, (JsonDeserializer<byte[]>)
                    (value, type, context) -> Bytes.fromHex(value.getAsString()).toArray())
            .registerTypeAdapter(Bytes.class, (JsonSerializer<Bytes>)
                    (value, type, context) -> new JsonPrimitive(value.toString()))
            .registerTypeAdapter(byte[].class, (JsonSerializer<byte[]>)
                    (value, type, context) -> new JsonPrimitive(new Bytes(value).toString()))
            .create();

    ContractInterface {
        types = Objects.requireNonNullElse(types, List.of());
        methods = Objects.requireNonNullElse(methods, List.of());
        events = Objects.requireNonNullElse(events, List.of());
    }

    static Optional<Declaration> find(List<Declaration> section, String name) {
        return section.stream().filter(declared -> name.equals(declared.name())).findAny();
    }

    /** Writes the input of a call. The node checks it against the interface. */
    static String input(String method, Object... args) {
        var call = new JsonArray();
        call.add(method);
        for (Object argument : args) {
            try {
                call.add(exact(GSON.toJsonTree(argument)));
            } catch (JsonParseException | IllegalArgumentException error) {
                throw new InputException("argument " + call.size() + " of " + method
                        + " is no value of a contract: " + error.getMessage(), error);
            }
        }
        return GSON.toJson(call);
    }

    /** Converts a value of the ABI to a type that the user declared. */
    static <T> T convert(JsonElement value, Type type) {
        return Json.convert(GSON, value, type);
    }

    Declaration method(String method) {
        return find(methods, method).orElseThrow(() -> new InputException(
                name + " has no method '" + method + "'; it has "
                + methods.stream().map(Declaration::name).collect(Collectors.joining(", "))));
    }

    /** Converts a value of the ABI to the Java type that suits its declared type. */
    Object decode(String type, JsonElement value) {
        if (type == null || value.isJsonNull()) {
            return null;
        }
        if (type.endsWith("?")) {
            return decode(type.substring(0, type.length() - 1), value);
        }
        if (type.endsWith("[]")) {
            return value.getAsJsonArray().asList().stream()
                    .map(item -> decode(type.substring(0, type.length() - 2), item)).toList();
        }
        return switch (type) {
            case "bool" -> value.getAsBoolean();
            case "int32" -> value.getAsInt();
            case "int" -> Long.valueOf(value.getAsString());
            case "amount", "bigint" -> value.getAsBigInteger();
            case "decimal" -> value.getAsBigDecimal();
            case "bytes" -> Bytes.fromHex(value.getAsString());
            default -> value instanceof JsonObject fields
                    ? decodeFields(find(types, type), fields) : value.getAsString();
        };
    }

    /** A field that another version of the contract added stays a JsonElement. */
    Map<String, Object> decodeFields(Optional<Declaration> declared, JsonObject values) {
        var result = new LinkedHashMap<String, Object>(values.asMap());
        for (Field field : declared.map(Declaration::fields).orElse(List.of())) {
            if (values.has(field.name())) {
                result.put(field.name(), decode(field.type(), values.get(field.name())));
            }
        }
        return Collections.unmodifiableMap(result);
    }

    /** Numbers travel as strings, so that no reader rounds them. */
    private static JsonElement exact(JsonElement value) {
        if (value instanceof JsonArray array) {
            array.asList().replaceAll(ContractInterface::exact);
        } else if (value instanceof JsonObject object) {
            object.asMap().replaceAll((key, member) -> exact(member));
        } else if (value instanceof JsonPrimitive primitive && primitive.isNumber()) {
            Number number = primitive.getAsNumber();
            if (number instanceof Double || number instanceof Float) {
                throw new IllegalArgumentException("for a fraction, pass a BigDecimal");
            }
            return new JsonPrimitive(primitive.getAsBigDecimal().toPlainString());
        }
        return value;
    }

    /** Gson's own conversion would round a value that is too large for a long. */
    private static Long readLong(JsonElement value, Type type, JsonDeserializationContext context) {
        return value.getAsBigDecimal().longValueExact();
    }
}
