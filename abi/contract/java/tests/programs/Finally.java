// SPDX-License-Identifier: Apache-2.0

/** The order of catch and finally blocks, and chained exceptions. */
class Finally {
    static class Refused extends Exception {
        private static final long serialVersionUID = 1;

        Refused(String message, Throwable cause) {
            super(message, cause);
        }
    }

    static int attempt(int mode) throws Refused {
        int result = 1;
        try {
            try {
                if (mode == 1) {
                    throw new IllegalStateException("inner");
                } else if (mode == 2) {
                    throw new AssertionError("broken");
                }
                return result;
            } catch (IllegalStateException | IllegalArgumentException e) {
                throw new Refused("outer", e);
            } finally {
                result = 2;
                System.out.println("first " + mode);
            }
        } finally {
            System.out.println("second " + result);
        }
    }

    public static void main(String[] args) throws Exception {
        for (int mode = 0; mode < 3; mode++) {
            try {
                System.out.println(attempt(mode));
            } catch (Refused e) {
                System.out.println(e + " from " + e.getCause());
                continue;
            } catch (Error e) {
                System.out.println(e.getMessage());
            } finally {
                System.out.println("done");
            }
        }
    }
}
