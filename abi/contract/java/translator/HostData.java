// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.nio.charset.Charset;
import java.text.Collator;
import java.text.DateFormatSymbols;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.chrono.IsoChronology;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.FormatStyle;
import java.time.format.TextStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.time.temporal.WeekFields;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Computes the tables of the runtime's {@code JdkData} with the translator's own JVM. A table is an
 * array in which keys and values alternate.
 */
final class HostData {
    private static final Set<Locale> ENGLISH =
            Set.of(Locale.US, Locale.UK, Locale.ENGLISH, Locale.ROOT);

    private final Mentions mentions;
    private final Map<String, Locale> locales;
    private final Map<String, Object> computed = new HashMap<>();

    HostData(Mentions mentions) {
        this.mentions = mentions;
        locales = mentions.locales();
    }

    /** The result of the method of {@code JdkData} with this name. */
    Object get(String name) {
        return computed.computeIfAbsent(name, this::compute);
    }

    private Object compute(String name) {
        return switch (name) {
            case "formatsDates" -> mentions.hasLiteral("%[-\\d$<]*[tT][a-zA-Z]") ? 1 : 0;
            case "hasUtf16" -> Stream.of("", "BE", "LE").anyMatch(order -> mentions.has(
                    "java.nio.charset.StandardCharsets.UTF_16" + order)) ? 1 : 0;
            case "hasOtherHashes" -> mentions.has("java.util.UUID.nameUUIDFromBytes")
                    || mentions.hasLiteral("^(?i)(Hmac)?(MD5|SHA-?(1|224|384|512)?)$") ? 1 : 0;
            case "charsetAliases" -> charsetAliases();
            case "numberMarks" -> table(
                    locales.keySet().stream().filter(key -> !ENGLISH.contains(locales.get(key))),
                    key -> numberMarks(locales.get(key)));
            case "numberSymbols" -> byLocale(HostData::numberSymbols);
            case "numberFormats" -> byLocale(locale -> new Object[] {
                NumberFormat.getNumberInstance(locale), NumberFormat.getCurrencyInstance(locale),
                NumberFormat.getPercentInstance(locale), null,
                NumberFormat.getIntegerInstance(locale)});
            case "currencies" -> Currency.getAvailableCurrencies().stream()
                    .sorted(Comparator.comparing(Currency::getCurrencyCode)).toArray();
            case "localCurrencies" -> byLocale(locale -> numberSymbols(locale).getCurrency());
            case "currencySymbols" -> byCurrency(Currency::getSymbol);
            case "currencyNames" -> byCurrency(Currency::getDisplayName);
            case "localeNames" -> byLocale(reader -> byLocale(named -> new String[] {
                named.getDisplayLanguage(reader), named.getDisplayCountry(reader),
                named.getDisplayName(reader)}));
            case "collators" -> byLocale(Collator::getInstance);
            case "dateSymbols" -> byLocale(DateFormatSymbols::getInstance);
            case "dateTexts" -> byLocale(HostData::dateTexts);
            case "datePatterns" -> byLocale(HostData::datePatterns);
            case "weeks" -> byLocale(locale -> new int[] {
                WeekFields.of(locale).getFirstDayOfWeek().getValue() % 7 + 1,
                WeekFields.of(locale).getMinimalDaysInFirstWeek()});
            case "zoneIds" -> " " + String.join(" ", ZoneId.getAvailableZoneIds()) + " ";
            case "zoneRules" -> table(zones(), id -> ZoneId.of(id).getRules());
            case "zoneNames" -> byLocale(locale -> table(zones(), id -> zoneNames(id, locale)));
            case "zeroOffsets" -> byLocale(
                    locale -> DateTimeFormatter.ofPattern("O", locale).format(ZoneOffset.UTC));
            case "timeZones" -> table(Stream.concat(zones(), mentions.words.stream()
                    .filter(word -> word.matches("GMT[-+][\\d:]+"))), TimeZone::getTimeZone);
            default -> throw new IllegalStateException("there is no table " + name);
        };
    }

    private static Object[] table(Stream<String> keys, Function<String, Object> values) {
        return keys.distinct().flatMap(key -> Stream.of(key, values.apply(key))).toArray();
    }

    private Object[] byLocale(Function<Locale, Object> values) {
        return table(locales.keySet().stream(), key -> values.apply(locales.get(key)));
    }

