// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;

namespace VTChain.Translator
{
    /// <summary>Tells which values can be changed in place. runtime/Copies.cs watches only those.</summary>
    static class Changes
    {
        public static bool Answer(string question, ClosedType type) =>
            question == "CanChange" ? CanChange(type) : HasSetters(type);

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
