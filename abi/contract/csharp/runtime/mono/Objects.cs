// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Runtime.CompilerServices;

namespace VTChain.Runtime
{
    [Replaces(typeof(object))]
    static class HashMethods
    {
        // Addresses are the same on every node, and objects never move.
        [C("(u32)$0 >> 2")] public static new extern int InternalGetHashCode(object value);
    }

    [Replaces(typeof(Lazy<>))]
    static class LazyMethods
    {
        public static T CreateViaDefaultConstructor<T>() => Raw.Construct<T>();
    }

    [Replaces(typeof(Delegate))]
    static class DelegateMethods
    {
        public static bool Equals(Delegate self, object other) =>
            other is Delegate that && that.m_target == self.m_target && that.method_ptr == self.method_ptr;

        public static int GetHashCode(Delegate self) =>
            (int)self.method_ptr ^ RuntimeHelpers.GetHashCode(self.m_target);

        public static MulticastDelegate AllocDelegateLike_internal(Delegate model) =>
            (MulticastDelegate)Raw.NewObject(Raw.TypeOf(model).Id, Raw.TypeOf(model).Size);
    }

    [Replaces(typeof(EqualityComparer<>))]
    static class EqualityComparerMethods
    {
        public static EqualityComparer<T> CreateComparer<T>()
        {
            if (typeof(IEquatable<T>).IsAssignableFrom(typeof(T)))
                return new GenericEqualityComparer<T>();
            return typeof(T).IsEnum ? new EnumEquality<T>() : (EqualityComparer<T>)new ObjectEqualityComparer<T>();
        }
    }

    [Replaces(typeof(Comparer<>))]
    static class ComparerMethods
    {
        public static Comparer<T> CreateComparer<T>()
        {
            if (typeof(IComparable<T>).IsAssignableFrom(typeof(T)))
                return new GenericComparer<T>();
            return typeof(T).IsEnum ? new EnumOrder<T>() : (Comparer<T>)new BoxedOrder<T>();
        }

        sealed class BoxedOrder<T> : Comparer<T>
        {
            public override int Compare(T x, T y) => System.Collections.Comparer.Default.Compare(x, y);
        }
    }
}
