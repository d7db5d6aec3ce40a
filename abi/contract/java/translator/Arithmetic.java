// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;

/** The C expressions for the instructions from IADD to DCMPG, except IINC. */
final class Arithmetic {
    private static final Map<Integer, Rule> RULES = new HashMap<>();

    /** In the pattern, A and B stand for the operands. */
    private record Rule(Kind result, String pattern) {}

    static {
        define(Opcodes.IADD, "ijfd", "(A + B)");
        define(Opcodes.ISUB, "ijfd", "(A - B)");
        define(Opcodes.IMUL, "ijfd", "(A * B)");
        define(Opcodes.IDIV, "ijfd", "divide32(A, B)", "divide64(A, B)", "(A / B)");
        define(Opcodes.IREM, "ijfd", "remainder32(A, B)", "remainder64(A, B)", "fmodf(A, B)",
                "fmod(A, B)");
        define(Opcodes.INEG, "ijfd", "(-A)");
        define(Opcodes.ISHL, "ij", "(i32)((u32)A << (B & 31))", "(i64)((u64)A << (B & 63))");
        define(Opcodes.ISHR, "ij", "(A >> (B & 31))", "(A >> (B & 63))");
        define(Opcodes.IUSHR, "ij", "(i32)((u32)A >> (B & 31))", "(i64)((u64)A >> (B & 63))");
        define(Opcodes.IAND, "ij", "(A & B)");
        define(Opcodes.IOR, "ij", "(A | B)");
        define(Opcodes.IXOR, "ij", "(A ^ B)");
        define(Opcodes.I2L, "jfd", "(i64)A", "(float)A", "(double)A");
        define(Opcodes.L2I, "ifd", "(i32)A", "(float)A", "(double)A");
        define(Opcodes.F2I, "ijd", "saturate32(A)", "saturate64(A)", "(double)A");
        define(Opcodes.D2I, "ijf", "saturate32(A)", "saturate64(A)", "(float)A");
        define(Opcodes.I2B, "iii", "(i32)(i8)A", "(i32)(u16)A", "(i32)(i16)A");
        define(Opcodes.LCMP, "iiiii", "compare64(A, B)", "compare_low(A, B)", "compare_high(A, B)",
                "compare_low(A, B)", "compare_high(A, B)");
    }

    private Arithmetic() {}

    static boolean covers(int opcode) {
        return RULES.containsKey(opcode);
    }

    static boolean isIntegerDivision(int opcode) {
        return opcode == Opcodes.IDIV || opcode == Opcodes.LDIV || opcode == Opcodes.IREM
                || opcode == Opcodes.LREM;
    }

    static void apply(int opcode, Operands operands) {
        Rule rule = RULES.get(opcode);
        String pattern = rule.pattern.replace("A", "%1$s").replace("B", "%2$s");
        List<Value> arguments = operands.pop(rule.pattern.contains("B") ? 2 : 1);
        operands.push(rule.result, String.format(pattern, arguments.toArray()));
    }

    /** Defines consecutive opcodes, one for each result kind. The last pattern repeats. */
    private static void define(int first, String results, String... patterns) {
        for (int i = 0; i < results.length(); i++) {
            RULES.put(first + i, new Rule(Kind.ofVariable(results.substring(i)),
                    patterns[Math.min(i, patterns.length - 1)]));
        }
    }
}
