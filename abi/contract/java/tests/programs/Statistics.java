// SPDX-License-Identifier: Apache-2.0

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Streams of primitive values. */
class Statistics {
    public static void main(String[] args) throws Exception {
        System.out.println(
                IntStream.rangeClosed(1, 20).filter(n -> n % 3 != 0).summaryStatistics());
        System.out.println(LongStream.range(1, 16).reduce(1, (a, b) -> a * b));
        System.out.println(Arrays.stream(new double[] {0.1, 0.2, 0.3}).sum());
        System.out.println(IntStream.of(5, 1, 4).sorted().boxed().toList() + " "
                + IntStream.empty().average());
    }
}
