// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.IO;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>
    /// The library members that are C expressions. runtime/dotnet/intrinsics.txt describes the format.
    /// </summary>
    sealed class Intrinsics
    {
        readonly Dictionary<string, string> templates = new Dictionary<string, string>();
        readonly Dictionary<IMemberDefinition, string> known = new Dictionary<IMemberDefinition, string>();

        public Intrinsics(string path)
        {
            string[] types = null;
            foreach (string line in (Platform.IsDotNet ? File.ReadAllLines(path) : new string[0])
                                    .Where(l => l.Length > 0 && l[0] != '#'))
            {
                if (line[0] == '[')
                {
                    types = line.Trim('[', ']').Split(' ');
                    continue;
                }
                int equals = line.IndexOf(" =", System.StringComparison.Ordinal);
                foreach (string type in types)
                {
                    foreach (string member in line.Substring(0, equals).Split(' '))
                        templates.Add(type + "::" + member, line.Substring(equals + 2).Trim());
                }
            }
        }

        /// <summary>The template of a method or a static field, or null.</summary>
        public string Of(IMemberDefinition member)
        {
            if (!known.TryGetValue(member, out string template))
                known.Add(member, template = Find(member));
            return template;
        }

        string Find(IMemberDefinition member)
        {
            var method = member as MethodDefinition;
            CustomAttribute attribute = method?.HasCode() == false ? method.Attribute("VTChain.Runtime.CAttribute")
                : null;
            if (attribute != null)
                return (string)attribute.ConstructorArguments[0].Value;
            TypeDefinition outermost = member.DeclaringType;
            while (outermost.IsNested)
                outermost = outermost.DeclaringType;
            string name = member.DeclaringType.FullName + "::" + member.Name;
            return templates.TryGetValue($"{name}/{method?.Parameters.Count}", out string found) ||
                   templates.TryGetValue(name, out found) ||
                   templates.TryGetValue($"{outermost.Namespace}.*::{member.Name}", out found) ? found : null;
        }
    }
}
