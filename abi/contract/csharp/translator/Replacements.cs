// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>Maps methods of the class libraries to their replacements. See runtime/Raw.cs for the rules.</summary>
    sealed class Replacements
    {
        readonly Dictionary<MethodDefinition, MethodDefinition> map =
            new Dictionary<MethodDefinition, MethodDefinition>();
        readonly TypeSystem system;

        public Replacements(TypeSystem system)
        {
            this.system = system;
            foreach (TypeDefinition type in system.Sdk.Types)
            {
                CustomAttribute attribute = type.Attribute("VTChain.Runtime.ReplacesAttribute");
                if (attribute == null)
                    continue;
                TypeDefinition target = Target(attribute.ConstructorArguments[0].Value);
                foreach (MethodDefinition replacement in type.Methods.Where(m => m.IsPublic))
                    map.Add(Original(target, replacement), replacement);
            }
        }

        public ClosedMethod Apply(ClosedMethod method) =>
            map.TryGetValue(method.Definition, out MethodDefinition replacement)
                ? system.Method(system.Instance(replacement.DeclaringType), replacement,
                                method.Owner.Arguments.Concat(method.Arguments).ToArray())
                : method;

        static MethodDefinition Original(TypeDefinition target, MethodDefinition replacement)
        {
            bool instance = replacement.HasParameters && replacement.Parameters[0].Name == "self";
            string name = replacement.Name == "Constructor" ? ".ctor"
                        : replacement.Name == "StaticConstructor" ? ".cctor" : replacement.Name;
            var parameters = replacement.Parameters.Skip(instance ? 1 : 0).Select(p => p.ParameterType.Name);
            int generics = replacement.GenericParameters.Count - target.GenericParameters.Count;
            return target.Methods.FirstOrDefault(
                       m => m.Name == name && m.HasThis == instance && m.GenericParameters.Count == generics &&
                            m.Parameters.Select(p => p.ParameterType.Name).SequenceEqual(parameters))
                   ?? throw new NotSupportedException($"the installed ones have no match for {replacement}");
        }

        TypeDefinition Target(object name)
        {
            if (name is TypeReference type)
                return system.Definition(type);
            string[] parts = ((string)name).Split(',');
            return system.Resolve(new AssemblyNameReference(parts[1].Trim(), null)).MainModule.GetType(parts[0]);
        }
    }
}
