// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import vtchain.runtime.LangPatches.ThrowablePatch;

/** Throws the exceptions that the JVM itself would throw, with the same messages. */
public final class Faults {
    private static final int MAX_CAUSES = 16;

    /**
     * The first report of something unsupported that has reached the user's code. It fails the
     * call even if it was caught, because a JVM would have gone another way.
     */
    public static Throwable fatal;

    private Faults() {}

    /** Gives an error a place in the user's source, unless it has one. */
    public static RuntimeException at(String file, int line, RuntimeException error) {
        setLocation((ThrowablePatch) (Object) error, file, line);
        return error;
    }

    /** The first line of the user's source that an exception passed, or an empty string. */
    public static String location(Throwable error) {
        ThrowablePatch thrown = (ThrowablePatch) (Object) error;
        return thrown.sourceFile == null ? "" : thrown.sourceFile + ":" + thrown.sourceLine;
    }

    @Export("set_location")
    static void setLocation(ThrowablePatch thrown, String file, int line) {
        if (thrown.sourceFile != null) {
            return;
        }
        thrown.sourceFile = file;
        thrown.sourceLine = line;
        ThrowablePatch at = thrown;
        for (int i = 0; i < MAX_CAUSES && at != null && fatal == null; i++) {
            if (at.isUnsupported) {
                at.sourceFile = file;
                at.sourceLine = line;
                fatal = (Throwable) (Object) at;
            }
            at = at.cause == at ? null : at.cause;
        }
    }

    @Export("throw_null_pointer")
    static void nullPointer() {
        throw new NullPointerException();
    }

    @Export("throw_index")
    static void index(int index, int length) {
        throw new ArrayIndexOutOfBoundsException(
                "Index " + index + " out of bounds for length " + length);
    }

    @Export("throw_division")
    static void division() {
        throw new ArithmeticException("/ by zero");
    }

    @Export("throw_negative_size")
    static void negativeSize(int length) {
        throw new NegativeArraySizeException(Integer.toString(length));
    }

    @Export("throw_class_cast")
    static void classCast(Object object, Class<?> type) {
        String from = object.getClass().getName();
        String to = type.getName();
        String modules = module(from).equals(module(to))
                ? from + " and " + to + " are in " + module(to)
                : from + " is in " + module(from) + "; " + to + " is in " + module(to);
        throw new ClassCastException(
                "class " + from + " cannot be cast to class " + to + " (" + modules + ")");
    }

    @Export("check_store")
    static void checkStore(Object array, Object value) {
        if (value != null && !array.getClass().getComponentType().isInstance(value)) {
            throw new ArrayStoreException(value.getClass().getName());
        }
    }

    @Export("throw_unsupported")
    static void unsupported(String subject) {
        var error = new UnsupportedOperationException(subject + " is not supported in a contract");
        ((ThrowablePatch) (Object) error).isUnsupported = true;
        throw error;
    }

    /** {@code cause} is null if the class's initialiser has failed before. */
    @Export("throw_initializer")
    static void initializer(Throwable cause) {
        throw cause == null ? new NoClassDefFoundError("Could not initialize class")
                : cause instanceof Error error ? error : new ExceptionInInitializerError(cause);
    }

    private static String module(String className) {
        return className.startsWith("java.") ? "module java.base of loader 'bootstrap'"
                : "unnamed module of loader 'app'";
    }
}
