// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** The places and doc comments of the user's declarations, which class files do not have. */
final class Declarations extends TreePathScanner<Void, Void> {
    private final Map<String, Declaration> found = new HashMap<>();
    private final JavacTask task;
    private final Trees trees;

    /** {@code help} is the first paragraph of the doc comment, or null. */
    record Declaration(Place place, String help) {
        BuildError error(String text) {
            return new BuildError(place, text);
        }
    }

    Declarations(JavacTask task) {
        this.task = task;
        trees = Trees.instance(task);
    }

    Declaration of(Class<?> type) {
        return found.get(type.getName());
    }

    Declaration of(Member member) {
        String key = member.getDeclaringClass().getName() + " " + member.getName();
        return found.getOrDefault(member instanceof Field ? key : key + "()",
                of(member.getDeclaringClass()));
    }

    @Override
    public Void visitClass(ClassTree tree, Void unused) {
        note(binaryName(trees.getElement(getCurrentPath())), tree, tree.getModifiers());
        return super.visitClass(tree, null);
    }

    @Override
    public Void visitMethod(MethodTree tree, Void unused) {
        noteMember(tree.getName() + "()", tree, tree.getModifiers());
        return super.visitMethod(tree, null);
    }

    @Override
    public Void visitVariable(VariableTree tree, Void unused) {
        noteMember(tree.getName().toString(), tree, tree.getModifiers());
        return super.visitVariable(tree, null);
    }

    private void noteMember(String name, Tree tree, ModifiersTree modifiers) {
        if (getCurrentPath().getParentPath().getLeaf() instanceof ClassTree) {
            Element owner = trees.getElement(getCurrentPath().getParentPath());
            note(binaryName(owner) + " " + name, tree, modifiers);
        }
    }

    private String binaryName(Element type) {
        return task.getElements().getBinaryName((TypeElement) type).toString();
    }

    private void note(String key, Tree tree, ModifiersTree modifiers) {
        CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
        // The end of the modifiers is on the line of the name, below any annotations.
        long position = Math.max(trees.getSourcePositions().getStartPosition(unit, tree),
                trees.getSourcePositions().getEndPosition(unit, modifiers));
        int line = (int) unit.getLineMap().getLineNumber(Math.max(0, position));
        String comment = Objects.requireNonNullElse(trees.getDocComment(getCurrentPath()), "");
        String help = comment.split("(?m)\\n\\s*\\n|^\\s*@", 2)[0].strip().replaceAll("\\s+", " ");
        found.put(key, new Declaration(new Place(unit.getSourceFile().getName(), line),
                help.isEmpty() ? null : help));
    }
}
