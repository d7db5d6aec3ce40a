// SPDX-License-Identifier: Apache-2.0

import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** Optional and the class Objects. */
class Optionals {
    static Optional<String> find(int id) {
        return id % 2 == 0 ? Optional.of("user" + id) : Optional.empty();
    }

    public static void main(String[] args) throws Exception {
        for (int id = 1; id < 3; id++) {
            System.out.println(find(id).map(String::length).filter(n -> n > 2).orElseGet(() -> -1));
            System.out.println(find(id).or(() -> find(4)).flatMap(name -> find(name.length() + 1)));
            find(id).ifPresentOrElse(System.out::println, () -> System.out.println("nobody"));
        }
        try {
            find(1).orElseThrow();
        } catch (NoSuchElementException e) {
            System.out.println(e.getMessage());
        }
        System.out.println(
                Objects.hash(1, "a", null) + Objects.toString(null, "-") + OptionalInt.of(3));
    }
}
