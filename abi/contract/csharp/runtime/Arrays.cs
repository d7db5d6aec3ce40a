// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections;
using System.Collections.Generic;

namespace VTChain.Runtime
{
    [Replaces(typeof(Array))]
    static unsafe class ArrayMethods
    {
        [C("LENGTH($0)")] public static extern int get_Length(Array self);
        [C("DATA($0)")] public static extern ref byte GetRawSzArrayData(Array self);
        [C("0")] public static extern int GetLowerBound(Array self, int dimension);

        public static int GetRank(Array self) => Raw.TypeOf(self).Rank;
        public static object GetValue(Array self, int index) => GetValueImpl(self, Checked(index, self.Length));
        public static object GetValue(Array self, int[] indices) => GetValueImpl(self, Position(self, indices));
        public static void SetValue(Array self, object value, int index) =>
            SetValueImpl(self, value, Checked(index, self.Length));
        public static void SetValue(Array self, object value, int[] indices) =>
            SetValueImpl(self, value, Position(self, indices));

        public static int GetLength(Array self, int dimension) =>
            Checked(dimension, self.Rank) == 0 && self.Rank == 1
                ? self.Length
                : Raw.Dimension(self, Element(self).SlotSize, dimension);

        public static void ClearInternal(Array array, int index, int count) =>
            Raw.Zero(Slot(array, index), count * Element(array).SlotSize);

        public static object Clone(Array self)
        {
            int id = Raw.TypeOf(self).Id, size = Element(self).SlotSize;
            int* lengths = stackalloc int[self.Rank];
            for (int i = 0; i < self.Rank; i++)
                lengths[i] = self.GetLength(i);
            Array copy = Raw.NewMatrix(id, size, self.Rank, lengths);
            Raw.Copy(Raw.Data(copy), Raw.Data(self), size * self.Length);
            return copy;
        }

        public static object GetValueImpl(Array self, int index)
        {
            TypeInfo element = Element(self);
            if (!element.IsValueType)
                return Raw.At<object>(Slot(self, index));
            byte* value = Slot(self, index);
            if (Nullable.GetUnderlyingType(element) != null)
            {
                // A Nullable is a flag and then the value, which is all that its box holds.
                if (*value == 0)
                    return null;
                value += element.Size - element.Element.Size;
                element = element.Element;
            }
            object box = Raw.NewObject(element.Id, sizeof(int) + element.Size);
            Raw.Copy(Raw.Unbox(box), value, element.Size);
            return box;
        }

        public static void SetValueImpl(Array self, object value, int index)
        {
            TypeInfo element = Element(self);
            if (value == null)
                ClearInternal(self, index, 1);
            else if (!element.Accepts(Raw.TypeOf(value)))
                Widen(value, element, Slot(self, index));
            else if (element.IsValueType)
                Raw.Copy(Slot(self, index), Raw.Unbox(value), element.Size);
            else
                Raw.At<object>(Slot(self, index)) = value;
        }

        public static void Copy(Array source, int sourceIndex, Array destination, int destinationIndex, int length)
        {
            if (source == null || destination == null)
                throw new ArgumentNullException(source == null ? "sourceArray" : "destinationArray");
#if NET
            if (source.Rank != destination.Rank)
                throw new RankException("The specified arrays must have the same number of dimensions.");
            if (length < 0)
                throw Negative(nameof(length), length, "a non-negative value.");
            if (sourceIndex < 0)
                throw Negative(nameof(sourceIndex), sourceIndex, "greater than or equal to '0'.");
            if (sourceIndex > source.Length - length)
                throw new ArgumentException("Source array was not long enough. Check the source index, length, " +
                                            "and the array's lower bounds.", "sourceArray");
            if (destinationIndex < 0)
                throw Negative(nameof(destinationIndex), destinationIndex, "greater than or equal to '0'.");
            if (destinationIndex > destination.Length - length)
                throw new ArgumentException("Destination array was not long enough. Check the destination index, " +
                                            "length, and the array's lower bounds.", "destinationArray");
#else
            if ((length | sourceIndex | destinationIndex) < 0)
                throw new ArgumentOutOfRangeException(
                    length < 0 ? "length" : sourceIndex < 0 ? "sourceIndex" : "destinationIndex",
                                                      "Value has to be >= 0.");
            if (sourceIndex > source.Length - length)
                throw new ArgumentException("length");
            if (destinationIndex > destination.Length - length)
                throw new ArgumentException("Destination array was not long enough. Check destIndex and length, " +
                                            "and the array's lower bounds", "destinationArray");
#endif
            if (Element(source) == Element(destination))
            {
                Raw.Copy(Slot(destination, destinationIndex), Slot(source, sourceIndex),
                         length * Element(source).SlotSize);
                return;
            }
            for (int i = 0; i < length; i++)
                SetValueImpl(destination, GetValueImpl(source, sourceIndex + i), destinationIndex + i);
        }

