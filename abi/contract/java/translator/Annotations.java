// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.List;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;

/** Reads the runtime's annotations from class files. */
final class Annotations {
    private Annotations() {}

    /** The annotation's value; empty if it has none, and null if the annotation is absent. */
    static String value(List<AnnotationNode> annotations, Class<?> kind) {
        for (AnnotationNode found : annotations == null ? List.<AnnotationNode>of() : annotations) {
            if (found.desc.equals(Type.getDescriptor(kind))) {
                return found.values == null ? "" : (String) found.values.get(1);
            }
        }
        return null;
    }

    static void keepOnlySdk(List<AnnotationNode> annotations) {
        if (annotations != null) {
            annotations.removeIf(found -> !found.desc.startsWith("Lvtchain/"));
        }
    }
}
