// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
    /// <summary>Works on enums through their Type objects. A value is held sign-extended in 64 bits.</summary>
    static unsafe class Enums
    {
        public static TypeInfo Checked(Type type) =>
            type == null ? throw new ArgumentNullException("enumType")
            : type.IsEnum ? (TypeInfo)type : throw new ArgumentException("Type provided must be an Enum.", "enumType");

        public static ulong Bits<T>(ref T value) => Bits((TypeInfo)typeof(T), Raw.Address(ref value));

        public static ulong Bits(object value)
        {
            TypeInfo type = Raw.TypeOf(value ?? throw new ArgumentNullException(nameof(value)));
            if (type.Code < TypeCode.Boolean || type.Code > TypeCode.UInt64)
                throw new ArgumentException("The value must be an enum or an integer.", nameof(value));
            return Bits(type, Raw.Unbox(value));
        }

        public static int Compare(Type type, ulong x, ulong y) =>
            IsSigned((TypeInfo)type) ? ((long)x).CompareTo((long)y) : x.CompareTo(y);

        public static object Box(TypeInfo type, ulong bits)
        {
            object box = Raw.NewObject(type.Id, sizeof(int) + type.Size);
            Raw.Copy(Raw.Unbox(box), (byte*)&bits, type.Size);
            return box;
        }

        public static string NameOf(TypeInfo type, ulong bits)
        {
            for (int i = 0; i < type.MemberCount; i++)
            {
                if (type.MemberValue(i) == bits)
                    return type.MemberName(i);
            }
            return null;
        }

        public static int IndexOf(TypeInfo type, string name)
        {
            int index = type.MemberCount - 1;
            while (index >= 0 && type.MemberName(index) != name)
                index--;
            return index;
        }

        public static string Number(TypeInfo type, ulong bits) =>
            IsSigned(type) ? ((long)bits).ToString() : bits.ToString();

        public static string Flags(TypeInfo type, ulong bits)
        {
            string names = null;
            ulong rest = bits;
            for (int i = type.MemberCount - 1; i >= 0; i--)
            {
                ulong flag = type.MemberValue(i);
                if (flag == 0 || (rest & flag) != flag)
                    continue;
                rest -= flag;
                names = names == null ? type.MemberName(i) : type.MemberName(i) + ", " + names;
            }
            return (bits == 0 ? NameOf(type, 0) : rest == 0 ? names : null) ?? Number(type, bits);
        }

        static bool IsSigned(TypeInfo type) =>
            type.Code == TypeCode.Int32 || type.Code == TypeCode.Int64 || type.Code == TypeCode.Int16 ||
                type.Code == TypeCode.SByte;

        static ulong Bits(TypeInfo type, byte* value)
        {
            ulong bits = type.Size == 4 ? *(uint*)value : type.Size == 1 ? *value : type.Size == 2 ? *(ushort*)value
                : *(ulong*)value;
            int unused = 64 - 8 * type.Size;
            return IsSigned(type) ? (ulong)((long)bits << unused >> unused) : bits;
        }
    }

    [Replaces(typeof(Enum))]
    static class EnumMethods
    {
#if NET
        const string ParsedName = "value";
#else
        const string ParsedName = null;
#endif

        public static int get_hashcode(Enum self) => Enums.Bits(self).GetHashCode();
        public static bool HasFlag(Enum self, Enum flag) => (~Enums.Bits(self) & Enums.Bits(SameType(self, flag))) == 0;
        public static TypeCode GetTypeCode(Enum self) => Raw.TypeOf(self).Code;
        public static object ToObject(Type type, object value) => Enums.Box(Enums.Checked(type), Enums.Bits(value));
        public static object ToObject(Type type, int value) => ToObject(type, (long)value);
        public static object ToObject(Type type, byte value) => ToObject(type, (long)value);
        public static object ToObject(Type type, long value) => Enums.Box(Enums.Checked(type), (ulong)value);

        public static bool Equals(Enum self, object other) =>
            other != null && other.GetType() == self.GetType() && Enums.Bits(self) == Enums.Bits(other);

        public static int CompareTo(Enum self, object other) =>
            other == null ? 1 : Enums.Compare(self.GetType(), Enums.Bits(self), Enums.Bits(SameType(self, other)));

        public static object get_value(Enum self)
        {
            ulong bits = Enums.Bits(self);
            return Raw.TypeOf(self).Code == TypeCode.UInt64 ? (object)bits : (long)bits;
        }

        public static string ToString(Enum self) => Format(self.GetType(), self, "G");

        public static string ToString(Enum self, string format) =>
            Format(self.GetType(), self, string.IsNullOrEmpty(format) ? "G" : format);

        public static string Format(Type enumType, object value, string format)
        {
            TypeInfo type = Enums.Checked(enumType);
            ulong bits = Enums.Bits(value);
            switch (format.Length == 1 ? format[0] | 0x20 : 0)
            {
                case 'g': return type.IsFlags != 0
                    ? Enums.Flags(type, bits)
                    : Enums.NameOf(type, bits) ?? Enums.Number(type, bits);
                case 'f': return Enums.Flags(type, bits);
                case 'd': return Enums.Number(type, bits);
                case 'x': return Messages.Hex(bits & ulong.MaxValue >> (64 - 8 * type.Size), 2 * type.Size);
                default:
                    throw new FormatException(
                        "Format string can be only \"G\", \"g\", \"X\", \"x\", \"F\", \"f\", \"D\" or \"d\".");
            }
        }

#if !NET
        public static bool TryParseEnum(Type enumType, string value, bool ignoreCase, ref Enum.EnumResult result)
        {
            TypeInfo type = Enums.Checked(enumType);
            Exception failure = Parse(type, value?.Trim(), ignoreCase, out ulong bits);
            if (failure != null && result.canThrow)
                throw failure;
            result.parsedEnum = Enums.Box(type, bits);
            return failure == null;
        }
#endif

        internal static Exception Parse(TypeInfo type, string text, bool ignoreCase, out ulong bits)
        {
            bits = 0;
            if (text == null)
                return new ArgumentNullException("value");
            if (text.Length == 0)
                return new ArgumentException("Must specify valid information for parsing in the string.", ParsedName);
            if (long.TryParse(text, out long number))
            {
                bits = (ulong)number;
                return Enums.Bits(Enums.Box(type, bits)) == bits ? null : new OverflowException();
            }
            foreach (string name in text.Split(','))
            {
                int index = ignoreCase
                    ? Array.FindIndex(type.GetEnumNames(), n => n.ToUpperInvariant() == name.Trim().ToUpperInvariant())
                    : Enums.IndexOf(type, name.Trim());
                if (index < 0)
                    return new ArgumentException("Requested value '" + text + "' was not found.");
                bits |= type.MemberValue(index);
            }
            return null;
        }

        static T SameType<T>(Enum self, T other) =>
            other.GetType() == self.GetType()
                ? other
                : throw new ArgumentException("Object must be the same type as the enum.");
    }
}
