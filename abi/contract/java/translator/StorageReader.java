// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import vtchain.StorageIndex;
import vtchain.internal.Codec;
import vtchain.internal.Codecs;
import vtchain.internal.HeldRows;
import vtchain.internal.Storage;
import vtchain.translator.Declarations.Declaration;
import vtchain.translator.Types.Mapped;

/** Describes the contract's cells and maps, and binds them to their codecs. */
final class StorageReader {
    private static final int MAX_KEY_PARTS = 4;
    private static final String KEY_TYPES =
            "a Boolean, Integer, Long, Amount, String, byte[], Address, Asset or enum";

    private final Declarations declarations;
    private final Types types;
    private final Glue glue;
    private final List<Storage.Binding> bindings = new ArrayList<>();

    StorageReader(Declarations declarations, Types types, Glue glue) {
        this.declarations = declarations;
        this.types = types;
        this.glue = glue;
    }

    Storage.Binding[] bindings() {
        return bindings.toArray(Storage.Binding[]::new);
    }

    boolean hasChangeableValues() {
        return bindings.stream().anyMatch(binding -> binding.value().changeable);
    }

    Description read(Field field, Declaration where) {
        if (!(field.getGenericType() instanceof ParameterizedType generic)) {
            throw where.error("storage needs type arguments, such as Cell<Long>");
        }
        Type[] arguments = generic.getActualTypeArguments();
        Type valueType = arguments[arguments.length - 1];
        Mapped value = types.map(valueType, where);
        if (value.name().endsWith("?")) {
            throw where.error("a stored value cannot be Optional; find() tells whether it is set");
        }
        List<Type> parts = List.of(arguments).subList(0, arguments.length - 1);
        Codecs.OfRecord composite = null;
        if (!parts.isEmpty() && parts.get(0) instanceof Class<?> key && key.isRecord()
                && declarations.of(key) != null) {
            composite = types.recordCodec(key);
            types.fields(key, composite);
            parts = Arrays.stream(key.getRecordComponents())
                    .map(RecordComponent::getGenericType).toList();
        }
        List<Mapped> key = parts.stream().map(part -> types.map(part, where)).toList();
        if (key.size() > MAX_KEY_PARTS || !key.stream().allMatch(Mapped::isKey)
                || composite != null && key.isEmpty()) {
            throw where.error(
                    "a key must be " + KEY_TYPES + ", or a record of one to four of these");
        }
        List<StorageIndex> indexes = List.of(field.getAnnotationsByType(StorageIndex.class));
        boolean isHeld =
                Types.markChangeable(value.codec()) || value.codec() instanceof Codecs.OfRecord;
        bindings.add(new Storage.Binding(glue.read(field), field.getName(), codecs(key.stream()),
                composite, value.codec(), isHeld ? new HeldRows() : null,
                indexes.stream().map(index -> bind(index, key, valueType, where))
                        .toArray(Storage.Index[]::new)));
        return new Description(field.getName(), where).with("help", where.help())
                .with("key", key.stream().map(Mapped::name).toList()).with("value", value.name())
                .with("indexes", indexes.stream().map(index -> new Description(index.name(), where)
                        .with("fields", List.of(index.fields())).with("unique", index.unique()))
                        .toList());
    }

    private Storage.Index bind(StorageIndex index, List<Mapped> key, Type value,
            Declaration where) {
        if (key.isEmpty() || index.fields().length > MAX_KEY_PARTS) {
            throw where.error("only a StorageMap can have an index, with at most four fields");
        }
        Stream<Type> fields = index.fields().length == 0 ? Stream.of(value)
                : Arrays.stream(index.fields()).map(name -> fieldType(value, name, where));
        List<Mapped> parts = fields.map(type -> types.map(Types.withoutOptional(type), where))
                .toList();
        if (!parts.stream().allMatch(Mapped::isKey)) {
            throw where.error("each field of the index " + index.name() + " must be " + KEY_TYPES);
        }
        return new Storage.Index(index.name(), codecs(Stream.concat(parts.stream(), key.stream())));
    }

    private Type fieldType(Type value, String name, Declaration where) {
        List<Field> fields = value instanceof Class<?> type && declarations.of(type) != null
                ? Types.storedFields(type) : List.of();
        return fields.stream().filter(field -> field.getName().equals(name)).findFirst()
                .orElseThrow(() -> where.error("an index names the field " + name + ", which "
                        + value.getTypeName() + " does not have")).getGenericType();
    }

    private static Codec[] codecs(Stream<Mapped> parts) {
        return parts.map(Mapped::codec).toArray(Codec[]::new);
    }
}