    /** A table for each locale, with the currencies that are named or belong to a locale. */
    private Object[] byCurrency(BiFunction<Currency, Locale, String> text) {
        Set<String> codes = new TreeSet<>();
        Currency.getAvailableCurrencies().stream().map(Currency::getCurrencyCode)
                .filter(mentions.words::contains).forEach(codes::add);
        locales.values().forEach(
                locale -> codes.add(numberSymbols(locale).getCurrency().getCurrencyCode()));
        return byLocale(locale ->
                table(codes.stream(), code -> text.apply(Currency.getInstance(code), locale)));
    }

    private Stream<String> zones() {
        return Stream.concat(Stream.of("UTC"),
                mentions.words.stream().filter(ZoneId.getAvailableZoneIds()::contains));
    }

    /** The long and the short name for standard time, daylight saving time, and both. */
    private static String[] zoneNames(String id, Locale locale) {
        TimeZone zone = TimeZone.getTimeZone(id);
        ZonedDateTime time = Instant.EPOCH.atZone(ZoneId.of(id));
        return new String[] {
            zone.getDisplayName(false, TimeZone.LONG, locale),
            zone.getDisplayName(false, TimeZone.SHORT, locale),
            zone.getDisplayName(true, TimeZone.LONG, locale),
            zone.getDisplayName(true, TimeZone.SHORT, locale),
            DateTimeFormatter.ofPattern("vvvv", locale).format(time),
            DateTimeFormatter.ofPattern("v", locale).format(time)};
    }

    private Object[] charsetAliases() {
        return Stream.of("UTF-8", "US-ASCII", "ISO-8859-1", "UTF-16", "UTF-16BE", "UTF-16LE")
                .flatMap(name -> Charset.forName(name).aliases().stream().sorted()
                        .filter(alias -> alias.equals("UTF8")
                                || mentions.words.stream().anyMatch(alias::equalsIgnoreCase))
                        .flatMap(alias -> Stream.of(alias, name))).toArray();
    }

    private static DecimalFormatSymbols numberSymbols(Locale locale) {
        DecimalFormatSymbols symbols = new DecimalFormatSymbols(locale);
        // This fills in the fields about the currency.
        symbols.getCurrency();
        return symbols;
    }

    private static String numberMarks(Locale locale) {
        DecimalFormat format = (DecimalFormat) NumberFormat.getNumberInstance(locale);
        DecimalFormatSymbols symbols = format.getDecimalFormatSymbols();
        return "" + symbols.getZeroDigit() + symbols.getDecimalSeparator()
                + symbols.getGroupingSeparator()
                + (char) (format.isGroupingUsed() ? format.getGroupingSize() : 0);
    }

    /** For each field's name, its texts by style and by value from the least on. */
    private static Object[] dateTexts(Locale locale) {
        return Stream.<TemporalField>of(ChronoField.MONTH_OF_YEAR, ChronoField.DAY_OF_WEEK,
                        ChronoField.AMPM_OF_DAY, ChronoField.ERA, IsoFields.QUARTER_OF_YEAR)
                .flatMap(field -> Stream.of(field.toString(), Arrays.stream(TextStyle.values())
                        .map(style -> texts(field, style, locale)).toArray())).toArray();
    }

    private static String[] texts(TemporalField field, TextStyle style, Locale locale) {
        DateTimeFormatter formatter =
                new DateTimeFormatterBuilder().appendText(field, style).toFormatter(locale);
        return LongStream.rangeClosed(field.range().getMinimum(), field.range().getMaximum())
                .mapToObj(value -> LocalDateTime.of(2001, 1, 1, 0, 0).with(field, value))
                .map(formatter::format).toArray(String[]::new);
    }

    /** The patterns by the styles of the date and of the time. The last of each is none. */
    private static String[] datePatterns(Locale locale) {
        FormatStyle[] styles = Arrays.copyOf(FormatStyle.values(), FormatStyle.values().length + 1);
        return Arrays.stream(styles).flatMap(date -> Arrays.stream(styles)
                .map(time -> date == null && time == null ? null
                        : DateTimeFormatterBuilder.getLocalizedDateTimePattern(
                                date, time, IsoChronology.INSTANCE, locale)))
                .toArray(String[]::new);
    }
}
