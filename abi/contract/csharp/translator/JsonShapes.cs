// SPDX-License-Identifier: Apache-2.0
using System.Linq;

namespace VTChain.Translator
{
    /// <summary>
    /// Makes at translation the choices for which System.Text.Json would instantiate generic types at run time.
    /// See runtime/dotnet/Json.cs.
    /// </summary>
    static class JsonShapes
    {
        /// <summary>
        /// The method converts its generic argument to or from JSON, with no source-generated metadata.
        /// </summary>
        public static bool Serializes(ClosedMethod method) =>
            method.Arguments.Length == 1 && method.Name != "GetValue" && method.Name != "TryGetValue" &&
            (method.Owner.Is("System.Text.Json.JsonSerializer") ||
             method.Owner.Definition.Namespace == "System.Text.Json.Nodes") &&
            !method.Definition.Parameters.Any(p =>
                p.ParameterType.Name.StartsWith("JsonTypeInfo", System.StringComparison.Ordinal));

        /// <summary>Redirects the extern methods of the class Json.</summary>
        public static ClosedMethod Bind(ClosedMethod method)
        {
            ClosedType type = method.Arguments[0], json = method.Owner;
            ClosedType services = type.System.Instance(
                type.System.Find("System.Text.Json.Serialization.Metadata.JsonMetadataServices, System.Text.Json"));
            string getter = $"get_{type.Name.Replace("[]", "Array")}Converter";
            if (method.Name == "BuiltIn")
                return services.Method(getter);
            if (type.IsFramework && services.Definition.Methods.Any(m => m.Name == getter))
                return json.Method("OfValue", type);
            if (type.IsEnum || type.IsNullable || type.Rank == 1)
                return type.IsEnum ? json.Method("OfEnum", type)
                     : type.IsNullable ? json.Method("OfNullable", type.Arguments)
                     : json.Method("OfArray", type.Element);
            foreach (string name in
                     new[] { "IDictionary`2", "IReadOnlyDictionary`2", "ISet`1", "ICollection`1", "IEnumerable`1" })
            {
                ClosedType found = type.Supertypes.Find(t => t.Is("System.Collections.Generic." + name));
                if (found != null && !type.IsArray)
                    return json.Method("Of" + name.Split('`')[0].Substring(1), found.Arguments.Prepend(type).ToArray());
            }
            bool isData = !type.IsFramework || type.Is("System.Collections.Generic.KeyValuePair`2") ||
                          type.Is("System.ValueTuple`" + type.Arguments.Length) || type.Is("VTChain.StoragePage`1");
            return json.Method(isData && !type.IsDelegate ? "OfObject" : "OfOther", type);
        }
    }
}
