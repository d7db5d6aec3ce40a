// SPDX-License-Identifier: Apache-2.0

import java.io.IOException;
import java.util.Arrays;

/** Try-with-resources and suppressed exceptions. */
class Resources {
    record Lock(String name, boolean jams) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            System.out.println("close " + name);
            if (jams) {
                throw new IOException(name + " jams");
            }
        }
    }

    public static void main(String[] args) throws Exception {
        try (Lock a = new Lock("a", true); Lock none = null; Lock b = new Lock("b", true)) {
            throw new IllegalStateException(a.name() + b.name() + none);
        } catch (IllegalStateException e) {
            System.out.println(e.getMessage() + Arrays.toString(e.getSuppressed()));
        }
        try (Lock c = new Lock("c", true)) {
            System.out.println(c);
        } catch (IOException e) {
            System.out.println(e + " " + e.getSuppressed().length);
        }
    }
}
