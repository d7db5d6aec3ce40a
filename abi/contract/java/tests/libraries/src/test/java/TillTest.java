// SPDX-License-Identifier: Apache-2.0

/** A contract's build must leave this alone, since it has no JUnit. */
class TillTest {
    @org.junit.jupiter.api.Test
    void nothing() {}
}
