// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Refuses statements that look as if they changed something, but whose result is dropped. */
final class LostEffects extends TreePathScanner<Void, Void> {
    private static final String NOT_EMITTED = "this event is never emitted; pass it to Chain.emit";

    private final Map<Place, String> errors = new TreeMap<>();
    private final Map<Element, Place> unusedEvents = new HashMap<>();
    private final JavacTask task;
    private final Trees trees;

    LostEffects(JavacTask task) {
        this.task = task;
        trees = Trees.instance(task);
    }

    void check(Iterable<? extends CompilationUnitTree> units) {
        units.forEach(unit -> scan(unit, null));
        unusedEvents.values().forEach(place -> errors.put(place, NOT_EMITTED));
        BuildError.throwIfAny(errors);
    }

    @Override
    public Void visitExpressionStatement(ExpressionStatementTree statement, Void unused) {
        Tree dropped = statement.getExpression();
        if (isNewEvent(dropped)) {
            errors.put(place(statement), NOT_EMITTED);
        } else if (dropped instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree method
                && is(call, "java.util.stream.BaseStream")
                && method.getIdentifier().toString().matches("peek|filter|map.*|flatMap.*")) {
            errors.put(place(statement),
                    "this stream never runs, because it has no terminal operation; use forEach");
        }
        return super.visitExpressionStatement(statement, null);
    }

    @Override
    public Void visitVariable(VariableTree variable, Void unused) {
        Element element = trees.getElement(getCurrentPath());
        if (element != null && element.getKind() == ElementKind.LOCAL_VARIABLE
                && isNewEvent(variable.getInitializer())) {
            unusedEvents.put(element, place(variable));
        }
        return super.visitVariable(variable, null);
    }

    @Override
    public Void visitIdentifier(IdentifierTree identifier, Void unused) {
        if (!unusedEvents.isEmpty()) {
            unusedEvents.remove(trees.getElement(getCurrentPath()));
        }
        return null;
    }

    private boolean isNewEvent(Tree tree) {
        return tree instanceof NewClassTree && is(tree, "vtchain.Event");
    }

    private boolean is(Tree tree, String className) {
        TypeMirror type = trees.getTypeMirror(new TreePath(getCurrentPath(), tree));
        return type != null && type.getKind() == TypeKind.DECLARED && task.getTypes()
                .isSubtype(type,
                task.getTypes().erasure(task.getElements().getTypeElement(className).asType()));
    }

    private Place place(Tree tree) {
        CompilationUnitTree unit = getCurrentPath().getCompilationUnit();
        long start = trees.getSourcePositions().getStartPosition(unit, tree);
        return new Place(unit.getSourceFile().getName(),
                (int) unit.getLineMap().getLineNumber(Math.max(0, start)));
    }
}
