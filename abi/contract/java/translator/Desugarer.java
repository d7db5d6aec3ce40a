// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.invoke.LambdaMetafactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Replaces invokedynamic by ordinary code: classes for lambdas, and methods for the rest. */
final class Desugarer {
    private static final int[] OPCODE_OF_HANDLE = {Opcodes.INVOKEVIRTUAL, Opcodes.INVOKESTATIC,
        Opcodes.INVOKESPECIAL, Opcodes.INVOKESPECIAL, Opcodes.INVOKEINTERFACE};

    private final Classes classes;
    private int lambdas;
    private int sites;

    Desugarer(Classes classes) {
        this.classes = classes;
    }

    void rewrite(JavaMethod method) {
        int line = 0;
        for (AbstractInsnNode instruction : method.node.instructions.toArray()) {
            line = instruction instanceof LineNumberNode number ? number.line : line;
            if (instruction instanceof InvokeDynamicInsnNode site) {
                try {
                    replace(method, site, line);
                } catch (Unresolved e) {
                    // The instruction stays, and is reported if it can be reached.
                    continue;
                }
            }
        }
    }

    private void replace(JavaMethod method, InvokeDynamicInsnNode site, int line) {
        Bytecode code = new Bytecode(Opcodes.ACC_STATIC, "$" + site.name + sites++, site.desc);
        JavaClass owner = method.owner;
        switch (site.bsm.getOwner()) {
            case "java/lang/invoke/LambdaMetafactory" -> owner = lambda(owner, site, line, code);
            case "java/lang/invoke/StringConcatFactory" -> Bootstraps.concatenation(site, code);
            case "java/lang/runtime/ObjectMethods" -> recordMethod(owner, site, code);
            case "java/lang/runtime/SwitchBootstraps" -> Bootstraps.patternSwitch(site, code);
            default -> {
                return;
            }
        }
        owner.add(code.node);
        method.node.instructions.set(site, new MethodInsnNode(
                Opcodes.INVOKESTATIC, owner.node.name, code.node.name, site.desc));
    }

    /** Defines the class of a lambda, and writes the code that creates an instance. */
    private JavaClass lambda(JavaClass host, InvokeDynamicInsnNode site, int line,
            Bytecode factory) {
        List<String> interfaces = new ArrayList<>();
        interfaces.add(Type.getReturnType(site.desc).getInternalName());
        List<Type> signatures = new ArrayList<>(List.of((Type) site.bsmArgs[0]));
        // The further arguments of altMetafactory are flags, marker interfaces and bridges.
        if (site.bsmArgs.length > 3
                && ((Integer) site.bsmArgs[3] & LambdaMetafactory.FLAG_SERIALIZABLE) != 0) {
            interfaces.add("java/io/Serializable");
        }
        for (int i = 3; i < site.bsmArgs.length; i++) {
            if (site.bsmArgs[i] instanceof Type extra && extra.getSort() == Type.METHOD) {
                signatures.add(extra);
            } else if (site.bsmArgs[i] instanceof Type marker) {
                interfaces.add(marker.getInternalName());
            }
        }
        ClassNode node = Bytecode.newClass(
                host.node.name + "$$Lambda$" + lambdas++, "java/lang/Object", interfaces);
        Type self = Type.getObjectType(node.name);
        Type[] captured = Type.getArgumentTypes(site.desc);
        factory.newInstance(self);
        for (int i = 0; i < captured.length; i++) {
            node.visitField(0, "captured" + i, captured[i].getDescriptor(), null, null);
            factory.dup();
            factory.loadArg(i);
            factory.putField(self, "captured" + i, captured[i]);
        }
        factory.returnValue();
        signatures.forEach(signature -> node.methods.add(forwarder(self, site, signature, line)));
        classes.define(node, host.file);
        return classes.get(self);
    }

    /** The interface's method, which adapts its arguments and calls the lambda's body. */
    private static MethodNode forwarder(Type self, InvokeDynamicInsnNode site, Type signature,
            int line) {
        Handle body = (Handle) site.bsmArgs[1];
        Type owner = Type.getObjectType(body.getOwner());
        Type result = Type.getReturnType(body.getDesc());
        List<Type> wanted = new ArrayList<>(List.of(Type.getArgumentTypes(body.getDesc())));
        Bytecode code = new Bytecode(Opcodes.ACC_PUBLIC, site.name, signature.getDescriptor());
        code.visitLineNumber(line, code.mark());
        if (body.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
            code.newInstance(owner);
            code.dup();
            result = owner;
        } else if (body.getTag() != Opcodes.H_INVOKESTATIC) {
            wanted.add(0, owner);
        }
        Type[] captured = Type.getArgumentTypes(site.desc);
        for (int i = 0; i < captured.length; i++) {
            code.loadThis();
            code.getField(self, "captured" + i, captured[i]);
        }
        Type[] actual = ((Type) site.bsmArgs[2]).getArgumentTypes();
        for (int i = 0; i < actual.length; i++) {
            code.loadArg(i);
            code.convert(signature.getArgumentTypes()[i], actual[i]);
            code.convert(actual[i], wanted.get(captured.length + i));
        }
        code.visitMethodInsn(OPCODE_OF_HANDLE[body.getTag() - Opcodes.H_INVOKEVIRTUAL],
                body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
        code.convert(result, signature.getReturnType());
        code.returnValue();
        return code.node;
    }

    private static void recordMethod(JavaClass type, InvokeDynamicInsnNode site, Bytecode code) {
        List<Handle> components =
                Arrays.stream(site.bsmArgs).skip(2).map(Handle.class::cast).toList();
        switch (site.name) {
            case "toString" -> recordToString(type, components, code);
            case "hashCode" -> recordHashCode(components, code);
            default -> recordEquals(type, components, code);
        }
        code.returnValue();
    }

    private static void recordToString(JavaClass type, List<Handle> components, Bytecode code) {
        code.startText(type.simpleName() + "[");
        for (Handle component : components) {
            code.push((component == components.get(0) ? "" : ", ") + component.getName() + "=");
            code.append(Bytecode.STRING);
            code.append(load(code, 0, component));
        }
        code.push("]");
        code.append(Bytecode.STRING);
        code.endText();
    }

    private static void recordHashCode(List<Handle> components, Bytecode code) {
        code.push(0);
        for (Handle component : components) {
            code.push(31);
            code.visitInsn(Opcodes.IMUL);
            code.valueOf(load(code, 0, component));
            code.call(Opcodes.INVOKESTATIC, Objects.class, "hashCode", Type.INT_TYPE,
                    Bytecode.OBJECT);
            code.visitInsn(Opcodes.IADD);
        }
    }

    private static void recordEquals(JavaClass type, List<Handle> components, Bytecode code) {
        Label different = code.newLabel();
        code.loadArg(1);
        code.instanceOf(type.type);
        code.ifZCmp(GeneratorAdapter.EQ, different);
        for (Handle component : components) {
            code.valueOf(load(code, 0, component));
            code.valueOf(load(code, 1, component));
            code.call(Opcodes.INVOKESTATIC, Objects.class, "equals", Type.BOOLEAN_TYPE,
                    Bytecode.OBJECT, Bytecode.OBJECT);
            code.ifZCmp(GeneratorAdapter.EQ, different);
        }
        code.push(true);
        code.returnValue();
        code.mark(different);
        code.push(false);
    }

    private static Type load(Bytecode code, int argument, Handle field) {
        code.loadArg(argument);
        code.visitFieldInsn(Opcodes.GETFIELD, field.getOwner(), field.getName(), field.getDesc());
        return Type.getType(field.getDesc());
    }
}
