// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Globalization;
using System.Reflection;

// Reflection on the public properties and fields of the user's types and of enums, and on their attributes.
namespace VTChain.Runtime;

/// <summary>CanGet and CanSet mean that the accessor is public.</summary>
[Flags]
enum MemberFlags { IsStatic = 1, CanGet = 2, CanSet = 4, IsLiteral = 8, HasSetter = 16 }

/// <summary>The extern methods are the signatures of the functions that translator/Members.cs generates.</summary>
static unsafe class Accessors
{
    public static extern T Get<T>(object owner);
    public static extern void Set<T>(object owner, T value);
    public static extern object Create(object[] arguments);
    public static extern object[] Attributes(bool inherit);

    public static object Box<T>(T value) => value;
    public static T Argument<T>(object[] arguments, int index) =>
        arguments[index] == null ? default : (T)arguments[index];

    public static object[] Select(delegate*<bool, object[]> attributes, Type type, bool inherit)
    {
        var found = new List<object>(attributes == null ? [] : attributes(inherit));
        found.RemoveAll(attribute => !type.IsInstanceOfType(attribute));
        var array = (object[])Raw.NewArray((((TypeInfo)type).ArrayType ?? Raw.TypeOf(new object[0])).Id,
                                           Raw.SizeOf<object>(), found.Count);
        found.CopyTo(array);
        return array;
    }
}

/// <summary>What a property and a field have in common.</summary>
abstract unsafe class Member
{
    public string Name;
    public TypeInfo Owner;
    public Type Type;
    public MemberFlags Flags;
    public delegate*<bool, object[]> Attributes;

    public static Member Of<T>(string name, TypeInfo owner, MemberFlags flags, delegate*<object, T> get,
                               delegate*<object, T, void> set,
                               delegate*<bool, object[]> attributes) =>
        new Typed<T> { Name = name, Owner = owner, Type = typeof(T), Flags = flags, Getter = get, Setter = set,
            Attributes = attributes };

    public abstract bool HasGetter { get; }
    public abstract object Get(object owner);
    public abstract void Set(object owner, object value);

    public bool Is(MemberFlags flags) => (Flags & flags) != 0;

    public bool Matches(TypeInfo type, BindingFlags wanted) =>
        (wanted & BindingFlags.NonPublic) != 0 && !type.IsEnum
            ? throw new PlatformNotSupportedException("A contract can reflect only on public members.")
            : (wanted & BindingFlags.Public) != 0 && Is(MemberFlags.CanGet | MemberFlags.CanSet) &&
              (wanted & (Is(MemberFlags.IsStatic) ? BindingFlags.Static : BindingFlags.Instance)) != 0 &&
              (Owner == type || ((wanted & BindingFlags.DeclaredOnly) == 0 &&
                                 (!Is(MemberFlags.IsStatic) || (wanted & BindingFlags.FlattenHierarchy) != 0)));

    sealed class Typed<T> : Member
    {
        public delegate*<object, T> Getter;
        public delegate*<object, T, void> Setter;

        public override bool HasGetter => Getter != null;

        public override object Get(object owner)
        {
            Check(owner, Getter != null, "Property Get method was not found.");
            try
            {
                return Getter(owner);
            }
            catch (Exception error)
            {
                throw new TargetInvocationException(error);
            }
        }

        public override void Set(object owner, object value)
        {
            Check(owner, Setter != null, "Property set method not found.");
            if (value is not (null or T))
                throw new PlatformNotSupportedException(
                    "In a contract, SetValue needs a value of the member's own type.");
            try
            {
                Setter(owner, value == null ? default : (T)value);
            }
            catch (Exception error)
            {
                throw new TargetInvocationException(error);
            }
        }

        void Check(object owner, bool exists, string message)
        {
            if (!exists)
                throw new ArgumentException(message);
            if (!Is(MemberFlags.IsStatic) && !Owner.IsInstanceOfType(owner))
                throw new TargetException(owner == null ? "Non-static method requires a target."
                    : "Object type " + Owner.Text + " does not match target type " + Raw.TypeOf(owner).Text + ".");
        }
    }
}

// Like TypeInfo, these classes are abstract because they leave out what a contract cannot do.
abstract unsafe class Property : PropertyInfo
{
    public Member Member;

