// SPDX-License-Identifier: Apache-2.0
using System;
using System.Buffers;
using System.Collections.Generic;

namespace VTChain.Runtime
{
    [Replaces(typeof(object))]
    static unsafe class ObjectMethods
    {
        [C("type_object(ID($0))")] public static extern Type GetType(object self);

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

    sealed class EnumEquality<T> : EqualityComparer<T>
    {
        public override bool Equals(T x, T y) => Enums.Bits(ref x) == Enums.Bits(ref y);
        public override int GetHashCode(T obj) => (int)Enums.Bits(ref obj);
    }

    sealed class EnumOrder<T> : Comparer<T>
    {
        public override int Compare(T x, T y) => Enums.Compare(typeof(T), Enums.Bits(ref x), Enums.Bits(ref y));
    }

    [Replaces(typeof(ArrayPool<>))]
    static class ArrayPoolMethods
    {
        public static void StaticConstructor<T>() { }
        public static ArrayPool<T> get_Shared<T>() => Pool<T>.Instance;

        // Keeps the array that came back last. Lengths are powers of two, as in the real pool.
        sealed class Pool<T> : ArrayPool<T>
        {
            public static readonly Pool<T> Instance = new Pool<T>();
            T[] spare;

            public override T[] Rent(int minimumLength)
            {
                int length = minimumLength > 0 ? 16 : minimumLength;
                while (length > 0 && length < minimumLength)
                    length *= 2;
                T[] array = spare;
                spare = null;
                return array != null && array.Length == length ? array : new T[length];
            }

            public override void Return(T[] array, bool clearArray) => spare = clearArray ? null : array;
        }
    }
}
