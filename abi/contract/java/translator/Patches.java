// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;
import vtchain.runtime.Added;
import vtchain.runtime.Intrinsic;
import vtchain.runtime.Jdk;
import vtchain.runtime.Patch;

/** Merges the classes that are marked {@link Patch} into the JDK's classes. */
final class Patches {
    private final Map<String, List<ClassNode>> byTarget = new HashMap<>();
    private final List<ClassNode> ordinary = new ArrayList<>();
    private final Set<String> members = new HashSet<>();

    Patches(List<ClassNode> nodes) {
        Map<String, String> targets = new HashMap<>();
        for (ClassNode node : nodes) {
            String target = Annotations.value(node.invisibleAnnotations, Patch.class);
            if (target != null) {
                targets.put(node.name, target.replace('.', '/'));
            }
        }
        for (ClassNode node : nodes) {
            ClassNode renamed = new ClassNode();
            node.accept(new ClassRemapper(renamed, new SimpleRemapper(targets)));
            if (!targets.containsKey(node.name)) {
                ordinary.add(renamed);
            } else if (isForThisJdk(node.invisibleAnnotations)) {
                renamed.methods.removeIf(method -> !isForThisJdk(method.invisibleAnnotations));
                byTarget.computeIfAbsent(renamed.name, name -> new ArrayList<>()).add(renamed);
            }
        }
    }

    /** The given classes that are not patches, with each patch's name changed to its target's. */
    List<ClassNode> ordinaryClasses() {
        return ordinary;
    }

    /** Whether a patch declares a field (by name) or a method (by name and descriptor). */
    boolean declares(String owner, String member) {
        return members.contains(owner + "." + member);
    }

    ClassNode apply(ClassNode target) {
        for (ClassNode patch : byTarget.getOrDefault(target.name, List.of())) {
            patch.fields.forEach(field -> merge(target, field));
            patch.methods.forEach(method -> merge(target, method));
        }
        return target;
    }

    private static boolean isForThisJdk(List<AnnotationNode> annotations) {
        String release = Annotations.value(annotations, Jdk.class);
        return release == null || Integer.parseInt(release) == Runtime.version().feature();
    }

    private void merge(ClassNode target, FieldNode field) {
        members.add(target.name + "." + field.name);
        target.fields.removeIf(original -> original.name.equals(field.name));
        target.fields.add(field);
    }

    private void merge(ClassNode target, MethodNode method) {
        boolean added = Annotations.value(method.invisibleAnnotations, Added.class) != null;
        if (method.name.startsWith("<") && !added) {
            return;
        }
        Predicate<MethodNode> same =
                original -> original.name.equals(method.name) && original.desc.equals(method.desc);
        if (!added && target.methods.stream().noneMatch(same)) {
            throw new IllegalStateException(
                    "this JDK has no " + target.name + "." + method.name + method.desc);
        }
        members.add(target.name + "." + method.name + method.desc);
        if ((method.access & Opcodes.ACC_NATIVE) == 0
                || Annotations.value(method.invisibleAnnotations, Intrinsic.class) != null) {
            // The original's visibility decides what overrides it.
            target.methods.stream().filter(same).forEach(
                    original -> method.access = original.access & ~Opcodes.ACC_NATIVE);
            target.methods.removeIf(same);
            target.methods.add(method);
        }
    }
}
