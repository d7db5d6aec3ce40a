// SPDX-License-Identifier: Apache-2.0
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>A method whose generic parameters, and those of its type, are all known.</summary>
    sealed class ClosedMethod
    {
        ClosedType[] parameters;

        public ClosedMethod(ClosedType owner, MethodDefinition definition, ClosedType[] arguments)
        {
            Owner = owner;
            Definition = definition;
            Arguments = arguments;
        }

        public ClosedType Owner { get; }
        public MethodDefinition Definition { get; }
        public ClosedType[] Arguments { get; }
        public string Name => Definition.Name;
        public ClosedType Result => Close(Definition.ReturnType);

        /// <summary>The C expression that the method stands for, or null.</summary>
        public string Template => Owner.IsFramework ? Owner.System.Intrinsics.Of(Definition) : null;

        /// <summary>The parameter types, starting with that of <c>this</c> if there is one.</summary>
        public ClosedType[] Parameters
        {
            get
            {
                if (parameters == null)
                {
                    var types = Definition.Parameters.Select(p => Close(p.ParameterType));
                    if (Definition.HasThis)
                        types = types.Prepend(Owner.IsValueType ? Owner.System.Compound(Owner, 0) : Owner);
                    parameters = types.ToArray();
                }
                return parameters;
            }
        }

        public ClosedType Close(TypeReference type) => Owner.System.Close(type, Owner.Arguments, Arguments);

        public ClosedMethod Close(MethodReference method)
        {
            var arguments = (method as GenericInstanceMethod)?.GenericArguments.Select(Close).ToArray();
            MethodDefinition definition = Owner.System.Definition(method);

            // A reference assembly may declare a method that the implementation inherits.
            ClosedType owner = Close(method.DeclaringType).Lineage.First(t => t.Definition == definition.DeclaringType);
            return Owner.System.Method(owner, definition, arguments ?? new ClosedType[0]);
        }

        /// <summary>Finds what a virtual call of this method runs for the given type, or returns null.</summary>
        public ClosedMethod ImplementationIn(ClosedType type)
        {
            if (type.IsArray && Owner.Arguments.Length == 1)
                return type.System.Helper("ArrayInterfaces", Name, Owner.Arguments);
            if (!Definition.IsVirtual)
                return this;
            if (Owner.IsInterface)
                return InterfaceMapping(type);
            ClosedMethod found = this;
            bool hidden = false;
            foreach (ClosedType derived in type.Lineage.TakeWhile(t => t.Definition != Owner.Definition).Reverse())
            {
                // An override with a covariant result takes a new slot, and names the method that it overrides.
                ClosedMethod named = found.ExplicitOverrideIn(derived), same = found.SameSignatureIn(derived);
                hidden = named == null && (hidden || same?.Definition.IsNewSlot == true);
                found = named ?? (hidden ? null : same) ?? found;
            }
            return found;
        }

        public override string ToString() => Owner + "." + Name;

        ClosedMethod InterfaceMapping(ClosedType type)
        {
            ClosedType implemented =
                type.Supertypes.Contains(Owner) ? Owner : type.Supertypes.Find(t => type.Matches(t, Owner));
            if (implemented == null)
                return null;
            ClosedMethod slot = type.System.Method(implemented, Definition, Arguments);
            var candidates = type.Lineage.SkipWhile(t => t.IsArray || !t.OwnInterfaces.Contains(implemented));
            foreach (ClosedType candidate in candidates)
            {
                ClosedMethod named = slot.ExplicitOverrideIn(candidate);
                if (named != null)
                    return named;
                ClosedMethod matching = Definition.HasThis ? slot.SameSignatureIn(candidate) : null;
                if (matching != null && matching.Definition.IsPublic)
                    return matching.ImplementationIn(type);
            }

            // The default implementation in the most specific interface.
            var defaults = type.Supertypes.Where(t => t.IsInterface).Select(slot.ExplicitOverrideIn)
                               .Where(m => m != null).ToList();
            return defaults.Find(m => !defaults.Any(other => other.Owner.OwnInterfaces.Contains(m.Owner))) ?? slot;
        }

        ClosedMethod ExplicitOverrideIn(ClosedType type)
        {
            MethodDefinition named = type.Definition?.Methods.FirstOrDefault(
                m => m.HasOverrides && m.Overrides.Any(o => o.Name == Name && type.System.Definition(o) == Definition &&
                                                            type.Close(o.DeclaringType) == Owner));
            return named == null ? null : type.System.Method(type, named, Arguments);
        }

        ClosedMethod SameSignatureIn(ClosedType type) =>
            type.Definition?.Methods
                .Where(m => m.IsVirtual && m.Name == Name && m.GenericParameters.Count == Arguments.Length)
                .Select(m => type.System.Method(type, m, Arguments))
                .FirstOrDefault(m => m.Result == Result && m.Parameters.Skip(1).SequenceEqual(Parameters.Skip(1)));
    }
}
