// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace VTChain.Runtime
{
    /// <summary>
    /// Each public method of the class replaces the library method with the same name and parameter types.
    /// A first parameter called "self" stands for <c>this</c>. The generic parameters are those of the library's
    /// type followed by those of its method. "Constructor" and "StaticConstructor" replace constructors.
    /// A parameter whose name starts with an underscore matches any type, which must be passed in the same way.
    /// </summary>
    [AttributeUsage(AttributeTargets.Class)]
    sealed class ReplacesAttribute : Attribute
    {
        public ReplacesAttribute(Type type) { }

        /// <summary>Names an internal type, in whatever assembly.</summary>
        public ReplacesAttribute(string type) { }
    }

    /// <summary>
    /// The extern method stands for one of a library that is not public, or whose constraints cannot be proven.
    /// It is matched as a replacement is. The type is "Name" in the core library, or "Name, Assembly".
    /// </summary>
    [AttributeUsage(AttributeTargets.Method)]
    sealed class CallsAttribute : Attribute
    {
        public CallsAttribute(string type) { }
    }

    /// <summary>Gives the name of the library's method, where ours cannot have it.</summary>
    [AttributeUsage(AttributeTargets.Method)]
    sealed class NamedAttribute : Attribute
    {
        public NamedAttribute(string name) { }
    }

    /// <summary>
    /// Implements an extern method with a C expression. In it, $0 is the first argument, $T is the C type of the
    /// first generic argument, $R is that of the result, $new is a zeroed object of the result type, and
    /// $field(name) or $field(Type.name) is the address of a field of $0. A plain number is a constant, and the
    /// translator drops the branches that it rules out. "default" is the default of the result type.
    /// </summary>
    [AttributeUsage(AttributeTargets.Method)]
    sealed class CAttribute : Attribute
    {
        public CAttribute(string expression) { }
    }

    /// <summary>What Raw.VisitFields calls. The name is in camelCase.</summary>
    interface IFieldVisitor
    {
        void Visit<T>(string name, ref T field);
    }

    /// <summary>Unchecked access to memory, and the methods that the translator generates.</summary>
    static unsafe class Raw
    {
        [C("$0")] public static extern byte* Address(object value);
        [C("$0")] public static extern byte* Address<T>(ref T variable);
        [C("$0")] public static extern ref T At<T>(byte* address);
        [C("DATA($0)")] public static extern byte* Data(object array);
        [C("AT(ref, $field(_items))")] public static extern T[] Items<T>(List<T> list);
        [C("UNBOX($0)")] public static extern byte* Unbox(object box);
        [C("sizeof($T)")] public static extern int SizeOf<T>();
        [C("COPY($0, $1, $2)")] public static extern void Copy(byte* to, byte* from, int size);
        [C("FILL($0, 0, $1)")] public static extern void Zero(byte* start, int size);
        [C("type_object(ID($0))")] public static extern TypeInfo TypeOf(object value);
        [C("new_object($0, $1)")] public static extern object NewObject(int id, int size);
        [C("new_array($0, $1, $2)")] public static extern Array NewArray(int id, int elementSize, int length);
        [C("new_matrix($0, $1, $2, (i32 *)$3)")]
        public static extern Array NewMatrix(int id, int elementSize, int rank, int* lengths);
        [C("DIMENSION($0, $1, $2)")] public static extern int Dimension(Array matrix, int elementSize, int index);
        [C("new_string($0)")] public static extern string NewString(int length);

        /// <summary>Allocates an object without running a constructor.</summary>
        [C("$new")] public static extern T New<T>();

        /// <summary>The same for a generic class of the core library. The name must be a literal.</summary>
        public static extern object NewInternal<T>(string name);
        public static extern object NewInternal<T1, T2>(string name);

        /// <summary>Constants; see translator/Changes.cs.</summary>
        public static extern bool CanChange<T>();
        public static extern bool HasSetters<T>();
        public static extern bool IsHeld<T>();
        public static extern bool ReadsOldTypes();
        public static extern bool ReentryReads();
        public static extern bool ReentryWrites();

        /// <summary>Does what <c>new T()</c> does.</summary>
        public static extern T Construct<T>();

        /// <summary>Calls the visitor for each instance field of T, in the order of their declarations.</summary>
        public static extern void VisitFields<T, TVisitor>(ref T value, ref TVisitor visitor)
            where TVisitor : struct, IFieldVisitor;

        /// <summary>
        /// Calls those of the visitor's methods that translator/Members.cs knows, for the members of T.
        /// </summary>
        public static extern void Describe<T, TVisitor>(ref TVisitor visitor);

        /// <summary>The same for a type of the user's or an enum. Returns false for any other.</summary>
        public static extern bool DescribeById<TVisitor>(int id, ref TVisitor visitor);

        /// <summary>The bytes of a resource of mscorlib. The name must be a literal.</summary>
        public static extern byte* Resource(string name);

        /// <summary>Runs a method of the contract. Returns false if there is none of that name.</summary>
        public static extern bool Dispatch(string method, JsonReader arguments, JsonWriter result);
    }
}
