// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.text.Collator;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.util.Arrays;
import java.util.Currency;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** Takes locales, numbers and currencies from {@link JdkData}. The default is the United States. */
final class LocalePatches {
    private LocalePatches() {}

    @Patch("sun.util.locale.LocaleUtils")
    static final class UtilitiesPatch {
        static native String toLowerString(String text);
        static native String toUpperString(String text);
        static native String toTitleString(String text);
    }

    @Patch("sun.util.locale.LocaleExtensions")
    static final class ExtensionsPatch {}

    /** The original is interned, in a cache of soft references. */
    @Patch("sun.util.locale.BaseLocale")
    static final class BasePatch {
        String language, script, region, variant;

        BasePatch(String language, String script, String region, String variant,
                boolean normalize) {}

        static native String convertOldISOCodes(String language);

        static BasePatch getInstance(String language, String script, String region,
                String variant) {
            String code = convertOldISOCodes(UtilitiesPatch.toLowerString(orEmpty(language)));
            // String compares these three by identity.
            code = switch (code) {
                case "tr" -> "tr";
                case "az" -> "az";
                case "lt" -> "lt";
                default -> code;
            };
            return new BasePatch(code, UtilitiesPatch.toTitleString(orEmpty(script)),
                    UtilitiesPatch.toUpperString(orEmpty(region)), orEmpty(variant), false);
        }

        @Added
        static String orEmpty(String part) {
            return part == null ? "" : part;
        }

        @Override
        public native int hashCode();

        @Override
        public boolean equals(Object object) {
            return object instanceof BasePatch other && language.equals(other.language)
                    && script.equals(other.script) && region.equals(other.region)
                    && variant.equals(other.variant);
        }
    }

    @Patch("java.util.Locale")
    static final class LocalePatch {
        LocalePatch(BasePatch base, ExtensionsPatch extensions) {}

        static LocalePatch getInstance(BasePatch base, ExtensionsPatch extensions) {
            return new LocalePatch(base, extensions);
        }

        static Locale getDefault() {
            return Locale.US;
        }

        static Locale getDefault(Locale.Category category) {
            return Locale.US;
        }

        String getDisplayLanguage(Locale reader) {
            return names(reader)[0];
        }

        String getDisplayCountry(Locale reader) {
            return names(reader)[1];
        }

        String getDisplayName(Locale reader) {
            return names(reader)[2];
        }

        @Added
        String[] names(Locale reader) {
            return (String[]) JdkData.find(
                    JdkData.find(JdkData.localeNames(), reader), (Locale) (Object) this);
        }
    }

    @Patch("java.text.DecimalFormatSymbols")
    static final class SymbolsPatch {
        Locale locale;
        char zeroDigit, groupingSeparator, decimalSeparator, perMill, percent, digit;
        char patternSeparator, minusSign, exponential, monetarySeparator, monetaryGroupingSeparator;
        String infinity, NaN, exponentialSeparator, percentText, perMillText, minusSignText;
        String currencySymbol, intlCurrencySymbol;
        Currency currency;

        static DecimalFormatSymbols getInstance(Locale locale) {
            return new DecimalFormatSymbols(locale);
        }

        void initialize(Locale chosen) {
            SymbolsPatch model = (SymbolsPatch) JdkData.find(JdkData.numberSymbols(), chosen);
            locale = chosen;
            zeroDigit = model.zeroDigit;
            digit = model.digit;
            patternSeparator = model.patternSeparator;
            groupingSeparator = model.groupingSeparator;
            monetaryGroupingSeparator = model.monetaryGroupingSeparator;
            decimalSeparator = model.decimalSeparator;
            monetarySeparator = model.monetarySeparator;
            percent = model.percent;
            percentText = model.percentText;
            perMill = model.perMill;
            perMillText = model.perMillText;
            minusSign = model.minusSign;
            minusSignText = model.minusSignText;
            exponential = model.exponential;
            exponentialSeparator = model.exponentialSeparator;
            infinity = model.infinity;
            NaN = model.NaN;
            currency = model.currency;
            currencySymbol = model.currencySymbol;
            intlCurrencySymbol = model.intlCurrencySymbol;
        }

        /** The models have their currency already. */
        void initializeCurrency(Locale chosen) {}
    }

    @Patch("java.text.NumberFormat")
    static final class NumberFormatPatch {
        static NumberFormat getInstance(Locale locale, NumberFormat.Style compact, int style) {
            if (compact != null) {
                Faults.unsupported("the compact number format");
            }
            Object[] models = (Object[]) JdkData.find(JdkData.numberFormats(), locale);
            return (NumberFormat) ((NumberFormat) models[style]).clone();
        }
    }

    @Patch("java.util.Currency")
    static final class CurrencyPatch {
        String currencyCode;

        static CurrencyPatch getInstance(String code) {
            for (Object currency : JdkData.currencies()) {
                if (code.equals(((CurrencyPatch) currency).currencyCode)) {
                    return (CurrencyPatch) currency;
                }
            }
            throw rejection(code);
        }

        @Added
        static native IllegalArgumentException rejection(String code);

        static CurrencyPatch getInstance(Locale locale) {
            CurrencyPatch currency =
                    (CurrencyPatch) JdkData.find(JdkData.localCurrencies(), locale);
            if (currency.currencyCode.equals("XXX")) {
                Faults.unsupported("the currency of a locale without a country");
            }
            return currency;
        }

        static Set<Object> getAvailableCurrencies() {
            return new HashSet<>(Arrays.asList(JdkData.currencies()));
        }

        String getSymbol(Locale locale) {
            return (String) JdkData.find(
                    JdkData.find(JdkData.currencySymbols(), locale), "currency", currencyCode);
        }

        String getDisplayName(Locale locale) {
            return (String) JdkData.find(
                    JdkData.find(JdkData.currencyNames(), locale), "currency", currencyCode);
        }
    }

    @Jdk("17")
    @Patch("java.util.Currency")
    static final class Currency17 {
        @Added
        static IllegalArgumentException rejection(String code) {
            return new IllegalArgumentException();
        }
    }

    @Jdk("21")
    @Patch("java.util.Currency")
    static final class Currency21 {
        @Added
        static IllegalArgumentException rejection(String code) {
            return new IllegalArgumentException("The input currency code: \"" + code
                    + (code.length() == 3 ? "\" is not a valid ISO 4217 code"
                            : "\" must have a length of 3 characters"));
        }
    }

    @Patch("java.text.Collator")
    static final class CollatorPatch {
        static Collator getInstance(Locale locale) {
            return (Collator) ((Collator) JdkData.find(JdkData.collators(), locale)).clone();
        }
    }
}
