// SPDX-License-Identifier: Apache-2.0
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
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
        if (text.matches("-?\\d+n")) {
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
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            Object value = Adapter.invoke(component.getAccessor(), record);
            if (isUnsigned && value instanceof Long number) {
                value = new BigInteger(Long.toUnsignedString(number));
            }
            String name = component.getName().replaceAll("_$", "").replaceAll("[A-Z]", "_$0");
            members.put(name.toLowerCase(Locale.ROOT), value);
        }
        return members;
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
