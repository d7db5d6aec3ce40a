// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime;

/// <summary>The methods of Enum that Mono does not have, or implements through those in runtime/Enums.cs.</summary>
[Replaces(typeof(Enum))]
static unsafe class MoreEnumMethods
{
    public static int GetHashCode(Enum self) =>
        Raw.TypeOf(self).Size == sizeof(long) ? Enums.Bits(self).GetHashCode() : (int)Enums.Bits(self);

    public static object GetValue(Enum self) => EnumMethods.get_value(self);
    public static string GetName<T>(T value) => Enums.NameOf((TypeInfo)typeof(T), Enums.Bits(ref value));
    public static string[] GetNames<T>() => typeof(T).GetEnumNames();
    public static T[] GetValues<T>() => (T[])typeof(T).GetEnumValues();
    public static bool IsDefined<T>(T value) => GetName(value) != null;

    [Named("System.ISpanFormattable.TryFormat")]
    public static bool TryFormatBoxed(Enum self, Span<char> target, out int written, ReadOnlySpan<char> format,
                                      IFormatProvider provider)
    {
        string text = self.ToString(format.ToString());
        bool fits = text.TryCopyTo(target);
        written = fits ? text.Length : 0;
        return fits;
    }

    public static bool TryFormat<T>(T value, Span<char> target, out int written, ReadOnlySpan<char> format) =>
        TryFormatBoxed((Enum)(object)value, target, out written, format, null);

    public static bool TryFormatUnconstrained<T>(T value, Span<char> target, out int written,
                                                 ReadOnlySpan<char> format) =>
        TryFormat(value, target, out written, format);

    public static bool TryParse(Type enumType, ReadOnlySpan<char> value, bool ignoreCase, bool throws,
                                out object result)
    {
        TypeInfo type = Enums.Checked(enumType);
        Exception failure = EnumMethods.Parse(type, value.Trim().ToString(), ignoreCase, out ulong bits);
        result = failure == null ? Enums.Box(type, bits) : throws ? throw failure : null;
        return failure == null;
    }

    public static bool TryParse<T>(ReadOnlySpan<char> value, bool ignoreCase, bool throws, out T result)
    {
        result = TryParse(typeof(T), value, ignoreCase, throws, out object box) ? (T)box : default;
        return box != null;
    }
}
