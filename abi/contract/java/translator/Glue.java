// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import vtchain.internal.Dispatcher;
import vtchain.internal.Generated;
import vtchain.internal.RemoteStub;

/**
 * Generates the body of {@link Generated}, through which the SDK uses the user's members without
 * reflection. Each method here adds a case to {@code invoke} and returns its number.
 */
final class Glue {
    private static final Type OBJECT = Bytecode.OBJECT;
    private static final Type OBJECTS = Type.getType(Object[].class);

    private final Classes classes;
    private final Bytecode code = new Bytecode(Opcodes.ACC_STATIC, "invoke",
            Type.getMethodDescriptor(OBJECT, Type.INT_TYPE, OBJECT, OBJECTS));
    private final Label selection = code.newLabel();
    private final List<Label> cases = new ArrayList<>();

    Glue(Classes classes) {
        this.classes = classes;
        code.goTo(selection);
    }

    int construct(Class<?> owner, Class<?>... parameters) {
        Type[] types = Arrays.stream(parameters).map(Type::getType).toArray(Type[]::new);
        return addCase(OBJECT, () -> {
            code.newInstance(Type.getType(owner));
            code.dup();
            loadArguments(types);
            code.call(Opcodes.INVOKESPECIAL, owner, "<init>", Type.VOID_TYPE, types);
        });
    }

    int call(Class<?> receiver, Method method) {
        return addCase(Type.getReturnType(method), () -> {
            code.loadArg(1);
            loadArguments(Type.getArgumentTypes(method));
            code.call(Opcodes.INVOKEVIRTUAL, receiver, method.getName(), Type.getReturnType(method),
                    Type.getArgumentTypes(method));
        });
    }

    int read(Field field) {
        Type type = Type.getType(field.getType());
        return addCase(type, () -> {
            code.loadArg(1);
            code.getField(Type.getType(field.getDeclaringClass()), field.getName(), type);
        });
    }

    /** Adds the creation of an object from the values of its fields, and then a case for each. */
    int recordAccess(Class<?> type, List<Field> fields) {
        int first = !type.isRecord() ? allocate(type, fields)
                : construct(type, fields.stream().map(Field::getType).toArray(Class<?>[]::new));
        fields.forEach(this::read);
        return first;
    }

    /** Adds the creation of a {@link RemoteStub} that implements an interface. */
    int stub(Class<?> remote, List<Method> methods) {
        String name = Type.getInternalName(remote);
        ClassNode node = Bytecode.newClass(
                name + "$$Stub", Type.getInternalName(RemoteStub.class), List.of(name));
        for (Method method : methods) {
            Bytecode body = new Bytecode(
                    Opcodes.ACC_PUBLIC, method.getName(), Type.getMethodDescriptor(method));
            body.loadThis();
            body.push(methods.indexOf(method));
            body.loadArgArray();
            body.call(Opcodes.INVOKESPECIAL, RemoteStub.class, "forward", OBJECT, Type.INT_TYPE,
                    OBJECTS);
            body.convert(OBJECT, Type.getReturnType(method));
            body.returnValue();
            node.methods.add(body.node);
        }
        classes.define(node, null);
        return addCase(OBJECT, () -> code.newInstance(Type.getObjectType(node.name)));
    }

    /** Defines the class. The dispatcher is copied into the contract's memory as it is now. */
    void finish(Dispatcher dispatcher, MethodNode fieldAdder) {
        code.mark(selection);
        code.loadArg(0);
        code.visitTableSwitchInsn(0, cases.size() - 1, cases.get(0), cases.toArray(Label[]::new));
        Bytecode getter = new Bytecode(Opcodes.ACC_STATIC, "dispatcher",
                Type.getMethodDescriptor(Type.getType(Dispatcher.class)));
        getter.visitLdcInsn(dispatcher);
        getter.returnValue();
        ClassNode node = Bytecode.newClass(
                Type.getInternalName(Generated.class), OBJECT.getInternalName(), List.of());
        node.methods.addAll(List.of(code.node, getter.node, fieldAdder));
        classes.define(node, null);
    }

    /** As in Java's serialisation, no constructor runs. A target is filled in place. */
    private int allocate(Class<?> owner, List<Field> fields) {
        return addCase(OBJECT, () -> {
            Label fill = code.newLabel();
            code.loadArg(1);
            code.dup();
            code.ifNonNull(fill);
            code.pop();
            code.newInstance(Type.getType(owner));
            code.mark(fill);
            for (Field field : fields) {
                Type type = Type.getType(field.getType());
                code.dup();
                loadArgument(fields.indexOf(field), type);
                code.putField(Type.getType(field.getDeclaringClass()), field.getName(), type);
            }
        });
    }

    private int addCase(Type result, Runnable body) {
        cases.add(code.mark());
        body.run();
        code.valueOf(result);
        code.returnValue();
        return cases.size() - 1;
    }

    private void loadArguments(Type[] types) {
        for (int i = 0; i < types.length; i++) {
            loadArgument(i, types[i]);
        }
    }

    private void loadArgument(int index, Type type) {
        code.loadArg(2);
        code.push(index);
        code.arrayLoad(OBJECT);
        code.convert(OBJECT, type);
    }
}
