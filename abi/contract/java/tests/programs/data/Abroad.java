// SPDX-License-Identifier: Apache-2.0

import java.text.Collator;
import java.text.Normalizer;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;

public class Abroad {
    public static void main(String[] args) throws Exception {
        for (Locale locale : List.of(Locale.US, Locale.FRANCE, Locale.forLanguageTag("ar-EG"),
                new Locale("tr", "TR"))) {
            NumberFormat money = NumberFormat.getCurrencyInstance(locale);
            System.out.println(money.format(-1234.5) + " " + money.getCurrency().getDisplayName()
                    + String.format(locale, " %,012.2f %e ", 1234567.891, 1500.0)
                    + locale.getDisplayCountry() + " " + "Iiİ".toLowerCase(locale)
                    + "Iiı".toUpperCase(locale) + " " + Currency.getInstance(locale));
            money.setCurrency(Currency.getInstance("JPY"));
            System.out.println(money.format(7) + " " + NumberFormat.getInstance(locale)
                    .parse("1,5"));
        }
        System.out.println(Currency.getInstance("K" + "wd".toUpperCase())
                .getDefaultFractionDigits());
        try {
            Currency.getInstance("ABC");
        } catch (IllegalArgumentException e) {
            // Its message differs between updates of the JDK.
            System.out.println(e.getClass().getSimpleName());
        }
        List<String> names = new ArrayList<>(List.of("Zoe", "élan", "Eve", "côte", "coté"));
        names.sort(Collator.getInstance(Locale.FRANCE));
        System.out.println(names + Normalizer.normalize("ﬁancé", Normalizer.Form.NFKD)
                + Character.UnicodeScript.of('世') + "aБ".replaceAll("\\p{IsCyrillic}", "?"));
    }
}
