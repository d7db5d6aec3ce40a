// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import vtchain.Address;
import vtchain.Amount;
import vtchain.Asset;
import vtchain.internal.Codec;
import vtchain.internal.Codecs;
import vtchain.translator.Declarations.Declaration;

/** Maps Java types to the chain's types, and builds the codecs that convert their values. */
final class Types {
    private static final Map<Type, Mapped> SCALARS = new HashMap<>();
    private static final String ADVICE = "; use boolean, int, long, String, byte[], Address,"
            + " Amount, Asset, BigInteger, BigDecimal, an enum, a record, List<T>, T[]"
            + " or Optional<T>";

    private final Declarations declarations;
    private final Glue glue;
    private final Map<Class<?>, Mapped> named = new HashMap<>();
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

    /** The records and enums that have been mapped so far. */
    List<Description> descriptions() {
        return List.copyOf(descriptions.values());
    }

    Mapped map(Type type, Declaration where) {
        if (SCALARS.containsKey(type)) {
            return SCALARS.get(type);
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() == List.class) {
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
        if (type instanceof Class<?> plain && (plain.isEnum() || plain.isRecord())
                && declarations.of(plain) != null) {
            return named.containsKey(plain) ? named.get(plain) : declare(plain);
        }
        throw where.error("the chain has no type for " + type.getTypeName() + ADVICE);
    }

    /** Creates the codec of a record. {@link #fields} completes it. */
    Codecs.OfRecord recordCodec(Class<?> type) {
        return new Codecs.OfRecord(Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getName).toArray(String[]::new), glue.recordAccess(type));
    }

    /** Gives a record's codec those of its fields, and describes the fields. */
    List<Description> fields(Class<?> type, Codecs.OfRecord codec) {
        List<Description> fields = new ArrayList<>();
        Declaration where = declarations.of(type);
        for (RecordComponent component : type.getRecordComponents()) {
            Mapped mapped = map(component.getGenericType(), where);
            codec.codecs[fields.size()] = mapped.codec;
            fields.add(new Description(component.getName(), where).with("type", mapped.name));
        }
        return fields;
    }

    private Mapped declare(Class<?> type) {
        Declaration where = declarations.of(type);
        String name = type.getSimpleName();
        Description description = new Description(name, where).with("help", where.help());
        if (descriptions.put(name, description) != null) {
            throw where.error("the contract has another type named " + name + "; rename one");
        }
        if (type.isEnum()) {
            named.put(type, new Mapped(name, new Codecs.OfEnum(type), true));
            description.with("values", Arrays.stream(type.getFields())
                    .filter(java.lang.reflect.Field::isEnumConstant)
                    .map(constant -> Description.checkName(constant.getName(), where)).toList());
        } else {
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
