// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.StoragePage;

/** One class for each type, so that a contract holds only the conversions that it needs. */
public final class Codecs {
    private Codecs() {}

    /** Copies one array into another and returns that, unless their lengths differ. */
    private static Object overwrite(Object target, Object source) {
        int length = Array.getLength(source);
        if (Array.getLength(target) != length) {
            return source;
        }
        System.arraycopy(source, 0, target, 0, length);
        return target;
    }

    /** A type whose JSON is the result of {@code toString}. */
    private abstract static class OfText extends Codec {
        @Override
        void writeValue(JsonWriter out, Object value) {
            out.string(value.toString());
        }

        @Override
        void writePart(JsonWriter out, Object value) {
            if (value instanceof Optional || value instanceof Record
                    && !(value instanceof Address || value instanceof Asset)) {
                throw new IllegalArgumentException("a prefix or a bound takes the parts of a key"
                        + " one by one, not a " + value.getClass().getSimpleName());
            }
            write(out, value);
        }
    }

    public static final class OfBoolean extends Codec {
        @Override
        Object read(JsonReader in) {
            return in.text().equals("true");
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            out.bool((Boolean) value);
        }
    }

    public static class OfLong extends Codec {
        @Override
        Object read(JsonReader in) {
            return in.number();
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            // An untyped argument, such as a timer's, may be an int where a long is declared.
            out.number(value instanceof Integer small ? small.longValue() : (Long) value);
        }
    }

    public static final class OfInt extends OfLong {
        @Override
        Object read(JsonReader in) {
            return Math.toIntExact(in.number());
        }
    }

    public static final class OfAmount extends OfText {
        @Override
        Object read(JsonReader in) {
            return Amount.parse(in.text());
        }
    }

    public static final class OfBigInteger extends OfText {
        @Override
        Object read(JsonReader in) {
            return new BigInteger(in.text());
        }
    }

    public static final class OfBigDecimal extends Codec {
        private final Codec[] text = {new OfString()};

        @Override
        Object read(JsonReader in) {
            return new BigDecimal(in.text());
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            out.string(((BigDecimal) value).toPlainString());
        }

        /** 1E+2 is read back as 100, which must not look like a change. */
        @Override
        Object[] parts(Object value) {
            return new Object[] {((BigDecimal) value).toPlainString()};
        }

        @Override
        public Codec[] partCodecs() {
            return text;
        }
    }

    public static final class OfString extends OfText {
        @Override
        Object read(JsonReader in) {
            return in.text();
        }
    }

    public static final class OfAddress extends OfText {
        @Override
        Object read(JsonReader in) {
            return new Address(in.text());
        }

        @Override
        void writeCanonical(JsonWriter out, Object value) {
            out.string(Keys.address(value.toString()));
        }
    }

    public static final class OfAsset extends OfText {
        @Override
        Object read(JsonReader in) {
            return new Asset(in.text());
        }

        @Override
        void writeCanonical(JsonWriter out, Object value) {
            out.string(Keys.asset(value.toString()));
        }
    }

    public static final class OfBytes extends Codec {
        private final Codec[] text = {new OfString()};

        @Override
        Object read(JsonReader in) {
            return in.bytes();
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            out.bytes((byte[]) value);
        }

        @Override
        public boolean isMutable() {
            return true;
        }

        @Override
        @SuppressWarnings("deprecation")
        Object[] parts(Object value) {
            return new Object[] {new String((byte[]) value, 0)};
        }

        @Override
        Object rebuild(Object model, Object[] parts) {
            return ((byte[]) model).clone();
        }

        @Override
        Object assign(Object value, Object model, Object[] parts) {
            return overwrite(value, model);
        }

        @Override
        public Codec[] partCodecs() {
            return text;
        }
    }

    public static final class OfEnum extends Codec {
        private final Class<?> type;

        public OfEnum(Class<?> type) {
            this.type = type;
        }

