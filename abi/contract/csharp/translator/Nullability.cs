// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>Which parts of a declared type may be null, by nullable reference types or by [MaybeNull].</summary>
    sealed class Nullability
    {
        public static readonly Nullability None = new Nullability(false, new Nullability[0]);

        const byte Annotated = 2;

        readonly Nullability[] parts;

        Nullability(bool isOptional, Nullability[] parts)
        {
            IsOptional = isOptional;
            this.parts = parts;
        }

        public bool IsOptional { get; }

        /// <summary>That of the element of an array, or of a generic argument.</summary>
        public Nullability this[int index] => parts.ElementAtOrDefault(index) ?? None;

        /// <summary>Reads a declaration. <paramref name="scope"/> is the method or type that contains it.</summary>
        public static Nullability Of(ICustomAttributeProvider declaration, TypeReference type, IMemberDefinition scope,
                                     Nullability arguments = null)
        {
            object flags = Flags(declaration, "Nullable");
            for (; flags == null && scope != null; scope = scope.DeclaringType)
                flags = Flags(scope, "NullableContext");
            IEnumerable<object> each = flags is CustomAttributeArgument[] list ? list.Select(flag => flag.Value)
                                                                               : Enumerable.Repeat(flags, int.MaxValue);
            using (IEnumerator<object> next = each.GetEnumerator())
                return Read(type, next, arguments ?? None);
        }

        public Nullability With(bool isOptional) => new Nullability(isOptional, parts);
        public Nullability Or(bool isOptional) => With(IsOptional || isOptional);

        static object Flags(ICustomAttributeProvider member, string name) =>
            member.Attribute($"System.Runtime.CompilerServices.{name}Attribute")?.ConstructorArguments[0].Value;

        // The compiler gives a flag to each part in turn, except to Nullable and to structs that are not generic.
        static Nullability Read(TypeReference type, IEnumerator<object> flags, Nullability arguments)
        {
            var generic = type as GenericInstanceType;
            bool hasFlag = !type.IsValueType || (generic != null && type.Name != "Nullable`1");
            bool isOptional = hasFlag && flags.MoveNext() && Annotated.Equals(flags.Current);
            if (type is GenericParameter parameter)
                return arguments[parameter.Position].Or(isOptional);
            IEnumerable<TypeReference> inner = type is ArrayType array ? new[] { array.ElementType }
                                             : generic?.GenericArguments ?? Enumerable.Empty<TypeReference>();
            return new Nullability(isOptional, inner.Select(part => Read(part, flags, arguments)).ToArray());
        }
    }
}
