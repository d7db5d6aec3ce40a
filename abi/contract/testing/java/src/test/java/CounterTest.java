// SPDX-License-Identifier: Apache-2.0
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Run it with JUnit 5, in the contract's folder. */
class CounterTest {
    @Test
    void anyoneCanAddANumber() throws IOException {
        try (TestChain chain = new TestChain()) {
            String counter = chain.deploy();

            assertEquals("5", chain.call(counter, "add", 5));
            chain.with("as", "bob").call(counter, "add", -2);
            var failure = assertThrows(TestChain.Failure.class, () -> chain.call(counter, "add", "many"));
            assertEquals("TypeError", failure.name);
            chain.step("wait", "1h");
            assertEquals("3", chain.query(counter, "get"));
            assertEquals("[]", chain.step("events"));
        }
    }
}
