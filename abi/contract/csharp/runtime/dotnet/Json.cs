// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Services = System.Text.Json.Serialization.Metadata.JsonMetadataServices;

namespace VTChain.Runtime;

/// <summary>
/// Gives JsonSerializer the metadata that it would find by reflection, through the interface that is meant for
/// its source generator. The translator calls Register before each use, and redirects the extern methods.
/// </summary>
static unsafe class Json
{
    static readonly Dictionary<Type, Func<JsonSerializerOptions, JsonTypeInfo>> Makers = [];
    static readonly Dictionary<Type, Func<JsonNamingPolicy, bool, JsonConverterFactory>> EnumNames = [];

    public static void Register<T>()
    {
        if (typeof(T).IsEnum)
            AddEnum<T>();
        if (!Makers.TryAdd(typeof(T), Make<T>) || typeof(T) != typeof(object))
            return;
        Register<string>();
        Register<bool>();
        Register<int>();
        Register<long>();
        Register<double>();
        Register<decimal>();
        Register<DateTime>();
        Register<JsonElement>();
    }

    public static JsonTypeInfo InfoOf(Type type, JsonSerializerOptions options) =>
        Makers.TryGetValue(type, out var make) ? make(options) : throw Unknown(type);

    public static JsonConverter NamesOf(Type type, JsonNamingPolicy policy, bool numbers,
                                        JsonSerializerOptions options) =>
        EnumNames[type](policy, numbers).CreateConverter(type, options);

    public static JsonConverter Expanded(JsonConverter converter, Type type, JsonSerializerOptions options) =>
        converter is JsonConverterFactory factory ? factory.CreateConverter(type, options) : converter;

    static JsonTypeInfo Make<T>(JsonSerializerOptions options)
    {
        foreach (JsonConverter converter in options.Converters)
        {
            if (converter.CanConvert(typeof(T)))
                return Services.CreateValueInfo<T>(options, Expanded(converter, typeof(T), options));
        }
        JsonTypeInfo info = Of<T>(options);
        // Services gives collections and objects strict numbers, which would override the options.
        if (info.Kind is JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary)
            info.NumberHandling = null;
        return info;
    }

    public static Exception Unknown(Type type) => new PlatformNotSupportedException(
        "In a contract, JsonSerializer cannot convert " + type.ToString() + ", or not as the value of an object.");

    static extern JsonTypeInfo Of<T>(JsonSerializerOptions options);
    static extern JsonConverter BuiltIn<T>();

    [Calls("VTChain.Runtime.Json/Constrained, VTChain")] static extern void AddEnum<T>();

    static JsonTypeInfo OfValue<T>(JsonSerializerOptions options) => Services.CreateValueInfo<T>(options, BuiltIn<T>());
    static JsonTypeInfo OfOther<T>(JsonSerializerOptions options) => throw Unknown(typeof(T));

    static JsonTypeInfo OfEnum<T>(JsonSerializerOptions options) where T : struct, Enum
    {
        var declared = new ConverterFinder();
        Raw.Describe<T, ConverterFinder>(ref declared);
        return Services.CreateValueInfo<T>(options,
            Expanded(declared.Converter, typeof(T), options) ?? Services.GetEnumConverter<T>(options));
    }

    static JsonTypeInfo OfNullable<T>(JsonSerializerOptions options) where T : struct
    {
        Register<T>();
        return Services.CreateValueInfo<T?>(options, Services.GetNullableConverter<T>(options));
    }

    static JsonTypeInfo OfArray<T>(JsonSerializerOptions options) =>
        Services.CreateArrayInfo(options, Values<T[], T>());

    static JsonTypeInfo OfDictionary<T, TKey, TValue>(JsonSerializerOptions options) where T : IDictionary<TKey, TValue>
    {
        Register<TKey>();
        return Services.CreateIDictionaryInfo<T, TKey, TValue>(options, Values<T, TValue>());
    }

    static JsonTypeInfo OfReadOnlyDictionary<T, TKey, TValue>(JsonSerializerOptions options)
        where T : IReadOnlyDictionary<TKey, TValue>
    {
        Register<TKey>();
        return Services.CreateIReadOnlyDictionaryInfo<T, TKey, TValue>(options, Values<T, TValue>());
    }

