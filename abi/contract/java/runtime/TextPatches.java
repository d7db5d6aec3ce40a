// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Character sets, and the cases of letters. */
final class TextPatches {
    private TextPatches() {}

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
            if (JdkData.hasUtf16()) {
                for (Charset charset : new Charset[] {StandardCharsets.UTF_16,
                    StandardCharsets.UTF_16BE, StandardCharsets.UTF_16LE}) {
                    if (charset.name().equalsIgnoreCase(name)) {
                        return charset;
                    }
                }
            }
            Object[] aliases = JdkData.charsetAliases();
            for (int i = 0; i < aliases.length; i += 2) {
                if (name.equalsIgnoreCase((String) aliases[i])) {
                    return lookup((String) aliases[i + 1]);
                }
            }
            Faults.unsupported("the character set " + name);
            return null;
        }
    }

    /** Two letters have a special lower case in every language, and the i has in Turkish. */
    @Patch("java.lang.ConditionalSpecialCasing")
    static final class CasingPatch {
        private static final char DOTTED_I = '\u0130';
        private static final char DOTLESS_I = '\u0131';
        private static final char DOT_ABOVE = '\u0307';
        private static final char SIGMA = '\u03a3';

        static native boolean isCased(int codePoint);

        static char[] lookUpTable(String text, int index, Locale locale, boolean toLower) {
            char letter = text.charAt(index);
            String language = locale.getLanguage();
            if (language.equals("lt") || language.equals("tr") || language.equals("az")) {
                if (language.equals("lt") || text.indexOf(DOT_ABOVE) >= 0) {
                    Faults.unsupported("changing the case of this text in the locale " + language);
                }
                if (toLower ? letter == 'I' || letter == DOTTED_I : letter == 'i') {
                    return new char[] {letter == 'I' ? DOTLESS_I : toLower ? 'i' : DOTTED_I};
                }
            }
            if (toLower && letter == DOTTED_I) {
                return new char[] {'i', DOT_ABOVE};
            }
            boolean endsWord = index > 0 && isCased(text.codePointBefore(index))
                    && (index + 1 == text.length() || !isCased(text.codePointAt(index + 1)));
            return toLower && letter == SIGMA && endsWord ? new char[] {'\u03c2'} : null;
        }
    }
}
