// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;

/**
 * Finds the storage whose fallback marks absence: it is a field that the sources compare something
 * with, as in {@code orders.get(id) == NONE}. A copy of it would not be recognised.
 */
final class Markers extends TreePathScanner<Void, Void> {
    private final Map<String, Element> fallbacks = new HashMap<>();
    private final Set<Element> compared = new HashSet<>();
    private final Trees trees;

    private Markers(JavacTask task) {
        trees = Trees.instance(task);
    }

    /** The names of these cells and maps. */
    static Set<String> find(JavacTask task, Iterable<? extends CompilationUnitTree> units) {
        Markers markers = new Markers(task);
        units.forEach(unit -> markers.scan(unit, null));
        markers.fallbacks.values().retainAll(markers.compared);
        return markers.fallbacks.keySet();
    }

    @Override
    public Void visitNewClass(NewClassTree creation, Void unused) {
        Element constructor = element(creation);
        if (constructor != null && creation.getArguments().size() == 1 && constructor
                .getEnclosingElement().toString().matches("vtchain\\.(Cell|StorageMap)")) {
            Tree parent = getCurrentPath().getParentPath().getLeaf();
            Element storage = element(
                    parent instanceof AssignmentTree store ? store.getVariable() : parent);
            Element fallback = element(creation.getArguments().get(0));
            if (isField(storage) && isField(fallback)) {
                fallbacks.put(storage.getSimpleName().toString(), fallback);
            }
        }
        return super.visitNewClass(creation, null);
    }

    @Override
    public Void visitBinary(BinaryTree operation, Void unused) {
        if (operation.getKind() == Tree.Kind.EQUAL_TO
                || operation.getKind() == Tree.Kind.NOT_EQUAL_TO) {
            compared.add(element(operation.getLeftOperand()));
            compared.add(element(operation.getRightOperand()));
        }
        return super.visitBinary(operation, null);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
        Element method = element(call);
        if (method != null && method.getSimpleName().contentEquals("equals")) {
            call.getArguments().forEach(argument -> compared.add(element(argument)));
            if (call.getMethodSelect() instanceof MemberSelectTree selection) {
                compared.add(element(selection.getExpression()));
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    private Element element(Tree tree) {
        return trees.getElement(new TreePath(getCurrentPath(), tree));
    }

    private static boolean isField(Element element) {
        return element != null && element.getKind() == ElementKind.FIELD;
    }
}
