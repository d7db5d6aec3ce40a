// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>A virtual method that is called somewhere, with its implementation for each allocated type.</summary>
    sealed class Dispatcher
    {
        public Function Function { get; set; }
        public List<(ClosedType Type, Function Target)> Cases { get; } = new List<(ClosedType, Function)>();
    }

    /// <summary>
    /// Finds and translates everything that the entry point can reach, by rapid type analysis: a virtual
    /// method is needed only if it is called somewhere and an object of its type is allocated somewhere.
    /// </summary>
    sealed class Linker
    {
        const int MaxFunctions = 40000;

        readonly Dictionary<ClosedMethod, Function> functions = new Dictionary<ClosedMethod, Function>();
        readonly Dictionary<ClosedMethod, Dispatcher> dispatchers = new Dictionary<ClosedMethod, Dispatcher>();
        readonly Dictionary<ClosedType, Function> initializers = new Dictionary<ClosedType, Function>();
        readonly Dictionary<Function, Function> adapters = new Dictionary<Function, Function>();
        readonly Dictionary<TypeDefinition, Family> families = new Dictionary<TypeDefinition, Family>();
        readonly HashSet<ClosedType> allocated = new HashSet<ClosedType>();
        readonly Queue<Function> untranslated = new Queue<Function>();
        readonly List<(string Location, ClosedMethod Method, Function Target)> libraryCalls =
            new List<(string, ClosedMethod, Function)>();
        readonly HashSet<string> losses = new HashSet<string>();
        readonly List<string> errors = new List<string>();
        readonly Replacements replacements;

        public Linker(TypeSystem system, bool testMode)
        {
            Changes = new Changes(system);
            Constants = new Constants(this);
            Members = new Members(this);
            System = system;
            TestMode = testMode;
            replacements = new Replacements(system);
            Data = new StaticData(this);
            Schema = new Schema(system);
        }

        public TypeSystem System { get; }
        public StaticData Data { get; }
        public Schema Schema { get; }
        public Constants Constants { get; }
        public Members Members { get; }

        public Changes Changes { get; }

        /// <summary>In test mode the Main methods are the entry points, and Console works.</summary>
        public bool TestMode { get; }

        /// <summary>The line of the user's source on whose behalf code is being translated.</summary>
        public string Origin { get; set; }

        public List<Function> Output { get; } = new List<Function>();
        public IEnumerable<Dispatcher> Dispatchers => dispatchers.Values;
        public IEnumerable<ClosedType> Allocated => allocated;
        public IEnumerable<Function> Initializers => initializers.Values.Where(f => f != null);

        public bool HasWork => untranslated.Count > 0;

        public bool IsAllocated(ClosedType type) => allocated.Contains(type);

        /// <summary>Gives the method that really runs when this one is called.</summary>
        public ClosedMethod Bind(ClosedMethod method)
        {
            if (method.Owner.Is("VTChain.Runtime.Json") && (method.Name == "Of" || method.Name == "BuiltIn"))
                return JsonShapes.Bind(method);
            return Schema.Bind(replacements.Apply(method));
        }

        public ClosedMethod Follow(ClosedMethod alias) => replacements.Follow(alias);

        /// <summary>
        /// The libraries' static constructors run before the memory snapshot is taken, so no call pays for them.
        /// Generic ones wait, because they may run the user's code.
        /// </summary>
        public static bool IsInitializedEarly(ClosedType type) => type.IsFramework && type.Arguments.Length == 0;

        public Function Reach(ClosedMethod method)
        {
            method = Bind(method);
            if (!functions.TryGetValue(method, out Function function))
            {
                functions.Add(method, function = NewFunction(method));
                untranslated.Enqueue(function);
            }
            return function;
        }

        public string Helper(string type, string name, params ClosedType[] arguments) =>
            Reach(System.Helper(type, name, arguments)).Name;

        public Function ReachVirtual(ClosedMethod method)
        {
            if (!dispatchers.TryGetValue(method, out Dispatcher dispatcher))
            {
                dispatchers.Add(method, dispatcher = new Dispatcher { Function = NewFunction(method) });
                Family family = FamilyOf(method.Owner.Definition);
                family.Dispatchers.Add(dispatcher);
                foreach (ClosedType type in family.Types.ToList())
                    Connect(dispatcher, type);
            }
            return dispatcher.Function;
        }

        /// <summary>Notes that objects of a type exist, and returns its id.</summary>
        public int Allocate(ClosedType type)
        {
            if (allocated.Add(type))
            {
                foreach (TypeDefinition supertype in type.Supertypes.Select(t => t.Definition).Distinct())
                {
                    if (supertype == null)
                        continue;
                    Family family = FamilyOf(supertype);
                    family.Types.Add(type);
                    foreach (Dispatcher dispatcher in family.Dispatchers.ToList())
                        Connect(dispatcher, type);
                }

                // The non-generic methods of Array box elements. The libraries' private structs never get there.
                ClosedType element = type.Element?.IsNullable == true ? type.Element.Arguments[0] : type.Element;
                if (element != null && element.IsValueType && (!element.IsFramework || element.Definition.IsPublic))
                    Allocate(element);
            }
            return Data.Id(type);
        }

        public IEnumerable<ClosedType> AllocatedSubtypes(ClosedType target) =>
            (target.IsArray ? FamilyOf(target.Base.Definition) : FamilyOf(target.Definition)).Types
            .Where(type => type.IsAssignableTo(target));

        /// <summary>Like ImplementationIn, with field-wise Equals and GetHashCode for structs.</summary>
        public ClosedMethod Implementation(ClosedMethod method, ClosedType type)
        {
            ClosedMethod found = method.ImplementationIn(type);
            return found != null && found.Owner.Is("System.ValueType") && found.Name != "ToString"
                ? System.Helper("Structs", found.Name, type)
                : found;
        }

        /// <summary>The function that runs a type's static constructor once, or null if it has none.</summary>
        public Function Initializer(ClosedType type)
        {
            if (initializers.TryGetValue(type, out Function function))
                return function;
            ClosedMethod constructor = type.Definition.Methods.Any(m => m.Name == ".cctor")
                ? type.Method(".cctor")
                : null;
            if (constructor != null && constructor.Template == null && Support.Objection(constructor) == null)
            {
                function = NewFunction(constructor);
                string body = Reach(constructor).Name;
                function.Define($"initialize_type(&{function.Name}_state, {body}, " +
                                $"{(type.IsFramework ? "0" : Data.Literal(type.ToString()))});");
            }
            return initializers[type] = function;
        }

        /// <summary>Gives a function that takes the delegate's target first, as Invoke expects.</summary>
        public string DelegateTarget(Function function, ClosedMethod invoke)
        {
            ClosedType[] parameters = function.Method.Parameters;
            bool open = parameters.Length < invoke.Parameters.Length;
            if (!open && !parameters[0].IsPointer)
                return function.Name;
            if (!adapters.TryGetValue(function, out Function adapter))
            {
                adapters.Add(function, adapter = NewFunction(invoke));
                var arguments = adapter.ParameterNames.Skip(1);
                adapter.Define($"return {function.Name}(" +
                               string.Join(", ", open ? arguments : arguments.Prepend("UNBOX(a0)")) + ");");
            }
            return adapter.Name;
        }

        /// <summary>Stands for code of the libraries that cannot be translated, and fails the call.</summary>
        public Function Refusal(ClosedMethod method, string reason)
        {
            Function function = NewFunction(System.Helper("Faults", "Null"));
            Refuse(function, method, reason);
            return function;
        }

        /// <summary>Records a call from the user's code, for Errors to judge.</summary>
        public void NoteUserCall(ClosedMethod method, Function target) => libraryCalls.Add((Origin, method, target));

        /// <summary>Reports code whose effect would be lost.</summary>
        public void ReportLoss(string location, string text)
        {
            if (losses.Add(location + text))
                errors.Add($"{location}: {text}");
        }

        public void Run()
        {
            while (untranslated.Count > 0 || Members.DescribeNewTypes())
            {
                Function function = untranslated.Dequeue();
                Origin = function.Origin;
                Translate(function);
            }
        }

        /// <summary>Completes Function.Allocates, once everything is translated.</summary>
        public void FindAllocations()
        {
            foreach (Dispatcher dispatcher in Dispatchers)
                dispatcher.Function.Callees.UnionWith(dispatcher.Cases.Select(c => c.Target));
            var callers = Output.SelectMany(f => f.Callees, (caller, callee) => (Caller: caller, Callee: callee))
                                .ToLookup(call => call.Callee, call => call.Caller);
            for (var open = new Stack<Function>(Output.Where(f => f.Allocates)); open.Count > 0;)
            {
                foreach (Function caller in callers[open.Pop()].Where(f => !f.Allocates))
                {
                    caller.Allocates = true;
                    open.Push(caller);
                }
            }
        }

        /// <summary>
        /// Lists the lost effects, and the user's calls of what is forbidden or cannot return without reaching it.
        /// </summary>
        public IEnumerable<string> Errors()
        {
            foreach (string error in errors)
                yield return error;
            var library = Output.Where(f => !f.Method.Owner.IsUsers).ToList();
            bool changed = true;
            while (changed)
                changed = library.Count(f => f.InheritObjection()) > 0;
            foreach (var call in libraryCalls)
            {
                bool console = TestMode && call.Method.Owner.Is("System.Console");
                string objection = (console ? null : Support.ObjectionToUser(call.Method)) ?? call.Target?.Objection;
                if (objection != null)
                    yield return $"{call.Location}: {Describe(call.Method)} is not supported: {objection}";
            }
        }

        static string Describe(ClosedMethod method)
        {
            string type = method.Owner.Definition.FullName.Split('`')[0];
            return method.Definition.IsConstructor ? "new " + type
                : type + "." + (method.Definition.IsGetter ? method.Name.Substring("get_".Length) : method.Name);
        }

        void Translate(Function function)
        {
            ClosedMethod method = function.Method;
            function.Objection = method.Template == null ? Support.Objection(method) : null;
            string generated = function.Objection == null ? Generators.Body(this, function) : null;
            if (generated != null)
            {
                function.Define(generated);
                function.Allocates = true;
            }
            else if (function.Objection == null && method.Definition.HasCode())
            {
                new MethodTranslator(this, function).Translate();
            }
            else
            {
                // The libraries reach such methods on paths that ordinary use never takes.
                Refuse(function, method, function.Objection ?? Support.Native);
            }
        }

        void Refuse(Function function, ClosedMethod method, string reason)
        {
            function.Objection = reason;
            function.Define($"{Helper("Faults", "Unsupported")}({Data.Literal(Describe(method))}); {function.Bail}");
        }

        /// <summary>Adds a function with the signature of a method. The caller defines it.</summary>
        public Function NewFunction(ClosedMethod method)
        {
            if (Output.Count == MaxFunctions)
                throw new BuildException($"the contract needs more than {MaxFunctions} methods; split it");
            var function = new Function("m" + Output.Count, method, Origin);
            Output.Add(function);
            return function;
        }

        void Connect(Dispatcher dispatcher, ClosedType type)
        {
            ClosedMethod method = dispatcher.Function.Method;
            ClosedMethod found = type.IsAssignableTo(method.Owner) ? Implementation(method, type) : null;
            if (found != null && !found.Definition.IsAbstract)
                dispatcher.Cases.Add((type, Reach(found)));
        }

        Family FamilyOf(TypeDefinition definition)
        {
            if (!families.TryGetValue(definition, out Family family))
                families.Add(definition, family = new Family());
            return family;
        }

        // The allocated subtypes and called methods of all instantiations of one class or interface.
        sealed class Family
        {
            public List<ClosedType> Types { get; } = new List<ClosedType>();
            public List<Dispatcher> Dispatchers { get; } = new List<Dispatcher>();
        }
    }
}
