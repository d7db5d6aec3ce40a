// SPDX-License-Identifier: Apache-2.0

import java.io.PrintStream;
import java.util.Locale;
import vtchain.runtime.Patch;

/** Gives the test programs a System.out that collects their output. Contracts have none. */
final class Console {
    static final StringBuilder TEXT = new StringBuilder();

    private Console() {}

    @Patch("java.lang.System")
    static final class SystemPatch {
        static PrintStream out;
    }

    @Patch("java.io.PrintStream")
    static final class StreamPatch {
        void print(boolean value) { TEXT.append(value); }
        void print(char value) { TEXT.append(value); }
        void print(int value) { TEXT.append(value); }
        void print(long value) { TEXT.append(value); }
        void print(float value) { TEXT.append(value); }
        void print(double value) { TEXT.append(value); }
        void print(char[] value) { TEXT.append(value); }
        void print(String value) { TEXT.append(value); }
        void print(Object value) { TEXT.append(value); }
        void println() { TEXT.append('\n'); }
        void println(boolean value) { print(value); println(); }
        void println(char value) { print(value); println(); }
        void println(int value) { print(value); println(); }
        void println(long value) { print(value); println(); }
        void println(float value) { print(value); println(); }
        void println(double value) { print(value); println(); }
        void println(char[] value) { print(value); println(); }
        void println(String value) { print(value); println(); }
        void println(Object value) { print(value); println(); }
        void flush() {}

        StreamPatch printf(String format, Object... arguments) {
            return format(format, arguments);
        }

        StreamPatch printf(Locale locale, String format, Object... arguments) {
            print(String.format(locale, format, arguments));
            return this;
        }

        StreamPatch format(String format, Object... arguments) {
            return printf(Locale.US, format, arguments);
        }
    }
}
