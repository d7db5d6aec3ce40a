// SPDX-License-Identifier: Apache-2.0
using System;
using System.Globalization;
using Mono.Globalization.Unicode;

namespace VTChain.Runtime
{
    [Replaces(typeof(string))]
    static class StringMethods
    {
        [C("new_string($0)")] public static extern string FastAllocateString(int length);

        // FNV-1a. Mono's own hash has a random seed.
        public static int GetHashCode(string self)
        {
            uint hash = 2166136261;
            foreach (char c in self)
                hash = (hash ^ c) * 16777619;
            return (int)hash;
        }
    }

    [Replaces(typeof(Marvin))]
    static class MarvinSeed
    {
        public static ulong GenerateSeed() => 0;
    }

    [Replaces(typeof(HashCode))]
    static class HashCodeSeed
    {
        public static uint GenerateGlobalSeed() => 0;
    }

    [Replaces(typeof(System.Numerics.Hashing.HashHelpers))]
    static class TupleHashSeed
    {
        public static void StaticConstructor() { }
    }

    [Replaces(typeof(Environment))]
    static class EnvironmentMethods
    {
        [C("1")] public static extern int get_CurrentManagedThreadId();

        public static string get_NewLine() => "\n";
        public static string GetResourceString(string format, object[] values) => Messages.Format(format, values);
    }

    [Replaces(typeof(CultureInfo))]
    static class CultureMethods
    {
        public static CultureInfo get_CurrentCulture() => CultureInfo.InvariantCulture;
        public static CultureInfo get_CurrentUICulture() => CultureInfo.InvariantCulture;

        public static CultureInfo GetCultureInfo(string name) =>
            name == ""
                ? CultureInfo.InvariantCulture
                : throw new PlatformNotSupportedException("The only culture is the invariant one.");

        public static void StaticConstructor()
        {
            CultureInfo culture = CultureInfo.invariant_culture_info = Raw.New<CultureInfo>();
            culture.constructed = culture.m_isReadOnly = true;
            culture.m_cultureData = CultureData.Invariant;
            culture.ConstructInvariant(true);
        }
    }

    [Replaces(typeof(NumberFormatInfo))]
    static class NumberFormatMethods
    {
        public static NumberFormatInfo get_CurrentInfo() => NumberFormatInfo.InvariantInfo;
    }

    // Ordering uses Mono's collator and its tables. Searching is ordinal, which spares most contracts both.
    [Replaces(typeof(CompareInfo))]
    static unsafe class CompareMethods
    {
        [C("1")] public static extern bool get_UseManagedCollation();

        public static ISimpleCollator GetCollator(CompareInfo self) => SimpleCollator.invariant;

        public static bool StartsWith(CompareInfo self, string text, string part, CompareOptions options) =>
            text.Length >= part.Length && Matches(text, 0, part, options);

        public static bool EndsWith(CompareInfo self, string text, string part, CompareOptions options) =>
            text.Length >= part.Length && Matches(text, text.Length - part.Length, part, options);

        public static int internal_index_switch(CompareInfo self, string text, int start, int count, string part,
                                                CompareOptions options, bool first) =>
            first ? CompareInfo.InvariantIndexOf(text, part, start, count, IgnoresCase(options))
                  : CompareInfo.InvariantLastIndexOf(text, part, start, count, IgnoresCase(options));

        public static int IndexOfOrdinalCore(string text, string part, int start, int count, bool ignoreCase) =>
            CompareInfo.InvariantIndexOf(text, part, start, count, ignoreCase);

        public static int LastIndexOfOrdinalCore(string text, string part, int start, int count, bool ignoreCase) =>
            CompareInfo.InvariantLastIndexOf(text, part, start, count, ignoreCase);

        static bool IgnoresCase(CompareOptions options) =>
            (options & (CompareOptions.IgnoreCase | CompareOptions.OrdinalIgnoreCase)) != 0;

        static bool Matches(string text, int start, string part, CompareOptions options) =>
            CompareInfo.InvariantIndexOf(text, part, start, part.Length, IgnoresCase(options)) >= 0;
    }

    [Replaces(typeof(MSCompatUnicodeTable))]
    static unsafe class CollationTables
    {
        public static IntPtr GetResource(string name) =>
            (IntPtr)(name == "collation.core.bin" ? Raw.Resource("collation.core.bin")
                   : name == "collation.tailoring.bin" ? Raw.Resource("collation.tailoring.bin") : null);
    }

    [Replaces(typeof(CharUnicodeInfo))]
    static unsafe class CharacterTables
    {
        public static bool InitTable()
        {
            byte* table = Raw.Resource("charinfo.nlp");
            var header = (CharUnicodeInfo.UnicodeDataHeader*)table;
            CharUnicodeInfo.s_pCategoryLevel1Index = (ushort*)(table + header->OffsetToCategoriesIndex);
            CharUnicodeInfo.s_pCategoriesValue = table + header->OffsetToCategoriesValue;
            CharUnicodeInfo.s_pNumericLevel1Index = (ushort*)(table + header->OffsetToNumbericIndex);
            CharUnicodeInfo.s_pNumericValues = table + header->OffsetToNumbericValue;
            CharUnicodeInfo.s_pDigitValues = (CharUnicodeInfo.DigitValues*)(table + header->OffsetToDigitValue);
            return true;
        }
    }
}
