// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.UnknownFormatConversionException;

/**
 * Keeps regular expressions and locale data out of String.format, which would double a contract's
 * size. The internals differ between the JDKs, so each has patches that call the common ones.
 */
final class FormatterPatches {
    private static final String DATE_CONVERSION =
            "%t, except in a constant and with a value of java.time,";

    private FormatterPatches() {}

    /** The zero, the decimal separator, the separator of groups, and their size. */
    static String marks(Locale locale) {
        boolean english = locale == null || Locale.US.equals(locale) || Locale.ROOT.equals(locale)
                || Locale.ENGLISH.equals(locale) || Locale.UK.equals(locale);
        return english ? "0.,\3" : (String) JdkData.find(JdkData.numberMarks(), locale);
    }

    @Patch("java.util.Formatter")
    static final class FormatterPatch {
        /** The formatter is null in JDK 21, whose parts do not belong to one. */
        @Added
        static List<Object> split(Formatter formatter, String format) {
            List<Object> parts = new ArrayList<>();
            for (int start = 0; start < format.length();) {
                int percent = format.indexOf('%', start);
                int end = percent < 0 ? format.length() : percent;
                if (end > start) {
                    parts.add(newText(formatter, format, start, end));
                } else {
                    SpecifierPatch specifier = newSpecifier(formatter);
                    end = specifier.parse(format, percent + 1);
                    parts.add(specifier);
                }
                start = end;
            }
            return parts;
        }

        @Added
        static native Object newText(Formatter formatter, String format, int start, int end);

        @Added
        static native SpecifierPatch newSpecifier(Formatter formatter);
    }

    @Jdk("17")
    @Patch("java.util.Formatter")
    static final class Formatter17 {
        List<Object> parse(String format) {
            return FormatterPatch.split((Formatter) (Object) this, format);
        }

        @Added
        static Object newText(Formatter formatter, String format, int start, int end) {
            return new FixedStringPatch(formatter, format, start, end);
        }

        @Added
        static SpecifierPatch newSpecifier(Formatter formatter) {
            return new SpecifierPatch(formatter, 's');
        }
    }

    @Jdk("21")
    @Patch("java.util.Formatter")
    static final class Formatter21 {
        static List<Object> parse(String format) {
            return FormatterPatch.split(null, format);
        }

        @Added
        static Object newText(Formatter formatter, String format, int start, int end) {
            return new FixedStringPatch(format, start, end);
        }

        @Added
        static SpecifierPatch newSpecifier(Formatter formatter) {
            return new SpecifierPatch('s');
        }

        static char getZero(Locale locale) {
            return marks(locale).charAt(0);
        }
    }

    @Patch("java.util.Formatter$FixedString")
    static final class FixedStringPatch {
        FixedStringPatch(Formatter formatter, String format, int start, int end) {}

        FixedStringPatch(String format, int start, int end) {}
    }

    @Patch("java.util.Formatter$FormatSpecifier")
    static final class SpecifierPatch {
        char c;
        boolean dt;

        SpecifierPatch(Formatter formatter, char conversion) {}

        SpecifierPatch(char conversion) {}

        native void index(String format, int start, int end);
        native void flags(String format, int start, int end);
        native void width(String format, int start, int end);
        native void precision(String format, int start, int end);
        native void conversion(char letter);
        native void checkGeneral();
        native void checkCharacter();
        native void checkInteger();
        native void checkFloat();
        native void checkText();
        native void checkDateTime();

