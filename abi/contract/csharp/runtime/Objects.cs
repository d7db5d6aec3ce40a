// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Runtime.CompilerServices;

namespace VTChain.Runtime
{
    [Replaces(typeof(object))]
    static unsafe class ObjectMethods
    {
        [C("type_object(ID($0))")] public static extern Type GetType(object self);

        // Addresses are the same on every node, and objects never move.
        [C("(u32)$0 >> 2")] public static new extern int InternalGetHashCode(object value);

        public static object MemberwiseClone(object self)
        {
            if (self is Array array)
                return ArrayMethods.Clone(array);
            TypeInfo type = Raw.TypeOf(self);
            int size = type.IsValueType ? sizeof(int) + type.Size : type.Size;
            object copy = Raw.NewObject(type.Id, size);
            Raw.Copy(Raw.Address(copy), Raw.Address(self), size);
            return copy;
        }
    }

    [Replaces(typeof(Activator))]
    static class ActivatorMethods
    {
        public static T CreateInstance<T>() => Raw.Construct<T>();
    }

    /// <summary>What the CLR does for structs. The translator calls these with the exact type.</summary>
    static unsafe class Structs
    {
        public static T? Wrap<T>(T value) where T : struct => value;
        public static object BoxNullable<T>(T? value) where T : struct => value.HasValue ? (object)value.Value : null;
        public static T? UnboxNullable<T>(object box) where T : struct => box == null ? default(T?) : (T)box;

        public static bool Equals<T>(ref T self, object other)
        {
            if (!(other is T))
                return false;
            var comparison = new Comparison { Distance = (int)(Raw.Unbox(other) - Raw.Address(ref self)) };
            Raw.VisitFields(ref self, ref comparison);
            return !comparison.Differs;
        }

        public static int GetHashCode<T>(ref T self)
        {
            var hash = new Hash();
            Raw.VisitFields(ref self, ref hash);
            return hash.Value;
        }

        struct Comparison : IFieldVisitor
        {
            public int Distance;
            public bool Differs;

            public void Visit<T>(string name, ref T field) =>
                Differs = Differs ||
                    !EqualityComparer<T>.Default.Equals(field, Raw.At<T>(Raw.Address(ref field) + Distance));
        }

        struct Hash : IFieldVisitor
        {
            public int Value;

            public void Visit<T>(string name, ref T field) =>
                Value = Value * 31 + EqualityComparer<T>.Default.GetHashCode(field);
        }
    }

    [Replaces(typeof(Nullable))]
    static class NullableMethods
    {
        public static Type GetUnderlyingType(Type type) =>
            type.IsValueType && !type.IsEnum ? ((TypeInfo)type).Element : null;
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

        sealed class EnumEquality<T> : EqualityComparer<T>
        {
            public override bool Equals(T x, T y) => Enums.Bits(ref x) == Enums.Bits(ref y);
            public override int GetHashCode(T obj) => (int)Enums.Bits(ref obj);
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

        sealed class EnumOrder<T> : Comparer<T>
        {
            public override int Compare(T x, T y) => Enums.Compare(typeof(T), Enums.Bits(ref x), Enums.Bits(ref y));
        }

        sealed class BoxedOrder<T> : Comparer<T>
        {
            public override int Compare(T x, T y) => System.Collections.Comparer.Default.Compare(x, y);
        }
    }
}
