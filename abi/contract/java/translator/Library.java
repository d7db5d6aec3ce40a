// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;

/** Decides which parts of the JDK a contract has, by the rules in {@code library.txt}. */
final class Library {
    private static final String AVAILABLE = "available";

    private static final String ON_REQUEST = "available if the sources use one on the same line";

    final HostData data;
    private final Map<String, String> rules = new HashMap<>();
    private final Classes classes;

    Library(Classes classes, Jars jars, Path table) throws IOException {
        this.classes = classes;
        Mentions mentions = new Mentions(classes.usersDefinitions(), jars);
        data = new HostData(mentions);
        String section = null;
        for (String line : Files.readAllLines(table)) {
            if (line.startsWith("[")) {
                section = line.substring(1, line.length() - 1);
            } else if (!line.isBlank() && !line.startsWith("#")) {
                List<String> names = List.of(line.split(" "));
                for (String name : names) {
                    if (!section.equals(ON_REQUEST)) {
                        rules.put(name, section);
                    } else if (names.stream().anyMatch(mentions::has)) {
                        rules.put(name, AVAILABLE);
                    }
                }
            }
        }
    }

    /** Why a contract cannot call the method, or null if it can. */
    String objection(JavaMethod method) {
        JavaClass owner = method.owner;
        if (method.intrinsic != null
                || classes.isPatched(owner, method.node.name + method.node.desc)
                || method.is(Opcodes.ACC_ABSTRACT) && owner.is(Opcodes.ACC_INTERFACE)) {
            return null;
        }
        String reason = reason(owner, method.node.name);
        if (reason == null && method.is(Opcodes.ACC_NATIVE)) {
            reason = "a contract cannot call native code";
        }
        return describe(method, reason);
    }

    /** Why a contract cannot use the field, or null if it can. */
    String objection(JavaField field) {
        return classes.isPatched(field.owner, field.node.name) ? null
                : describe(field, reason(field.owner, field.node.name));
    }

    /** Why a contract cannot create an instance, or null if it can. */
    String objection(JavaClass type) {
        return describe("new " + type, reason(type, "<init>"));
    }

    private static String describe(Object subject, String reason) {
        return reason == null ? null : subject + " is not supported: " + reason;
    }

    /** The most specific rule wins: member, class, outer class, then the packages. */
    private String reason(JavaClass owner, String member) {
        if (!classes.isFromJdk(owner)) {
            return null;
        }
        String name = owner + "." + member;
        if (!rules.containsKey(name) && owner.extendsClass("java/lang/Throwable")) {
            return null;
        }
        while (!rules.containsKey(name)) {
            int end = Math.max(name.lastIndexOf('.'), name.lastIndexOf('$'));
            name = end < 0 ? "*" : name.substring(0, end);
        }
        return rules.get(name).equals(AVAILABLE) ? null : rules.get(name);
    }
}
