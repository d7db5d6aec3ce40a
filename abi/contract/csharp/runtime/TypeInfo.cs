// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
    /// <summary>
    /// The Type object of every type: names and kinship. The translator writes the objects as constant data
    /// (StaticData.Describe). The class is abstract only because it leaves most of reflection out.
    /// </summary>
    abstract unsafe partial class TypeInfo : Type
    {
        // Every field holds one word.
        public int Id;
        public string Text;
        public TypeInfo Parent;
        public int Rank;
        public TypeCode Code;
        public int IsUsers;
        public System.Reflection.TypeAttributes Flags;
        public TypeInfo ArrayType;

        /// <summary>For a generic type that typeof names: its definition, its arguments, and a null.</summary>
        public byte* Generics;

        /// <summary>The element of an array, the integer type of an enum, or the value type of a Nullable.</summary>
        public TypeInfo Element;

        /// <summary>The size of an unboxed value, or of an object with its header.</summary>
        public int Size;

        /// <summary>The Type objects that an allocated type can be cast to. A null ends the list.</summary>
        public byte* Supertypes;

        /// <summary>Where a Fingerprint finds the data of an object, or null.</summary>
        public byte* Shape;

        // For enums: in order of value, 8 bytes of value and then the name.
        public byte* Members;
        public int MemberCount;
        public int IsFlags;

        const int MemberSize = 12, ReferenceSize = 4;

#if NET
        // It would name the assemblies of generic arguments.
        public override string FullName => Text.Contains('`') && Text.EndsWith(']') ? throw NotDescribed() : Text;
#else
        public override string FullName => Text;
#endif
        public override Type BaseType => Parent;
        public override bool IsEnum => Parent == typeof(Enum);

        public override string Name
        {
            get
            {
                if (Rank > 0)
                    return Element.Name + Text.Substring(Element.Text.Length);
                int end = ArgumentsStart(), start = end;
                while (start > 0 && Text[start - 1] != '.' && Text[start - 1] != '+')
                    start--;
                return Text.Substring(start, end - start);
            }
        }

        public override string Namespace
        {
            get
            {
                int end = ArgumentsStart();
                while (end > 0 && Text[end - 1] != '.')
                    end--;
                return end == 0 ? null : Text.Substring(0, end - 1);
            }
        }

        /// <summary>The size of a variable or an array element.</summary>
        public int SlotSize => IsValueTypeImpl() ? Size : ReferenceSize;

        public ulong MemberValue(int index) => *(ulong*)(Members + index * MemberSize);
        public string MemberName(int index) => Raw.At<string>(Members + index * MemberSize + sizeof(ulong));

        public bool Accepts(TypeInfo type)
        {
            for (TypeInfo ancestor = type; ancestor != null; ancestor = ancestor.Parent)
            {
                if (ancestor == this)
                    return true;
            }
            for (byte* next = type.Supertypes; next != null && Raw.At<object>(next) != null; next += ReferenceSize)
            {
                if (Raw.At<object>(next) == (object)this)
                    return true;
            }
            return false;
        }

        public override string ToString() => Text;
        public override int GetHashCode() => Id;
        public override bool Equals(object o) => (object)this == o;
        public override bool Equals(Type o) => this == o;
        public override Type GetElementType() => Rank > 0 ? Element : null;
        public override bool IsAssignableFrom(Type c) => c != null && Accepts((TypeInfo)c);
        public override bool IsInstanceOfType(object o) => o != null && Accepts(Raw.TypeOf(o));
        public override bool IsSubclassOf(Type c) => Parent != null && (Parent == c || Parent.IsSubclassOf(c));
        public override Type GetEnumUnderlyingType() => Enums.Checked(this).Element;
        public override string GetEnumName(object value) => Enums.NameOf(Enums.Checked(this), Enums.Bits(value));

        public override bool IsEnumDefined(object value) =>
            value is string name ? Enums.IndexOf(Enums.Checked(this), name) >= 0 : GetEnumName(value) != null;

        public override string[] GetEnumNames()
        {
            var names = new string[Enums.Checked(this).MemberCount];
            for (int i = 0; i < names.Length; i++)
                names[i] = MemberName(i);
            return names;
        }

        public override Array GetEnumValues()
        {
            Array values = Raw.NewArray(Enums.Checked(this).ArrayType.Id, Size, MemberCount);
            for (int i = 0; i < MemberCount; i++)
                Raw.Copy(Raw.Data(values) + i * Size, Members + i * MemberSize, Size);
            return values;
        }

        protected override TypeCode GetTypeCodeImpl() => Code;
        protected override bool IsArrayImpl() => Rank > 0;
        protected override bool IsPointerImpl() => false;
        protected override bool IsPrimitiveImpl() =>
            Element == null && Code >= TypeCode.Boolean && Code <= TypeCode.Double;
        protected override bool IsValueTypeImpl() => Parent == typeof(ValueType) || Parent == typeof(Enum);

        int ArgumentsStart()
        {
            int index = 0;
            while (index < Text.Length && Text[index] != '[')
                index++;
            return index;
        }
    }
}
