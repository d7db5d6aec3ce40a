// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>Tells how stored values can change during a call. The runtime holds and compares only those.</summary>
    sealed class Changes
    {
        readonly List<MethodDefinition> reentrant;
        readonly bool readsOldTypes;

        // The value types of the storage on which the user's code calls Entry. Null stands for a generic one.
        readonly HashSet<ClosedType> entries;

        public Changes(TypeSystem system)
        {
            var methods = system.UserTypes.SelectMany(type => type.Methods).ToList();
            reentrant = methods.FindAll(method => method.Has("Reentrant"));
            var callees = methods.Where(method => method.HasCode()).SelectMany(method => method.Body.Instructions)
                .Select(i => i.Operand).OfType<MethodReference>()
                .Where(callee => callee.DeclaringType.Namespace == "VTChain").ToList();
            readsOldTypes = callees.Any(callee => callee.Name == "As");
            entries = new HashSet<ClosedType>(
                from callee in callees where callee.Name == "Entry"
                let value = (callee.DeclaringType as GenericInstanceType)?.GenericArguments.Last()
                where value != null
                select IsClosed(value) ? system.Close(value, null, null) : null);
        }

        /// <summary>Evaluates a constant of runtime/Raw.cs, or returns null for another method.</summary>
        public bool? Answer(ClosedMethod question)
        {
            switch (question.Name)
            {
                case "CanChange": return CanChange(question.Arguments[0]);
                case "HasSetters": return HasSetters(question.Arguments[0]);
                case "IsHeld": return IsHeld(question.Arguments[0]);
                case "ReadsOldTypes": return readsOldTypes;
                case "ReentryReads": return reentrant.Count > 0;
                case "ReentryWrites": return reentrant.Any(method => !method.Has("View"));
                default: return null;
            }
        }

        /// <summary>A key of storage with such values has one variable during a call.</summary>
        public bool IsHeld(ClosedType type) =>
            (type.IsReference && !type.Is("System.String")) || CanChange(type) || entries.Contains(type) ||
            entries.Contains(null);

        static bool IsClosed(TypeReference type) =>
            type is GenericInstanceType generic ? generic.GenericArguments.All(IsClosed)
            : type is TypeSpecification wrapper ? IsClosed(wrapper.ElementType) : !type.IsGenericParameter;

        /// <summary>
        /// A value of a stored type can change at some depth, other than by an assignment to its variable.
        /// </summary>
        static bool CanChange(ClosedType type) => CanChange(type, new HashSet<ClosedType>());

        static bool CanChange(ClosedType type, HashSet<ClosedType> seen)
        {
            if (type.IsPrimitive || type.Is("System.Numerics.BigInteger") || !seen.Add(type))
                return false;
            return HasSetters(type) || (!type.Is("System.String") && type.Fields.Any(f => CanChange(f.Type, seen)));
        }

        // The object itself can change, or is a list. Otherwise only what its fields refer to can.
        static bool HasSetters(ClosedType type) =>
            type.IsReference && !type.Is("System.String") &&
            (type.IsFramework || type.Fields.Any(field => !field.Definition.IsInitOnly));
    }
}
