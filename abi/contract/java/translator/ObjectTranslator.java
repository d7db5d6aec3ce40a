// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Translates the instructions that involve objects: fields, arrays, calls and type tests. */
final class ObjectTranslator {
    /** The element types in the order of the opcodes that load and store them. */
    private static final List<Type> ELEMENTS = Stream.of(
            "I", "J", "F", "D", "Ljava/lang/Object;", "B", "C", "S").map(Type::getType).toList();
    /** The element types in the order of NEWARRAY's operand. */
    private static final String NEW_ELEMENTS = "ZCFDBSIJ";

    private final Program program;
    private final Classes classes;
    private final JavaMethod method;
    private final Flow flow;
    private final Operands operands;

    ObjectTranslator(Program program, JavaMethod method, Flow flow) {
        this.program = program;
        this.method = method;
        this.flow = flow;
        classes = program.classes;
        operands = flow.operands;
    }

    void pushConstant(Kind kind, Object value) {
        operands.pushConstant(kind,
                kind == Kind.REFERENCE ? program.image.reference(value) : CText.number(value));
    }

    void instruction(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof FieldInsnNode access) {
            field(opcode, classes.get(access.owner).field(access.name));
        } else if (instruction instanceof MethodInsnNode call) {
            invoke(call);
        } else if (instruction instanceof TypeInsnNode typed) {
            typed(opcode, classes.get(typed.desc));
        } else if (instruction instanceof IntInsnNode array) {
            newArray(classes.get("[" + NEW_ELEMENTS.charAt(array.operand - Opcodes.T_BOOLEAN)));
        } else if (instruction instanceof MultiANewArrayInsnNode array) {
            newArrays(classes.get(array.desc), array.dims);
        } else if (opcode <= Opcodes.SALOAD) {
            Type type = ELEMENTS.get(opcode - Opcodes.IALOAD);
            operands.pushResult(Kind.of(type), element(type, operands.pop(2)));
        } else if (opcode <= Opcodes.SASTORE) {
            storeElement(ELEMENTS.get(opcode - Opcodes.IASTORE), operands.pop(3));
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            flow.endUnsupported(dynamic.bsm.getOwner() + " is not supported: it needs reflection");
        } else {
            // The remaining two enter and leave a monitor, which one thread can always do.
            Value object = operands.pop();
            flow.checkNotNull(object);
            if (opcode == Opcodes.ARRAYLENGTH) {
                operands.pushResult(Kind.INT, "LENGTH(" + object + ")");
            } else if (opcode == Opcodes.ATHROW) {
                flow.end("pending = " + object + "; " + flow.raise());
            }
        }
    }

    private boolean refuses(String objection) {
        if (objection != null) {
            flow.endUnsupported(objection);
        }
        return objection != null;
    }

    /** The JDK's initialisers only set static fields, so they can wait until one is used. */
    private void initialize(JavaClass type, boolean usesField) {
        boolean started = type == method.owner
                || !type.is(Opcodes.ACC_INTERFACE) && method.owner.supertypes.contains(type);
        if (type.needsInitialization() && (classes.isFromJdk(type) ? usesField : !started)) {
            flow.raiseIf(program.initialize(type));
        }
    }

    private void field(int opcode, JavaField field) {
        if (refuses(program.library.objection(field))) {
            return;
        }
        Kind kind = Kind.of(field.type);
        if (opcode == Opcodes.GETSTATIC && field.is(Opcodes.ACC_FINAL)
                && (field.owner.preinitialized || field.node.value != null)) {
            pushJdkConstant(field);
            return;
        }
        boolean reads = opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD;
        Value value = reads ? null : operands.pop();
        program.use(field, reads);
        String place = field.symbol();
        if (field.is(Opcodes.ACC_STATIC)) {
            initialize(field.owner, true);
        } else {
            Value object = operands.pop();
            flow.checkNotNull(object);
            place = "FIELD(" + Kind.storedType(field.type) + ", " + object + ", " + place + ")";
        }
        if (reads) {
            operands.pushResult(kind, place);
        } else {
            flow.emit(place + " = " + value + ";");
        }
    }

    private void pushJdkConstant(JavaField constant) {
        JavaField addressed = HostHeap.offsetIn(constant, classes);
        if (addressed != null) {
            program.use(addressed, true);
            operands.pushConstant(Kind.LONG, "(i64)" + addressed.symbol());
        } else {
            pushConstant(Kind.of(constant.type), HostHeap.read(null, constant));
        }
    }

    private void invoke(MethodInsnNode call) {
        JavaClass receiver = classes.get(call.owner);
        JavaMethod declared = receiver.resolve(call.name, call.desc);
        if (refuses(program.library.objection(declared))) {
            return;
        }
        if ("jdk_data".equals(declared.intrinsic)) {
            pushConstant(declared.result(), program.library.data.get(call.name));
            return;
        }
        List<Value> arguments = operands.pop(declared.parameters().size());
        if (call.getOpcode() == Opcodes.INVOKESTATIC) {
            initialize(declared.owner, false);
        } else if (!call.name.equals("<init>")) {
            flow.checkNotNull(arguments.get(0));
        } else if (receiver.superclass == null) {
            return;
        }
        boolean direct = call.getOpcode() == Opcodes.INVOKESPECIAL || receiver.is(Opcodes.ACC_FINAL)
                || declared.is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL);
        if (direct && declared.constantResult() != null && !declared.owner.isUsers()) {
            pushConstant(Kind.INT, declared.constantResult());
            return;
        }
        Callee callee = direct ? program.reach(declared) : program.virtualCall(receiver, declared);
        flow.noteCall(callee);
        if (receiver.extendsClass("vtchain/internal/Storage")) {
            flow.publishLine();
        }
        String expression = callee.symbol() + "(" + join(arguments) + ")";
        if (declared.result() == Kind.VOID) {
            flow.emit(expression + ";");
        } else {
            operands.pushResult(declared.result(), expression);
        }
        flow.raiseIf("pending");
        flow.allowCollection();
    }

    private void typed(int opcode, JavaClass type) {
        if (opcode == Opcodes.ANEWARRAY) {
            newArray(classes.get("[" + type.type.getDescriptor()));
        } else if (opcode == Opcodes.INSTANCEOF && program.assumeNoInstance(type, method)) {
            operands.pop();
            pushConstant(Kind.INT, 0);
        } else if (opcode == Opcodes.INSTANCEOF) {
            Value object = operands.pop();
            operands.pushResult(Kind.INT,
                    object + " && " + program.isInstance(object.text(), type));
        } else if (opcode == Opcodes.CHECKCAST) {
            Value object = operands.peek();
            flow.emit("if (" + object + " && !" + program.isInstance(object.text(), type)
                    + ") { throw_class_cast(" + object + ", " + program.image.reference(type)
                    + "); " + flow.raise() + " }");
        } else if (!refuses(program.library.objection(type))) {
            initialize(type, false);
            flow.noteAllocation();
            String allocation = "NEW(" + program.instantiate(type) + ")";
            flow.notNull.add(operands.pushResult(Kind.REFERENCE, allocation).text());
        }
    }

    private void newArray(JavaClass type) {
        Value array = operands.pushResult(Kind.REFERENCE, "new_array(" + program.instantiate(type)
                + ", " + Kind.storedSize(type.component.type) + ", " + operands.pop() + ")");
        flow.raiseIf("!" + array);
        flow.notNull.add(array.text());
        flow.noteAllocation();
        flow.allowCollection();
    }

    private void newArrays(JavaClass type, int dimensions) {
        List<Value> lengths = operands.pop(dimensions);
        JavaClass level = type;
        for (int i = 0; i < dimensions; i++, level = level.component) {
            flow.emit("set_dimension(" + i + ", " + program.instantiate(level) + ", "
                    + Kind.storedSize(level.component.type) + ", " + lengths.get(i) + ");");
        }
        flow.raiseIf("!" + operands.pushResult(
                Kind.REFERENCE, "new_arrays(dimensions, " + dimensions + ")"));
        flow.noteAllocation();
        flow.allowCollection();
    }

    /** Checks the array and the index, which are the first two operands. */
    private String element(Type type, List<Value> place) {
        String arguments = place.get(0) + ", " + place.get(1);
        flow.raiseIf("OUTSIDE(" + arguments + ")");
        return "ELEMENT(" + Kind.storedType(type) + ", " + arguments + ")";
    }

    private void storeElement(Type type, List<Value> arguments) {
        String element = element(type, arguments);
        if (Kind.of(type) == Kind.REFERENCE
                && (method.owner.isUsers() || classes.isFromJar(method.owner))) {
            flow.raiseIf("(check_store(" + arguments.get(0) + ", " + arguments.get(2)
                    + "), pending)");
        }
        flow.emit(element + " = " + arguments.get(2) + ";");
    }

    private static String join(List<?> parts) {
        return parts.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