    static JsonTypeInfo OfSet<T, TItem>(JsonSerializerOptions options) where T : ISet<TItem> =>
        Services.CreateISetInfo<T, TItem>(options, Values<T, TItem>());

    static JsonTypeInfo OfCollection<T, TItem>(JsonSerializerOptions options) where T : ICollection<TItem> =>
        Services.CreateICollectionInfo<T, TItem>(options, Values<T, TItem>());

    static JsonTypeInfo OfEnumerable<T, TItem>(JsonSerializerOptions options) where T : IEnumerable<TItem> =>
        Services.CreateIEnumerableInfo<T, TItem>(options, Values<T, TItem>());

    static JsonCollectionInfoValues<T> Values<T, TItem>()
    {
        Register<TItem>();
        return new() { ObjectCreator = typeof(T).IsInterface || typeof(T).IsArray ? null : Raw.Construct<T> };
    }

    static JsonTypeInfo OfObject<T>(JsonSerializerOptions options)
    {
        var builder = new JsonObjectBuilder(typeof(T), options);
        Raw.Describe<T, JsonObjectBuilder>(ref builder);
        if (builder.Converter != null)
            return Services.CreateValueInfo<T>(options, builder.Converter);
        var create = builder.Create;
        bool hasParameters = builder.Parameters.Count > 0;
        JsonTypeInfo<T> info = Services.CreateObjectInfo(options, new JsonObjectInfoValues<T>
        {
            ObjectCreator = create == null || hasParameters ? null : () => (T)create(null),
            ObjectWithParameterizedConstructorCreator = hasParameters ? arguments => (T)create(arguments) : null,
            ConstructorParameterMetadataInitializer = hasParameters ? () => [.. builder.Parameters] : null,
            PropertyMetadataInitializer = _ => [.. builder.Members.ConvertAll(make => make())],
        });
        info.NumberHandling = null;
        foreach (object attribute in builder.Attributes)
        {
            if (attribute is JsonNumberHandlingAttribute numbers)
                info.NumberHandling = numbers.Handling;
            else if (attribute is JsonUnmappedMemberHandlingAttribute unmapped)
                info.UnmappedMemberHandling = unmapped.UnmappedMemberHandling;
            else if (attribute is JsonObjectCreationHandlingAttribute creation)
                info.PreferredPropertyObjectCreationHandling = creation.Handling;
        }
        return info;
    }

    static class Constrained
    {
        public static void AddEnum<T>() where T : struct, Enum =>
            EnumNames[typeof(T)] = (policy, numbers) => new JsonStringEnumConverter<T>(policy, numbers);
    }

    struct ConverterFinder
    {
        public JsonConverter Converter;

        public void Type(delegate*<bool, object[]> attributes, delegate*<JsonConverter> converter) =>
            Converter = converter == null ? null : converter();
    }
}

/// <summary>The visitor of Raw.Describe that collects what JsonSerializer needs of a class or struct.</summary>
unsafe struct JsonObjectBuilder(Type type, JsonSerializerOptions options)
{
    public readonly List<Func<JsonPropertyInfo>> Members = [];
    public readonly List<JsonParameterInfoValues> Parameters = [];
    public delegate*<object[], object> Create;
    public JsonConverter Converter;
    public object[] Attributes;

    public void Type(delegate*<bool, object[]> attributes, delegate*<JsonConverter> converter)
    {
        Attributes = attributes == null ? [] : attributes(false);
        Converter = converter == null ? null : Json.Expanded(converter(), type, options);
    }

    public void Constructor(delegate*<object[], object> create) => Create = create;
    public void Derived<T>() => Json.Register<T>();

    public void Parameter<T>(string name, bool isOptional, T fallback) => Parameters.Add(new()
    {
        Name = name, ParameterType = typeof(T), Position = Parameters.Count, HasDefaultValue = isOptional,
        DefaultValue = isOptional ? fallback : null,
    });

