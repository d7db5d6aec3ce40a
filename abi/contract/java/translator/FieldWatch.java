// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import vtchain.internal.Fingerprint;
import vtchain.internal.WatchedField;

/**
 * Gives a {@link WatchedField} to each field that looks as if it lasted from call to call: the
 * contract's own and all static ones, unless they are transient or cannot change.
 */
final class FieldWatch {
    private static final List<Class<?>> CONTAINERS = List.of(Collection.class, Map.class,
            StringBuilder.class, StringBuffer.class, BitSet.class, RandomGenerator.class);

    private final List<Class<?>> all;
    private final Declarations declarations;
    private final Classes classes;
    private int watchers;

    FieldWatch(List<Class<?>> all, Declarations declarations, Classes classes) {
        // The tests declare patches, which are merged into other classes.
        this.all = all.stream().filter(type -> classes.definition(type) != null).toList();
        this.declarations = declarations;
        this.classes = classes;
    }

    /** Makes the contract's constructor and the static initialisers start the watchers. */
    void instrument(Class<?> contract) {
        for (Class<?> type : all) {
            for (Field field : lastingFields(type).filter(this::needsWatching).toList()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    watch(field, method(type, "<clinit>"));
                } else if (type.isAssignableFrom(contract)) {
                    watch(field, method(contract, "<init>"));
                }
            }
        }
    }

    /** The body of {@code Generated.addFields}. Classes without instances cost no code. */
    MethodNode fieldAdder() {
        Bytecode code = new Bytecode(Opcodes.ACC_STATIC, "addFields", Type.getMethodDescriptor(
                Type.VOID_TYPE, Bytecode.OBJECT, Type.getType(Fingerprint.class)));
        for (Class<?> type : all) {
            Label next = code.newLabel();
            code.loadArg(0);
            code.instanceOf(Type.getType(type));
            code.ifZCmp(GeneratorAdapter.EQ, next);
            instanceFields(type).forEach(field -> {
                code.loadArg(1);
                load(code, field);
                code.call(Opcodes.INVOKEVIRTUAL, Fingerprint.class, "add", Type.VOID_TYPE,
                        Bytecode.OBJECT);
            });
            code.mark(next);
        }
        code.returnValue();
        return code.node;
    }

    private static Stream<Field> lastingFields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !field.isSynthetic()
                        && !Modifier.isTransient(field.getModifiers()));
    }

    private static Stream<Field> instanceFields(Class<?> type) {
        return lastingFields(type).filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private boolean needsWatching(Field field) {
        if (!Modifier.isFinal(field.getModifiers())
                && field.getType() != field.getDeclaringClass()) {
            return true;
        }
        if (field.getGenericType() instanceof ParameterizedType generic && isUnmodifiable(field)) {
            return anyCanChange(generic.getActualTypeArguments(), new HashSet<>());
        }
        // What remains of the fields that are not final is a singleton that is made when needed.
        return canChange(field.getGenericType(), new HashSet<>());
    }

    private boolean anyCanChange(java.lang.reflect.Type[] types, Set<Class<?>> seen) {
        return Arrays.stream(types).anyMatch(type -> canChange(type, seen));
    }

    private boolean canChange(java.lang.reflect.Type type, Set<Class<?>> seen) {
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            boolean holdsArguments = all.contains(raw) || raw == Optional.class;
            return canChange(raw, seen)
                    || holdsArguments && anyCanChange(generic.getActualTypeArguments(), seen);
        }
        if (!(type instanceof Class<?> plain)) {
            return type instanceof GenericArrayType;
        }
        if (plain.isArray() || plain.getPackageName().equals("java.util.concurrent.atomic")
                || CONTAINERS.stream().anyMatch(container -> container.isAssignableFrom(plain))) {
            return true;
        }
        return all.contains(plain) && seen.add(plain) && all.stream()
                .filter(kin -> plain.isAssignableFrom(kin) || kin.isAssignableFrom(plain))
                .flatMap(FieldWatch::instanceFields)
                .anyMatch(field -> !Modifier.isFinal(field.getModifiers())
                        || canChange(field.getGenericType(), seen));
    }

    /** Whether a final field gets its value from a factory such as {@code List.of}. */
    private boolean isUnmodifiable(Field field) {
        ClassNode owner = classes.definition(field.getDeclaringClass());
        for (MethodNode method : owner.methods) {
            for (AbstractInsnNode at : method.instructions) {
                if (at instanceof FieldInsnNode store && store.name.equals(field.getName())
                        && (at.getOpcode() == Opcodes.PUTSTATIC
                                || at.getOpcode() == Opcodes.PUTFIELD)
                        && !(at.getPrevious() instanceof MethodInsnNode call
                                && call.getOpcode() == Opcodes.INVOKESTATIC
                                && call.owner.matches("java/util/(List|Set|Map)"))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** An initialiser without parameters. A missing static one is added. */
    private MethodNode method(Class<?> type, String name) {
        List<MethodNode> methods = classes.definition(type).methods;
        return methods.stream()
                .filter(method -> method.name.equals(name) && method.desc.equals("()V"))
                .findFirst().orElseGet(() -> {
                    MethodNode empty = new MethodNode(Opcodes.ACC_STATIC, name, "()V", null, null);
                    empty.instructions.add(new InsnNode(Opcodes.RETURN));
                    methods.add(empty);
                    return empty;
                });
    }

    private void watch(Field field, MethodNode initializer) {
        ClassNode watcher = Bytecode.newClass("vtchain/internal/WatchedField$" + watchers++,
                Type.getInternalName(WatchedField.class), List.of());
        Bytecode getter = new Bytecode(Opcodes.ACC_PUBLIC, "value",
                Type.getMethodDescriptor(Bytecode.OBJECT, Bytecode.OBJECT));
        load(getter, field);
        getter.returnValue();
        watcher.methods.add(getter.node);
        classes.define(watcher, null);
        Place place = declarations.of(field).place();
        for (AbstractInsnNode at : initializer.instructions.toArray()) {
            if (at.getOpcode() == Opcodes.RETURN) {
                Bytecode code = new Bytecode(initializer.access, initializer.name, "()V");
                code.newInstance(Type.getObjectType(watcher.name));
                if (Modifier.isStatic(field.getModifiers())) {
                    code.visitInsn(Opcodes.ACONST_NULL);
                } else {
                    code.loadThis();
                }
                code.push(field.getName());
                code.push(Path.of(place.file()).getFileName().toString());
                code.push(place.line());
                code.call(Opcodes.INVOKESPECIAL, WatchedField.class, "watch", Type.VOID_TYPE,
                        Bytecode.OBJECT, Bytecode.STRING, Bytecode.STRING, Type.INT_TYPE);
                initializer.instructions.insertBefore(at, code.node.instructions);
            }
        }
    }

    /** Pushes a static field, or a field of the first argument, as an object. */
    private static void load(Bytecode code, Field field) {
        Type owner = Type.getType(field.getDeclaringClass());
        Type type = Type.getType(field.getType());
        if (Modifier.isStatic(field.getModifiers())) {
            code.getStatic(owner, field.getName(), type);
        } else {
            code.loadArg(0);
            code.getField(owner, field.getName(), type);
        }
        code.valueOf(type);
    }
}
