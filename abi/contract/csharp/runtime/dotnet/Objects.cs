// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Runtime.CompilerServices;

// What .NET does with its method tables or by reflection.
namespace VTChain.Runtime;

static class Spans
{
    /// <summary>RuntimeHelpers.CreateSpan, with the length that the translator knows.</summary>
    public static ReadOnlySpan<T> Of<T>(ref T first, int length) =>
        System.Runtime.InteropServices.MemoryMarshal.CreateReadOnlySpan(ref first, length);
}

[Replaces(typeof(Array))]
static unsafe class MoreArrayMethods
{
    // The values of CorElementType. Those of the primitive types are their TypeCode less one.
    const byte AnyOtherType = 0x11;

    public static int GetUpperBound(Array self, int dimension) => self.GetLength(dimension) - 1;
    public static object InternalGetValue(Array self, nint index) => ArrayMethods.GetValueImpl(self, (int)index);
    public static void InternalSetValue(Array self, object value, nint index) =>
        ArrayMethods.SetValueImpl(self, value, (int)index);
    public static nint GetFlattenedIndex(Array self, ReadOnlySpan<int> indices) =>
        ArrayMethods.Position(self, indices.ToArray());
    public static void Copy(Array source, Array destination, int length) =>
        ArrayMethods.Copy(source, 0, destination, 0, length);
    public static void Clear(Array array) => Clear(array, 0, array?.Length ?? 0);

    public static void ConstrainedCopy(Array source, int sourceIndex, Array destination, int destinationIndex,
                                       int length) =>
        ArrayMethods.Copy(source, sourceIndex, destination, destinationIndex, length);

    public static void Clear(Array array, int index, int length)
    {
        ArgumentNullException.ThrowIfNull(array);
        if ((index | length) < 0 || index > array.Length - length)
            throw new IndexOutOfRangeException();
        ArrayMethods.ClearInternal(array, index, length);
    }

    public static bool IsValueOfElementType(Array self, object value) => Raw.TypeOf(self).Element == value.GetType();

    public static byte GetCorElementTypeOfElementType(Array self) =>
        Raw.TypeOf(self).Element.Code is >= TypeCode.Boolean and <= TypeCode.Double and var code ? (byte)(code - 1)
            : AnyOtherType;
}

[Replaces(typeof(GC))]
static class CollectorMethods
{
    public static T[] AllocateUninitializedArray<T>(int length, bool pinned) => new T[length];
    public static T[] AllocateArray<T>(int length, bool pinned) => new T[length];
}

[Replaces(typeof(EqualityComparer<>))]
static class EqualityComparerMethods
{
    public static EqualityComparer<T> get_Default<T>() => Cache<T>.Value ??=
        typeof(T).IsEnum ? new EnumEquality<T>() : Unsafe.As<EqualityComparer<T>>(
            typeof(IEquatable<T>).IsAssignableFrom(typeof(T))
                ? Raw.NewInternal<T>("System.Collections.Generic.GenericEqualityComparer`1")
                : Raw.NewInternal<T>("System.Collections.Generic.ObjectEqualityComparer`1"));

    static class Cache<T>
    {
        public static EqualityComparer<T> Value;
    }
}

[Replaces(typeof(Comparer<>))]
static class ComparerMethods
{
    public static Comparer<T> get_Default<T>() => Cache<T>.Value ??=
        typeof(T).IsEnum ? new EnumOrder<T>() : Unsafe.As<Comparer<T>>(
            typeof(IComparable<T>).IsAssignableFrom(typeof(T))
                ? Raw.NewInternal<T>("System.Collections.Generic.GenericComparer`1")
                : Raw.NewInternal<T>("System.Collections.Generic.ObjectComparer`1"));

    static class Cache<T>
    {
        public static Comparer<T> Value;
    }
}

[Replaces("System.Collections.Generic.ArraySortHelper`1")]
static class SortMethods
{
    public static object CreateArraySortHelper<T>() =>
        typeof(IComparable<T>).IsAssignableFrom(typeof(T))
            ? Raw.NewInternal<T>("System.Collections.Generic.GenericArraySortHelper`1")
            : Raw.NewInternal<T>("System.Collections.Generic.ArraySortHelper`1");
}

[Replaces("System.Collections.Generic.ArraySortHelper`2")]
static class KeyedSortMethods
{
    public static object CreateArraySortHelper<TKey, TValue>() =>
        typeof(IComparable<TKey>).IsAssignableFrom(typeof(TKey))
            ? Raw.NewInternal<TKey, TValue>("System.Collections.Generic.GenericArraySortHelper`2")
            : Raw.NewInternal<TKey, TValue>("System.Collections.Generic.ArraySortHelper`2");
}

