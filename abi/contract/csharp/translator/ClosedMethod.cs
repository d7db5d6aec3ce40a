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
            return Owner.System.Method(Close(method.DeclaringType), Owner.System.Definition(method),
                                       arguments ?? new ClosedType[0]);
        }

        /// <summary>Finds what a virtual call of this method runs on an object of the given type.</summary>
        public ClosedMethod ImplementationIn(ClosedType type)
        {
            if (type.IsArray && Owner.Arguments.Length == 1)
                return type.System.Helper("ArrayInterfaces", Name, Owner.Arguments);
            if (Owner.IsInterface)
                return InterfaceMapping(type)?.ImplementationIn(type);
            ClosedMethod found = this;
            if (!Definition.IsVirtual)
                return found;
            foreach (ClosedType derived in type.Lineage.TakeWhile(t => t.Definition != Owner.Definition).Reverse())
            {
                ClosedMethod candidate = SameSignatureIn(derived);
                if (candidate != null && candidate.Definition.IsNewSlot)
                    break;
                found = candidate ?? found;
            }
            return found;
        }

        public override string ToString() => Owner + "." + Name;

        ClosedMethod InterfaceMapping(ClosedType type)
        {
            ClosedType implemented = type.Supertypes.Contains(Owner)
                ? Owner
                : type.Supertypes.First(t => type.Matches(t, Owner));
            ClosedMethod slot = type.System.Method(implemented, Definition, Arguments);
            var candidates = type.Lineage.SkipWhile(t => t.IsArray || !t.OwnInterfaces.Contains(implemented));
            foreach (ClosedType candidate in candidates)
            {
                MethodDefinition named = candidate.Definition.Methods.FirstOrDefault(
                    m => m.HasOverrides && m.Overrides.Any(o => type.System.Definition(o) == Definition &&
                                                                candidate.Close(o.DeclaringType) == implemented));
                if (named != null)
                    return type.System.Method(candidate, named, Arguments);
                ClosedMethod matching = slot.SameSignatureIn(candidate);
                if (matching != null && matching.Definition.IsPublic)
                    return matching;
            }
            return null;
        }

        ClosedMethod SameSignatureIn(ClosedType type) =>
            type.Definition?.Methods
                .Where(m => m.IsVirtual && m.Name == Name && m.GenericParameters.Count == Arguments.Length)
                .Select(m => type.System.Method(type, m, Arguments))
                .FirstOrDefault(m => m.Result == Result && m.Parameters.Skip(1).SequenceEqual(Parameters.Skip(1)));
    }
}
