// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Globalization;

namespace VTChain.Runtime;

/// <summary>Makes the cultures of CultureTable, by changing the formats of the invariant one.</summary>
[Replaces(typeof(CultureInfo))]
static class Cultures
{
    // The libraries ask for cultures too. These delegates keep the table out of contracts that name none.
    static Action<CultureInfo, string> load;
    static Func<string, CultureInfo> share;
    static Dictionary<string, CultureInfo> shared;

    public static void Constructor(CultureInfo self, string name, bool useUserOverride)
    {
        ArgumentNullException.ThrowIfNull(name);
        Data(self) = Data(CultureInfo.InvariantCulture);
        Name(self) = "";
        if (name != "")
            (load ?? throw Unknown(name))(self, name);
    }

    public static CultureInfo GetCultureInfo(string name) =>
        name == "" ? CultureInfo.InvariantCulture : (share ?? throw Unknown(name))(name);

    // The specific culture of a language is its first one in the table.
    public static CultureInfo CreateSpecificCulture(string name) =>
        new(name.Length == 2 ? First(name)?.Split('|')[0] ?? name : name);

    /// <summary>The translator calls this before the user's code asks for a culture.</summary>
    internal static void Enable()
    {
        load ??= Load;
        share ??= name => (shared ??= []).TryGetValue(name, out CultureInfo known)
            ? known : shared[name] = CultureInfo.ReadOnly(new CultureInfo(name));
    }

    /// <summary>The culture sorts some letters beyond ASCII in another way than the invariant one does.</summary>
    internal static bool HasOwnOrder(CompareInfo order) =>
        Name(order) is { Length: > 1 } name && name[..2] is not ("de" or "en" or "fr" or "it" or "nl" or "pt");

    static Exception Unknown(string name) => new PlatformNotSupportedException(
        "A contract does not have the culture " + name + "; fill a NumberFormatInfo or a DateTimeFormatInfo instead.");

    static string First(string start) =>
        Array.Find(CultureTable.Rows(), row => row.StartsWith(start, StringComparison.OrdinalIgnoreCase));

    static void Load(CultureInfo culture, string name)
    {
        string[] own = (First(name + "|") ?? throw Unknown(name)).Split('|'), usual = First(name[..2]).Split('|');
        int column = 0;
        string Next() => own[column++] is { Length: > 0 } value ? value : usual[column - 1];

        object data = Data(culture) = MemberwiseClone(Data(culture));
        Name(culture) = DataName(data) = RealName(data) = Next();
        Language(data) = own[0][..2];
        IsNeutral(data) = name.Length == 2;
        ListSeparator(data) = Next();
        LoadNumbers(culture.NumberFormat, Next);
        LoadDates(culture.DateTimeFormat, Next);
    }

    static void LoadNumbers(NumberFormatInfo format, Func<string> next)
    {
        int Number() => int.Parse(next(), NumberFormatInfo.InvariantInfo);
        int[] Sizes() => Array.ConvertAll(next().Split('~'), size => size[0] - '0');

        format.NegativeSign = next();
        format.NaNSymbol = next();
        format.PositiveInfinitySymbol = next();
        format.NegativeInfinitySymbol = next();
        format.PercentDecimalSeparator = format.NumberDecimalSeparator = next();
        format.PercentGroupSeparator = format.NumberGroupSeparator = next();
        format.PercentGroupSizes = format.NumberGroupSizes = Sizes();
        format.PercentDecimalDigits = format.NumberDecimalDigits = Number();
        format.PercentPositivePattern = Number();
        format.PercentNegativePattern = Number();
        format.CurrencySymbol = next();
        format.CurrencyDecimalSeparator = next();
        format.CurrencyGroupSeparator = next();
        format.CurrencyGroupSizes = Sizes();
        format.CurrencyDecimalDigits = Number();
        format.CurrencyPositivePattern = Number();
        format.CurrencyNegativePattern = Number();
    }

    static void LoadDates(DateTimeFormatInfo format, Func<string> next)
    {
        string[] List() => next().Split('~');

        format.DateSeparator = next();
        format.TimeSeparator = next();
        format.AMDesignator = next();
        format.PMDesignator = next();
        format.FirstDayOfWeek = (DayOfWeek)(next()[0] - '0');
        format.CalendarWeekRule = (CalendarWeekRule)(next()[0] - '0');
        format.MonthDayPattern = next();
        foreach (char kind in "dDtTy")
            format.SetAllDateTimePatterns(List(), kind);
        format.DayNames = List();
        format.AbbreviatedDayNames = List();
        format.ShortestDayNames = List();
        format.MonthNames = List();
        format.AbbreviatedMonthNames = List();
        format.MonthGenitiveNames = List();
        format.AbbreviatedMonthGenitiveNames = List();
        Eras(format) = List();
        ShortEras(format) = List();
    }

    [Calls("System.Object")] static extern object MemberwiseClone(object self);
    [C("$field(_cultureData)")] static extern ref object Data(CultureInfo culture);
    [C("$field(_name)")] static extern ref string Name(CultureInfo culture);
    [C("$field(m_name)")] static extern ref string Name(CompareInfo order);
    [C("$field(m_eraNames)")] static extern ref string[] Eras(DateTimeFormatInfo format);
    [C("$field(m_abbrevEraNames)")] static extern ref string[] ShortEras(DateTimeFormatInfo format);
    [C("$field(System.Globalization.CultureData._sName)")] static extern ref string DataName(object data);
    [C("$field(System.Globalization.CultureData._sRealName)")] static extern ref string RealName(object data);
    [C("$field(System.Globalization.CultureData._sISO639Language)")] static extern ref string Language(object data);
    [C("$field(System.Globalization.CultureData._bNeutral)")] static extern ref bool IsNeutral(object data);
    [C("$field(System.Globalization.CultureData._sListSeparator)")] static extern ref string ListSeparator(object data);
}

/// <summary>
/// The translator puts these in the place of CompareInfo.Compare in the parser of dates. That only asks whether two
/// words are the same, which can be answered for every language.
/// </summary>
static class DateWords
{
    public static int Spans(CompareInfo _, ReadOnlySpan<char> left, ReadOnlySpan<char> right, CompareOptions options) =>
        left.CompareTo(right, options == 0 ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase);

    public static int Strings(CompareInfo order, string left, string right, CompareOptions options) =>
        Spans(order, left, right, options);

    public static int Parts(CompareInfo order, string left, int leftStart, int leftLength, string right,
                            int rightStart, int rightLength, CompareOptions options) =>
        Spans(order, left.AsSpan(leftStart, leftLength), right.AsSpan(rightStart, rightLength), options);
}
