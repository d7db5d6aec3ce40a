// SPDX-License-Identifier: Apache-2.0
//
// Runs the template's test without NuGet, with the few members of xUnit that it uses.
namespace Xunit;

sealed class FactAttribute : Attribute;

static class Assert
{
    public static void Equal<T>(T expected, T actual)
    {
        if (!Equals(expected, actual)) throw new Exception($"expected {expected}, got {actual}");
    }

    public static void Empty(System.Collections.IEnumerable items) => Equal(false, items.GetEnumerator().MoveNext());

    public static T Throws<T>(Func<object?> action) where T : Exception
    {
        try
        {
            action();
        }
        catch (T failure)
        {
            return failure;
        }
        throw new Exception($"expected {typeof(T)}");
    }

    static void Main()
    {
        new CounterTests().AnyoneCanAddANumber();
        Console.WriteLine("1 passed");
    }
}