    public override string Name => Member.Name;
    public override Type DeclaringType => Member.Owner;
    public override Type PropertyType => Member.Type;
    public override bool CanRead => Member.HasGetter;
    public override bool CanWrite => Member.Is(MemberFlags.HasSetter);

    public override ParameterInfo[] GetIndexParameters() => [];
    public override object[] GetCustomAttributes(bool inherit) => GetCustomAttributes(typeof(object), inherit);
    public override object[] GetCustomAttributes(Type type, bool inherit) =>
        Accessors.Select(Member.Attributes, type, false);
    public override bool IsDefined(Type type, bool inherit) => GetCustomAttributes(type, inherit).Length > 0;
    public override object GetValue(object owner, BindingFlags flags, Binder binder, object[] index,
                                    CultureInfo culture) => Member.Get(owner);

    public override void SetValue(object owner, object value, BindingFlags flags, Binder binder, object[] index,
                                  CultureInfo culture) =>
        Member.Set(owner, value);
}

abstract unsafe class Field : FieldInfo
{
    public Member Member;

    public override string Name => Member.Name;
    public override Type DeclaringType => Member.Owner;
    public override Type FieldType => Member.Type;

    public override FieldAttributes Attributes =>
        FieldAttributes.Public | (Member.Is(MemberFlags.IsStatic) ? FieldAttributes.Static : 0) |
        (Member.Is(MemberFlags.IsLiteral) ? FieldAttributes.Literal : 0);

    public override object[] GetCustomAttributes(bool inherit) => GetCustomAttributes(typeof(object), inherit);
    public override object[] GetCustomAttributes(Type type, bool inherit) =>
        Accessors.Select(Member.Attributes, type, false);
    public override bool IsDefined(Type type, bool inherit) => GetCustomAttributes(type, inherit).Length > 0;
    public override object GetValue(object owner) => Member.Get(owner);

    public override void SetValue(object owner, object value, BindingFlags flags, Binder binder, CultureInfo culture) =>
        Member.Set(owner, value);
}

abstract unsafe partial class TypeInfo
{
    static Assembly usersAssembly, otherAssembly;

    // The libraries ask only whether a type is their own.
    public override Assembly Assembly =>
        IsUsers != 0 ? usersAssembly ??= Raw.New<Assembly>() : otherAssembly ??= Raw.New<Assembly>();

    public override MemberTypes MemberType => Text.Contains('+') ? MemberTypes.NestedType : MemberTypes.TypeInfo;
    public override bool IsGenericType => Rank == 0 && Text.Contains('`');
    public override bool IsByRefLike => false;
    public override bool ContainsGenericParameters => IsGenericType && !Text.EndsWith(']');
    public override bool IsGenericTypeDefinition => ContainsGenericParameters;
    public override bool IsConstructedGenericType => IsGenericType && !ContainsGenericParameters;
    public override bool IsGenericParameter => false;
    public override Type[] GenericTypeArguments => GetGenericArguments();

    public override int GetArrayRank() => Rank > 0 ? Rank : throw new ArgumentException("Must be an array type.");
    public override Type[] GetGenericArguments() => IsGenericType ? GenericParts()[1..] : [];

    public override Type GetGenericTypeDefinition() =>
        IsGenericType ? GenericParts()[0]
            : throw new InvalidOperationException("This operation is only valid on generic types.");

    public override object[] GetCustomAttributes(bool inherit) => GetCustomAttributes(typeof(object), inherit);
    public override bool IsDefined(Type type, bool inherit) => GetCustomAttributes(type, inherit).Length > 0;

    public override object[] GetCustomAttributes(Type type, bool inherit)
    {
        var lister = new AttributeLister();
        return Raw.DescribeById(Id, ref lister) || ((TypeInfo)type).IsUsers != 0 ||
            type.Name.StartsWith("Json", StringComparison.Ordinal)
            ? Accessors.Select(lister.Attributes, type, inherit) : throw NotDescribed();
    }

    public override PropertyInfo[] GetProperties(BindingFlags flags) =>
        [.. Cache<PropertyLister, Property>.Of(this).FindAll(property => property.Member.Matches(this, flags))];

