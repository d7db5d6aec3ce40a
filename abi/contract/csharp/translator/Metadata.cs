// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>Reads attributes and names.</summary>
    static class Metadata
    {
        public static CustomAttribute Attribute(this ICustomAttributeProvider member, string fullName) =>
            member.HasCustomAttributes
                ? member.CustomAttributes.FirstOrDefault(a => a.AttributeType.FullName == fullName)
                : null;

        /// <summary>Tells whether a member has an attribute of the SDK, such as "View".</summary>
        public static bool Has(this ICustomAttributeProvider member, string name) =>
            member.Attribute($"VTChain.{name}Attribute") != null;

        /// <summary>Cecil's HasBody is true for plain extern methods too.</summary>
        public static bool HasCode(this MethodDefinition method) => method.RVA != 0;

        /// <summary>Turns PascalCase, snake_case and _field into camelCase.</summary>
        public static string CamelCase(string name)
        {
            IEnumerable<string> words = name.Split('_').Where(word => word.Length > 0);
            return string.Concat(words.Select(
                (word, i) => (i == 0 ? char.ToLowerInvariant(word[0]) : char.ToUpperInvariant(word[0])) +
                             word.Substring(1)));
        }
    }
}
