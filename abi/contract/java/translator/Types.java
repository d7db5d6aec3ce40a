// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.StoragePage;
import vtchain.internal.Codec;
import vtchain.internal.Codecs;
import vtchain.translator.Declarations.Declaration;

/** Maps Java types to the chain's types, and builds the codecs that convert their values. */
final class Types {
    private static final Map<Type, Mapped> SCALARS = new HashMap<>();
    private static final String ADVICE = "; use boolean, int, long, String, byte[], Address,"
            + " Amount, Asset, BigInteger, BigDecimal, List<T>, T[], Optional<T>, or an"
            + " enum, a record or a class of your own";

    private final Declarations declarations;
    private final Glue glue;
    private final Map<Type, Mapped> named = new HashMap<>();
    private final Map<String, Description> descriptions = new TreeMap<>();

    /** A type's name in the interface, its codec, and whether it can be part of a storage key. */
    record Mapped(String name, Codec codec, boolean isKey) {}

    static {
        scalar("bool", new Codecs.OfBoolean(), true, boolean.class, Boolean.class);
        scalar("int32", new Codecs.OfInt(), true, int.class, Integer.class);
        scalar("int", new Codecs.OfLong(), true, long.class, Long.class);
        scalar("amount", new Codecs.OfAmount(), true, Amount.class);
        scalar("bigint", new Codecs.OfBigInteger(), false, BigInteger.class);
        scalar("decimal", new Codecs.OfBigDecimal(), false, BigDecimal.class);
        scalar("string", new Codecs.OfString(), true, String.class);
        scalar("bytes", new Codecs.OfBytes(), true, byte[].class);
        scalar("address", new Codecs.OfAddress(), true, Address.class);
        scalar("asset", new Codecs.OfAsset(), true, Asset.class);
    }

    Types(Declarations declarations, Glue glue) {
        this.declarations = declarations;
        this.glue = glue;
    }

    /** The records, classes and enums that have been mapped so far. */
    List<Description> descriptions() {
        return List.copyOf(descriptions.values());
    }

    Mapped map(Type type, Declaration where) {
        if (SCALARS.containsKey(type)) {
            return SCALARS.get(type);
        }
        if (type instanceof ParameterizedType generic
                && (generic.getRawType() == List.class
                        || generic.getRawType() == ArrayList.class)) {
            Mapped element = map(generic.getActualTypeArguments()[0], where);
            return new Mapped(element.name + "[]", new Codecs.OfList(element.codec), false);
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
            Mapped value = map(generic.getActualTypeArguments()[0], where);
            if (!value.name.endsWith("?")) {
                return new Mapped(value.name + "?", new Codecs.OfOptional(value.codec), false);
            }
        }
        if (type instanceof Class<?> plain && plain.isArray()) {
            Mapped element = map(plain.getComponentType(), where);
            Object empty = Array.newInstance(plain.getComponentType(), 0);
            return new Mapped(element.name + "[]", new Codecs.OfArray(element.codec, empty), false);
        }
        if (type instanceof ParameterizedType generic
                && generic.getRawType() == StoragePage.class) {
            return page(generic, where);
        }
        if (type instanceof Class<?> plain && !plain.isInterface()
                && declarations.of(plain) != null) {
            return named.containsKey(plain) ? named.get(plain) : declare(plain);
        }
        throw where.error("the chain has no type for " + type.getTypeName() + ADVICE);
    }

    /** {@code T} for {@code Optional<T>}, and any other type itself. */
    static Type withoutOptional(Type type) {
        return type instanceof ParameterizedType generic && generic.getRawType() == Optional.class
                ? generic.getActualTypeArguments()[0] : type;
    }

