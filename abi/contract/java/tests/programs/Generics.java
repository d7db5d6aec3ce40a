// SPDX-License-Identifier: Apache-2.0

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Bounded type parameters, wildcards and bridge methods. */
class Generics {
    static class Tree<T extends Comparable<T>> {
        T value;
        Tree<T> left;
        Tree<T> right;

        static <T extends Comparable<T>> Tree<T> insert(Tree<T> tree, T value) {
            if (tree == null) {
                tree = new Tree<>();
                tree.value = value;
            } else if (value.compareTo(tree.value) < 0) {
                tree.left = insert(tree.left, value);
            } else {
                tree.right = insert(tree.right, value);
            }
            return tree;
        }

        void visit(Consumer<? super T> visitor) {
            if (left != null) {
                left.visit(visitor);
            }
            visitor.accept(value);
            if (right != null) {
                right.visit(visitor);
            }
        }
    }

    static double sum(Collection<? extends Number> numbers) {
        double total = 0;
        for (Number number : numbers) {
            total += number.doubleValue();
        }
        return total;
    }

    public static void main(String[] args) throws Exception {
        Tree<String> tree = null;
        for (String word : "the quick brown fox jumps".split(" ")) {
            tree = Tree.insert(tree, word);
        }
        tree.visit(System.out::println);
        System.out.println(sum(List.of(1, 2.5, 3L, (short) 4, 0.5f)));
    }
}
