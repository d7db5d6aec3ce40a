// SPDX-License-Identifier: Apache-2.0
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
        readonly ILookup<string, MethodDefinition> byName;
        readonly TypeSystem system;

        public Replacements(TypeSystem system)
        {
            this.system = system;
            byName = system.Sdk.Types.Where(type => Target(type) != null)
                           .SelectMany(type => type.Methods.Where(m => m.IsPublic))
                           .ToLookup(m => Target(m.DeclaringType) + "::" + OriginalName(m));
        }

        public ClosedMethod Apply(ClosedMethod method)
        {
            MethodDefinition original = method.Definition;
            if (!method.Owner.IsFramework)
                return method;
            if (!map.TryGetValue(original, out MethodDefinition replacement))
            {
                var candidates = byName[original.DeclaringType.FullName + "::" + original.Name];
                map.Add(original, replacement = candidates.FirstOrDefault(m => Fits(m, original)));
            }
            return replacement == null ? method
                : system.Method(system.Instance(replacement.DeclaringType), replacement,
                                method.Owner.Arguments.Concat(method.Arguments).ToArray());
        }

        /// <summary>Gives the method that an extern method with the attribute [Calls] stands for.</summary>
        public ClosedMethod Follow(ClosedMethod alias)
        {
            CustomAttribute attribute = alias.Definition.Attribute("VTChain.Runtime.CallsAttribute");
            if (attribute == null)
                return alias;
            TypeDefinition owner = system.Find((string)attribute.ConstructorArguments[0].Value);
            MethodDefinition target =
                owner?.Methods.FirstOrDefault(m =>
                    m.Name == OriginalName(alias.Definition) && Fits(alias.Definition, m))
                ?? throw new BuildException($"the installed class libraries have no match for {alias}");
            int split = owner.GenericParameters.Count;
            return system.Method(system.Instance(owner, alias.Arguments.Take(split).ToArray()), target,
                                 alias.Arguments.Skip(split).ToArray());
        }

        static string Target(TypeDefinition type)
        {
            object name = type.Attribute("VTChain.Runtime.ReplacesAttribute")?.ConstructorArguments[0].Value;
            return (name as TypeReference)?.FullName ?? (string)name;
        }

        static string OriginalName(MethodDefinition method) =>
            (string)method.Attribute("VTChain.Runtime.NamedAttribute")?.ConstructorArguments[0].Value ??
            (method.Name == "Constructor" ? ".ctor" : method.Name == "StaticConstructor" ? ".cctor" : method.Name);

        static bool Fits(MethodDefinition ours, MethodDefinition original)
        {
            bool instance = ours.HasParameters && ours.Parameters[0].Name == "self";
            var parameters = ours.Parameters.Skip(instance ? 1 : 0).ToList();
            int generics = original.GenericParameters.Count + original.DeclaringType.GenericParameters.Count;
            return original.HasThis == instance && ours.GenericParameters.Count == generics &&
                   original.Parameters.Count == parameters.Count &&
                   parameters.Zip(original.Parameters, Fits).All(fits => fits);
        }

        static bool Fits(ParameterDefinition ours, ParameterDefinition original) =>
            ours.Name[0] == '_' || Name(ours.ParameterType) == Name(original.ParameterType);

        static string Name(TypeReference type) =>
            type.GetElementType().IsGenericParameter ? type.Name.Substring(type.GetElementType().Name.Length)
                : type.Name;
    }
}
