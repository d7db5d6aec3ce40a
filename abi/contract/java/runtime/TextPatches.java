// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.time.DayOfWeek;
import java.time.Month;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalField;
import java.util.Locale;

/** Formats text as in the United States on every node, without the JDK's locale data. */
final class TextPatches {
    private TextPatches() {}

    static void checkLocale(Locale locale) {
        if (locale != null && locale != Locale.US && locale != Locale.ROOT
                && locale != Locale.ENGLISH && locale != Locale.UK) {
            Faults.unsupported("the locale " + locale.getLanguage());
        }
    }

    @Patch("java.util.Locale")
    static final class LocalePatch {
        static Locale getDefault() {
            return Locale.US;
        }

        static Locale getDefault(Locale.Category category) {
            return Locale.US;
        }
    }

    @Patch("java.nio.charset.Charset")
    static final class CharsetPatch {
        static Charset defaultCharset() {
            return StandardCharsets.UTF_8;
        }

        static Charset lookup(String name) {
            for (Charset charset : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.US_ASCII,
                StandardCharsets.ISO_8859_1}) {
                if (charset.name().equalsIgnoreCase(name)) {
                    return charset;
                }
            }
            return name.equalsIgnoreCase("UTF8") ? StandardCharsets.UTF_8 : null;
        }
    }

    /** Only two letters have a special lower case in every language. */
    @Patch("java.lang.ConditionalSpecialCasing")
    static final class CasingPatch {
        private static final char DOTTED_I = '\u0130';
        private static final char SIGMA = '\u03a3';

        static native boolean isCased(int codePoint);

        static char[] lookUpTable(String text, int index, Locale locale, boolean toLower) {
            char letter = text.charAt(index);
            if (toLower && letter == DOTTED_I) {
                return new char[] {'i', '\u0307'};
            }
            boolean endsWord = index > 0 && isCased(text.codePointBefore(index))
                    && (index + 1 == text.length() || !isCased(text.codePointAt(index + 1)));
            return toLower && letter == SIGMA && endsWord ? new char[] {'\u03c2'} : null;
        }
    }

    @Patch("java.time.format.DateTimeTextProvider")
    static final class DateTextPatch {
        String getText(TemporalField field, long value, TextStyle style, Locale locale) {
            checkLocale(locale);
            if (field == ChronoField.AMPM_OF_DAY) {
                return value == 0 ? "AM" : "PM";
            }
            if (field != ChronoField.MONTH_OF_YEAR && field != ChronoField.DAY_OF_WEEK) {
                Faults.unsupported("the name of " + field);
            }
            String name = field == ChronoField.MONTH_OF_YEAR ? Month.of((int) value).name()
                    : DayOfWeek.of((int) value).name();
            int length = style.asNormal() == TextStyle.NARROW ? 1
                    : style.asNormal() == TextStyle.SHORT ? 3 : name.length();
            return name.charAt(0) + name.substring(1, length).toLowerCase(Locale.ROOT);
        }
    }

    @Patch("java.text.DecimalFormatSymbols")
    static final class SymbolsPatch {
        Locale locale;
        char zeroDigit, groupingSeparator, decimalSeparator, perMill, percent, digit;
        char patternSeparator, minusSign, exponential, monetarySeparator, monetaryGroupingSeparator;
        String infinity, NaN, exponentialSeparator, percentText, perMillText, minusSignText;
        String currencySymbol, intlCurrencySymbol;

        static DecimalFormatSymbols getInstance(Locale locale) {
            return new DecimalFormatSymbols(locale);
        }

        void initialize(Locale chosen) {
            checkLocale(chosen);
            locale = chosen;
            zeroDigit = '0';
            digit = '#';
            patternSeparator = ';';
            groupingSeparator = monetaryGroupingSeparator = ',';
            decimalSeparator = monetarySeparator = '.';
            percent = (percentText = "%").charAt(0);
            perMill = (perMillText = "\u2030").charAt(0);
            minusSign = (minusSignText = "-").charAt(0);
            exponential = (exponentialSeparator = "E").charAt(0);
            infinity = "\u221e";
            NaN = "NaN";
            currencySymbol = chosen == Locale.US ? "$" : chosen == Locale.UK ? "\u00a3" : "\u00a4";
            intlCurrencySymbol = chosen == Locale.US ? "USD"
                    : chosen == Locale.UK ? "GBP" : currencySymbol;
        }

        void initializeCurrency(Locale chosen) {}
    }

    @Patch("java.text.NumberFormat")
    static final class NumberFormatPatch {
        private static final int CURRENCYSTYLE = 1;
        private static final int PERCENTSTYLE = 2;
        private static final int INTEGERSTYLE = 4;

        static NumberFormat getInstance(Locale locale, NumberFormat.Style compact, int style) {
            if (compact != null) {
                Faults.unsupported("the compact number format");
            }
            String currency = locale == Locale.ROOT ? "\u00a4\u00a0#,##0.00" : "\u00a4#,##0.00";
            NumberFormat format = new DecimalFormat(style == CURRENCYSTYLE ? currency
                    : style == PERCENTSTYLE ? "#,##0%" : style == INTEGERSTYLE ? "#,##0"
                    : "#,##0.###", new DecimalFormatSymbols(locale));
            format.setParseIntegerOnly(style == INTEGERSTYLE);
            return format;
        }
    }
}
