// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.util.Locale;

/**
 * The JDK's data about the locales, currencies and time zones that a contract's sources name. The
 * translator's HostData replaces each call by its result, so unused tables cost nothing. In a
 * table, keys and values alternate.
 */
final class JdkData {
    private static final String DATA = "jdk_data";

    private JdkData() {}

    /** Whether a string constant has a conversion such as {@code %tY}. */
    @Intrinsic(DATA) static native boolean formatsDates();
    @Intrinsic(DATA) static native boolean hasUtf16();
    /** Whether the sources name another hash than SHA-256. */
    @Intrinsic(DATA) static native boolean hasOtherHashes();
    /** The standard names of the character sets that the sources call by an alias. */
    @Intrinsic(DATA) static native Object[] charsetAliases();
    /** The zero, the two separators and the size of a group, for other locales than English. */
    @Intrinsic(DATA) static native Object[] numberMarks();
    @Intrinsic(DATA) static native Object[] numberSymbols();
    @Intrinsic(DATA) static native Object[] numberFormats();
    /** All currencies, without keys. */
    @Intrinsic(DATA) static native Object[] currencies();
    @Intrinsic(DATA) static native Object[] localCurrencies();
    @Intrinsic(DATA) static native Object[] currencySymbols();
    @Intrinsic(DATA) static native Object[] currencyNames();
    @Intrinsic(DATA) static native Object[] localeNames();
    @Intrinsic(DATA) static native Object[] collators();
    @Intrinsic(DATA) static native Object[] dateSymbols();
    @Intrinsic(DATA) static native Object[] dateTexts();
    @Intrinsic(DATA) static native Object[] datePatterns();
    @Intrinsic(DATA) static native Object[] weeks();
    /** The ids of all zones, each between spaces. */
    @Intrinsic(DATA) static native String zoneIds();
    @Intrinsic(DATA) static native Object[] zoneRules();
    @Intrinsic(DATA) static native Object[] zoneNames();
    /** Each locale's word for GMT. */
    @Intrinsic(DATA) static native Object[] zeroOffsets();
    @Intrinsic(DATA) static native Object[] timeZones();

    /** {@code kind} says what the key is, for the error if the table lacks it. */
    static Object find(Object table, String kind, String key) {
        Object[] entries = (Object[]) table;
        for (int i = 0; i < entries.length; i += 2) {
            if (key.equals(entries[i])) {
                return entries[i + 1];
            }
        }
        Faults.unsupported("the " + kind + " " + key + ", which no constant in the sources names,");
        return null;
    }

    static Object find(Object table, Locale locale) {
        return find(table, "locale", locale.toString());
    }
}
