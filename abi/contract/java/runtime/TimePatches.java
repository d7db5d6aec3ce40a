// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.text.DateFormatSymbols;
import java.text.SimpleDateFormat;
import java.time.chrono.Chronology;
import java.time.chrono.IsoChronology;
import java.time.format.FormatStyle;
import java.time.format.TextStyle;
import java.time.temporal.TemporalField;
import java.time.zone.ZoneRules;
import java.time.zone.ZoneRulesException;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.TimeZone;
import vtchain.Chain;

/** Takes time zones and the texts of dates from {@link JdkData}. The default zone is UTC. */
final class TimePatches {
    private TimePatches() {}

    static boolean isZone(String id) {
        return id.indexOf(' ') < 0 && JdkData.zoneIds().contains(" " + id + " ");
    }

    @Patch("java.time.zone.ZoneRulesProvider")
    static final class RulesPatch {
        static ZoneRules getRules(String id, boolean forCaching) {
            if (!isZone(id)) {
                throw new ZoneRulesException("Unknown time-zone ID: " + id);
            }
            return (ZoneRules) JdkData.find(JdkData.zoneRules(), "time zone", id);
        }

        static Set<String> getAvailableZoneIds() {
            return Collections.unmodifiableSet(Zones.IDS);
        }
    }

    private static final class Zones {
        static final Set<String> IDS = new LinkedHashSet<>();

        static {
            for (var ids = new StringTokenizer(JdkData.zoneIds()); ids.hasMoreTokens();) {
                IDS.add(ids.nextToken());
            }
        }
    }

    /** The kinds are standard time, daylight saving time, and both. */
    static String zoneName(String id, int kind, boolean isShort, Locale locale) {
        Object byZone = JdkData.find(JdkData.zoneNames(), locale);
        return ((String[]) JdkData.find(byZone, "time zone", id))[kind * 2 + (isShort ? 1 : 0)];
    }

    @Patch("java.time.format.DateTimeFormatterBuilder$ZoneTextPrinterParser")
    static final class ZoneTextPatch {
        TextStyle textStyle;

        String getDisplayName(String id, int kind, Locale locale) {
            return textStyle == TextStyle.NARROW ? null
                    : zoneName(id, kind, textStyle.asNormal() != TextStyle.FULL, locale);
        }
    }

    @Patch("sun.util.locale.provider.TimeZoneNameUtility")
    static final class ZoneNamePatch {
        /** The caller describes a zone that has no name by its offset. */
        static String retrieveDisplayName(String id, boolean isSummer, int style, Locale locale) {
            return id.startsWith("GMT") && !isZone(id) ? null
                    : zoneName(id, isSummer ? 1 : 0, style == TimeZone.SHORT, locale);
        }
    }

    @Patch("java.time.format.DateTimeTextProvider")
    static final class TextPatch {
        static Object getLocalizedResource(String key, Locale locale) {
            if (!key.equals("timezone.gmtZeroFormat")) {
                Faults.unsupported("the text " + key);
            }
            return JdkData.find(JdkData.zeroOffsets(), locale);
        }

        String getText(TemporalField field, long value, TextStyle style, Locale locale) {
            return texts(field, style, locale)[(int) (value - field.range().getMinimum())];
        }

        String getText(Chronology calendar, TemporalField field, long value, TextStyle style,
                Locale locale) {
            requireIso(calendar);
            return getText(field, value, style, locale);
        }

        /** The texts to parse, the longest first. A null style stands for all. */
        Iterator<Map.Entry<String, Long>> getTextIterator(
                TemporalField field, TextStyle style, Locale locale) {
            List<Map.Entry<String, Long>> entries = new ArrayList<>();
            for (TextStyle candidate : TextStyle.values()) {
                if (candidate.asNormal() == TextStyle.NARROW) {
                    if (candidate == style) {
                        Faults.unsupported("parsing a narrow name");
                    }
                } else if (style == null || candidate == style) {
                    long value = field.range().getMinimum();
                    for (String text : texts(field, candidate, locale)) {
                        int at = entries.size();
                        while (at > 0 && entries.get(at - 1).getKey().length() < text.length()) {
                            at--;
                        }
                        entries.add(at, Map.entry(text, value++));
                    }
                }
            }
            return entries.iterator();
        }

        Iterator<Map.Entry<String, Long>> getTextIterator(
                Chronology calendar, TemporalField field, TextStyle style, Locale locale) {
            requireIso(calendar);
            return getTextIterator(field, style, locale);
        }

