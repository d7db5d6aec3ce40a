// SPDX-License-Identifier: Apache-2.0

/** Sealed types and pattern matching in an evaluator. */
class Expressions {
    sealed interface Term permits Literal, Sum, Product {}

    record Literal(long value) implements Term {}

    record Sum(Term left, Term right) implements Term {}

    record Product(Term left, Term right) implements Term {}

    static long evaluate(Term term) {
        if (term instanceof Sum sum) {
            return evaluate(sum.left()) + evaluate(sum.right());
        }
        if (term instanceof Product product && evaluate(product.left()) != 0) {
            return evaluate(product.left()) * evaluate(product.right());
        }
        return term instanceof Literal literal ? literal.value() : 0;
    }

    public static void main(String[] args) throws Exception {
        Term term = new Product(new Sum(new Literal(2), new Literal(5)), new Literal(6));
        System.out.println(term + " = " + evaluate(term));
        System.out.println(evaluate(new Product(new Literal(0), term)));
    }
}
