// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import jdk.internal.misc.Unsafe;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Reads objects of the JVM that runs the translator. The JDK's static fields are copied from
 * there, so a contract holds only the tables that it reads, and none of the code that builds them.
 */
final class HostHeap {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final Set<String> UNCOPYABLE_FACTORIES = Set.of("java/util/Set.of",
            "java/util/Map.of", "java/util/Map.ofEntries", "java/util/HashSet.<init>",
            "java/util/regex/Pattern.compile");

    private HostHeap() {}

    /** False if the initialiser makes values that cannot be copied: see {@link #canCopy}. */
    static boolean canCopyStatics(JavaClass type) {
        if (type.initializer() != null) {
            for (AbstractInsnNode instruction : type.initializer().node.instructions) {
                if (instruction instanceof InvokeDynamicInsnNode
                        || instruction instanceof MethodInsnNode call
                        && UNCOPYABLE_FACTORIES.contains(call.owner + "." + call.name)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Lambdas have no class file, and the layout of some hash tables differs in each JVM. */
    static boolean canCopy(Object object) {
        String name = object.getClass().getName();
        if (name.matches("java\\.util\\.ImmutableCollections\\$(Set|Map)N")) {
            return object.equals(Set.of()) || object.equals(Map.of());
        }
        if (object instanceof HashMap || object instanceof ConcurrentHashMap) {
            return ((Map<?, ?>) object).keySet().stream()
                    .allMatch(key -> key instanceof String || key instanceof Number
                            || key instanceof Locale);
        }
        return !object.getClass().isHidden();
    }

    /** The field whose offset a constant holds for use with Unsafe, or null. */
    static JavaField offsetIn(JavaField constant, Classes classes) {
        JavaMethod initializer = constant.owner.initializer();
        for (AbstractInsnNode at : initializer == null ? new InsnList()
                : initializer.node.instructions) {
            if (at instanceof FieldInsnNode store && store.name.equals(constant.node.name)
                    && at.getPrevious() instanceof MethodInsnNode call
                    && call.name.equals("objectFieldOffset")
                    && call.getPrevious() instanceof LdcInsnNode name
                    && name.getPrevious() instanceof LdcInsnNode owner) {
                return classes.get((Type) owner.cst).field((String) name.cst);
            }
        }
        return null;
    }

    /** A field of {@code object}, or a static field; null if only a patch declares it. */
    static Object read(Object object, JavaField field) {
        if (field.node.value != null && object == null) {
            return field.node.value;
        }
        if (object instanceof String text && field.node.name.startsWith("hash")) {
            // The cached hash must not depend on what this JVM has done with the string.
            return field.node.name.equals("hash") ? text.hashCode() : 0;
        }
        if (object instanceof Enum && field.toString().equals("java.lang.Enum.hash")) {
            // JDK 21 caches the identity hash, which differs in each run of this JVM.
            return 0;
        }
        try {
            Field host = Class.forName(field.owner.toString()).getDeclaredField(field.node.name);
            return object == null
                    ? read(UNSAFE.staticFieldBase(host), UNSAFE.staticFieldOffset(host), field.type)
                    : read(object, UNSAFE.objectFieldOffset(host), field.type);
        } catch (NoSuchFieldException e) {
            return null;
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object read(Object base, long offset, Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN, Type.BYTE -> (int) UNSAFE.getByte(base, offset);
            case Type.CHAR -> (int) UNSAFE.getChar(base, offset);
            case Type.SHORT -> (int) UNSAFE.getShort(base, offset);
            case Type.INT -> UNSAFE.getInt(base, offset);
            case Type.LONG -> UNSAFE.getLong(base, offset);
            case Type.FLOAT -> UNSAFE.getFloat(base, offset);
            case Type.DOUBLE -> UNSAFE.getDouble(base, offset);
            default -> UNSAFE.getReference(base, offset);
        };
    }
}
