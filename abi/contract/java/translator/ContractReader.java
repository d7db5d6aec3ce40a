// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import vtchain.Contract;
import vtchain.Event;
import vtchain.Internal;
import vtchain.Payable;
import vtchain.Reentrant;
import vtchain.Remote;
import vtchain.View;
import vtchain.internal.Codec;
import vtchain.internal.Codecs;
import vtchain.internal.Dispatcher;
import vtchain.internal.Dispatcher.Reentry;
import vtchain.internal.Signature;
import vtchain.internal.Storage;
import vtchain.translator.Declarations.Declaration;
import vtchain.translator.Types.Mapped;

/** Derives a contract's interface and its {@link Dispatcher} from the user's classes. */
final class ContractReader {
    private final Declarations declarations;
    private final Glue glue;
    private final Types types;
    private final StorageReader storage;
    private final Class<?> contract;
    private final Description description;
    private final List<Signature> signatures = new ArrayList<>();
    private final List<Dispatcher.EventType> events = new ArrayList<>();
    private Reentry reentry = new Reentry(false, false);

    ContractReader(Sources sources, Classes classes) throws ClassNotFoundException {
        List<Class<?>> all = sources.reflect();
        declarations = sources.declarations();
        glue = new Glue(classes);
        types = new Types(declarations, glue);
        storage = new StorageReader(declarations, types, glue);
        contract = findContract(all, sources.start());
        FieldWatch fields = new FieldWatch(all, declarations, classes);
        fields.instrument(contract);
        Declaration where = declarations.of(contract);
        description = new Description(contract.getSimpleName(), where)
                .with("help", where.help())
                .with("language", "java")
                .with("storage", storage())
                .with("methods", methodsOf(contract).stream().map(this::method).toList())
                .with("events", concrete(all, Event.class).map(this::event).toList())
                .with("errors", concrete(all, Throwable.class).map(this::named).toList())
                .with("types", types.descriptions());
        if (storage.hasChangeableValues()) {
            classes.usersDefinitions().forEach(Comparisons::rewrite);
        }
        glue.finish(new Dispatcher(glue.construct(contract), signatures.toArray(Signature[]::new),
                storage.bindings(), reentry, events.toArray(Dispatcher.EventType[]::new),
                all.stream().filter(type -> type.isAnnotationPresent(Remote.class))
                        .map(this::remote).toArray(Dispatcher.RemoteType[]::new)),
                fields.fieldAdder());
    }

    Place place() {
        return declarations.of(contract).place();
    }

    String interfaceJson() {
        return description.toString();
    }

    private Class<?> findContract(List<Class<?>> all, Place start) {
        List<Class<?>> marked =
                all.stream().filter(type -> type.isAnnotationPresent(Contract.class)).toList();
        if (marked.isEmpty()) {
            throw new BuildError(start, "no class is marked @Contract; mark the one to publish");
        }
        Class<?> type = marked.get(marked.size() - 1);
        if (marked.size() > 1) {
            throw declarations.of(type).error(
                    marked.get(0).getName() + " is marked @Contract too; keep one in each folder");
        }
        if (Modifier.isAbstract(type.getModifiers())
                || Arrays.stream(type.getDeclaredConstructors())
                        .noneMatch(constructor -> constructor.getParameterCount() == 0)) {
            throw declarations.of(type).error("a contract must be a concrete class with a"
                    + " constructor without parameters; a method init takes the arguments");
        }
        return type;
    }

    /** The named classes that extend a type and can have instances, one for each simple name. */
    private Stream<Class<?>> concrete(List<Class<?>> all, Class<?> base) {
        Set<String> names = new HashSet<>();
        return all.stream().filter(type -> base.isAssignableFrom(type) && !type.isAnonymousClass()
                && !Modifier.isAbstract(type.getModifiers())
                && (names.add(type.getSimpleName()) || base == Event.class))
                .sorted(Comparator.comparing(type -> declarations.of(type).place()));
    }

    private Description named(Class<?> type) {
        Declaration where = declarations.of(type);
        return new Description(type.getSimpleName(), where).with("help", where.help());
    }

