// SPDX-License-Identifier: Apache-2.0

import java.util.Iterator;

/** Inner, local and anonymous classes. */
class Nesting {
    private int total;

    class Counter {
        private int own;

        class Step {
            int take() {
                return ++own * 100 + ++total;
            }
        }
    }

    public static void main(String[] args) throws Exception {
        Nesting outer = new Nesting();
        Counter.Step first = outer.new Counter().new Step();
        Counter.Step second = outer.new Counter().new Step();
        System.out.println(first.take() + " " + first.take() + " " + second.take());
        int limit = 3;
        class Countdown implements Iterable<Integer> {
            @Override
            public Iterator<Integer> iterator() {
                return new Iterator<>() {
                    int left = limit;

                    @Override
                    public boolean hasNext() {
                        return left > 0;
                    }

                    @Override
                    public Integer next() {
                        return left--;
                    }
                };
            }
        }
        new Countdown().forEach(System.out::println);
        System.out.println(Countdown.class.getSimpleName() + " " + int[][].class.getSimpleName()
                + " " + first.getClass());
    }
}
