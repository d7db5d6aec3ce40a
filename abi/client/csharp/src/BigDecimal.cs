// SPDX-License-Identifier: Apache-2.0
using System.Globalization;
using System.Numerics;
using System.Text.RegularExpressions;

namespace VTChain.Client;

/// <summary>
/// An exact decimal number, such as an amount in whole units. An amount can have 39 digits, and
/// a <see cref="decimal"/> only 28. No conversion rounds, and none depends on the culture.
/// </summary>
public readonly partial record struct BigDecimal
{
    private readonly BigInteger _digits;
    private readonly int _scale;

    private BigDecimal(BigInteger digits, int scale) => (_digits, _scale) = (digits, scale);

    public static implicit operator BigDecimal(decimal value) =>
        Parse(value.ToString(CultureInfo.InvariantCulture));

    /// <exception cref="OverflowException">A decimal cannot hold the number exactly.</exception>
    public static explicit operator decimal(BigDecimal value)
    {
        var near = decimal.Parse(value.ToString(), CultureInfo.InvariantCulture);
        return near == value
            ? near : throw new OverflowException($"{value} has too many digits for a decimal");
    }

    /// <summary>Reads a number such as <c>-12.50</c>, and keeps its trailing zeros.</summary>
    /// <exception cref="InputException">The text has any other form.</exception>
    public static BigDecimal Parse(string text)
    {
        if (Syntax().Match(text) is not { Success: true, Groups: [_, var whole, var fraction] })
            throw new InputException($"'{text}' is not a decimal number such as 12.5");
        var digits = BigInteger.Parse(whole.Value + fraction.Value, CultureInfo.InvariantCulture);
        return new(digits, fraction.Length);
    }

    /// <summary>Converts the smallest units of an asset to whole units.</summary>
    public static BigDecimal FromUnits(UInt128 units, byte decimals) =>
        new BigDecimal(units, decimals).Trimmed();

    /// <summary>Converts whole units of an asset to its smallest units.</summary>
    /// <exception cref="InputException">It is negative, too large or too precise.</exception>
    public UInt128 ToUnits(byte decimals)
    {
        var (digits, scale) = (Trimmed()._digits, Trimmed()._scale);
        if (scale > decimals)
            throw new InputException($"{this} has more than the asset's {decimals} decimal places");
        var units = digits * BigInteger.Pow(10, decimals - scale);
        if (units < 0 || units > UInt128.MaxValue)
            throw new InputException($"the amount {this} is negative or too large");
        return (UInt128)units;
    }

    /// <summary>Compares by value, so 1.50 equals 1.5.</summary>
    public bool Equals(BigDecimal other) =>
        _digits * BigInteger.Pow(10, other._scale) == other._digits * BigInteger.Pow(10, _scale);

    public override int GetHashCode() => Trimmed()._digits.GetHashCode();

    public override string ToString()
    {
        var text = BigInteger.Abs(_digits).ToString($"D{_scale + 1}", CultureInfo.InvariantCulture);
        return (_digits < 0 ? "-" : "") + (_scale > 0 ? text.Insert(text.Length - _scale, ".") : text);
    }

    private BigDecimal Trimmed() =>
        _scale > 0 && _digits % 10 == 0 ? new BigDecimal(_digits / 10, _scale - 1).Trimmed() : this;

    [GeneratedRegex(@"\A(-?[0-9]{1,200})(?:\.([0-9]{1,200}))?\z")]
    private static partial Regex Syntax();
}
