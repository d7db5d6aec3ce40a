// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>Tells which values can be changed in place. The runtime watches only those.</summary>
    static class Changes
    {
        /// <summary>Evaluates a constant of runtime/Raw.cs, or returns null for another method.</summary>
        public static bool? Answer(ClosedMethod question)
        {
            switch (question.Name)
            {
                case "CanChange": return CanChange(question.Arguments[0]);
                case "HasSetters": return HasSetters(question.Arguments[0]);
                case "HasOrigin": return question.Arguments[0].HasOrigin;
                case "HoldsOrigins": return HoldsOrigins(question.Arguments[0]);
                case "UsesOrigins": return question.Owner.System.StoredStructs.Count > 0;
                default: return null;
            }
        }

        public static bool HoldsOrigins(ClosedType type) => Contents(new[] { type }).Any(part => part.HasOrigin);

        /// <summary>Chooses the structs that get a hidden field. One whose bytes the code sees cannot.</summary>
        public static void FindStoredStructs(TypeSystem system)
        {
            var contracts = system.UserTypes.Where(type => type.Has("Contract") && !type.HasGenericParameters);
            var stored = contracts.SelectMany(type => system.Instance(type).Lineage).SelectMany(Parts)
                                  .Where(EntryPoint.IsStorage).Select(storage => storage.Arguments.Last());
            var seenAsBytes = system.UserTypes.SelectMany(type => type.Methods).Where(method => method.HasCode())
                .SelectMany(method => method.Body.Instructions).Select(i => i.Operand).OfType<GenericInstanceMethod>()
                .Where(callee => callee.DeclaringType.Name == "MemoryMarshal" || callee.DeclaringType.Name == "Unsafe")
                .SelectMany(callee => callee.GenericArguments).Where(IsClosed)
                .Select(type => system.Close(type, null, null));
            system.StoredStructs.UnionWith(Contents(stored).Where(IsMutableStruct).Except(Contents(seenAsBytes)));
        }

        static bool IsClosed(TypeReference type) =>
            type is GenericInstanceType generic ? generic.GenericArguments.All(IsClosed)
            : type is TypeSpecification wrapper ? IsClosed(wrapper.ElementType) : !type.IsGenericParameter;

        static bool IsMutableStruct(ClosedType type) =>
            type.IsValueType && !type.IsEnum && (type.IsUsers || type.Name.StartsWith("ValueTuple`")) &&
            !type.Definition.IsExplicitLayout && type.Definition.Fields.Any(f => !f.IsStatic && !f.IsInitOnly);

        // The types, and all that their values hold. This lays out none of them.
        static List<ClosedType> Contents(IEnumerable<ClosedType> types) => UserCode.Closure(types, Parts);

        static IEnumerable<ClosedType> Parts(ClosedType type) =>
            type.Element != null ? new[] { type.Element }
            : type.IsFramework ? type.Arguments
            : type.Definition.Fields.Where(field => !field.IsStatic).Select(field => type.Close(field.FieldType))
                  .Append(type.Base).Where(part => part != null);

        /// <summary>
        /// A value of a stored type can change at some depth, other than by an assignment to its variable.
        /// </summary>
        public static bool CanChange(ClosedType type) => CanChange(type, new HashSet<ClosedType>());

        static bool CanChange(ClosedType type, HashSet<ClosedType> seen)
        {
            if (type.IsPrimitive || type.Is("System.Numerics.BigInteger") || !seen.Add(type))
                return false;
            if (type.IsInterface && IsReadOnly(type))
                return CanChange(type.Arguments[0], seen);
            return HasSetters(type) || (!type.Is("System.String") && type.Fields.Any(f => CanChange(f.Type, seen)));
        }

        static bool IsReadOnly(ClosedType list) =>
            list.Is("System.Collections.Generic.IEnumerable`1") ||
            list.Is("System.Collections.Generic.IReadOnlyList`1") ||
            list.Is("System.Collections.Generic.IReadOnlyCollection`1");

        // The object itself can change, or is a list. Otherwise only what its fields refer to can.
        static bool HasSetters(ClosedType type) =>
            type.IsReference && !type.Is("System.String") &&
            (type.IsFramework || type.Fields.Any(field => !field.Definition.IsInitOnly));
    }
}