    public override FieldInfo[] GetFields(BindingFlags flags) =>
        [.. Cache<FieldLister, Field>.Of(this).FindAll(field => field.Member.Matches(this, flags))];

    public override FieldInfo GetField(string name, BindingFlags flags) => Find(GetFields(flags), name, flags);

    public override MemberInfo[] GetMember(string name, MemberTypes kinds, BindingFlags flags) =>
        !IsEnum ? throw new PlatformNotSupportedException("In a contract, GetMember works only for enums.")
        : GetField(name, flags) is FieldInfo field ? [field] : [];

    protected override PropertyInfo GetPropertyImpl(string name, BindingFlags flags, Binder binder, Type result,
                                                    Type[] parameters,
                                                    ParameterModifier[] modifiers) =>
        Find(GetProperties(flags), name, flags) is PropertyInfo found &&
            (result ?? found.PropertyType) == found.PropertyType ? found : null;

    protected override TypeAttributes GetAttributeFlagsImpl() =>
        Rank > 0 ? TypeAttributes.Public | TypeAttributes.Sealed : Flags;
    protected override bool HasElementTypeImpl() => Rank > 0;
    protected override bool IsByRefImpl() => false;

    static T Find<T>(T[] members, string name, BindingFlags flags) where T : MemberInfo =>
        Array.Find(members, member => member.Name.Equals(
            name, (flags & BindingFlags.IgnoreCase) != 0 ? StringComparison.OrdinalIgnoreCase
                : StringComparison.Ordinal));

    Exception NotDescribed() => new PlatformNotSupportedException("A contract cannot reflect on " + Text + ".");

    Type[] GenericParts()
    {
        var parts = new List<Type>();
        for (byte* next = Generics != null ? Generics : throw NotDescribed(); Raw.At<object>(next) != null;
             next += ReferenceSize)
            parts.Add(Raw.At<Type>(next));
        return [.. parts];
    }

    // A member is one object, however often it is asked for.
    static class Cache<TLister, T> where TLister : struct
    {
        static readonly Dictionary<int, List<T>> Known = [];

        public static List<T> Of(TypeInfo type)
        {
            if (Known.TryGetValue(type.Id, out List<T> members))
                return members;
            members = [];
            return Raw.DescribeById(type.Id,
                                    ref System.Runtime.CompilerServices.Unsafe.As<List<T>, TLister>(ref members))
                ? Known[type.Id] = members : throw type.NotDescribed();
        }
    }

    struct AttributeLister
    {
        public delegate*<bool, object[]> Attributes;

        public void Type(delegate*<bool, object[]> attributes, delegate*<object> converter) => Attributes = attributes;
    }

    readonly struct PropertyLister
    {
        readonly List<Property> all;

        public void Property<T>(string name, TypeInfo owner, MemberFlags flags, delegate*<object, T> get,
                                delegate*<object, T, void> set,
                                delegate*<bool, object[]> attributes, delegate*<object> converter)
        {
            all.Add(Raw.New<Property>());
            all[^1].Member = Member.Of(name, owner, flags, get, set, attributes);
        }
    }

    readonly struct FieldLister
    {
        readonly List<Field> all;

        public void Field<T>(string name, TypeInfo owner, MemberFlags flags, delegate*<object, T> get,
                             delegate*<object, T, void> set,
                             delegate*<bool, object[]> attributes, delegate*<object> converter)
        {
            all.Add(Raw.New<Field>());
            all[^1].Member = Member.Of(name, owner, flags, get, set, attributes);
        }
    }
}

// Unlike the methods of PropertyInfo, these look at the overridden properties too.
[Replaces(typeof(Attribute))]
static unsafe class AttributeMethods
{
    public static Attribute[] GetCustomAttributes(MemberInfo member, bool inherit) =>
        GetCustomAttributes(member, typeof(Attribute), inherit);
    public static bool IsDefined(MemberInfo member, Type type, bool inherit) =>
        GetCustomAttributes(member, type, inherit).Length > 0;

    public static Attribute[] GetCustomAttributes(MemberInfo member, Type type, bool inherit) =>
        (Attribute[])(member is Property property ? Accessors.Select(property.Member.Attributes, type, inherit)
                                                  : member.GetCustomAttributes(type, inherit));
}
