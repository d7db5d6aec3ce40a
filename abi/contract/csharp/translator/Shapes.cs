// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;
using System.Text.RegularExpressions;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>
    /// Says which fields runtime/TransientField.cs watches, and where their data is. A shape is a list of numbers:
    /// the size of the whole, an offset and a size for each part, and -1. A part of size 0 is a reference.
    /// </summary>
    static class Shapes
    {
        // The collections fill these fields when they are first read.
        static readonly HashSet<string> Views =
            new HashSet<string> { "keys", "values", "keyList", "valueList", "syncRoot", "unorderedItems" };

        public static bool IsWatched(ClosedType owner, Field field) =>
            owner.IsUsers && !IsGenerated(owner.Definition) && !IsCache(field.Definition) && !field.Type.IsDelegate &&
            (!field.Definition.IsInitOnly || LeadsToData(field.Type));

        public static IEnumerable<int> OfVariable(ClosedType type) => Shape(type.Size, Parts(type, 0));

        /// <summary>The shape of an object or of an array's elements. It is null if the object is not data.</summary>
        public static IEnumerable<int> OfObject(ClosedType type) =>
            type.IsArray ? OfVariable(type.Element)
            : !IsData(type) ? null
            : Shape(type.ObjectSize, type.IsValueType ? Parts(type, ClosedType.HeaderSize) : FieldParts(type, 0));

        static IEnumerable<int> Shape(int size, IEnumerable<int> parts) => parts.Prepend(size).Append(-1);

        static IEnumerable<int> Parts(ClosedType type, int offset) =>
            type.IsReference ? new[] { offset, 0 }
            : type.IsPointer || !type.HasReferences ? new[] { offset, type.Size }
            : FieldParts(type, offset);

        static IEnumerable<int> FieldParts(ClosedType type, int offset) =>
            type.Fields.Where(field => !IsView(type, field)).SelectMany(f => Parts(f.Type, offset + f.Offset));

        static bool IsView(ClosedType owner, Field field) =>
            field.Definition.DeclaringType.FullName == "System.Lazy`1" ? field.Name != "_value"
            : owner.Lineage.First(type => type.Definition == field.Definition.DeclaringType).IsFramework
                ? !field.Type.IsArray && Views.Contains(field.Name.Replace("m_", "").TrimStart('_'))
                : IsCache(field.Definition);

        // The names of the compiler's own caches start with "<>".
        static bool IsCache(FieldDefinition field) =>
            field.IsNotSerialized || field.Attribute("System.ThreadStaticAttribute") != null ||
            field.Name.StartsWith("<>", StringComparison.Ordinal);

        // Of the types whose names start with "<", only those with the modifier "file" are the user's own.
        static bool IsGenerated(TypeDefinition type) =>
            type != null && (Regex.IsMatch(type.Name, @"^<(?!\w*>F\w+__)") || IsGenerated(type.DeclaringType) ||
                             type.Attribute("System.CodeDom.Compiler.GeneratedCodeAttribute") != null);

        // Other objects of the libraries, such as a Regex, change when they are merely used.
        static bool IsData(ClosedType type) =>
            type.IsFramework
                ? type.IsValueType || type.Is("System.Text.StringBuilder") || type.Is("System.Lazy`1") ||
                  type.Is("System.Tuple`" + type.Arguments.Length) ||
                  Regex.IsMatch(type.ToString(), @"^System\.(Collections\.|Random\b)")
                : !type.IsDelegate && !type.IsException && !IsGenerated(type.Definition);

        static bool LeadsToData(ClosedType type) =>
            type.IsValueType ? type.HasReferences && type.Fields.Any(field => LeadsToData(field.Type))
                             : type.IsArray || type.IsInterface || type.Is("System.Object") ||
                               (!type.IsPointer && IsData(type));
    }
}
