// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import vtchain.runtime.Export;
import vtchain.runtime.Intrinsic;

/** A method of a loaded class. */
final class JavaMethod implements Callee {
    final JavaClass owner;
    final MethodNode node;
    /** The C function that implements the method, or null if it is translated. */
    final String intrinsic;
    /** The start of the method's flow graph, once it is translated. */
    Step entry;
    final List<SafePoints.Candidate> safePoints = new ArrayList<>();
    private final String symbol;

    JavaMethod(JavaClass owner, MethodNode node, int index) {
        this.owner = owner;
        this.node = node;
        // javac does not let a patch declare getClass.
        intrinsic = owner.superclass == null && node.name.equals("getClass") ? "get_class"
                : Annotations.value(node.invisibleAnnotations, Intrinsic.class);
        String exported = Annotations.value(node.invisibleAnnotations, Export.class);
        String generated = owner.symbol + "_" + CText.identifier(node.name) + "_" + index;
        symbol = intrinsic != null ? intrinsic : exported != null ? exported : generated;
    }

    boolean is(int flag) {
        return (node.access & flag) != 0;
    }

    /** The value of a method that only returns a small constant, or null. */
    Integer constantResult() {
        List<Integer> code = new ArrayList<>();
        for (AbstractInsnNode at = node.instructions.getFirst(); at != null && code.size() < 2;
                at = at.getNext()) {
            if (at.getOpcode() >= 0) {
                code.add(at.getOpcode());
            }
        }
        boolean constant = code.size() == 2 && code.get(1) == Opcodes.IRETURN
                && code.get(0) >= Opcodes.ICONST_M1 && code.get(0) <= Opcodes.ICONST_5;
        return constant ? code.get(0) - Opcodes.ICONST_0 : null;
    }

    /** The kinds of the parameters, starting with the receiver's. */
    List<Kind> parameters() {
        List<Kind> kinds = new ArrayList<>();
        if (!is(Opcodes.ACC_STATIC)) {
            kinds.add(Kind.REFERENCE);
        }
        for (Type type : Type.getArgumentTypes(node.desc)) {
            kinds.add(Kind.of(type));
        }
        return kinds;
    }

    Kind result() {
        return Kind.of(Type.getReturnType(node.desc));
    }

    /** The names of the parameters in C, which are those of their local variables. */
    List<String> parameterNames() {
        List<String> names = new ArrayList<>();
        int slot = 0;
        for (Kind kind : parameters()) {
            names.add(kind.local(slot));
            slot += kind.slots();
        }
        return names;
    }

    /** The head of a C function with this method's parameters and result. */
    String prototype(String name) {
        String list = parameterNames().stream()
                .map(parameter -> Kind.ofVariable(parameter).cType + " " + parameter)
                .collect(Collectors.joining(", "));
        return "static " + result().cType + " " + name + "(" + (list.isEmpty() ? "void" : list)
                + ")";
    }

    @Override
    public String symbol() {
        return symbol;
    }

    @Override
    public Collection<JavaMethod> targets() {
        return List.of(this);
    }

    @Override
    public String toString() {
        return node.name.equals("<init>") ? "new " + owner : owner + "." + node.name;
    }
}
