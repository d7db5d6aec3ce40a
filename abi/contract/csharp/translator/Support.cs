// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>Decides which parts of the class libraries a contract may use.</summary>
    static class Support
    {
        const string Threads = "a contract has one thread";
        const string Reflection = "a contract has no reflection";
        const string InputOutput = "a contract has no I/O; use storage, events or Chain.Log";
        const string Clock = "a contract has no clock or time zone; use Chain.Time";
        const string Randomness = "every node must compute the same result, so there is no randomness";

        public const string Native = "a contract cannot call native code or the operating system";

        // The most specific name decides: a member, its type, then each enclosing namespace. Null allows it.
        static readonly Dictionary<string, string> Rules = new Dictionary<string, string>
        {
            ["Microsoft"] = Native,
            ["System.Activator"] = Reflection,
            ["System.AppDomain"] = Reflection,
            ["System.Attribute"] = Reflection,
            ["System.Collections.Concurrent"] = Threads,
            ["System.ComponentModel.TypeDescriptor"] = Reflection,
            ["System.Configuration"] = InputOutput,
            ["System.Console"] = InputOutput,
            ["System.DateTime.get_Now"] = Clock,
            ["System.DateTime.get_Today"] = Clock,
            ["System.DateTime.get_UtcNow"] = Clock,
            ["System.DateTime.ToLocalTime"] = Clock,
            ["System.DateTimeOffset.get_Now"] = Clock,
            ["System.DateTimeOffset.get_UtcNow"] = Clock,
            ["System.Delegate.DynamicInvoke"] = Reflection,
            ["System.Delegate.get_Method"] = Reflection,
            ["System.Diagnostics"] = InputOutput,
            ["System.Diagnostics.Stopwatch"] = Clock,
            ["System.Environment.GetEnvironmentVariable"] = InputOutput,
            ["System.Environment.get_TickCount"] = Clock,
            ["System.Globalization.CultureInfo..ctor"] = "the only culture is CultureInfo.InvariantCulture",
            ["System.Globalization.CultureInfo.GetCultureInfo"] = "the only culture is CultureInfo.InvariantCulture",
            ["System.Guid.NewGuid"] = Randomness,
            ["System.IO"] = InputOutput,
            ["System.Linq.Expressions"] = Reflection,
            ["System.Linq.ParallelEnumerable"] = Threads,
            ["System.Net"] = InputOutput,
            ["System.Random.GenerateSeed"] = Randomness,
            ["System.Reflection"] = Reflection,
            ["System.Reflection.MemberInfo.get_Name"] = null,
            ["System.Resources"] = InputOutput,
            ["System.Runtime.CompilerServices.AsyncTaskMethodBuilder"] = Threads,
            ["System.Runtime.CompilerServices.AsyncTaskMethodBuilder`1"] = Threads,
            ["System.Runtime.CompilerServices.AsyncVoidMethodBuilder"] = Threads,
            ["System.Runtime.InteropServices.Marshal"] = Native,
            ["System.Runtime.Remoting"] = InputOutput,
            ["System.Runtime.Serialization"] = Reflection,
            ["System.RuntimeType"] = Reflection,
            ["System.Security"] = "use Chain.Sha256, Chain.Keccak256 and Chain.Verify",
            ["System.String.IsNormalized"] = Native,
            ["System.String.Normalize"] = Native,
            ["System.Text.RegularExpressions.RegexCompiler"] = Reflection,
            ["System.Threading"] = Threads,
            ["System.Threading.Interlocked"] = null,
            ["System.Threading.LazyInitializer"] = null,
            ["System.Threading.Timeout"] = null,
            ["System.Threading.Volatile"] = null,
            ["System.Timers"] = Clock,
            ["System.TimeZone"] = Clock,
            ["System.TimeZoneInfo"] = Clock,
            ["System.Type"] = Reflection,
            ["System.Xml"] = InputOutput,
        };

        // What runtime/TypeInfo.cs can answer, and what the compiler itself calls for "lock".
        static readonly HashSet<string> Allowed = new HashSet<string>(
            ("Equals GetElementType GetEnumName GetEnumNames GetEnumUnderlyingType GetEnumValues GetHashCode " +
             "GetTypeCode GetTypeFromHandle IsAssignableFrom IsEnumDefined IsInstanceOfType IsSubclassOf ToString " +
             "get_BaseType get_FullName get_IsArray get_IsEnum get_IsPointer get_IsPrimitive " +
             "get_IsValueType get_Namespace op_Equality op_Inequality").Split(' ').Select(name => "System.Type." + name)
            .Concat(new[] { "System.Threading.Monitor.Enter", "System.Threading.Monitor.Exit" }));

        /// <summary>Says why a method may not be used, or returns null.</summary>
        public static string Objection(ClosedMethod method)
        {
            bool isNew = method.Arguments.Length == 1 && method.Owner.Is("System.Activator");
            return method.Definition.IsPInvokeImpl ? Native : isNew ? null : Objection(method.Owner, method.Name);
        }

        public static string Objection(ClosedType owner, string member)
        {
            TypeDefinition type = owner.Definition;
            while (type.IsNested)
                type = type.DeclaringType;
            string name = type.FullName + "." + member;
            if (owner.IsUsers || Allowed.Contains(name) || owner.IsException)
                return null;
            for (; name.Length > 0; name = name.Substring(0, System.Math.Max(name.LastIndexOf('.'), 0)))
            {
                if (Rules.TryGetValue(name, out string reason))
                    return reason;
            }
            return null;
        }
    }
}