        /** Reads {@code [index$][flags][width][.precision]conversion}, and returns its end. */
        @Added
        int parse(String format, int start) {
            String digits = "0123456789";
            int flags = skip(format, start, digits);
            flags = flags > start && format.startsWith("$", flags) ? flags + 1 : start;
            int width = skip(format, flags, "-#+ 0,(<");
            int precision = skip(format, width, digits);
            int letter = format.startsWith(".", precision) ? skip(format, precision + 1, digits)
                    : precision;
            if (letter == format.length() || letter == precision + 1) {
                throw new UnknownFormatConversionException(
                        start == format.length() ? "%" : format.substring(start, start + 1));
            }
            index(format, flags > start ? start : -1, flags);
            flags(format, flags, width);
            width(format, precision > width ? width : -1, precision);
            precision(format, letter > precision ? precision : -1, letter);
            char conversion = format.charAt(letter);
            if ((conversion == 't' || conversion == 'T') && letter + 1 < format.length()) {
                // This sets the flag for upper case.
                conversion(conversion == 'T' ? 'S' : 's');
                dt = true;
                conversion(format.charAt(letter + 1));
                checkDateTime();
                return letter + 2;
            }
            conversion(conversion);
            switch (c) {
                case 'b', 'h', 's' -> checkGeneral();
                case 'c' -> checkCharacter();
                case 'd', 'o', 'x' -> checkInteger();
                case '%', 'n' -> checkText();
                default -> checkFloat();
            }
            return letter + 1;
        }

        @Added
        static int skip(String format, int start, String characters) {
            int end = start;
            while (end < format.length() && characters.indexOf(format.charAt(end)) >= 0) {
                end++;
            }
            return end;
        }

        @Added
        static StringBuilder magnitude(StringBuilder target, CharSequence digits, int start,
                boolean grouped, int width, Locale locale) {
            String marks = marks(locale);
            int group = grouped ? marks.charAt(3) : 0;
            StringBuilder out = target != null ? target : new StringBuilder();
            int begin = out.length();
            int point = start;
            while (point < digits.length() && digits.charAt(point) != '.') {
                point++;
            }
            for (int i = start; i < digits.length(); i++) {
                if (group > 0 && i > start && i < point && (point - i) % group == 0) {
                    out.append(marks.charAt(2));
                }
                out.append(i == point ? marks.charAt(1)
                        : (char) (digits.charAt(i) - '0' + marks.charAt(0)));
            }
            while (out.length() < width) {
                out.insert(begin, marks.charAt(0));
            }
            return out;
        }

        String hexDouble(double value, int precision) {
            Faults.unsupported("%a");
            return null;
        }
    }

    @Jdk("17")
    @Patch("java.util.Formatter$Flags")
    static final class Flags17 {
        static Flags17 GROUP, ZERO_PAD;

        native boolean contains(Flags17 flags);
    }

    @Jdk("17")
    @Patch("java.util.Formatter$FormatSpecifier")
    static final class Specifier17 {
        char c;

        native void print(TemporalAccessor time, char conversion, Locale locale);

        char getZero(Locale locale) {
            return marks(locale).charAt(0);
        }

        StringBuilder localizedMagnitude(StringBuilder target, CharSequence digits, int start,
                Flags17 flags, int width, Locale locale) {
            return SpecifierPatch.magnitude(target, digits, start, flags.contains(Flags17.GROUP),
                    flags.contains(Flags17.ZERO_PAD) ? width : 0, locale);
        }

        void printDateTime(Object argument, Locale locale) {
            if (JdkData.formatsDates() && argument instanceof TemporalAccessor time) {
                print(time, c, locale);
            } else {
                Faults.unsupported(DATE_CONVERSION);
            }
        }
    }

    @Jdk("21")
    @Patch("java.util.Formatter$FormatSpecifier")
    static final class Specifier21 {
        private static final int ZERO_PAD_FLAG = 1 << 5;
        private static final int GROUP_FLAG = 1 << 6;

        char c;

        native void print(Formatter formatter, TemporalAccessor time, char conversion,
                Locale locale);

        StringBuilder localizedMagnitude(Formatter formatter, StringBuilder target,
                CharSequence digits, int start, int flags, int width, Locale locale) {
            return SpecifierPatch.magnitude(target, digits, start, (flags & GROUP_FLAG) != 0,
                    (flags & ZERO_PAD_FLAG) != 0 ? width : 0, locale);
        }

        void printDateTime(Formatter formatter, Object argument, Locale locale) {
            if (JdkData.formatsDates() && argument instanceof TemporalAccessor time) {
                print(formatter, time, c, locale);
            } else {
                Faults.unsupported(DATE_CONVERSION);
            }
        }
    }
}