[Replaces(typeof(Delegate))]
static class DelegateMethods
{
    public static bool InternalEqualTypes(object a, object b) => a.GetType() == b.GetType();
}

// A delegate has a list only if it has several targets.
[Replaces(typeof(MulticastDelegate))]
static class MulticastMethods
{
    public static object GetTarget(Delegate self) => Target(Members(self)[^1]);
    public static bool get_HasSingleTarget(Delegate self) => List(self) == null;
    public static object TryGetAt(Delegate self, int index) =>
        index < Members(self).Length ? Members(self)[index] : null;
    public static Delegate[] GetInvocationList(Delegate self) => [.. Members(self)];
    public static int GetHashCode(Delegate self) => Code(Members(self)[0]);

    public static bool Equals(Delegate self, object other) =>
        self.GetType() == other?.GetType() && Same(Members(self), Members((Delegate)other));

    public static Delegate CombineImpl(Delegate self, Delegate other) =>
        other == null ? self
        : self.GetType() == other.GetType() ? Join(self, [.. Members(self), .. Members(other)])
        : throw new ArgumentException("Delegates must be of the same type.");

    public static Delegate RemoveImpl(Delegate self, Delegate value)
    {
        ReadOnlySpan<Delegate> all = Members(self), removed = Members(value);
        for (int i = all.Length - removed.Length; i >= 0; i--)
        {
            if (Same(all.Slice(i, removed.Length), removed))
                return Join(self, [.. all[..i], .. all[(i + removed.Length)..]]);
        }
        return self;
    }

    [C("$0 + DELEGATE_LIST")] static extern ref Delegate[] List(Delegate value);
    [C("AT(ref, $0 + DELEGATE_TARGET)")] static extern object Target(Delegate value);
    [C("AT(i32, $0 + DELEGATE_CODE)")] static extern int Code(Delegate value);

    static Delegate[] Members(Delegate value) => List(value) ?? [value];

    static bool Same(ReadOnlySpan<Delegate> left, ReadOnlySpan<Delegate> right)
    {
        bool same = left.Length == right.Length;
        for (int i = 0; same && i < left.Length; i++)
            same = Target(left[i]) == Target(right[i]) && Code(left[i]) == Code(right[i]);
        return same;
    }

    static Delegate Join(Delegate model, Delegate[] members)
    {
        if (members.Length < 2)
            return members.Length == 0 ? null : members[0];
        var joined = (Delegate)Raw.NewObject(Raw.TypeOf(model).Id, Raw.TypeOf(model).Size);
        List(joined) = members;
        return joined;
    }
}

// Even a weak handle keeps its object until the call ends.
sealed class Handle(object target, object dependent)
{
    static Handle newest;

    public readonly Handle Older = newest;
    public object Target = target, Dependent = dependent;

    [C("$0")] public static extern Handle At(nint address);

    public unsafe nint Open() => (nint)Raw.Address(newest = this);
}

[Replaces(typeof(System.Runtime.InteropServices.GCHandle))]
static class HandleMethods
{
    public static nint InternalAlloc(object target, int _type) => new Handle(target, null).Open();
    public static object InternalGet(nint handle) => Handle.At(handle).Target;
    public static void InternalSet(nint handle, object target) => Handle.At(handle).Target = target;
    public static void InternalFree(nint handle) => Handle.At(handle).Target = null;
}

[Replaces(typeof(System.Runtime.DependentHandle))]
static class DependentHandleMethods
{
    public static nint InternalAlloc(object target, object dependent) => new Handle(target, dependent).Open();
    public static object InternalGetTarget(nint handle) => Handle.At(handle).Target;
    public static object InternalGetDependent(nint handle) => Handle.At(handle).Dependent;
    public static void InternalSetDependent(nint handle, object dependent) => Handle.At(handle).Dependent = dependent;
    public static void InternalSetTargetToNull(nint handle) => Handle.At(handle).Target = null;

    public static object InternalGetTargetAndDependent(nint handle, out object dependent)
    {
        dependent = Handle.At(handle).Dependent;
        return Handle.At(handle).Target;
    }
}

// Parsing a time without a date asks for today. The user's own calls of these are refused.
[Replaces(typeof(DateTime))]
static class ClockMethods
{
    public static DateTime get_UtcNow() => Chain.UtcNow;
    public static DateTime get_Now() => DateTime.SpecifyKind(Chain.UtcNow, DateTimeKind.Local);
}

[Replaces(typeof(TimeZoneInfo))]
static class TimeZoneMethods
{
    public static TimeZoneInfo get_Local() => TimeZoneInfo.Utc;
    public static DateTime ConvertTimeToUtc(DateTime time, int _options) =>
        DateTime.SpecifyKind(time, DateTimeKind.Utc);
}
