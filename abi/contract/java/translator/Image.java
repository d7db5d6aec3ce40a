// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The objects that exist before a contract runs: strings, classes and what the JDK's static fields
 * refer to. An object is a value of the translator's own JVM, or a {@link JavaClass} for a Class.
 */
final class Image {
    private static final int ARRAY_HEADER = 8;

    private final Program program;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Object, Entry> byIdentity = new IdentityHashMap<>();
    private final Map<JavaClass, ClassObject> classObjects = new LinkedHashMap<>();

    private record Entry(int index, Object object, JavaClass type, Place cause) {}

    Image(Program program) {
        this.program = program;
    }

    List<JavaClass> classObjects() {
        return List.copyOf(classObjects.keySet());
    }

    /** Adds an object, and returns the C expression for its address. */
    String reference(Object object) {
        return object == null ? "NULL" : "OBJECT(o" + entry(object).index + ")";
    }

    /** Adds what the objects refer to through the fields that are read so far. */
    void scan() {
        int before;
        do {
            before = entries.size();
            for (int i = 0; i < entries.size(); i++) {
                Entry entry = entries.get(i);
                program.cause = entry.cause;
                if (entry.object instanceof Object[] elements) {
                    Arrays.stream(elements).forEach(this::reference);
                }
                for (JavaField field : fieldsRead(entry)) {
                    if (Kind.of(field.type) == Kind.REFERENCE) {
                        reference(value(entry, field, null));
                    }
                }
            }
        } while (entries.size() != before);
    }

    /** Writes the array {@code image}, and each object's offset in it. The roots come first. */
    void write(StringBuilder out, Layout layout) {
        List<Entry> sorted =
                entries.stream().sorted(Comparator.comparing(entry -> !isRoot(entry))).toList();
        int size = 0;
        int rootsSize = 0;
        out.append("enum {\n");
        for (Entry entry : sorted) {
            out.append("o").append(entry.index).append(" = ").append(size).append(",\n");
            size += size(entry, layout);
            rootsSize = isRoot(entry) ? size : rootsSize;
        }
        out.append("image_roots_size = ").append(rootsSize).append("\n");
        out.append("};\nstatic _Alignas(8) uintptr_t image[").append(size / 4).append("] = {\n");
        for (Entry entry : sorted) {
            out.append(String.join(",", words(entry, layout))).append(",\n");
        }
        out.append("};\n");
    }

    /** Whether a call can make the object refer to one on the heap. */
    private static boolean isRoot(Entry entry) {
        return entry.object instanceof Object[] || fieldsRead(entry).stream()
                .anyMatch(field -> field.written && !field.is(Opcodes.ACC_FINAL)
                        && Kind.of(field.type) == Kind.REFERENCE);
    }

    private Entry entry(Object given) {
        Object object = given instanceof String text ? text.intern()
                : given instanceof Class<?> host ? program.classes.get(Type.getType(host)) : given;
        Entry entry = byIdentity.get(object);
        if (entry == null) {
            if (!HostHeap.canCopy(object)) {
                throw new BuildError(program.cause, "this needs a constant of the JDK that a"
                        + " contract cannot have, of type " + object.getClass().getName());
            }
            Class<?> host = object instanceof JavaClass ? Class.class : object.getClass();
            JavaClass type = program.classes.get(Type.getType(host));
            entry = new Entry(entries.size(), object, type, program.cause);
            entries.add(entry);
            byIdentity.put(object, entry);
            if (object instanceof JavaClass described) {
                classObjects.put(described, new ClassObject(program, described));
            }
            program.instantiate(type);
        }
        return entry;
    }

    private static List<JavaField> fieldsRead(Entry entry) {
        List<JavaField> fields = new ArrayList<>();
        for (JavaClass at = entry.type; at != null; at = at.superclass) {
            for (JavaField field : at.fields.values()) {
                if (field.read && !field.is(Opcodes.ACC_STATIC)) {
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    private Object value(Entry entry, JavaField field, Layout layout) {
        return entry.object instanceof JavaClass type
                ? classObjects.get(type).value(field.node.name, layout)
                : HostHeap.read(entry.object, field);
    }

    private static int size(Entry entry, Layout layout) {
        JavaClass component = entry.type.component;
        if (component == null) {
            return Layout.align(layout.size(entry.type), 8);
        }
        int elements = Array.getLength(entry.object) * Kind.storedSize(component.type);
        return Layout.align(ARRAY_HEADER + elements, 8);
    }

    private String[] words(Entry entry, Layout layout) {
        Words words = new Words(size(entry, layout));
        words.put(0, Type.INT_TYPE, layout.number(entry.type));
        if (entry.type.component != null) {
            Type element = entry.type.component.type;
            int length = Array.getLength(entry.object);
            words.put(4, Type.INT_TYPE, length);
            for (int i = 0; i < length; i++) {
                words.put(ARRAY_HEADER + i * Kind.storedSize(element), element,
                        Array.get(entry.object, i));
            }
        }
        for (JavaField field : fieldsRead(entry)) {
            words.put(field.offset, field.type, value(entry, field, layout));
        }
        return words.text();
    }

    /** One object as little-endian words, each a number or an address. */
    private final class Words {
        private final ByteBuffer bytes;
        private final String[] text;

        Words(int size) {
            bytes = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
            text = new String[size / 4];
        }

        void put(int offset, Type type, Object value) {
            if (value != null && Kind.of(type) == Kind.REFERENCE) {
                text[offset / 4] = "(uintptr_t)" + reference(value);
            } else if (value != null) {
                for (int i = 0; i < Kind.storedSize(type); i++) {
                    bytes.put(offset + i, (byte) (CText.bits(value) >> 8 * i));
                }
            }
        }

        String[] text() {
            Arrays.setAll(text,
                    i -> text[i] != null ? text[i] : Integer.toUnsignedString(bytes.getInt(4 * i)));
            return text;
        }
    }
}
