// SPDX-License-Identifier: Apache-2.0

import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** Base64, UUID, BitSet and a seeded Random. */
class Encodings {
    public static void main(String[] args) throws Exception {
        String encoded = Base64.getEncoder().encodeToString("any carnal pleas".getBytes());
        System.out.println(encoded + " " + new String(Base64.getDecoder().decode(encoded)));
        System.out.println(UUID.fromString("123e4567-e89b-12d3-a456-426614174000") + " "
                + new UUID(1, 2).hashCode());
        BitSet composite = new BitSet();
        for (int i = 2; i < 10; i++) {
            for (int j = i * i; j < 100; j += i) {
                composite.set(j);
            }
        }
        composite.flip(2, 100);
        Random random = new Random(42);
        List<Integer> deck = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6));
        Collections.shuffle(deck, random);
        System.out.println(
                composite + " " + deck + random.nextInt(1000) + " " + random.nextDouble());
    }
}