    private List<Description> storage() {
        List<Description> found = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Class<?> at = contract; declarations.of(at) != null; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                Declaration where = declarations.of(field);
                if (!Storage.class.isAssignableFrom(field.getType())) {
                    checkNotState(field, where);
                } else if (Modifier.isStatic(field.getModifiers()) || !names.add(field.getName())) {
                    throw where.error("storage must be an instance field with its own name");
                } else {
                    found.add(storage.read(field, where));
                }
            }
        }
        return found;
    }

    /** An ordinary field looks as if it kept its value, which is the commonest mistake. */
    private static void checkNotState(Field field, Declaration where) {
        boolean isFinal = Modifier.isFinal(field.getModifiers());
        boolean isStatic = Modifier.isStatic(field.getModifiers());
        boolean isContainer = Collection.class.isAssignableFrom(field.getType())
                || Map.class.isAssignableFrom(field.getType()) || field.getType().isArray();
        if (Modifier.isTransient(field.getModifiers()) || isFinal && (isStatic || !isContainer)) {
            return;
        }
        String text = "changes to the field " + field.getName() + " are lost after each call; keep"
                + " state in a Cell or a StorageMap, or mark the field transient";
        if (!isFinal && !isStatic) {
            throw where.error(text);
        }
        System.err.println(where.place() + ": warning: " + text);
    }

    /** The user's public instance methods, in the order of the source. */
    private List<Method> methodsOf(Class<?> type) {
        Map<String, Method> found = new TreeMap<>();
        for (Method inherited : type.getMethods()) {
            Method method = withoutBridge(inherited);
            if (method != null && declarations.of(method.getDeclaringClass()) != null
                    && !Modifier.isStatic(method.getModifiers()) && !overridesObject(method)
                    && found.put(method.getName(), method) != null) {
                throw declarations.of(method).error("the chain calls methods by name, so "
                        + method.getName() + " cannot be overloaded; rename or hide one");
            }
        }
        return found.values().stream()
                .sorted(Comparator.comparing(method -> declarations.of(method).place())).toList();
    }

    /** A public class inherits the methods of a package-private one through bridges. */
    private static Method withoutBridge(Method method) {
        if (!method.isBridge()) {
            return method;
        }
        boolean overridden = Arrays.stream(method.getDeclaringClass().getDeclaredMethods())
                .anyMatch(other -> !other.isBridge() && other.getName().equals(method.getName()));
        Class<?> parent = method.getDeclaringClass().getSuperclass();
        return overridden || parent == null ? null : Arrays.stream(parent.getMethods())
                .filter(other -> sameSignature(method, other)).findFirst()
                .map(ContractReader::withoutBridge).orElse(null);
    }

    private static boolean overridesObject(Method method) {
        return Arrays.stream(Object.class.getMethods())
                .anyMatch(other -> sameSignature(method, other));
    }

    private static boolean sameSignature(Method one, Method other) {
        return one.getName().equals(other.getName())
                && Arrays.equals(one.getParameterTypes(), other.getParameterTypes());
    }

    private Description method(Method method) {
        Declaration where = declarations.of(method);
        if (method.isAnnotationPresent(View.class) && method.isAnnotationPresent(Payable.class)) {
            throw where.error("a method cannot be both @View and @Payable; remove one");
        }
        if (method.isAnnotationPresent(Reentrant.class)) {
            reentry = new Reentry(true,
                    reentry.writes() || !method.isAnnotationPresent(View.class));
        }
        signatures.add(signature(method, glue.call(contract, method)));
        List<Description> parameters = Arrays.stream(method.getParameters())
                .map(parameter -> new Description(parameter.getName(), where)
                        .with("type", types.map(parameter.getParameterizedType(), where).name()))
                .toList();
        return new Description(method.getName(), where).with("help", where.help())
                .with("params", parameters)
                .with("returns", result(method).map(Mapped::name).orElse(null))
                .with("view", method.isAnnotationPresent(View.class))
                .with("payable", method.isAnnotationPresent(Payable.class))
                .with("reentrant", method.isAnnotationPresent(Reentrant.class))
                .with("internal", method.isAnnotationPresent(Internal.class));
    }

    private Optional<Mapped> result(Method method) {
        return Optional.of(method.getGenericReturnType()).filter(type -> type != void.class)
                .map(type -> types.map(type, declarations.of(method)));
    }

    private Signature signature(Method method, int member) {
        Codec[] parameters = Arrays.stream(method.getGenericParameterTypes())
                .map(type -> types.map(type, declarations.of(method)).codec())
                .toArray(Codec[]::new);
        return new Signature(method.getName(), parameters,
                result(method).map(Mapped::codec).orElse(null), member,
                method.isAnnotationPresent(View.class));
    }

    private Description event(Class<?> type) {
        String name = type.getSimpleName();
        if (!type.isRecord() || events.stream().anyMatch(e -> e.name().equals(name))) {
            throw declarations.of(type).error("an event must be a record with its own name");
        }
        Codecs.OfRecord codec = types.recordCodec(type);
        events.add(new Dispatcher.EventType(type, name, codec));
        return named(type).with("fields", types.fields(type, codec));
    }

    private Dispatcher.RemoteType remote(Class<?> type) {
        if (!type.isInterface()) {
            throw declarations.of(type).error("only an interface can be marked @Remote");
        }
        List<Method> methods = methodsOf(type).stream().filter(m -> !m.isDefault()).toList();
        return new Dispatcher.RemoteType(type, glue.stub(type, methods),
                methods.stream().map(method -> signature(method, 0)).toArray(Signature[]::new));
    }
}
