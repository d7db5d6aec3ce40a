// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import vtchain.runtime.Switches;

/** Writes what the JVM would generate for a switch on patterns, and for a jar's string "+". */
final class Bootstraps {
    private static final char ARGUMENT = 1;
    private static final char CONSTANT = 2;

    private Bootstraps() {}

    /** The method returns the first label from argument 1 on that argument 0 matches. */
    static void patternSwitch(InvokeDynamicInsnNode site, Bytecode code) {
        Label present = code.newLabel();
        code.loadArg(0);
        code.ifNonNull(present);
        code.push(-1);
        code.returnValue();
        code.mark(present);
        for (int i = 0; i < site.bsmArgs.length; i++) {
            Label next = code.newLabel();
            code.loadArg(1);
            code.push(i);
            code.ifICmp(GeneratorAdapter.GT, next);
            match(site, site.bsmArgs[i], code, next);
            code.push(i);
            code.returnValue();
            code.mark(next);
        }
        code.push(site.bsmArgs.length);
        code.returnValue();
    }

    static void concatenation(InvokeDynamicInsnNode site, Bytecode code) {
        Type[] arguments = Type.getArgumentTypes(site.desc);
        String recipe = site.bsmArgs.length > 0 ? (String) site.bsmArgs[0]
                : String.valueOf(ARGUMENT).repeat(arguments.length);
        int argument = 0;
        int constant = 1;
        code.startText("");
        for (String part : recipe.split("(?<=[\1\2])|(?=[\1\2])")) {
            if (part.indexOf(ARGUMENT) == 0) {
                code.loadArg(argument);
                code.append(arguments[argument++]);
            } else {
                code.push(part.indexOf(CONSTANT) == 0 ? "" + site.bsmArgs[constant++] : part);
                code.append(Bytecode.STRING);
            }
        }
        code.endText();
        code.returnValue();
    }

    private static void match(InvokeDynamicInsnNode site, Object label, Bytecode code, Label next) {
        code.loadArg(0);
        if (label instanceof Type type) {
            code.instanceOf(type);
        } else if (label instanceof ConstantDynamic constant) {
            // It describes the call EnumDesc.of(ClassDesc.of(className), name).
            var owner = (ConstantDynamic) constant.getBootstrapMethodArgument(1);
            String className = (String) owner.getBootstrapMethodArgument(1);
            matchConstant(Type.getObjectType(className.replace('.', '/')),
                    (String) constant.getBootstrapMethodArgument(2), code, next);
        } else if (site.name.equals("enumSwitch")) {
            matchConstant(Type.getArgumentTypes(site.desc)[0], (String) label, code, next);
        } else if (label instanceof Integer number) {
            code.push(number);
            code.call(Opcodes.INVOKESTATIC, Switches.class, "isNumber",
                    Type.BOOLEAN_TYPE, Bytecode.OBJECT, Type.INT_TYPE);
        } else {
            code.push((String) label);
            code.swap();
            code.call(Opcodes.INVOKEVIRTUAL, String.class, "equals", Type.BOOLEAN_TYPE,
                    Bytecode.OBJECT);
        }
        code.ifZCmp(GeneratorAdapter.EQ, next);
    }

    /** Comparing names, not constants, leaves the enum uninitialised if the value is not of it. */
    private static void matchConstant(Type type, String name, Bytecode code, Label next) {
        code.instanceOf(type);
        code.ifZCmp(GeneratorAdapter.EQ, next);
        code.push(name);
        code.loadArg(0);
        code.call(Opcodes.INVOKEVIRTUAL, Enum.class, "name", Bytecode.STRING);
        code.call(Opcodes.INVOKEVIRTUAL, String.class, "equals", Type.BOOLEAN_TYPE,
                Bytecode.OBJECT);
    }
}
