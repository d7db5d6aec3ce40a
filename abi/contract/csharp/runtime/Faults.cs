// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
    /// <summary>Throws the exceptions that a CLR throws itself. Translated instructions call these.</summary>
    static class Faults
    {
        public static void Null() =>
            throw new NullReferenceException("Object reference not set to an instance of an object");
        public static void Index() => throw new IndexOutOfRangeException();
        public static void Cast() => throw new InvalidCastException();
        public static void Overflow() => throw new OverflowException();
        public static void DivideByZero() => throw new DivideByZeroException();
        public static void NoConstructor() => throw new NotSupportedException("The type has no default constructor.");

        public static void Unsupported(string name) =>
            throw new PlatformNotSupportedException(name + " is not supported in a contract.");

        public static void CheckStore(Array array, object value)
        {
            if (value != null && !Raw.TypeOf(array).Element.Accepts(Raw.TypeOf(value)))
                throw new ArrayTypeMismatchException();
        }

        public static Exception InitializerFailed(string type, Exception cause) =>
            new TypeInitializationException(type, cause) { _stackTraceString = cause._stackTraceString };
    }

    [Replaces(typeof(Exception))]
    static class ExceptionMethods
    {
        public static void Init(Exception self) => self._HResult = unchecked((int)0x80131500);

        // The field holds the "File.cs:line" that blame() in runtime.h noted.
        public static string GetStackTrace(Exception self, bool needFileInfo) => self._stackTraceString;

        public static string get_Source(Exception self) => self._source;
    }

    [Replaces(typeof(System.Runtime.ExceptionServices.ExceptionDispatchInfo))]
    static class ExceptionDispatchMethods
    {
        public static void Constructor(System.Runtime.ExceptionServices.ExceptionDispatchInfo self, Exception error) =>
            self.m_Exception = error;

        public static void Throw(System.Runtime.ExceptionServices.ExceptionDispatchInfo self) => throw self.m_Exception;
    }
}
