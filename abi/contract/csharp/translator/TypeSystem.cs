// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.IO;
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Mdb;

namespace VTChain.Translator
{
    /// <summary>Loads assemblies and interns types and methods, so that references compare them.</summary>
    sealed class TypeSystem : BaseAssemblyResolver
    {
        const int MaxGenericDepth = 16;

        readonly Dictionary<string, AssemblyDefinition> assemblies = new Dictionary<string, AssemblyDefinition>();
        readonly Dictionary<MemberReference, object> definitions = new Dictionary<MemberReference, object>();
        readonly Dictionary<(object, string), ClosedType> types = new Dictionary<(object, string), ClosedType>();
        readonly Dictionary<(object, string), ClosedMethod> methods = new Dictionary<(object, string), ClosedMethod>();

        public TypeSystem(string sdkPath, string userPath)
        {
            Core = Library("mscorlib").MainModule;
            Sdk = Load(sdkPath, null).MainModule;
            User = Load(userPath, new MdbReaderProvider()).MainModule;
        }

        public static string LibraryFolder => Path.GetDirectoryName(typeof(object).Assembly.Location);
        public ModuleDefinition Core { get; }
        public ModuleDefinition Sdk { get; }
        public ModuleDefinition User { get; }
        public SourceMap Lines { get; } = new SourceMap();

        public override AssemblyDefinition Resolve(AssemblyNameReference name) => Library(name.Name);

        /// <summary>Finds a type of mscorlib or the SDK by its full name.</summary>
        public ClosedType Named(string name, params ClosedType[] arguments) =>
            Instance(Core.GetType(name) ?? Sdk.GetType(name), arguments);

        /// <summary>Finds a method of a class in VTChain.Runtime.</summary>
        public ClosedMethod Helper(string type, string name, params ClosedType[] arguments) =>
            Named("VTChain.Runtime." + type).Method(name, arguments);

        public ClosedType Instance(TypeDefinition definition, params ClosedType[] arguments)
        {
            var key = ((object)definition, Key(arguments));
            if (!types.TryGetValue(key, out ClosedType type))
            {
                type = new ClosedType(this, types.Count, definition, arguments);
                if (type.Depth > MaxGenericDepth)
                    throw new BuildException($"{definition.Name} nests generic types more than {MaxGenericDepth} " +
                                             "deep; do not let generic code call itself with ever larger types");
                types.Add(key, type);
            }
            return type;
        }

        /// <summary>Makes an array type, or a pointer type if the rank is 0.</summary>
        public ClosedType Compound(ClosedType element, int rank)
        {
            var key = ((object)element, rank.ToString());
            if (!types.TryGetValue(key, out ClosedType type))
                types.Add(key, type = new ClosedType(this, types.Count, element, rank));
            return type;
        }

        public ClosedMethod Method(ClosedType owner, MethodDefinition definition, params ClosedType[] arguments)
        {
            var key = ((object)definition, owner.Serial + ":" + Key(arguments));
            if (!methods.TryGetValue(key, out ClosedMethod method))
                methods.Add(key, method = new ClosedMethod(owner, definition, arguments));
            return method;
        }

        public ClosedType Close(TypeReference type, ClosedType[] ofType, ClosedType[] ofMethod)
        {
            if (type is GenericParameter parameter)
                return (parameter.MetadataType == MetadataType.Var ? ofType : ofMethod)[parameter.Position];
            if (type is GenericInstanceType generic)
                return Instance(Definition(generic.ElementType),
                                generic.GenericArguments.Select(a => Close(a, ofType, ofMethod)).ToArray());
            if (!(type is TypeSpecification wrapper))
                return Instance(Definition(type));
            ClosedType element = Close(wrapper.ElementType, ofType, ofMethod);
            if (type is ArrayType array)
                return Compound(element, array.Rank);
            return type.IsByReference || type.IsPointer ? Compound(element, 0) : element;
        }

        public TypeDefinition Definition(TypeReference type) => Cached(type, type.Resolve);
        public MethodDefinition Definition(MethodReference method) => Cached(method, method.Resolve);
        public FieldDefinition Definition(FieldReference field) => Cached(field, field.Resolve);

        static string Key(ClosedType[] arguments) =>
            arguments.Length == 0 ? "" : string.Join(",", arguments.Select(a => a.Serial.ToString()));

        T Cached<T>(MemberReference member, System.Func<T> resolve) where T : class
        {
            if (!definitions.TryGetValue(member, out object found))
                definitions.Add(member, found = member as T ?? resolve());
            return (T)found ?? throw new BuildException($"{member.FullName} is not in the installed class libraries");
        }

        AssemblyDefinition Library(string name) =>
            assemblies.TryGetValue(name, out AssemblyDefinition found)
                ? found
                : Load(Path.Combine(LibraryFolder, name + ".dll"), null);

        AssemblyDefinition Load(string path, MdbReaderProvider symbols)
        {
            var options = new ReaderParameters { AssemblyResolver = this, SymbolReaderProvider = symbols };
            AssemblyDefinition assembly = AssemblyDefinition.ReadAssembly(path, options);
            return assemblies[assembly.Name.Name] = assembly;
        }
    }
}
