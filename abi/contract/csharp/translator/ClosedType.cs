// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>An instance field. Its offset counts from the start of the object or the unboxed value.</summary>
    sealed class Field
    {
        public FieldDefinition Definition { get; set; }
        public ClosedType Type { get; set; }
        public int Offset { get; set; }

        /// <summary>The name in the source, which for a backing field is that of its property.</summary>
        public string Name => Definition.Name.TrimStart('<').Split('>')[0];
    }

    /// <summary>A type whose generic parameters are all known, with its layout on wasm32.</summary>
    sealed class ClosedType
    {
        /// <summary>Every object starts with the id of its type.</summary>
        public const int HeaderSize = 4;

        static readonly Dictionary<string, string> Primitives = new Dictionary<string, string>
        {
            ["Void"] = "void", ["Boolean"] = "u8", ["Byte"] = "u8", ["SByte"] = "i8", ["Char"] = "u16",
            ["UInt16"] = "u16", ["Int16"] = "i16", ["Int32"] = "i32", ["UInt32"] = "i32", ["Int64"] = "i64",
            ["UInt64"] = "i64", ["Single"] = "f32", ["Double"] = "f64", ["IntPtr"] = TypeSystem.NativeInteger,
            ["UIntPtr"] = TypeSystem.NativeInteger,
        };

        readonly string primitive, fullName;
        List<Field> fields;
        List<ClosedType> interfaces, supertypes;
        ClosedType parent;
        string storage;
        int dataSize;

        public ClosedType(TypeSystem system, int serial, TypeDefinition definition, ClosedType[] arguments)
        {
            System = system;
            Serial = serial;
            Definition = definition;
            Arguments = arguments;
            fullName = definition.FullName;
            IsUsers = system.Users.Contains(definition.Module);
            IsFramework = !IsUsers && !system.Imported.Contains(definition.Module);
            Depth = arguments.Length == 0 ? 0 : 1 + arguments.Max(a => a.Depth);
            IsValueType = definition.IsValueType && fullName != "System.Enum";
            if (definition.Module == system.Core && definition.Namespace == "System")
                Primitives.TryGetValue(definition.Name, out primitive);
        }

        public ClosedType(TypeSystem system, int serial, ClosedType element, int rank)
        {
            System = system;
            Serial = serial;
            Element = element;
            Rank = rank;
            IsFramework = true;
            Arguments = new ClosedType[0];
            Depth = element.Depth + 1;
        }

        public TypeSystem System { get; }
        public int Serial { get; }
        public int Depth { get; }
        public ClosedType[] Arguments { get; }
        public bool IsValueType { get; }
        public int Rank { get; }

        /// <summary>Null for arrays and pointers, which have an element instead.</summary>
        public TypeDefinition Definition { get; }
        public ClosedType Element { get; }

        /// <summary>The type was compiled from the user's source.</summary>
        public bool IsUsers { get; }

        /// <summary>The type belongs to the class libraries or the SDK, and not to the user or a package.</summary>
        public bool IsFramework { get; }

        public bool IsArray => Rank > 0;
        public bool IsPointer => Element != null && Rank == 0;
        public bool IsReference => !IsValueType && !IsPointer;
        public bool IsPrimitive => primitive != null;
        public bool IsVoid => primitive == "void";
        public bool IsEnum => IsValueType && Definition.IsEnum;
        public bool IsInterface => Definition != null && Definition.IsInterface;
        public bool IsNullable => IsValueType && Arguments.Length == 1 && Is("System.Nullable`1");
        public bool IsDelegate => Base != null && Base.Is("System.MulticastDelegate");
        public bool IsException => Lineage.Any(type => type.Is("System.Exception"));
        public bool IsOpen => Definition != null && Definition.GenericParameters.Count != Arguments.Length;
        public ClosedType Underlying => IsEnum ? Fields[0].Type : this;
        public string Name => Definition?.Name ?? Element.Name + Suffix;

        public ClosedType Base =>
            parent ?? (parent = IsArray ? System.Named("System.Array")
                              : Definition?.BaseType == null || IsOpen ? null : Close(Definition.BaseType));

        /// <summary>This type and its base classes, the most derived first.</summary>
        public IEnumerable<ClosedType> Lineage
        {
            get
            {
                for (ClosedType type = this; type != null; type = type.Base)
                    yield return type;
            }
        }

        /// <summary>The interfaces that this type names itself, and those that they extend.</summary>
        public List<ClosedType> OwnInterfaces =>
            interfaces ?? (interfaces = NamedInterfaces().SelectMany(i => i.OwnInterfaces.Prepend(i))
                                                         .Distinct().ToList());

        public List<ClosedType> Supertypes =>
            supertypes ?? (supertypes = Lineage.Concat(Lineage.SelectMany(t => t.OwnInterfaces)).Distinct().ToList());

        /// <summary>A variable of this type can keep an object alive.</summary>
        public bool HasReferences => !IsValueType || (!IsPrimitive && Fields.Any(f => f.Type.HasReferences));

        /// <summary>The C type of a variable. Structs of one size share a C type.</summary>
        public string Storage =>
            storage ?? (storage = !IsValueType ? "ref" : Underlying.primitive ?? "struct s" + DataSize);

        /// <summary>The size of a variable or an array element.</summary>
        public int Size => !IsValueType ? 4 : IsPrimitive ? int.Parse(primitive.Substring(1)) / 8 : DataSize;

        /// <summary>The size on the heap, with the header.</summary>
        public int ObjectSize => IsValueType ? HeaderSize + Size : DataSize;

        /// <summary>The instance fields, with the inherited ones first.</summary>
        public List<Field> Fields => fields ?? (fields = LayOut());

        string Suffix => IsArray ? "[" + new string(',', Rank - 1) + "]" : "*";

        int Alignment => IsValueType && !IsPrimitive
            ? Fields.Select(f => f.Type.Alignment).DefaultIfEmpty(1).Max()
            : Math.Min(Size, 4);

        int DataSize
        {
            get
            {
                fields = Fields;
                return dataSize;
            }
        }

        public bool Is(string name) => IsFramework && fullName == name;
        public ClosedType Close(TypeReference type) => System.Close(type, Arguments, null);
        public Field Field(string name) => Fields.Last(f => f.Definition.Name == name);

        public ClosedMethod Method(string name, params ClosedType[] arguments) =>
            System.Method(this, Definition.Methods.First(m => m.Name == name), arguments);

        /// <summary>Tells whether an object of this type, boxed if need be, can be cast to the target.</summary>
        public bool IsAssignableTo(ClosedType target)
        {
            if (this == target || target.Is("System.Object"))
                return true;
            if (target.IsArray)
                return Rank == target.Rank && Element.Converts(target.Element);
            return Supertypes.Any(type => Matches(type, target));
        }

        /// <summary>Tells whether one of this type's supertypes is the target or a variant of it.</summary>
        public bool Matches(ClosedType supertype, ClosedType target)
        {
            if (supertype.Definition != target.Definition)
                return false;
            for (int i = 0; i < target.Arguments.Length; i++)
            {
                GenericParameter parameter = target.Definition.GenericParameters[i];
                ClosedType have = supertype.Arguments[i], want = target.Arguments[i];
                if (have != want && !((parameter.IsCovariant || IsArray) && have.Converts(want)) &&
                    !(parameter.IsContravariant && want.Converts(have)))
                    return false;
            }
            return true;
        }

        /// <summary>The same text as Type.ToString gives.</summary>
        public override string ToString() =>
            Definition == null ? Element + Suffix
                : Definition.FullName.Replace('/', '+') +
                  (Arguments.Length == 0 ? "" : "[" + string.Join(",", Arguments.AsEnumerable()) + "]");

        static int RoundUp(int value, int unit) => (value + unit - 1) / unit * unit;

        bool Converts(ClosedType target) =>
            this == target || (IsReference && target.IsReference && IsAssignableTo(target));

        IEnumerable<ClosedType> NamedInterfaces()
        {
            if (Rank == 1)
                return new[] { "IList`1", "IReadOnlyList`1" }
                    .Select(name => System.Named("System.Collections.Generic." + name, Element));
            return Definition?.Interfaces.Select(Close) ?? Enumerable.Empty<ClosedType>();
        }

        List<Field> LayOut()
        {
            bool inherits = !IsValueType && Base != null;
            var all = inherits ? new List<Field>(Base.Fields) : new List<Field>();
            int start = inherits ? Base.DataSize : IsValueType ? 0 : HeaderSize;
            int end = start, alignment = 1;
            foreach (FieldDefinition field in Definition.Fields.Where(f => !f.IsStatic))
            {
                // The libraries see arrays through this class, and here nothing follows the length.
                if (field.Name == "Padding" && Is("System.Runtime.CompilerServices.RawArrayData"))
                    continue;
                ClosedType type = Close(field.FieldType);
                int offset = Definition.IsExplicitLayout ? start + field.Offset : RoundUp(end, type.Alignment);
                all.Add(new Field { Definition = field, Type = type, Offset = offset });
                end = Math.Max(end, offset + type.Size);
                alignment = Math.Max(alignment, type.Alignment);
            }
            CustomAttribute inline = Definition.Attribute("System.Runtime.CompilerServices.InlineArrayAttribute");
            if (inline != null)
                end *= (int)inline.ConstructorArguments[0].Value;
            dataSize = Math.Max(Math.Max(RoundUp(end, alignment), Definition.ClassSize), 1);
            return all;
        }
    }
}
