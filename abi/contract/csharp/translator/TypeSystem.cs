// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.IO;
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;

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

        public TypeSystem(string sdkPath, Sources sources)
        {
            Lines = sources;
            Core = Library(Platform.CoreLibrary).MainModule;
            assemblies["mscorlib"] = Core.Assembly;
            Sdk = Load(sdkPath, null).MainModule;
            Imported = sources.References.Select(path => Load(path, null).MainModule).ToList();
            Users = sources.Assemblies.Select(path => Load(path, sources.Symbols).MainModule).ToList();
            Intrinsics = new Intrinsics(Path.Combine(Path.GetDirectoryName(sdkPath), "intrinsics.txt"));
        }

        public static string LibraryFolder => Path.GetDirectoryName(typeof(object).Assembly.Location);

        /// <summary>
        /// The C type of a native integer. .NET's libraries are compiled for 64 bits, so there it has 64, as have
        /// unmanaged pointers. Object references and managed pointers always have 32.
        /// </summary>
        public static string NativeInteger => Platform.IsDotNet ? "i64" : "i32";

        public ModuleDefinition Core { get; }
        public ModuleDefinition Sdk { get; }

        /// <summary>The modules that were compiled from the user's source.</summary>
        public List<ModuleDefinition> Users { get; }

        /// <summary>The modules of the user's references and packages.</summary>
        public List<ModuleDefinition> Imported { get; }

        public IEnumerable<TypeDefinition> UserTypes => Users.SelectMany(module => module.GetTypes());
        public Sources Lines { get; }
        public Intrinsics Intrinsics { get; }

        public override AssemblyDefinition Resolve(AssemblyNameReference name) => Library(name.Name);

        /// <summary>Finds a library's type by "Name" or "Name, Assembly", or returns null.</summary>
        public TypeDefinition Find(string name)
        {
            string[] parts = name.Split(',');
            return parts.Length == 1 ? Core.GetType(name) : Library(parts[1].Trim()).MainModule.GetType(parts[0]);
        }

        /// <summary>Finds a type of the core library or the SDK by its full name.</summary>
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
            if (type.IsFunctionPointer || (type.IsPointer && Platform.IsDotNet))
                return Named("System.UIntPtr");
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

        AssemblyDefinition Library(string name)
        {
            if (assemblies.TryGetValue(name, out AssemblyDefinition found))
                return found;
            string path = Path.Combine(LibraryFolder, name + ".dll");
            return File.Exists(path) ? Load(path, null)
                                     : throw new BuildException(
                                         $"the assembly {name} is missing; add a reference to it");
        }

        AssemblyDefinition Load(string path, ISymbolReaderProvider symbols)
        {
            var options = new ReaderParameters { AssemblyResolver = this, SymbolReaderProvider = symbols };
            AssemblyDefinition assembly = AssemblyDefinition.ReadAssembly(Platform.Open(path), options);
            return assemblies[assembly.Name.Name] = assembly;
        }
    }
}
