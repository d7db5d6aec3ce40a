// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>The module's data: string literals, static fields, constant bytes and the table of types.</summary>
    sealed class StaticData
    {
        readonly Dictionary<object, string> names = new Dictionary<object, string>();
        readonly Dictionary<ClosedType, int> ids = new Dictionary<ClosedType, int>();
        readonly Dictionary<(ClosedType, bool), string> tests = new Dictionary<(ClosedType, bool), string>();
        readonly HashSet<ClosedType> named = new HashSet<ClosedType>();
        readonly StringBuilder definitions = new StringBuilder();
        readonly Linker linker;
        bool watchesFields;

        public StaticData(Linker linker)
        {
            this.linker = linker;
        }

        TypeSystem System => linker.System;

        public IEnumerable<ClosedType> Types => ids.Keys;

        public int Id(ClosedType type)
        {
            if (!ids.TryGetValue(type, out int id))
            {
                ids.Add(type, id = ids.Count);
                foreach (ClosedType related in new[] { type.Base, Inner(type) }.Where(t => t != null))
                    Id(related);
            }
            return id;
        }

        public string Literal(string text) =>
            "(ref)&" + Define(text, name => $"STRING({name}, {text.Length}, u\"{Escape(text)}\");");

        public string StaticField(ClosedType owner, FieldDefinition field)
        {
            ClosedType type = owner.Close(field.FieldType);
            return Define((owner, field), name =>
                $"{(type.HasReferences ? "ROOT " : "")}static {type.Storage} {name};");
        }

        /// <summary>The variable in which runtime/TransientField.cs keeps what it knows of a field.</summary>
        public string WatchState(ClosedType owner, Field field)
        {
            watchesFields = true;
            return Define((field.Definition, owner), name => $"ROOT static ref {name};");
        }

        /// <summary>The arguments of TransientField.Use.</summary>
        public string[] WatchArguments(ClosedType owner, Field field, string address) =>
            new[]
            {
                "(ref)&" + WatchState(owner, field), address, "(ref)" + Shape(Shapes.OfVariable(field.Type)),
                Literal(field.Name), Literal(System.Lines.Of(field) ?? linker.Origin),
            };

        public string InitialValue(FieldDefinition field) => Bytes(field, field.InitialValue);

        public string Resource(string name)
        {
            var resource = (EmbeddedResource)System.Core.Resources.First(r => r.Name == name);
            return Bytes(resource, resource.GetResourceData());
        }

        /// <summary>
        /// The value of typeof. Enum.Parse and Enum.GetValues make objects from it, as does reflection.
        /// </summary>
        public string TypeObject(ClosedType type)
        {
            if (type.IsEnum)
                linker.Allocate(type);
            if (type.IsEnum || (Platform.IsDotNet && type.Lineage.Any(t => t.Is("System.Attribute"))))
                linker.Allocate(System.Compound(type, 1));
            if (named.Add(type) && type.Arguments.Length > 0)
            {
                Id(System.Instance(type.Definition));
                Array.ForEach(type.Arguments, argument => TypeObject(argument));
            }
            return $"TYPE({Id(type)})";
        }

        /// <summary>A C condition for a cast of a non-null object. Unboxing lets an enum pass as its integer.</summary>
        public string InstanceTest(string value, ClosedType target, bool unboxing = false)
        {
            if (target.Is("System.Object"))
                return "1";
            unboxing &= target.Underlying.IsPrimitive;
            if (!unboxing && !target.IsArray && target.Definition.IsSealed && !target.IsDelegate)
                return $"(ID({value}) == {Id(target)})";
            if (!tests.TryGetValue((target, unboxing), out string name))
                tests.Add((target, unboxing), name = "is" + tests.Count);
            return $"{name}(ID({value}))";
        }

        public void Write(TextWriter output)
        {
            var kinds = ids.Keys.Where(t => !t.IsPointer && !t.IsOpen).ToLookup(t => t.Definition);
            var rows = ids.Keys.Select(type => Describe(type, kinds)).ToList();
            output.WriteLine($"static const ref types[{rows.Count}][TYPE_WORDS];");
            output.Write(definitions);
            output.WriteLine($"static const ref types[{rows.Count}][TYPE_WORDS] = {{\n{string.Join(",\n", rows)}}};");
            output.WriteLine("static ref type_object(i32 id) { return TYPE(id); }");
            output.WriteLine("static struct layout layout_of(i32 id) { static const struct layout all[] = {" +
                             string.Join(",", ids.Keys.Select(Layout)) + "}; return all[id]; }");
            foreach (var test in tests)
            {
                ClosedType target = test.Key.Item1;
                var types = test.Key.Item2 ? linker.Allocated.Where(t => t.Underlying == target.Underlying)
                                           : linker.AllocatedSubtypes(target);
                string cases = string.Concat(types.Select(type => $"case {ids[type]}: "));
                output.WriteLine(
                    $"static int {test.Value}(i32 id) {{ switch (id) {{ case -1: {cases}return 1; }} return 0; }}");
            }
        }

        // What the collector must know of an object.
        string Layout(ClosedType type) =>
            type.IsArray ? $"{{{type.Element.Size},{type.Rank},{(type.Element.HasReferences ? 1 : 0)}}}"
            : type.IsVoid || type.IsOpen || !(type.IsValueType || linker.IsAllocated(type)) ? "{0}"
            : $"{{{type.ObjectSize},0,{(type.Is("System.String") ? 0 : 1)}}}";

        static ClosedType Inner(ClosedType type) =>
            type.IsEnum ? type.Underlying : type.IsNullable ? type.Arguments[0] : type.Element;

        static string Escape(string text) =>
            string.Concat(text.Select(c => c >= ' ' && c <= '~' && "\"\\?".IndexOf(c) < 0 ? c.ToString()
                                         : $"\\x{(int)c:x}\" u\""));

        // Enums order their names by the sign-extended value, read as unsigned.
        static ulong Bits(object constant) =>
            constant is ulong ? (ulong)constant : unchecked((ulong)Convert.ToInt64(constant));

        string Define(object key, Func<string, string> definition)
        {
            if (!names.TryGetValue(key, out string name))
            {
                names.Add(key, name = "d" + names.Count);
                definitions.AppendLine(definition(name));
            }
            return name;
        }

        string Bytes(object key, byte[] bytes) =>
            "(ref)" + Define(key, name => $"static _Alignas(8) const u8 {name}[] = {{{string.Join(",", bytes)}}};");

        string Words(IEnumerable<string> words)
        {
            string list = string.Join(", ", words.Select(word => "(ref)" + word));
            return Define(Tuple.Create(list), name => $"static const ref {name}[] = {{{list}}};");
        }

        string Shape(IEnumerable<int> numbers) => Words(numbers.Select(number => $"({number})"));

        // One row is an object of the class in runtime/TypeInfo.cs.
        string Describe(ClosedType type, ILookup<TypeDefinition, ClosedType> kinds)
        {
            ClosedType info = System.Named("VTChain.Runtime.TypeInfo");
            Func<ClosedType, string> link = t => t != null && ids.ContainsKey(t) ? $"TYPE({ids[t]})" : "0";
            Enum.TryParse(type.Underlying.ToString().Replace("System.", ""), out TypeCode code);
            var fields = new Dictionary<string, object>
            {
                ["Id"] = ids[type],
                ["Text"] = Literal(type.ToString()),
                ["Parent"] = link(type.Base),
                ["Element"] = link(Inner(type)),
                ["Rank"] = type.Rank,
                ["IsUsers"] = type.IsFramework ? 0 : 1,
                ["Code"] = (int)(code == TypeCode.Empty ? TypeCode.Object : code),
                ["Size"] = type.IsVoid || type.IsOpen ? 0
                         : type.IsValueType ? type.Size
                         : linker.IsAllocated(type) && !type.IsArray ? type.ObjectSize : 0,
            };
            if (linker.IsAllocated(type) || (named.Contains(type) && !type.IsOpen && !type.IsPointer))
                fields["Supertypes"] = Words(Supertypes(type, kinds).Append("0"));
            if (watchesFields && linker.IsAllocated(type) && Shapes.OfObject(type) is IEnumerable<int> shape)
                fields["Shape"] = Shape(shape);
            if (type.Definition != null)
            {
                fields["Flags"] = (int)type.Definition.Attributes;
                fields["ArrayType"] = link(System.Compound(type, 1));
            }
            if (named.Contains(type) && type.Arguments.Length > 0)
                fields["Generics"] =
                    Words(type.Arguments.Prepend(System.Instance(type.Definition)).Select(link).Append("0"));
            if (type.IsEnum && linker.IsAllocated(type))
            {
                var members = type.Definition.Fields.Where(f => f.IsLiteral).OrderBy(f => Bits(f.Constant)).ToList();
                fields["MemberCount"] = members.Count;
                fields["Members"] = Words(members.SelectMany(
                    f => new[] { (uint)Bits(f.Constant) + "u", (Bits(f.Constant) >> 32) + "u", Literal(f.Name) }));
                fields["IsFlags"] = type.Definition.Attribute("System.FlagsAttribute") == null ? 0 : 1;
            }
            return $"{{(ref){ids[info]}" +
                   string.Concat(fields.Select(f => $", [{info.Field(f.Key).Offset / 4}] = (ref){f.Value}")) + "}";
        }

        // For checks whose target is known only at run time, such as a store into a covariant array.
        IEnumerable<string> Supertypes(ClosedType type, ILookup<TypeDefinition, ClosedType> kinds) =>
            type.Supertypes.Select(t => t.Definition).Distinct().SelectMany(kind => kinds[kind])
                .Where(type.IsAssignableTo).Select(t => $"TYPE({ids[t]})");
    }
}