        @Added
        static String[] texts(TemporalField field, TextStyle style, Locale locale) {
            Object[] byField = (Object[]) JdkData.find(JdkData.dateTexts(), locale);
            for (int i = 0; i < byField.length; i += 2) {
                if (field.toString().equals(byField[i])) {
                    return (String[]) ((Object[]) byField[i + 1])[style.ordinal()];
                }
            }
            Faults.unsupported("the name of " + field);
            return null;
        }
    }

    static void requireIso(Chronology calendar) {
        if (calendar != IsoChronology.INSTANCE) {
            Faults.unsupported("the text of a date in another calendar");
        }
    }

    @Patch("java.time.format.DateTimeFormatterBuilder")
    static final class BuilderPatch {
        private static final int STYLES = 4;

        static String getLocalizedDateTimePattern(
                FormatStyle date, FormatStyle time, Chronology calendar, Locale locale) {
            requireIso(calendar);
            if (date == null && time == null) {
                throw new IllegalArgumentException(
                        "Either dateStyle or timeStyle must be non-null");
            }
            String[] patterns = (String[]) JdkData.find(JdkData.datePatterns(), locale);
            return patterns[(date == null ? STYLES : date.ordinal()) * (STYLES + 1)
                    + (time == null ? STYLES : time.ordinal())];
        }
    }

    @Patch("sun.util.locale.provider.CalendarDataUtility")
    static final class WeeksPatch {
        static int retrieveFirstDayOfWeek(Locale locale) {
            return ((int[]) JdkData.find(JdkData.weeks(), locale))[0];
        }

        static int retrieveMinimalDaysInFirstWeek(Locale locale) {
            return ((int[]) JdkData.find(JdkData.weeks(), locale))[1];
        }
    }

    @Patch("java.util.TimeZone")
    static final class TimeZonePatch {
        static TimeZone getDefaultRef() {
            return (TimeZone) JdkData.find(JdkData.timeZones(), "time zone", "UTC");
        }

        static TimeZone getTimeZone(String id, boolean fallback) {
            return (TimeZone) ((TimeZone) JdkData.find(JdkData.timeZones(), "time zone", id))
                    .clone();
        }
    }

    @Patch("java.text.DateFormatSymbols")
    static final class DateSymbolsPatch {
        native void copyMembers(DateSymbolsPatch source, DateSymbolsPatch target);

        static DateFormatSymbols getProviderInstance(Locale locale) {
            return new DateFormatSymbols(locale);
        }

        void initializeData(Locale locale) {
            copyMembers((DateSymbolsPatch) JdkData.find(JdkData.dateSymbols(), locale), this);
        }
    }

    @Patch("java.util.GregorianCalendar")
    static final class CalendarPatch {
        /** This constructor does not read the clock. */
        CalendarPatch(TimeZone zone, Locale locale, boolean unused) {}
    }

    @Patch("java.text.SimpleDateFormat")
    static final class DateFormatPatch {
        private static final int YEARS_BEFORE_NOW = 80;

        String pattern;
        char[] compiledPattern;
        Locale locale;
        boolean forceStandaloneForm;

        native char[] compile(String text);

        native void parseAmbiguousDatesAsAfter(Date start);

        void initializeCalendar(Locale chosen) {
            if (chosen.getCountry().equals("TH") || chosen.hasExtensions()) {
                Faults.unsupported("the calendar of the locale " + chosen);
            }
            ((SimpleDateFormat) (Object) this).setCalendar(
                    (Calendar) (Object) new CalendarPatch(TimeZone.getDefault(), chosen, true));
        }

        /** The century of a year with two digits follows from the block's time. */
        void initializeDefaultCentury() {
            String letters = pattern.replace('Y', 'y');
            if (letters.contains("y") && !letters.contains("yyy")) {
                Calendar calendar = ((SimpleDateFormat) (Object) this).getCalendar();
                calendar.setTimeInMillis(Chain.time());
                calendar.add(Calendar.YEAR, -YEARS_BEFORE_NOW);
                parseAmbiguousDatesAsAfter(calendar.getTime());
            }
        }

        void applyPatternImpl(String text) {
            compiledPattern = compile(text);
            pattern = text;
            initializeDefaultCentury();
        }

        /** The symbols lack only the names of months that stand alone. */
        boolean useDateFormatSymbols() {
            return !forceStandaloneForm || locale.getLanguage().equals("en");
        }
    }
}
