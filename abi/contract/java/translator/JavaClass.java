// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InnerClassNode;
import org.objectweb.asm.tree.MethodNode;

/** A class, interface, array type or primitive type, with the JVM's rules for finding members. */
final class JavaClass {
    final Type type;
    final ClassNode node;
    /** The name in C. */
    final String symbol;
    final JavaClass superclass;
    final List<JavaClass> interfaces;
    /** This class and all that it can be assigned to. */
    final Set<JavaClass> supertypes = new LinkedHashSet<>();
    final Map<String, JavaMethod> methods = new LinkedHashMap<>();
    final Map<String, JavaField> fields = new LinkedHashMap<>();
    /** The type of the elements, if this is an array type. */
    JavaClass component;
    /** The path of the source, if the user wrote this class. */
    String file;
    /** Whether the static fields are copied from the translator's JVM, so no initialiser runs. */
    boolean preinitialized;

    JavaClass(Type type, ClassNode node, String symbol, JavaClass superclass,
            List<JavaClass> interfaces) {
        this.type = type;
        this.node = node;
        this.symbol = symbol;
        this.superclass = superclass;
        this.interfaces = interfaces;
        supertypes.add(this);
        if (superclass != null) {
            supertypes.addAll(superclass.supertypes);
        }
        interfaces.forEach(parent -> supertypes.addAll(parent.supertypes));
        node.methods.forEach(this::add);
        node.fields.forEach(field -> fields.put(field.name, new JavaField(this, field)));
    }

    JavaMethod add(MethodNode code) {
        JavaMethod method = new JavaMethod(this, code, methods.size());
        methods.put(code.name + code.desc, method);
        return method;
    }

    boolean is(int flag) {
        return (node.access & flag) != 0;
    }

    boolean isUsers() {
        return file != null;
    }

    boolean extendsClass(String name) {
        return supertypes.stream().anyMatch(parent -> parent.node.name.equals(name));
    }

    String simpleName() {
        for (InnerClassNode inner : node.innerClasses) {
            if (inner.name.equals(node.name)) {
                return Objects.requireNonNullElse(inner.innerName, "");
            }
        }
        return toString().substring(toString().lastIndexOf('.') + 1);
    }

    JavaMethod initializer() {
        return methods.get("<clinit>()V");
    }

    /** The classes that the JVM initialises before this one. */
    List<JavaClass> initializedBefore() {
        return supertypes.stream()
                .filter(parent -> parent != this && !is(Opcodes.ACC_INTERFACE))
                .filter(parent -> parent == superclass || parent.hasDefaultMethod())
                .filter(JavaClass::needsInitialization).toList();
    }

    boolean needsInitialization() {
        return !preinitialized && (initializer() != null || !initializedBefore().isEmpty());
    }

    JavaField field(String name) {
        return supertypes.stream().map(parent -> parent.fields.get(name))
                .filter(Objects::nonNull).findFirst().orElseThrow(() -> missing(name));
    }

    /** The declaration that a call instruction refers to (JVMS 5.4.3.3). */
    JavaMethod resolve(String name, String descriptor) {
        for (JavaClass at = this; at != null; at = at.superclass) {
            JavaMethod method = at.methods.get(name + descriptor);
            if (method == null && at.packageName().equals("java/lang/invoke/")) {
                // The methods of MethodHandle and VarHandle accept any descriptor.
                method = at.methods.values().stream()
                        .filter(other -> other.node.name.equals(name)
                                && other.is(Opcodes.ACC_NATIVE)).findFirst().orElse(null);
            }
            if (method != null) {
                return method;
            }
        }
        return inherited(name + descriptor);
    }

    /** The code that a virtual call runs on an instance of this class (JVMS 5.4.6). */
    JavaMethod select(JavaMethod declared) {
        String key = declared.node.name + declared.node.desc;
        Deque<JavaMethod> candidates = new ArrayDeque<>();
        for (JavaClass at = this; at != null; at = at.superclass) {
            JavaMethod method = at.methods.get(key);
            if (method != null && !method.is(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC)) {
                candidates.push(method);
            }
        }
        JavaMethod chosen = null;
        boolean visible = false;
        for (JavaMethod method : candidates) {
            visible |= declared.is(Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED);
            if (visible || method.owner.packageName().equals(declared.owner.packageName())) {
                chosen = method;
                visible |= method.is(Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED);
            }
        }
        return chosen != null ? chosen : inherited(key);
    }

    /** The most specific method of an interface, with a body if there is one. */
    private JavaMethod inherited(String key) {
        List<JavaMethod> found = supertypes.stream().map(parent -> parent.methods.get(key))
                .filter(method -> method != null
                        && !method.is(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC)).toList();
        return found.stream()
                .filter(method -> found.stream().noneMatch(
                        other -> other != method && other.owner.supertypes.contains(method.owner)))
                .min(Comparator.comparing(method -> method.is(Opcodes.ACC_ABSTRACT)))
                .orElseThrow(() -> missing(key));
    }

    private boolean hasDefaultMethod() {
        return is(Opcodes.ACC_INTERFACE) && methods.values().stream()
                .anyMatch(method -> !method.is(Opcodes.ACC_ABSTRACT | Opcodes.ACC_STATIC));
    }

    private String packageName() {
        return node.name.substring(0, node.name.lastIndexOf('/') + 1);
    }

    private Unresolved missing(String member) {
        return new Unresolved(this + "." + member);
    }

    @Override
    public String toString() {
        return type.getClassName();
    }
}