        @Override
        Object read(JsonReader in) {
            String name = in.text();
            for (Object constant : type.getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(name)) {
                    return constant;
                }
            }
            throw JsonReader.mismatch();
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            out.string(((Enum<?>) value).name());
        }
    }

    public static final class OfOptional extends Codec {
        private final Codec present;

        public OfOptional(Codec present) {
            this.present = present;
        }

        @Override
        Object read(JsonReader in) {
            return in.takeNull() ? absent() : Optional.of(present.read(in));
        }

        @Override
        Object absent() {
            return Optional.empty();
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            Optional<?> optional = (Optional<?>) value;
            if (optional.isPresent()) {
                present.write(out, optional.get());
            } else {
                out.nullable(null);
            }
        }

        @Override
        Object[] parts(Object value) {
            return new Object[] {((Optional<?>) value).orElse(null)};
        }

        @Override
        Object rebuild(Object model, Object[] parts) {
            return Optional.ofNullable(parts[0]);
        }

        @Override
        public Codec[] partCodecs() {
            return new Codec[] {present};
        }
    }

    public static class OfList extends Codec {
        private final Codec element;

        public OfList(Codec element) {
            this.element = element;
        }

        @Override
        Object read(JsonReader in) {
            List<Object> list = new ArrayList<>();
            for (in.open(); in.hasNext();) {
                list.add(element.read(in));
            }
            return list;
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            out.open('[');
            for (Object item : (List<?>) value) {
                element.write(out, item);
            }
            out.close(']');
        }

        @Override
        public boolean isMutable() {
            return true;
        }

        @Override
        Object[] parts(Object value) {
            return ((List<?>) value).toArray();
        }

        @Override
        Object rebuild(Object model, Object[] parts) {
            List<Object> list = new ArrayList<>();
            Collections.addAll(list, parts);
            return list;
        }

        /** Plain values may change in any way, unless that leaves their array behind. */
        @Override
        boolean keepsPlaces(Object old, Object fresh) {
            Object[] olds = parts(old);
            Object[] parts = parts(fresh);
            if (!element.changeable && (old instanceof List || olds.length == parts.length)) {
                return true;
            }
            boolean isPrefix = olds.length <= parts.length;
            for (int i = 0; isPrefix && i < olds.length; i++) {
                isPrefix = element.matches(olds[i], parts[i]);
            }
            return isPrefix;
        }

        @Override
        @SuppressWarnings("unchecked")
        Object assign(Object value, Object model, Object[] parts) {
            if (!(value instanceof List)) {
                return overwrite(value, rebuild(model, parts));
            }
            try {
                List<Object> list = (List<Object>) value;
                // A loop over the list survives this unless the size changes, as in memory.
                if (list.size() != parts.length) {
                    list.clear();
                    Collections.addAll(list, parts);
                }
                for (int i = 0; i < parts.length; i++) {
                    list.set(i, parts[i]);
                }
                return list;
            } catch (UnsupportedOperationException e) {
                return rebuild(model, parts);
            }
        }

        @Override
        public Codec[] partCodecs() {
            return new Codec[] {element};
        }

        @Override
        Codec partCodec(int index) {
            return element;
        }
    }

    public static final class OfArray extends OfList {
        /** An instance makes sure that the translator includes the array's class. */
        private final Object empty;

        public OfArray(Codec element, Object empty) {
            super(element);
            this.empty = empty;
        }

        @Override
        Object read(JsonReader in) {
            return rebuild(empty, ((List<?>) super.read(in)).toArray());
        }

        @Override
        Object rebuild(Object model, Object[] parts) {
            Object array = Array.newInstance(empty.getClass().getComponentType(), parts.length);
            for (int i = 0; i < parts.length; i++) {
                if (array instanceof int[] ints) {
                    ints[i] = (Integer) parts[i];
                } else if (array instanceof long[] longs) {
                    longs[i] = (Long) parts[i];
                } else if (array instanceof boolean[] flags) {
                    flags[i] = (Boolean) parts[i];
                } else {
                    ((Object[]) array)[i] = parts[i];
                }
            }
            return array;
        }

        @Override
        void writeValue(JsonWriter out, Object array) {
            super.writeValue(out, toList(array));
        }

        @Override
        Object[] parts(Object array) {
            return toList(array).toArray();
        }

        private static List<Object> toList(Object array) {
            List<Object> list = new ArrayList<>();
            for (int i = 0; i < Array.getLength(array); i++) {
                list.add(array instanceof int[] ints ? (Object) ints[i]
                        : array instanceof long[] longs ? (Object) longs[i]
                        : array instanceof boolean[] flags ? (Object) flags[i]
                        : ((Object[]) array)[i]);
            }
            return list;
        }
    }

    public static class OfRecord extends Codec {
        /** The translator fills these in later, because a record may contain itself. */
        public final Codec[] codecs;
        final String[] names;
        /** The number of the constructor in {@link Generated}. The fields follow it. */
        final int constructor;

        public OfRecord(String[] names, int constructor) {
            this.names = names;
            this.constructor = constructor;
            codecs = new Codec[names.length];
        }

        /** Fields are matched by name, since another version may have written the record. */
        @Override
        Object read(JsonReader in) {
            Object[] fields = new Object[names.length];
            for (in.open(); in.hasNext();) {
                String name = in.text();
                int i = 0;
                while (i < names.length && !names[i].equals(name)) {
                    i++;
                }
                if (i < names.length) {
                    fields[i] = codecs[i].read(in);
                } else {
                    in.skip();
                }
            }
            for (int i = 0; i < fields.length; i++) {
                fields[i] = fields[i] != null ? fields[i] : codecs[i].absent();
            }
            return Generated.invoke(constructor, null, fields);
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            out.open('{');
            for (int i = 0; i < names.length; i++) {
                codecs[i].write(out.key(names[i]), field(value, i));
            }
            out.close('}');
        }

        @Override
        Object[] parts(Object value) {
            Object[] fields = new Object[codecs.length];
            for (int i = 0; i < fields.length; i++) {
                fields[i] = field(value, i);
            }
            return fields;
        }

        @Override
        Object rebuild(Object model, Object[] parts) {
            return Generated.invoke(constructor, null, parts);
        }

        @Override
        public Codec[] partCodecs() {
            return codecs;
        }

        /** Reads the fields without names or braces, as in a key. */
        Object readFields(JsonReader in) {
            Object[] fields = new Object[codecs.length];
            for (int i = 0; i < fields.length; i++) {
                fields[i] = codecs[i].read(in);
            }
            return Generated.invoke(constructor, null, fields);
        }

        /** Writes the fields without names or braces, as in a key or an event. */
        void writeFields(JsonWriter out, Object value) {
            for (int i = 0; i < codecs.length; i++) {
                codecs[i].write(out, field(value, i));
            }
        }

        final Object field(Object value, int index) {
            return Generated.invoke(constructor + 1 + index, value, null);
        }
    }

    /** A plain class. The chain sees a record of its fields. */
    public static final class OfClass extends OfRecord {
        private static final int MAX_DEPTH = 32;

        private final Class<?> type;
        private final boolean mutable;

        public OfClass(String[] names, int constructor, Class<?> type, boolean mutable) {
            super(names, constructor);
            this.type = type;
            this.mutable = mutable;
        }

        @Override
        Object rebuild(Object model, Object[] parts) {
            requireExactClass(model);
            return super.rebuild(model, parts);
        }

        @Override
        Object assign(Object value, Object model, Object[] parts) {
            return Generated.invoke(constructor, mutable ? value : null, parts);
        }

        @Override
        boolean matches(Object value, Object other) {
            return (value == null || value.getClass() == type) && super.matches(value, other);
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            requireExactClass(value);
            if (++out.depth > MAX_DEPTH) {
                throw new IllegalArgumentException("a " + type.getName() + " contains itself, or"
                        + " nests too deeply; refer to other objects by their keys");
            }
            out.open('{');
            for (int i = 0; i < names.length; i++) {
                Object part = field(value, i);
                if (part == null) {
                    throw new NullPointerException(type.getName() + "." + names[i] + " is null,"
                            + " which the chain cannot take; use Optional or an empty value");
                }
                codecs[i].writeValue(out.key(names[i]), part);
            }
            out.close('}');
            out.depth--;
        }

        @Override
        public boolean isMutable() {
            return mutable;
        }

        private void requireExactClass(Object value) {
            if (value.getClass() != type) {
                throw new IllegalArgumentException("a " + value.getClass().getName() + " would come"
                        + " back as a " + type.getName()
                        + "; pass an object of exactly that class");
            }
        }
    }

    public static final class OfPage extends Codec {
        private final Codec items;
        private final Codec next = new OfOptional(new OfString());

        public OfPage(Codec item) {
            items = new OfList(item);
        }

        @Override
        @SuppressWarnings("unchecked")
        Object read(JsonReader in) {
            Object list = null;
            Object cursor = next.absent();
            for (in.open(); in.hasNext();) {
                switch (in.text()) {
                    case "items" -> list = items.read(in);
                    case "next" -> cursor = next.read(in);
                    default -> in.skip();
                }
            }
            return new StoragePage<>((List<Object>) (list != null ? list : items.absent()),
                    (Optional<String>) cursor);
        }

        @Override
        void writeValue(JsonWriter out, Object value) {
            items.write(out.open('{').key("items"), ((StoragePage<?>) value).items());
            next.write(out.key("next"), ((StoragePage<?>) value).next());
            out.close('}');
        }

        @Override
        Object[] parts(Object value) {
            return new Object[] {((StoragePage<?>) value).items()};
        }

        @Override
        Object rebuild(Object model, Object[] parts) {
            return new StoragePage<>((List<?>) parts[0], ((StoragePage<?>) model).next());
        }

        @Override
        public Codec[] partCodecs() {
            return new Codec[] {items};
        }
    }
}
