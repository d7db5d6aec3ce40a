// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import vtchain.internal.JsonWriter;
import vtchain.translator.Declarations.Declaration;

/** A JSON object of the contract's interface. */
final class Description {
    private final Map<String, Object> members = new LinkedHashMap<>();

    /** Starts a named object, after checking that the chain accepts the name. */
    Description(String name, Declaration where) {
        members.put("name", checkName(name, where));
    }

    static String checkName(String name, Declaration where) {
        if (!name.matches("[A-Za-z_]\\w{0,47}")) {
            throw where.error("the chain cannot use the name " + name
                    + "; use at most 48 ASCII letters, digits and underscores");
        }
        return name;
    }

    /** Adds a string, a flag or a list. Null, false and an empty list are left out. */
    Description with(String key, Object value) {
        boolean absent = value == null || value.equals(false) || value.equals(List.of());
        return absent ? this : withAlways(key, value);
    }

    Description withAlways(String key, Object value) {
        members.put(key, value);
        return this;
    }

    @Override
    public String toString() {
        JsonWriter out = new JsonWriter();
        write(out, this);
        return out.toString();
    }

    private static void write(JsonWriter out, Object value) {
        if (value instanceof Description object) {
            out.open('{');
            object.members.forEach((key, member) -> write(out.key(key), member));
            out.close('}');
        } else if (value instanceof List<?> list) {
            out.open('[');
            list.forEach(element -> write(out, element));
            out.close(']');
        } else if (value instanceof String text) {
            out.string(text);
        } else {
            out.bool((Boolean) value);
        }
    }
}
