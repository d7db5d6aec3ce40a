// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.Opcodes;

/**
 * The reachable part of a program, found by rapid type analysis: a virtual call reaches the
 * methods of those classes only that reachable code instantiates.
 */
final class Program {
    private static final int MAX_METHODS = 30_000;

    final Classes classes;
    final Library library;
    final Image image = new Image(this);
    /** The C definition of each reachable method. */
    final Map<JavaMethod, String> functions = new LinkedHashMap<>();
    final Set<JavaClass> instantiated = new LinkedHashSet<>();
    final Set<JavaClass> tested = new LinkedHashSet<>();
    final Set<JavaClass> initialized = new LinkedHashSet<>();
    final Set<JavaField> statics = new LinkedHashSet<>();
    final Set<JavaField> instanceFields = new LinkedHashSet<>();
    final Map<List<Object>, VirtualCall> virtualCalls = new LinkedHashMap<>();
    /** The user's string constants, which {@code String.intern} must find. */
    final Set<String> literals = new TreeSet<>();
    /** The {@code values} method of each enum, if the program asks for enum constants. */
    final Map<JavaClass, JavaMethod> enumValues = new LinkedHashMap<>();
    /** The user's line that led to what is being analysed. */
    Place cause;

    private final Map<JavaMethod, Place> causes = new HashMap<>();
    private final Deque<JavaMethod> queue = new ArrayDeque<>();
    private final Map<JavaClass, List<VirtualCall>> callsByReceiver = new HashMap<>();
    private final Map<JavaClass, List<JavaClass>> instancesByType = new HashMap<>();
    private final Map<JavaClass, Set<JavaMethod>> assumingNoInstance = new HashMap<>();
    private boolean needsEnumValues;

    Program(Classes classes, Library library, Place start) {
        this.classes = classes;
        this.library = library;
        cause = start;
    }

    /** Translates all that the runtime's entry points can reach. */
    void analyze() {
        classes.exports().forEach(this::reach);
        Desugarer desugarer = new Desugarer(classes);
        do {
            while (!queue.isEmpty()) {
                JavaMethod method = queue.remove();
                cause = causes.get(method);
                desugarer.rewrite(method);
                functions.put(method, new MethodTranslator(this, method).translate());
            }
            image.scan();
            if (needsEnumValues) {
                image.classObjects().forEach(this::reachEnumValues);
            }
        } while (!queue.isEmpty());
    }

    JavaMethod reach(JavaMethod method) {
        needsEnumValues |= "enum_values".equals(method.intrinsic);
        if (method.intrinsic == null && causes.putIfAbsent(method, cause) == null) {
            if (causes.size() > MAX_METHODS) {
                throw new BuildError(cause, "the contract needs more than " + MAX_METHODS
                        + " methods; split it into several contracts");
            }
            queue.add(method);
        }
        return method;
    }

    /** Notes that a class has instances, and returns its number in C. */
    String instantiate(JavaClass type) {
        if (instantiated.add(type)) {
            image.reference(type);
            for (JavaClass parent : type.supertypes) {
                instancesByType.computeIfAbsent(parent, key -> new ArrayList<>()).add(type);
                callsByReceiver.getOrDefault(parent, List.of()).forEach(call -> choose(call, type));
                Optional.ofNullable(assumingNoInstance.remove(parent)).ifPresent(queue::addAll);
            }
        }
        return type.symbol;
    }

    void use(JavaField field, boolean reads) {
        field.used = true;
        field.read |= reads;
        field.written |= !reads;
        (field.is(Opcodes.ACC_STATIC) ? statics : instanceFields).add(field);
        if (field.is(Opcodes.ACC_STATIC) && Kind.of(field.type) == Kind.REFERENCE) {
            image.reference(field.initialValue());
        }
    }

    /** Whether a type has no instance so far. If it gets one, the method is translated again. */
    boolean assumeNoInstance(JavaClass type, JavaMethod method) {
        if (instancesOf(type).isEmpty()) {
            assumingNoInstance.computeIfAbsent(type, key -> new LinkedHashSet<>()).add(method);
        }
        return instancesOf(type).isEmpty();
    }

    List<JavaClass> instancesOf(JavaClass type) {
        return instancesByType.getOrDefault(type, List.of());
    }

    VirtualCall virtualCall(JavaClass receiver, JavaMethod declared) {
        return virtualCalls.computeIfAbsent(List.of(receiver, declared), key -> {
            String name = "v" + virtualCalls.size() + "_" + CText.identifier(declared.node.name);
            VirtualCall call = new VirtualCall(name, declared);
            callsByReceiver.computeIfAbsent(receiver, type -> new ArrayList<>()).add(call);
            instancesOf(receiver).forEach(type -> choose(call, type));
            return call;
        });
    }

    /** A C expression that tells whether an object, which is not null, has a type. */
    String isInstance(String object, JavaClass type) {
        tested.add(type);
        return type.symbol + "_has(CLASS_OF(" + object + "))";
    }

    /** A C expression that initialises a class if need be, and is true if that throws. */
    String initialize(JavaClass type) {
        if (initialized.add(type)) {
            type.initializedBefore().forEach(this::initialize);
            Optional.ofNullable(type.initializer()).ifPresent(this::reach);
        }
        return "INITIALIZE(" + type.symbol + ")";
    }

    private void choose(VirtualCall call, JavaClass type) {
        call.choices.put(type, reach(type.select(call.declared)));
    }

    private void reachEnumValues(JavaClass type) {
        if (type.is(Opcodes.ACC_ENUM) && type.node.superName.equals("java/lang/Enum")) {
            enumValues.put(type, reach(type.resolve("values", "()[" + type.type.getDescriptor())));
            if (type.needsInitialization()) {
                initialize(type);
            }
        }
    }
}
