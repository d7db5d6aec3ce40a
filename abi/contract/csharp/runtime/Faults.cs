// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
    /// <summary>Throws the exceptions that a CLR throws itself. Translated instructions call these.</summary>
    static class Faults
    {
#if NET
        public static void Null() => throw new NullReferenceException();
        public static void Cast(object value, TypeInfo target) => throw new InvalidCastException(
            "Unable to cast object of type '" + Raw.TypeOf(value).Text + "' to type '" + target.Text + "'.");
#else
        public static void Null() =>
            throw new NullReferenceException("Object reference not set to an instance of an object");
        public static void Cast(object value, TypeInfo target) => throw new InvalidCastException();
#endif
        public static void Index() => throw new IndexOutOfRangeException();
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
            At(Location(cause), new TypeInitializationException(type, cause));

        /// <summary>The "File.cs:line" that blame() in runtime.h noted.</summary>
        [C("$field(_stackTraceString)")] public static extern ref string Location(Exception error);

        /// <summary>The message that the constructor was given.</summary>
        [C("AT(ref, $field(_message))")] public static extern string GivenMessage(Exception error);

        public static Exception At(string location, Exception error)
        {
            Location(error) = location;
            return error;
        }
    }

    /// <summary>
    /// What a contract cannot do as the real runtime does. Once this is thrown, the call fails even if it is caught.
    /// </summary>
    sealed class PlatformNotSupportedException : System.PlatformNotSupportedException
    {
        public PlatformNotSupportedException(string message) : base(message) { }
    }
}
