// SPDX-License-Identifier: Apache-2.0

import java.nio.charset.StandardCharsets;
import java.util.Random;
import vtchain.internal.JsonReader;
import vtchain.internal.JsonWriter;

/** The SDK reads back what it writes, for seeded random strings and numbers. */
class Json {
    static final String ALPHABET = "\"\\\n\u0000\u001f !#],}:\u007f\u00e9\u4e16";

    static String draw(Random random) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(40); left > 0; left--) {
            boolean special = random.nextInt(10) == 0;
            text.append(special ? ALPHABET.charAt(random.nextInt(ALPHABET.length())) : 'a');
        }
        return text.toString();
    }

    public static void main(String[] args) throws Exception {
        Random random = new Random(7);
        int digest = 0;
        for (int i = 0; i < 300; i++) {
            String text = draw(random);
            long number = random.nextLong() >> random.nextInt(64);
            String json =
                    new JsonWriter().open('[').string(text).number(number).close(']').toString();
            JsonReader in = new JsonReader(json.getBytes(StandardCharsets.UTF_8)).open();
            if (!in.text().equals(text) || in.number() != number || in.hasNext()) {
                throw new AssertionError(json);
            }
            digest = 31 * digest + json.hashCode();
        }
        System.out.println(digest);
    }
}
