// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>
    /// Maps C# types to the chain's types and to their codecs, and collects the contract's interface.
    /// </summary>
    sealed class Schema
    {
        const int MaxKeyParts = 4, MaxIndexes = 8;

        static readonly Dictionary<string, string> Scalars = new Dictionary<string, string>
        {
            ["System.Boolean"] = "bool", ["System.Int32"] = "int32", ["System.Int64"] = "int",
            ["System.Decimal"] = "decimal", ["System.String"] = "string", ["System.Byte[]"] = "bytes",
            ["System.Numerics.BigInteger"] = "bigint", ["VTChain.Amount"] = "amount",
            ["VTChain.Address"] = "address", ["VTChain.Asset"] = "asset",
        };

        static readonly HashSet<string> KeyCodecs =
            new HashSet<string> { "bool", "int32", "int", "amount", "string", "bytes", "address", "asset", "Enum" };

        static readonly string[] Lists =
            { "List`1", "IList`1", "ICollection`1", "IEnumerable`1", "IReadOnlyList`1", "IReadOnlyCollection`1" };

        readonly Dictionary<string, ClosedType> declared = new Dictionary<string, ClosedType>();
        readonly Dictionary<string, SortedDictionary<string, JsonObject>> sections =
            new[] { "types", "storage", "methods", "events", "errors" }.ToDictionary(
                name => name, name => new SortedDictionary<string, JsonObject>(System.StringComparer.Ordinal));
        readonly HashSet<ClosedType> events = new HashSet<ClosedType>();
        readonly TypeSystem system;

        public Schema(TypeSystem system)
        {
            this.system = system;
        }

        public string ContractName { get; set; }

        /// <summary>Redirects Codec.Read, Codec.Write and Merge.Update by their type, and notes events.</summary>
        public ClosedMethod Bind(ClosedMethod method)
        {
            if (method.Arguments.Length != 1 || method.Definition.Module != system.Sdk)
                return method;
            ClosedType type = method.Arguments[0];
            if (method.Owner.Is("VTChain.Chain") && method.Name == "Emit" && events.Add(type))
            {
                if (type.IsFramework || type.IsEnum || type.Arguments.Length > 0)
                    throw new BuildException($"an event must be a class or struct of the contract, and not {type}");
                Add("events", type.Name).Add("fields", Fields(type, Nullability.None));
            }
            if (!(method.Owner.Is("VTChain.Runtime.Codec") || method.Owner.Is("VTChain.Runtime.Merge")) ||
                method.Definition.HasCode())
                return method;
            string codec = Codec(type);
            return codec == "Array" ? method.Owner.Method(method.Name + codec, type.Element)
                 : codec == "List" || codec == "Nullable" ? method.Owner.Method(method.Name + codec, type.Arguments)
                 : codec == "Enum" || codec == "Record" ? method.Owner.Method(method.Name + codec, type)
                 : method.Owner.Method(method.Name + char.ToUpperInvariant(codec[0]) + codec.Substring(1));
        }

        /// <summary>Adds an entry to one of the interface's lists.</summary>
        public JsonObject Add(string section, string name)
        {
            if (sections[section].ContainsKey(name))
                throw new BuildException($"the name {name} occurs twice among the contract's {section}; rename one");
            return sections[section][name] = Named(name);
        }

        public static JsonObject Named(string name)
        {
            if (name.Length == 0 || name.Length > 48 ||
                name.Any(c => c > 'z' || !(char.IsLetterOrDigit(c) || c == '_')))
                throw new BuildException(
                    $"the name \"{name}\" must have 1 to 48 ASCII letters, digits and underscores");
            return new JsonObject().Add("name", name);
        }

        public string TypeName(ClosedType type, Nullability nulls = null)
        {
            nulls = nulls ?? Nullability.None;
            if (nulls.IsOptional && !type.IsNullable)
                return TypeName(type, nulls.With(false)) + "?";
            string codec = Codec(type);
            switch (codec)
            {
                case "Nullable": return TypeName(type.Arguments[0], nulls[0]) + "?";
                case "Array": return TypeName(type.Element, nulls[0]) + "[]";
                case "List": return TypeName(type.Arguments[0], nulls[0]) + "[]";
                case "Enum": case "Record": return Declare(type, nulls);
                default: return codec;
            }
        }

        public void AddStorage(string name, Field field)
        {
            ClosedType[] arguments = field.Type.Arguments;
            ClosedType key = arguments.Length == 2 ? arguments[0] : null, value = arguments.Last();
            if (value.IsNullable)
                throw new BuildException(
                    $"the values of {name} cannot be nullable; use TryGetValue to test for absence");
            JsonObject entry = Add("storage", name);
            if (key != null)
            {
                ClosedType[] parts = IsTuple(key) ? key.Arguments : new[] { key };
                if (parts.Length > MaxKeyParts || !parts.Select(Codec).All(KeyCodecs.Contains))
                    throw new BuildException($"the key of {name} must be a bool, int, long, Amount, string, byte[], " +
                                             $"Address, Asset or enum, or a tuple of up to {MaxKeyParts} of these");
                entry.Add("key", parts.Select(part => TypeName(part)).ToList());
            }
            entry.Add("value", TypeName(value, NullabilityOf(field, null)[arguments.Length - 1].With(false)));
            var indexes = Declaration(field).CustomAttributes
                .Where(a => a.AttributeType.FullName == "VTChain.StorageIndexAttribute").Select(a => Index(a, value))
                    .ToList();
            if (indexes.Count > (key == null ? 0 : MaxIndexes))
                throw new BuildException($"a StorageMap has at most {MaxIndexes} indexes, and a StorageCell has none");
            if (indexes.Count > 0)
                entry.Add("indexes", indexes);
        }

        /// <summary>Names the errors as runtime/Entry.cs does.</summary>
        public void AddErrors(IEnumerable<ClosedType> allocated)
        {
            foreach (ClosedType type in allocated.Where(t => !t.IsFramework && t.IsException))
            {
                string name =
                    System.Text.RegularExpressions.Regex.Replace(type.Name.Split('`')[0], "(?<=.)Exception$", "");
                sections["errors"][name] = Named(name);
            }
        }

        public override string ToString()
        {
            JsonObject root = Named(ContractName).Add("language", "csharp");
            foreach (var section in sections)
                root.Add(section.Key, section.Value.Values);
            return root.ToString();
        }

        static bool IsTuple(ClosedType type) => type.Is("System.ValueTuple`" + type.Arguments.Length);

        static string Codec(ClosedType type)
        {
            if (Scalars.TryGetValue(type.ToString(), out string scalar))
                return scalar;
            if (type.IsNullable || type.IsEnum || type.Rank == 1)
                return type.IsNullable ? "Nullable" : type.IsEnum ? "Enum" : "Array";
            if (Lists.Any(name => type.Is("System.Collections.Generic." + name)))
                return "List";
            if (IsTuple(type) || type.Is("System.Collections.Generic.KeyValuePair`2") ||
                type.Is("VTChain.StoragePage`1") ||
                (!type.IsFramework && !type.Definition.IsAbstract && !type.IsDelegate))
                return "Record";
            throw new BuildException($"the chain has no type for {type}; use bool, int, long, decimal, BigInteger, " +
                                     "Amount, Address, Asset, string, byte[], an enum, an array, a List, a tuple, " +
                                     "or a concrete class or struct of these");
        }

        string Declare(ClosedType type, Nullability nulls)
        {
            string name = type.Name.Split('`')[0].Replace("ValueTuple", "Tuple") + string.Concat(
                type.Arguments.Select((a, i) =>
                    "_" + TypeName(a, nulls[i]).Replace("[]", "List").Replace("?", "Optional")));
            if (declared.TryGetValue(name, out ClosedType known) && known == type)
                return name;
            declared[name] = type;
            JsonObject entry = Add("types", name);
            if (type.IsEnum)
                entry.Add("values", type.Definition.Fields.Where(f => f.IsLiteral).Select(f => f.Name).ToList());
            else
                entry.Add("fields", Fields(type, nulls));
            return name;
        }

        List<JsonObject> Fields(ClosedType type, Nullability arguments) =>
            type.Fields.Select(field => Named(Metadata.CamelCase(field.Name))
                                            .Add("type", TypeName(field.Type, NullabilityOf(field, arguments))))
                                                .ToList();

        static ICustomAttributeProvider Declaration(Field field) =>
            field.Definition.DeclaringType.Properties.FirstOrDefault(p => p.Name == field.Name) ??
            (ICustomAttributeProvider)field.Definition;

        static Nullability NullabilityOf(Field field, Nullability arguments) =>
            Nullability.Of(field.Definition, field.Definition.FieldType, field.Definition.DeclaringType, arguments)
                       .Or(Declaration(field).Has("MaybeNull"));

        static JsonObject Index(CustomAttribute attribute, ClosedType value)
        {
            string name = (string)attribute.ConstructorArguments[0].Value ?? "";
            var fields =
                (attribute.ConstructorArguments[1].Value as CustomAttributeArgument[] ?? new CustomAttributeArgument[0])
                         .Select(field => Metadata.CamelCase((string)field.Value ?? "")).ToList();
            var types = fields.Select(
                field => (Codec(value) == "Record" ? value.Fields.Find(f => Metadata.CamelCase(f.Name) == field)?.Type
                          : null)
                         ?? throw new BuildException(
                             $"the index {name} needs the field {field}, which {value.Name} lacks"));
            if (fields.Count > MaxKeyParts ||
                !types.DefaultIfEmpty(value).All(t => KeyCodecs.Contains(Codec(t.IsNullable ? t.Arguments[0] : t))))
                throw new BuildException(
                    $"the index {name} needs up to {MaxKeyParts} fields of the types that a key can have");
            JsonObject index = Named(name);
            if (fields.Count > 0)
                index.Add("fields", fields);
            return attribute.Properties.Any(p => (bool)p.Argument.Value) ? index.Add("unique", true) : index;
        }
    }
}
