// SPDX-License-Identifier: Apache-2.0
using System;

namespace Dates
{
    static class Program
    {
        static void Main()
        {
            var start = new DateTime(2023, 12, 30, 22, 15, 0, DateTimeKind.Utc);
            DateTime end = start.AddDays(61.5).AddYears(1);
            TimeSpan span = end - start;
            Console.WriteLine($"{end} {end.DayOfWeek} {end:o} {end:ddd d MMM yyyy} {span} {span.TotalHours} {DateTime.IsLeapYear(2100)}");
            Console.WriteLine(DateTime.ParseExact("2025-03-09", "yyyy-MM-dd", null).DayOfYear + " " + DateTime.Parse("2020-02-29 13:05").Ticks);
            Console.WriteLine(TimeSpan.Parse("1.02:03:04").TotalSeconds + " " + TimeSpan.FromMinutes(90).ToString(@"hh\:mm"));
            DateTimeOffset moment = DateTimeOffset.FromUnixTimeMilliseconds(1700000000123).ToOffset(TimeSpan.FromHours(8));
            Console.WriteLine(moment + " " + moment.ToUnixTimeSeconds() + " " + new DateTimeOffset(start).ToUnixTimeSeconds());
        }
    }
}