    /** The fields that make up the value of a record or a class, the inherited ones first. */
    static List<Field> storedFields(Class<?> type) {
        List<Field> fields = type.getSuperclass() == null ? new ArrayList<>()
                : storedFields(type.getSuperclass());
        Arrays.stream(type.getDeclaredFields()).filter(field -> !field.isSynthetic()
                && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .forEach(fields::add);
        return fields;
    }

    /** Creates the codec of a record or a class. {@link #fields} completes it. */
    Codecs.OfRecord recordCodec(Class<?> type) {
        List<Field> fields = storedFields(type);
        String[] names = fields.stream().map(Field::getName).toArray(String[]::new);
        int access = glue.recordAccess(type, fields);
        return type.isRecord() ? new Codecs.OfRecord(names, access)
                : new Codecs.OfClass(names, access,
                type, fields.stream().anyMatch(field -> !Modifier.isFinal(field.getModifiers())));
    }

    /** Gives such a codec those of its fields, and describes the fields. */
    List<Description> fields(Class<?> type, Codecs.OfRecord codec) {
        List<Description> fields = new ArrayList<>();
        for (Field field : storedFields(type)) {
            Declaration where = type.isRecord() ? declarations.of(type) : declarations.of(field);
            Mapped mapped = map(field.getGenericType(), where);
            codec.codecs[fields.size()] = mapped.codec;
            fields.add(new Description(field.getName(), where).with("type", mapped.name));
        }
        return fields;
    }

    /** Notes in a codec and in those of its parts whether a value can be changed in place. */
    static boolean markChangeable(Codec codec) {
        Set<Codec> all = below(codec, new HashSet<>());
        all.forEach(part -> part.changeable =
                below(part, new HashSet<>()).stream().anyMatch(Codec::isMutable));
        return codec.changeable;
    }

    private static Set<Codec> below(Codec codec, Set<Codec> found) {
        if (found.add(codec)) {
            Arrays.stream(codec.partCodecs()).forEach(part -> below(part, found));
        }
        return found;
    }

    /** A page is a record that is named after the type of its items. */
    private Mapped page(ParameterizedType type, Declaration where) {
        Mapped item = map(type.getActualTypeArguments()[0], where);
        String name = Character.toUpperCase(item.name.charAt(0))
                + item.name.substring(1).replace("[]", "List").replace("?", "Option") + "Page";
        if (named.values().stream().noneMatch(
                known -> known.name.equals(name) && known.codec instanceof Codecs.OfPage)) {
            describe(name, where).withAlways("fields", List.of(
                    new Description("items", where).with("type", item.name + "[]"),
                    new Description("next", where).with("type", "string?")));
        }
        return named.computeIfAbsent(type,
                key -> new Mapped(name, new Codecs.OfPage(item.codec), false));
    }

    private Description describe(String name, Declaration where) {
        Description description = new Description(name, where);
        if (descriptions.put(name, description) != null) {
            throw where.error("the contract has another type named " + name + "; rename one");
        }
        return description;
    }

    private void checkPlain(Class<?> type, Declaration where) {
        Class<?> base = type;
        while (declarations.of(base) != null) {
            base = base.getSuperclass();
        }
        List<Field> fields = storedFields(type);
        String fault = Modifier.isAbstract(type.getModifiers())
                ? "is abstract; use a concrete class"
                : type.isMemberClass() && !Modifier.isStatic(type.getModifiers())
                        ? "is an inner class; make it static"
                : base != Object.class ? "extends " + base.getName() + "; put that into a field"
                : fields.stream().map(Field::getName).distinct().count() < fields.size()
                        ? "hides a field that it inherits; rename one" : null;
        if (fault != null) {
            throw where.error("the chain has no type for " + type.getName() + ", which " + fault);
        }
    }

    private Mapped declare(Class<?> type) {
        Declaration where = declarations.of(type);
        String name = type.getSimpleName();
        Description description = describe(name, where).with("help", where.help());
        if (type.isEnum()) {
            named.put(type, new Mapped(name, new Codecs.OfEnum(type), true));
            description.with("values", Arrays.stream(type.getFields())
                    .filter(Field::isEnumConstant)
                    .map(constant -> Description.checkName(constant.getName(), where)).toList());
        } else {
            if (!type.isRecord()) {
                checkPlain(type, where);
            }
            // The record is registered first, because its fields may refer to it.
            Codecs.OfRecord codec = recordCodec(type);
            named.put(type, new Mapped(name, codec, false));
            description.withAlways("fields", fields(type, codec));
        }
        return named.get(type);
    }

    private static void scalar(String name, Codec codec, boolean isKey, Class<?>... types) {
        for (Class<?> type : types) {
            SCALARS.put(type, new Mapped(name, codec, isKey));
        }
    }
}
