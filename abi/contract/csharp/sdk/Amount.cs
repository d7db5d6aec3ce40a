// SPDX-License-Identifier: Apache-2.0
using System;
using System.Numerics;

namespace VTChain
{
    /// <summary>
    /// An exact count of smallest units, from 0 to 2^128 - 1. A result outside this range throws
    /// OverflowException. Division rounds down.
    /// </summary>
    public struct Amount : IEquatable<Amount>, IComparable<Amount>, IComparable
    {
        readonly ulong high, low;

        Amount(ulong high, ulong low)
        {
            this.high = high;
            this.low = low;
        }

        public static Amount Zero => default(Amount);
        public static Amount MaxValue => new Amount(ulong.MaxValue, ulong.MaxValue);

        /// <summary>Reads decimal digits.</summary>
        public static Amount Parse(string text)
        {
            if (text == null || text.Length == 0)
                throw new FormatException("An amount has at least one digit.");
            Amount value = Zero;
            foreach (char c in text)
            {
                if (c < '0' || c > '9')
                    throw new FormatException("An amount has only digits.");
                value = value.high == 0 && value.low < ulong.MaxValue / 16
                    ? new Amount(0, value.low * 10 + (ulong)(c - '0'))
                    : value * 10 + (c - '0');
            }
            return value;
        }

        public static implicit operator Amount(long value) =>
            value >= 0 ? new Amount(0, (ulong)value) : throw OutOfRange();
        public static implicit operator BigInteger(Amount value) => (BigInteger)value.high << 64 | value.low;
        public static explicit operator long(Amount value) =>
            value.high == 0 ? checked((long)value.low) : throw new OverflowException();
        public static explicit operator decimal(Amount value) => (decimal)(BigInteger)value;

        /// <summary>Drops the fraction.</summary>
        public static explicit operator Amount(decimal value) =>
            value >= 0 ? (Amount)new BigInteger(value) : throw OutOfRange();

        public static explicit operator Amount(BigInteger value) =>
            value.Sign >= 0 && (value >> 128).IsZero ? new Amount((ulong)(value >> 64), (ulong)(value & ulong.MaxValue))
                                                     : throw OutOfRange();

        public static Amount operator +(Amount left, Amount right)
        {
            ulong low = left.low + right.low;
            var sum = new Amount(left.high + right.high + (low < left.low ? 1ul : 0ul), low);
            return sum >= left ? sum : throw OutOfRange();
        }

        public static Amount operator -(Amount left, Amount right) =>
            left >= right ? new Amount(left.high - right.high - (left.low < right.low ? 1ul : 0ul),
                                       left.low - right.low)
                          : throw OutOfRange();

        public static Amount operator *(Amount left, Amount right)
        {
            if (left.high != 0 && right.high != 0)
                throw OutOfRange();
            Amount cross = Product(left.high | right.high, left.high != 0 ? right.low : left.low);
            return cross.high == 0 ? Product(left.low, right.low) + new Amount(cross.low, 0) : throw OutOfRange();
        }

        public static Amount operator /(Amount left, Amount right) => Divide(left, right).Quotient;
        public static Amount operator %(Amount left, Amount right) => Divide(left, right).Remainder;
        public static bool operator ==(Amount left, Amount right) => left.Equals(right);
        public static bool operator !=(Amount left, Amount right) => !left.Equals(right);
        public static bool operator <(Amount left, Amount right) => left.CompareTo(right) < 0;
        public static bool operator >(Amount left, Amount right) => left.CompareTo(right) > 0;
        public static bool operator <=(Amount left, Amount right) => left.CompareTo(right) <= 0;
        public static bool operator >=(Amount left, Amount right) => left.CompareTo(right) >= 0;

        public bool Equals(Amount other) => high == other.high && low == other.low;
        public int CompareTo(Amount other) =>
            high != other.high ? high.CompareTo(other.high) : low.CompareTo(other.low);
        int IComparable.CompareTo(object obj) => obj == null ? 1 : CompareTo((Amount)obj);
        public override bool Equals(object obj) => obj is Amount other && Equals(other);
        public override int GetHashCode() => (high ^ low).GetHashCode();

        public override string ToString()
        {
            const long NineDigits = 1000000000;
            if (high == 0)
                return low.ToString();
            var parts = Divide(this, NineDigits);
            return parts.Quotient.ToString() + (NineDigits + parts.Remainder.low).ToString().Substring(1);
        }

        static OverflowException OutOfRange() => new OverflowException("An amount must be from 0 to 2^128 - 1.");

        static Amount Product(ulong a, ulong b)
        {
            ulong bottom = (a & uint.MaxValue) * (uint)b;
            ulong middle = (a >> 32) * (uint)b + (bottom >> 32);
            ulong other = (a & uint.MaxValue) * (b >> 32) + (uint)middle;
            return new Amount((a >> 32) * (b >> 32) + (middle >> 32) + (other >> 32), a * b);
        }

        static (Amount Quotient, Amount Remainder) Divide(Amount dividend, Amount divisor)
        {
            if (divisor.high == 0 && (dividend.high == 0 || divisor.low == 0))
                return (new Amount(0, dividend.low / divisor.low), new Amount(0, dividend.low % divisor.low));

            // Long division: the dividend's bits leave at the top while the quotient's enter at the bottom.
            Amount rest = Zero;
            for (int i = 0; i < 128; i++)
            {
                rest = new Amount(rest.high << 1 | rest.low >> 63, rest.low << 1 | dividend.high >> 63);
                bool fits = rest >= divisor;
                dividend = new Amount(dividend.high << 1 | dividend.low >> 63, dividend.low << 1 | (fits ? 1ul : 0ul));
                rest = fits ? rest - divisor : rest;
            }
            return (dividend, rest);
        }
    }
}
