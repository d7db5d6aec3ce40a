// SPDX-License-Identifier: Apache-2.0

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Intermediate and terminal operations of streams. */
class Pipelines {
    public static void main(String[] args) throws Exception {
        List<String> words = List.of("pear", "fig", "apple", "fig", "plum", "banana");
        System.out.println(words.stream()
                                   .distinct()
                                   .sorted()
                                   .skip(1)
                                   .limit(3)
                                   .map(String::toUpperCase)
                                   .toList());
        System.out.println(words.stream()
                                   .flatMap(word -> word.chars().mapToObj(c -> (char) c))
                                   .distinct()
                                   .count());
        System.out.println(
                words.stream().filter(word -> word.length() > 4).findFirst().orElse("none"));
        System.out.println(words.stream().anyMatch("fig" ::equals) + " "
                + words.stream().reduce("", String::concat));
        System.out.println(Stream.iterate(1, n -> n * 3).takeWhile(n -> n < 100).toList());
        System.out.println(words.parallelStream().max(Comparator.comparing(String::length)).get());
        System.out.println(Arrays.toString(
                Stream.concat(words.stream(), Stream.of("x")).toArray(String[] ::new)));
    }
}
