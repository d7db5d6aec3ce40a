// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;

/**
 * Numbers the instantiated classes and places their fields. An object starts with its class's
 * number. Subclasses get adjacent numbers, so most type tests are one comparison.
 */
final class Layout {
    private static final int HEADER = 4;

    private final Map<JavaClass, Integer> numbers = new LinkedHashMap<>();
    private final Map<JavaClass, Integer> sizes = new HashMap<>();

    Layout(Collection<JavaClass> instantiated) {
        instantiated.stream().sorted(Comparator.comparing(Layout::lineage))
                .forEach(type -> numbers.put(type, numbers.size() + 1));
    }

    static int align(int offset, int alignment) {
        return offset + alignment - 1 & -alignment;
    }

    /** The instantiated classes in the order of their numbers, which start at 1. */
    Set<JavaClass> classes() {
        return numbers.keySet();
    }

    /** The number of a class, or 0 if it has no instances. */
    int number(JavaClass type) {
        return numbers.getOrDefault(type, 0);
    }

    /** Returns the bytes of an instance, and sets the offsets of its fields. */
    int size(JavaClass type) {
        if (!sizes.containsKey(type)) {
            int end = type.superclass == null ? HEADER : size(type.superclass);
            for (JavaField field : type.fields.values()) {
                if (field.used && !field.is(Opcodes.ACC_STATIC)) {
                    field.offset = align(end, Kind.storedSize(field.type));
                    end = field.offset + Kind.storedSize(field.type);
                }
            }
            sizes.put(type, end);
        }
        return sizes.get(type);
    }

    private static String lineage(JavaClass type) {
        return type == null ? "" : lineage(type.superclass) + " " + type.node.name;
    }
}
