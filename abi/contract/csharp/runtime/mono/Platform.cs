// SPDX-License-Identifier: Apache-2.0
using System;
using System.Runtime.InteropServices;

// Fixed answers to what the libraries ask of the machine on ordinary paths.
namespace VTChain.Runtime
{
    // A time without a zone is in UTC.
    [Replaces(typeof(TimeZoneInfo))]
    static class TimeZoneMethods
    {
        public static TimeSpan GetLocalUtcOffset(DateTime time, TimeZoneInfoOptions options) => TimeSpan.Zero;

        public static DateTime ConvertTimeToUtc(DateTime time, TimeZoneInfoOptions options) =>
            DateTime.SpecifyKind(time, DateTimeKind.Utc);
    }

    [Replaces(typeof(DateTimeParse))]
    static class DateParsingMethods
    {
        public static bool AdjustTimeZoneToLocal(ref DateTimeResult result, bool timeOnly) =>
            DateTimeParse.AdjustTimeZoneToUniversal(ref result);
    }

    [Replaces("System.Text.RegularExpressions.Regex")]
    static class RegexMethods
    {
        // Gas limits a match.
        public static TimeSpan InitDefaultMatchTimeout() => System.Threading.Timeout.InfiniteTimeSpan;
        [C("0")] public static extern bool UseOptionC(object self);
    }

    // A weak reference is an address, which keeps its object alive. The offset tells null from a freed handle.
    [Replaces(typeof(GCHandle))]
    static class HandleMethods
    {
        [C("$0 + 1")] public static extern int GetTargetHandle(object target, int handle, GCHandleType type);
        [C("$0 - 1")] public static extern object GetTarget(int handle);
    }

    [Replaces(typeof(Marshal))]
    static unsafe class MarshalMethods
    {
        public static void Copy(IntPtr source, char[] target, int start, int length) =>
            Raw.Copy(Raw.Data(target) + start * sizeof(char), (byte*)source, length * sizeof(char));
    }
}
