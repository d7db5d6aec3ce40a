// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Writes the analysed program as one C file, with the tables that need all of it to be known. */
final class Linker {
    private final Program program;
    private final Layout layout;
    private final StringBuilder out = new StringBuilder();

    private Linker(Program program) {
        this.program = program;
        layout = new Layout(program.instantiated);
    }

    static String link(Program program) {
        Linker linker = new Linker(program);
        linker.line("#include \"runtime.h\"");
        linker.constants();
        program.image.write(linker.out, linker.layout);
        linker.tables();
        program.statics.forEach(linker::staticField);
        linker.roots();
        program.functions.keySet().forEach(
                method -> linker.line(method.prototype(method.symbol()) + ";"));
        program.tested.forEach(linker::typeTest);
        program.initialized.forEach(type -> linker.line("CLASS_STATE(" + type.symbol + ");"));
        program.initialized.forEach(linker::initializer);
        linker.enumValues();
        program.virtualCalls.values().forEach(linker::dispatcher);
        SafePoints safePoints = new SafePoints(program);
        program.functions.forEach(
                (method, function) -> linker.out.append(safePoints.complete(method, function)));
        return linker.out.toString();
    }

    private void constants() {
        line("enum {");
        for (JavaClass type : layout.classes()) {
            line(type.symbol + " = " + layout.number(type) + ", " + type.symbol + "_size = "
                    + Layout.align(layout.size(type), 8) + ",");
        }
        for (JavaField field : program.instanceFields) {
            layout.size(field.owner);
            line(field.symbol() + " = " + field.offset + ",");
        }
        line("};");
    }

    private void tables() {
        line("static ref class_object(i32 number) {\nstatic const ref table[] = {NULL,");
        layout.classes().forEach(type -> line(program.image.reference(type) + ","));
        line("};\nreturn table[number];\n}");
        line("static u32 class_shape(i32 number) {\nstatic const u32 table[] = {0,");
        layout.classes().forEach(type -> line(shape(type) + ","));
        line("};\nreturn table[number];\n}");
        line("static ref string_literal(i32 index) {\nstatic const ref table[] = {");
        program.literals.forEach(text -> line(program.image.reference(text) + ","));
        line("NULL};\nreturn table[index];\n}");
    }

    /** What the garbage collector needs to know about a class. */
    private String shape(JavaClass type) {
        if (type.component != null) {
            Type element = type.component.type;
            return "SHAPE(" + Kind.storedSize(element) + ", 1, "
                    + (Kind.of(element) == Kind.REFERENCE ? 1 : 0) + ")";
        }
        boolean hasReferences = type.supertypes.stream()
                .flatMap(parent -> parent.fields.values().stream())
                .anyMatch(field -> field.used && !field.is(Opcodes.ACC_STATIC)
                        && Kind.of(field.type) == Kind.REFERENCE);
        return "SHAPE(" + type.symbol + "_size, 0, " + (hasReferences ? 1 : 0) + ")";
    }

    private void staticField(JavaField field) {
        Object value = field.initialValue();
        Kind kind = Kind.of(field.type);
        String initial = value == null ? "0" : switch (kind) {
            case REFERENCE -> program.image.reference(value);
            case FLOAT, DOUBLE -> Double.toHexString(((Number) value).doubleValue())
                    .replace("Infinity", "INFINITY").replace("NaN", "NAN");
            default -> CText.number(value);
        };
        String root = isRoot(field) ? "GC_ROOT " : "";
        line("static " + root + kind.cType + " " + field.symbol() + " = " + initial + ";");
    }

    private static boolean isRoot(JavaField field) {
        return Kind.of(field.type) == Kind.REFERENCE && field.written && field.read;
    }

    /** Texts and tables of numbers are left out, because their words can look like addresses. */
    private void roots() {
        line("static GC_COLD void gc_keep_globals(void) {");
        line("gc_keep_range(image, image_roots_size);");
        program.statics.stream().filter(Linker::isRoot)
                .forEach(field -> line("gc_keep(" + field.symbol() + ");"));
        line("}");
    }

    private void typeTest(JavaClass type) {
        line("static int " + type.symbol + "_has(i32 number) {");
        if (!program.instancesOf(type).isEmpty()) {
            line("switch (number) { " + cases(program.instancesOf(type)) + "return 1; }");
        }
        line("return 0;\n}");
    }

    private void initializer(JavaClass type) {
        line("static int " + type.symbol + "_initialize(void) {");
        line("if (begin_initializer(&" + type.symbol + "_state)) return 1;");
        type.initializedBefore().forEach(
                parent -> line("if (!pending) (void)" + program.initialize(parent) + ";"));
        if (type.initializer() != null) {
            line("if (!pending) " + type.initializer().symbol() + "();");
        }
        line("return end_initializer(&" + type.symbol + "_state);\n}");
    }

    private void enumValues() {
        line("static ref enum_values(ref type) {");
        program.enumValues.forEach((type, values) -> line(
                "if (type == " + program.image.reference(type) + ") return "
                + (type.needsInitialization() ? program.initialize(type) + " ? NULL : " : "")
                + values.symbol() + "();"));
        line("return NULL;\n}");
    }

    /** A switch in place of a method table lets clang inline the targets. */
    private void dispatcher(VirtualCall call) {
        Map<JavaMethod, List<JavaClass>> receivers = new LinkedHashMap<>();
        call.choices.forEach((type, method) ->
                receivers.computeIfAbsent(method, key -> new ArrayList<>()).add(type));
        if (receivers.size() == 1) {
            line("#define " + call.symbol() + " " + call.targets().iterator().next().symbol());
            return;
        }
        line(call.declared.prototype(call.symbol()) + " {");
        if (receivers.isEmpty()) {
            line("__builtin_trap();\n}");
            return;
        }
        JavaMethod commonest = Collections.max(receivers.keySet(),
                Comparator.comparing(method -> receivers.get(method).size()));
        String arguments = "(" + String.join(", ", call.declared.parameterNames()) + ");";
        line("switch (CLASS_OF(rl0)) {");
        receivers.forEach((method, types) -> line((method == commonest ? "default: " : cases(types))
                + "return " + method.symbol() + arguments));
        line("}\n}");
    }

    private String cases(List<JavaClass> types) {
        return types.stream().map(layout::number).sorted().map(number -> "case " + number + ": ")
                .collect(Collectors.joining());
    }

    private void line(String text) {
        out.append(text).append('\n');
    }
}
