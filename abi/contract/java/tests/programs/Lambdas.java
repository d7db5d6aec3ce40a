// SPDX-License-Identifier: Apache-2.0

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;

/** Captures, composition and recursion with lambdas. */
class Lambdas {
    int base = 10;

    Function<Integer, Function<Long, String>> adder(double rate) {
        return a -> b -> base++ + a + b * rate + "";
    }

    public static void main(String[] args) throws Exception {
        var add = new Lambdas().adder(0.5).apply(1);
        System.out.println(add.apply(3L) + " " + add.apply(3L));
        Function<Integer, Integer> twice = x -> x * 2;
        System.out.println(twice.andThen(twice).compose((String s) -> s.length()).apply("four"));
        Predicate<String> empty = String::isEmpty;
        System.out.println(empty.negate().and(s -> s.startsWith("a")).test("ab"));
        List<Runnable> tasks = new ArrayList<>();
        for (char c = 'a'; c < 'd'; c++) {
            char letter = c;
            tasks.add((Runnable & Serializable) () -> System.out.println(letter));
        }
        tasks.forEach(Runnable::run);
        Callable<Integer> call = () -> BinaryOperator.<Integer>maxBy(Integer::compare).apply(3, 8);
        System.out.println(call.call());
    }
}
