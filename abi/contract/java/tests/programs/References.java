// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Every kind of method reference, with boxing and widening. */
class References {
    static long square(long x) {
        return x * x;
    }

    static String join(String... parts) {
        return String.join("+", parts);
    }

    public static void main(String[] args) throws Exception {
        Function<Integer, Object> widened = References::square;
        Function<Character, Long> fromChar = References::square;
        ToLongFunction<String> length = String::length;
        BiFunction<String, String, String> varargs = References::join;
        IntFunction<int[]> array = int[]::new;
        Function<String, StringBuilder> builder = StringBuilder::new;
        List<String> list = new ArrayList<>();
        Consumer<String> discard = list::add;
        Supplier<Integer> bound = list::size;
        discard.accept("x");
        System.out.println(widened.apply(1 << 20) + " " + fromChar.apply('a') + " "
                + length.applyAsLong("abc"));
        System.out.println(varargs.apply("a", "b") + array.apply(4).length
                + builder.apply("ab").reverse() + bound.get());
        System.out.println(Stream.of(1, "a", 2.0, "b")
                                   .filter(String.class ::isInstance)
                                   .map(String.class ::cast)
                                   .toList());
    }
}
