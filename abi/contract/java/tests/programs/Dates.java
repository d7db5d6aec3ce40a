// SPDX-License-Identifier: Apache-2.0

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.concurrent.TimeUnit;

/** Calendar arithmetic with java.time. */
class Dates {
    public static void main(String[] args) throws Exception {
        LocalDate issued = LocalDate.of(2024, 1, 31);
        LocalDate due = issued.plusMonths(1).with(TemporalAdjusters.next(DayOfWeek.MONDAY));
        System.out.println(due + " " + ChronoUnit.DAYS.between(issued, due) + " "
                + Period.between(issued, due));
        Instant paid = Instant.ofEpochMilli(1_700_000_000_123L).plus(Duration.ofHours(36));
        System.out.println(paid + " " + paid.atOffset(ZoneOffset.UTC).toLocalDate() + " "
                + Duration.ofSeconds(3725));
        System.out.println(
                LocalDate.parse("2025-12-24").format(DateTimeFormatter.ofPattern("dd/MM/yyyy")));
        System.out.println(YearMonth.of(2100, 2).lengthOfMonth() + " " + TimeUnit.DAYS.toMillis(2));
        System.out.println(due.format(DateTimeFormatter.ofPattern("EEEE, d MMM yyyy")));
        try {
            LocalDate.of(2023, 2, 29);
        } catch (DateTimeException e) {
            System.out.println(e.getMessage());
        }
    }
}
