// SPDX-License-Identifier: Apache-2.0
using System;
using System.Runtime;
using System.Runtime.CompilerServices;

namespace VTChain.Runtime
{
    [Replaces(typeof(Unsafe))]
    static unsafe class UnsafeMethods
    {
        const string Step = "$0 + $1 * (i32)sizeof($T)";

        [C(Step)] public static extern ref T Add<T>(ref T source, int count);
        [C(Step)] public static extern ref T Add<T>(ref T source, IntPtr count);
        [C(Step)] public static extern void* Add<T>(void* source, int count);
        [C("$0 - $1 * (i32)sizeof($T)")] public static extern ref T Subtract<T>(ref T source, int count);
        [C("$0 + $1")] public static extern ref T AddByteOffset<T>(ref T source, IntPtr offset);
        [C("$0 + $1")] public static extern ref T AddByteOffset<T>(ref T source, ulong offset);
        [C("$1 - $0")] public static extern IntPtr ByteOffset<T>(ref T origin, ref T target);
        [C("$0 == $1")] public static extern bool AreSame<T>(ref T left, ref T right);
        [C("$0 > $1")] public static extern bool IsAddressGreaterThan<T>(ref T left, ref T right);
        [C("$0 < $1")] public static extern bool IsAddressLessThan<T>(ref T left, ref T right);
        [C("$0")] public static extern T As<T>(object value);
        [C("$0")] public static extern ref TTo As<TFrom, TTo>(ref TFrom source);
        [C("$0")] public static extern void* AsPointer<T>(ref T value);
        [C("$0")] public static extern ref T AsRef<T>(void* source);
        [C("sizeof($T)")] public static extern int SizeOf<T>();
        [C("AT($T, $0)")] public static extern T Read<T>(void* source);
        [C("AT($T, $0)")] public static extern T ReadUnaligned<T>(void* source);
        [C("AT($T, $0)")] public static extern T ReadUnaligned<T>(ref byte source);
        [C("AT($T, $0) = $1")] public static extern void WriteUnaligned<T>(void* target, T value);
        [C("AT($T, $0) = $1")] public static extern void WriteUnaligned<T>(ref byte target, T value);
        [C("COPY($0, $1, $2)")] public static extern void CopyBlock(ref byte target, ref byte source, uint size);
        [C("__builtin_memset($0, $1, $2)")]
        public static extern void InitBlockUnaligned(ref byte start, byte value, uint size);
        [C("__builtin_memset($0, $1, $2)")]
        public static extern void InitBlockUnaligned(void* start, byte value, uint size);
    }

    [Replaces(typeof(ByReference<>))]
    static class ByReferenceMethods
    {
        [C("AT(ref, $0) = $1")] public static extern void Constructor<T>(ref ByReference<T> self, ref T value);
        [C("AT(ref, $0)")] public static extern ref T get_Value<T>(ref ByReference<T> self);
    }

    [Replaces(typeof(RuntimeHelpers))]
    static class RuntimeHelpersMethods
    {
        [C("8")] public static extern int get_OffsetToStringData();
        [C("1")] public static extern bool SufficientExecutionStack();

        // The libraries ask this to clear stale references, which would only free some objects sooner.
        [C("0")] public static extern bool IsReferenceOrContainsReferences<T>();
    }

    [Replaces(typeof(RuntimeImports))]
    static unsafe class RuntimeImportsMethods
    {
        [C("__builtin_memset($0, 0, $1)")] public static extern void ZeroMemory(void* start, uint size);
    }

    [Replaces(typeof(Buffer))]
    static unsafe class BufferMethods
    {
        [C("COPY($0, $1, $2)")] public static extern void Memcpy(byte* target, byte* source, int size);
        [C("COPY($0, $1, $2)")] public static extern void Memmove(byte* target, byte* source, uint size);
        [C("COPY($0, $1, $2 * sizeof($T))")]
        public static extern void Memmove<T>(ref T target, ref T source, ulong count);

        public static int _ByteLength(Array array)
        {
            TypeInfo element = Raw.TypeOf(array).Element;
            return element.IsPrimitive ? array.Length * element.Size : -1;
        }

        public static bool InternalBlockCopy(Array source, int sourceOffset, Array target, int targetOffset, int size)
        {
            if (sourceOffset > _ByteLength(source) - size || targetOffset > _ByteLength(target) - size)
                return false;
            Raw.Copy(Raw.Data(target) + targetOffset, Raw.Data(source) + sourceOffset, size);
            return true;
        }
    }

    [Replaces(typeof(GC))]
    static class CollectorMethods
    {
        public static void SuppressFinalize(object value) { }
        public static void Collect() { }
    }

    [Replaces(typeof(System.Numerics.Vector))]
    static class VectorMethods
    {
        [C("0")] public static extern bool get_IsHardwareAccelerated();
    }
}
