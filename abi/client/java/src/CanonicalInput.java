// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import vtchain.client.ContractInterface.Declaration;
import vtchain.client.ContractInterface.Field;

/**
 * Writes the input of a call in the canonical JSON of the contract ABI. A repeat under a request id
 * must have the bytes of the first attempt, whichever client made it. Whatever does not fit its
 * type stays, for the node to refuse.
 */
final class CanonicalInput {
    private static final Pattern NUMBER = Pattern.compile("(-?)0*(0|[1-9]\\d*)(\\.\\d+)?");

    private final Client client;
    private final ContractInterface declared;
    private Api.ChainStatusResult status;

    private CanonicalInput(Client client, ContractInterface declared) {
        this.client = client;
        this.declared = declared;
    }

    static String of(Client client, ContractInterface declared, String method, Object[] args) {
        List<Field> params = ContractInterface.find(declared.methods(), method)
                .map(Declaration::params).orElse(List.of());
        JsonArray call = Json.tree(ContractInterface.input(method, args)).getAsJsonArray();
        while (call.size() <= params.size() && params.get(call.size() - 1).type().endsWith("?")) {
            call.add(JsonNull.INSTANCE);
        }
        return new CanonicalInput(client, declared)
                .list(call, i -> i > 0 && i <= params.size() ? params.get(i - 1).type() : "");
    }

    private String value(String declaredType, JsonElement json) {
        if (json.isJsonNull()) {
            return declaredType.equals("asset") ? quote(asset(Amounts.TOKEN)) : "null";
        }
        String type = declaredType.replaceFirst("\\?$", "");
        if (json instanceof JsonArray items) {
            String itemType = type.replaceFirst("\\[]$", "");
            return list(items, i -> itemType);
        }
        if (json instanceof JsonObject members) {
            return object(type, members);
        }
        if (!json.getAsJsonPrimitive().isString()) {
            return json.toString();
        }
        String text = json.getAsString();
        return switch (type) {
            case "int32", "int" -> number(text, true);
            case "amount", "bigint", "decimal" -> number(text, false);
            case "bytes" -> quote(text.matches("(0x)?\\p{XDigit}*")
                    ? text.replace("0x", "").toLowerCase(Locale.ROOT) : text);
            case "address" -> quote(address(text));
            case "asset" -> quote(asset(text));
            default -> quote(text);
        };
    }

    private String list(JsonArray items, IntFunction<String> typeAt) {
        var text = new StringJoiner(",", "[", "]");
        for (int i = 0; i < items.size(); i++) {
            text.add(value(typeAt.apply(i), items.get(i)));
        }
        return text.toString();
    }

    private String object(String type, JsonObject members) {
        var text = new StringJoiner(",", "{", "}");
        int unknown = members.size();
        for (Field field : ContractInterface.find(declared.types(), type)
                .map(Declaration::fields).orElse(List.of())) {
            JsonElement member = members.get(field.name());
            if (member != null) {
                unknown--;
            } else if (!field.type().endsWith("?")) {
                return members.toString();
            }
            text.add(quote(field.name()) + ":"
                    + value(field.type(), Objects.requireNonNullElse(member, JsonNull.INSTANCE)));
        }
        return unknown == 0 ? text.toString() : members.toString();
    }

    private String address(String text) {
        Bytes data;
        try {
            data = Addresses.parse(text);
        } catch (InputException error) {
            return text;
        }
        return Addresses.format(data, status().parent().isEmpty() ? "vt" : "vs");
    }

    private String asset(String text) {
        return text.equals(Amounts.TOKEN) ? status().token().symbol()
                : text.equals(Amounts.GAS) ? status().gas().symbol()
                : text.matches("\\p{XDigit}{64}") ? text.toLowerCase(Locale.ROOT) : text;
    }

    private Api.ChainStatusResult status() {
        if (status == null) {
            status = client.rpc().chainStatus().send();
        }
        return status;
    }

    private static String number(String text, boolean mayBeBare) {
        Matcher parts = NUMBER.matcher(text);
        if (!parts.matches()) {
            return quote(text);
        }
        String digits = text.substring(parts.start(2));
        String number = (digits.matches("[0.]*") ? "" : parts.group(1)) + digits;
        return mayBeBare && parts.group(3) == null && Double.parseDouble(digits) < 0x1p53
                ? number : quote(number);
    }

    private static String quote(String text) {
        var quoted = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            if (c < ' ') {
                quoted.append(String.format("\\u%04x", (int) c));
            } else {
                quoted.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return quoted.append('"').toString();
    }
}