        // Array.Copy converts an integer to a wider integer or to a double.
        static void Widen(object value, TypeInfo target, byte* slot)
        {
            TypeInfo source = Raw.TypeOf(value);
            if (!source.IsPrimitive || !target.IsPrimitive || source.Code == TypeCode.Boolean ||
                source.Code > TypeCode.UInt32 || target.Size <= source.Size || target.Code == TypeCode.Single)
                throw new InvalidCastException();
            long number = (long)Enums.Bits(value);
            if (target.Code == TypeCode.Double)
                *(double*)slot = number;
            else
                Raw.Copy(slot, (byte*)&number, target.Size);
        }

        static Exception Negative(string name, int value, string demand) =>
            new ArgumentOutOfRangeException(name, value, name + " ('" + value.ToString() + "') must be " + demand);

        static TypeInfo Element(Array array) => Raw.TypeOf(array).Element;
        static byte* Slot(Array array, int index) => Raw.Data(array) + index * Element(array).SlotSize;
        static int Checked(int index, int length) =>
            (uint)index < (uint)length ? index : throw new IndexOutOfRangeException();

        internal static int Position(Array array, int[] indices)
        {
            if (indices.Length != array.Rank)
                throw new ArgumentException("Indices length does not match the array rank.");
            int position = 0;
            for (int i = 0; i < indices.Length; i++)
                position = position * array.GetLength(i) + Checked(indices[i], array.GetLength(i));
            return position;
        }
    }

    /// <summary>
    /// The generic interfaces of T[]. The translator finds each method by the interface method's name.
    /// </summary>
    static class ArrayInterfaces
    {
        public static int get_Count<T>(T[] self) => self.Length;
        public static bool get_IsReadOnly<T>(T[] self) => true;
        public static T get_Item<T>(T[] self, int index) => self[Checked(self, index)];
        public static void set_Item<T>(T[] self, int index, T value) => self[Checked(self, index)] = value;
        public static int IndexOf<T>(T[] self, T item) => Array.IndexOf(self, item);
        public static bool Contains<T>(T[] self, T item) => Array.IndexOf(self, item) >= 0;
        public static void CopyTo<T>(T[] self, T[] array, int index) => Array.Copy(self, 0, array, index, self.Length);
        public static void Add<T>(T[] self, T item) => throw FixedSize();
        public static void Insert<T>(T[] self, int index, T item) => throw FixedSize();
        public static bool Remove<T>(T[] self, T item) => throw FixedSize();
        public static void RemoveAt<T>(T[] self, int index) => throw FixedSize();
        public static void Clear<T>(T[] self) => throw new NotSupportedException(ReadOnly);
        public static IEnumerator<T> GetEnumerator<T>(T[] self) => new Enumerator<T>(self);

#if NET
        const string ReadOnly = "Collection is read-only.", Fixed = "Collection was of a fixed size.";
        const string BadIndex =
            "Index was out of range. Must be non-negative and less than the size of the collection.";
#else
        const string ReadOnly = "Collection is read-only", Fixed = "Collection is of a fixed size";
        const string BadIndex = "Specified argument was out of the range of valid values.";
#endif

        static Exception FixedSize() => new NotSupportedException(Fixed);

        static int Checked(Array array, int index) =>
            (uint)index < (uint)array.Length ? index : throw new ArgumentOutOfRangeException(nameof(index), BadIndex);

        sealed class Enumerator<T> : IEnumerator<T>
        {
            readonly T[] array;
            int index = -1;

            public Enumerator(T[] array)
            {
                this.array = array;
            }

            public T Current =>
                (uint)index < (uint)array.Length
                    ? array[index]
                    : throw new InvalidOperationException("There is no current element.");

            object IEnumerator.Current => Current;

            public bool MoveNext() => index < array.Length && ++index < array.Length;
            public void Reset() => index = -1;
            public void Dispose() { }
        }
    }
}
