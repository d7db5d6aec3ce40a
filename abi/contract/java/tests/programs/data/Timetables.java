// SPDX-License-Identifier: Apache-2.0

import java.text.SimpleDateFormat;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.time.temporal.WeekFields;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;

public class Timetables {
    public static void main(String[] args) throws Exception {
        ZonedDateTime night = ZonedDateTime.of(2031, 3, 30, 2, 30, 0, 0, ZoneId.of("Europe/Paris"));
        System.out.println(night + " " + night.withZoneSameInstant(ZoneId.of("Asia/Kolkata"))
                + String.format(" %tF %<tR %<TB", night));
        try {
            ZoneId.of("Europe/Atlantis");
        } catch (DateTimeException e) {
            System.out.println(e.getMessage());
        }
        for (Locale locale : new Locale[] {Locale.US, Locale.FRANCE}) {
            var full = DateTimeFormatter.ofLocalizedDate(FormatStyle.FULL).withLocale(locale);
            System.out.println(night.format(full) + " " + LocalDate.parse(night.format(full), full)
                    + night.format(DateTimeFormatter.ofPattern(" QQQQ LLL a G", locale))
                    + night.get(WeekFields.of(locale).weekOfYear()));
            var zones = DateTimeFormatter.ofPattern("z, zzzz, v, vvvv, O", locale);
            System.out.println(night.format(zones) + " " + night.minusDays(1).format(zones));
        }
        SimpleDateFormat format = new SimpleDateFormat("EEE, d MMM yyyy HH:mm Z");
        format.setTimeZone(TimeZone.getTimeZone("Europe/Paris"));
        Calendar due = new GregorianCalendar(2000, Calendar.JANUARY, 1);
        due.setTimeZone(TimeZone.getTimeZone("UTC"));
        due.setTime(format.parse("Sat, 31 Jan 2032 10:00 +0100"));
        due.add(Calendar.MONTH, 5);
        System.out.println(format.format(due.getTime()) + " " + due.get(Calendar.WEEK_OF_YEAR));
        format.applyPattern("z zzzz");
        System.out.println(format.format(due.getTime()) + " " + ZonedDateTime.parse("" + night)
                + LocalDate.now(Clock.fixed(night.toInstant(), night.getZone()))
                + List.copyOf(ZoneId.getAvailableZoneIds()).hashCode());
    }
}
