// SPDX-License-Identifier: Apache-2.0
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import vtchain.client.Bytes;
import vtchain.client.Ledger;

/** The scenario's JSON, in which an integer is "12n" and bytes are "0x00ff". */
final class Neutral {
    private static final Pattern INTEGER = Pattern.compile("-?\\d+n");
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");
    private static final Pattern LAST_UNDERSCORE = Pattern.compile("_$");
    /** Reflection and regular expressions are too slow to repeat for thousands of records. */
    private static final ClassValue<Map<String, Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
            var accessors = new LinkedHashMap<String, Method>();
            for (RecordComponent component : type.getRecordComponents()) {
                String name = LAST_UNDERSCORE.matcher(component.getName()).replaceAll("");
                accessors.put(CAPITAL.matcher(name).replaceAll("_$0").toLowerCase(Locale.ROOT),
                        component.getAccessor());
            }
            return accessors;
        }
    };

    private Neutral() {}

    static Object read(JsonElement value) {
        if (value instanceof JsonObject object) {
            var members = new LinkedHashMap<String, Object>();
            object.asMap().forEach((key, member) -> members.put(key, read(member)));
            return members;
        }
        if (value instanceof JsonArray array) {
            return array.asList().stream().map(Neutral::read).toList();
        }
        if (!(value instanceof JsonPrimitive primitive)) {
            return null;
        }
        String text = primitive.getAsString();
        if (primitive.isBoolean()) {
            return primitive.getAsBoolean();
        }
        if (primitive.isNumber()) {
            return text.contains(".") ? (Object) primitive.getAsDouble() : primitive.getAsLong();
        }
        if (INTEGER.matcher(text).matches()) {
            return new BigInteger(text.replace("n", ""));
        }
        return text.startsWith("0x") ? Bytes.fromHex(text.substring(2)) : text;
    }

    static JsonElement write(Object value) {
        if (value instanceof Record record) {
            return write(members(record));
        }
        if (value instanceof Map<?, ?> members) {
            var object = new JsonObject();
            members.forEach((key, member) -> object.add(key.toString(), write(member)));
            return object;
        }
        if (value instanceof List<?> items) {
            var array = new JsonArray();
            items.forEach(item -> array.add(write(item)));
            return array;
        }
        if (value instanceof Boolean flag) {
            return new JsonPrimitive(flag);
        }
        return value == null ? JsonNull.INSTANCE : new JsonPrimitive(text(value));
    }

    static String camel(String name) {
        return Pattern.compile("[_.](.)").matcher(name)
                .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
    }

    private static Map<String, Object> members(Record record) {
        var members = new LinkedHashMap<String, Object>();
        boolean isUnsigned = record.getClass().getEnclosingClass() == Ledger.class;
        ACCESSORS.get(record.getClass()).forEach((name, accessor) -> {
            Object value = Adapter.invoke(accessor, record);
            members.put(name, isUnsigned ? unsigned(value) : value);
        });
        return members;
    }

    private static Object unsigned(Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(Neutral::unsigned).toList();
        }
        return value instanceof Long number ? new BigInteger(Long.toUnsignedString(number)) : value;
    }

    private static String text(Object value) {
        if (value instanceof BigDecimal decimal) {
            return decimal.toPlainString();
        }
        if (value instanceof Enum<?> constant) {
            String name = constant.name().toLowerCase(Locale.ROOT);
            // These are the only values that the schemas spell in camel case.
            return value instanceof Ledger.TxCertificate.Reason ? camel(name) : name;
        }
        if (value instanceof String text && !UTF_8.newEncoder().canEncode(text)) {
            return text(Bytes.fromText(text));
        }
        return value instanceof Number ? value + "n" : (value instanceof Bytes ? "0x" : "") + value;
    }
}