    public void Property<T>(string name, TypeInfo owner, MemberFlags flags, delegate*<object, T> get,
                            delegate*<object, T, void> set, delegate*<bool, object[]> attributes,
                            delegate*<JsonConverter> converter) =>
        Add(true, name, owner, flags, get, set, attributes, converter);

    public void Field<T>(string name, TypeInfo owner, MemberFlags flags, delegate*<object, T> get,
                         delegate*<object, T, void> set, delegate*<bool, object[]> attributes,
                         delegate*<JsonConverter> converter) =>
        Add(false, name, owner, flags, get, set, attributes, converter);

    void Add<T>(bool isProperty, string name, TypeInfo owner, MemberFlags flags, delegate*<object, T> get,
                delegate*<object, T, void> set, delegate*<bool, object[]> attributes,
                delegate*<JsonConverter> converter)
    {
        if ((flags & MemberFlags.IsStatic) != 0)
            return;
        Json.Register<T>();
        object[] all = attributes == null ? [] : attributes(false);
        bool isIncluded = Find<JsonIncludeAttribute>(all) != null;
        var values = new JsonPropertyInfoValues<T>
        {
            IsProperty = isProperty, IsPublic = true, DeclaringType = owner, PropertyName = name,
            HasJsonInclude = isIncluded,
            Getter = get != null && (isIncluded || (flags & MemberFlags.CanGet) != 0) ? target => get(target) : null,
            Setter = set != null && (isIncluded || (flags & MemberFlags.CanSet) != 0)
                ? (target, value) => set(target, value) : null,
            JsonPropertyName = Find<JsonPropertyNameAttribute>(all)?.Name,
            IgnoreCondition = Find<JsonIgnoreAttribute>(all)?.Condition,
            NumberHandling = Find<JsonNumberHandlingAttribute>(all)?.Handling,
            IsExtensionData = Find<JsonExtensionDataAttribute>(all) != null,
            Converter = converter == null ? null : Json.Expanded(converter(), typeof(T), options) as JsonConverter<T> ??
                throw new PlatformNotSupportedException("In a contract, the converter of " + name +
                                                        " must have exactly its type."),
        };
        JsonSerializerOptions settings = options;
        Members.Add(() => Complete(Services.CreatePropertyInfo(settings, values), all));
    }

    static JsonPropertyInfo Complete(JsonPropertyInfo info, object[] attributes)
    {
        info.Order = Find<JsonPropertyOrderAttribute>(attributes)?.Order ?? 0;
        info.ObjectCreationHandling = Find<JsonObjectCreationHandlingAttribute>(attributes)?.Handling;
        info.IsRequired = Find<JsonRequiredAttribute>(attributes) != null ||
                          Find<System.Runtime.CompilerServices.RequiredMemberAttribute>(attributes) != null;
        return info;
    }

    static T Find<T>(object[] attributes) where T : class => Array.Find(attributes, attribute => attribute is T) as T;
}

[Replaces(typeof(DefaultJsonTypeInfoResolver))]
static class ResolverMethods
{
    public static JsonTypeInfo GetTypeInfo(object self, Type type, JsonSerializerOptions options) =>
        Json.InfoOf(type, options);
}

[Replaces("System.Text.Json.Serialization.Metadata.PolymorphicTypeResolver")]
static class PolymorphismMethods
{
    /// <summary>For the value of an object. A class's ancestors could change its JSON, but are unknown.</summary>
    public static JsonTypeInfo FindNearestPolymorphicBaseType(JsonTypeInfo info) =>
        info.Kind == JsonTypeInfoKind.Object ? throw Json.Unknown(info.Type) : null;
}

[Replaces(typeof(JsonStringEnumConverter))]
static class EnumConverterMethods
{
    const int AllowNumbers = 2;

    public static JsonConverter CreateConverter(JsonStringEnumConverter self, Type type,
                                                JsonSerializerOptions options) =>
        Json.NamesOf(type, Policy(self), (Options(self) & AllowNumbers) != 0, options);

    [C("AT(ref, $field(_namingPolicy))")] static extern JsonNamingPolicy Policy(JsonStringEnumConverter converter);
    [C("AT(i32, $field(_converterOptions))")] static extern int Options(JsonStringEnumConverter converter);
}
