// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldNode;

/** A field of a loaded class. Only the fields that reachable code uses take up memory. */
final class JavaField {
    final JavaClass owner;
    final FieldNode node;
    final Type type;
    boolean used;
    boolean read;
    boolean written;
    int offset;

    JavaField(JavaClass owner, FieldNode node) {
        this.owner = owner;
        this.node = node;
        type = Type.getType(node.desc);
    }

    boolean is(int flag) {
        return (node.access & flag) != 0;
    }

    /** The value that a static field starts with; null stands for zero. */
    Object initialValue() {
        return !read ? null : owner.preinitialized ? HostHeap.read(null, this) : node.value;
    }

    /** The name in C of a static field's variable, or of an instance field's offset. */
    String symbol() {
        return owner.symbol + "_f" + owner.node.fields.indexOf(node);
    }

    @Override
    public String toString() {
        return owner + "." + node.name;
    }
}
