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
        const string InputOutput = "a contract has no I/O; use storage, events or Chain.Log";
        const string Clock = "a contract has no clock or time zone; use Chain.Time";
        const string Timers = "no time passes during a call; use Chain.Schedule";
        const string Culture = "the only culture is CultureInfo.InvariantCulture";
        const string Formats = "a contract's cultures have only their names, formats and order of strings";
        const string Randomness = "every node must compute the same result, so there is no randomness";

        public const string Reflection = "a contract has no reflection of this kind";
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
            ["System.Globalization.CultureInfo..ctor"] = Culture,
            ["System.Globalization.CultureInfo.GetCultureInfo"] = Culture,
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

        // With the libraries of .NET, these come first. Tasks run on the one thread there.
        static readonly Dictionary<string, string> DotNetRules = new Dictionary<string, string>
        {
            ["System.Attribute"] = null,
            ["System.Collections.Concurrent"] = null,
            ["System.Diagnostics.CodeAnalysis"] = null,
            ["System.Environment.get_TickCount64"] = Clock,
            ["System.Globalization.CultureInfo..ctor"] = null,
            ["System.Globalization.CultureInfo.GetCultureInfo"] = null,
            ["System.Globalization.RegionInfo"] = Formats,
            ["System.Guid.CreateVersion7"] = Randomness,
            ["System.IO.BinaryReader"] = null,
            ["System.IO.BinaryWriter"] = null,
            ["System.IO.MemoryStream"] = null,
            ["System.IO.Path"] = null,
            ["System.IO.PathInternal"] = null,
            ["System.IO.Pipelines.PipeWriter"] = null,
            ["System.IO.Stream"] = null,
            ["System.IO.StreamReader"] = null,
            ["System.IO.StreamWriter"] = null,
            ["System.IO.StringReader"] = null,
            ["System.IO.StringWriter"] = null,
            ["System.IO.TextReader"] = null,
            ["System.IO.TextWriter"] = null,
            ["System.Net.ArrayBuffer"] = null,
            ["System.Net.IPAddress"] = null,
            ["System.Net.IPAddressParser"] = null,
            ["System.Net.IPNetwork"] = null,
            ["System.Net.IPv4AddressHelper"] = null,
            ["System.Net.IPv6AddressHelper"] = null,
            ["System.Net.Mail"] = null,
            ["System.Net.Mail.SmtpClient"] = InputOutput,
            ["System.Net.Mime"] = null,
            ["System.Net.WebUtility"] = null,
            ["System.Random.get_Shared"] = Randomness,
            ["System.Reflection.CustomAttributeExtensions"] = null,
            ["System.Runtime.CompilerServices.AsyncTaskMethodBuilder"] = null,
            ["System.Runtime.CompilerServices.AsyncTaskMethodBuilder`1"] = null,
            ["System.Runtime.CompilerServices.AsyncVoidMethodBuilder"] = null,
            ["System.Runtime.CompilerServices.CallSite`1"] = Reflection,
            ["System.Runtime.CompilerServices.RuntimeHelpers.GetMethodTable"] = Reflection,
            ["System.Security.Cryptography.CryptographicOperations"] = null,
            ["System.Security.Cryptography.HashAlgorithm"] = null,
            ["System.Security.Cryptography.Helpers"] = null,
            ["System.Security.Cryptography.HMAC"] = null,
            ["System.Security.Cryptography.HMACCommon"] = null,
            ["System.Security.Cryptography.HMACSHA256"] = null,
            ["System.Security.Cryptography.KeyedHashAlgorithm"] = null,
            ["System.Security.Cryptography.RandomNumberGenerator"] = Randomness,
            ["System.Security.Cryptography.SHA256"] = null,
            ["System.Security.SecurityElement"] = null,
            ["System.String.IsNormalized"] = null,
            ["System.String.Normalize"] = null,
            ["System.Text.Json.JsonSerializerOptions.get_Strict"] = Reflection,
            ["System.Text.Json.JsonSerializerOptions.set_RespectNullableAnnotations"] = Reflection,
            ["System.Text.Json.Serialization.Metadata.DefaultJsonTypeInfoResolver.get_Modifiers"] = Reflection,
            ["System.Text.RegularExpressions.Symbolic"] = "RegexOptions.NonBacktracking is too large for a contract",
            ["System.Threading"] = null,
            ["System.Threading.Monitor.Wait"] = Threads,
            ["System.Threading.PeriodicTimer"] = Timers,
            ["System.Threading.PortableThreadPool"] = Threads,
            ["System.Threading.Tasks.Parallel"] = Threads,
            ["System.Threading.Tasks.Task.Delay"] = Timers,
            ["System.Threading.Thread"] = Threads,
            ["System.Threading.Timer"] = Timers,
            ["System.Threading.TimerQueue"] = Timers,
            ["System.Threading.TimerQueueTimer"] = Timers,
            ["System.Threading.WaitHandle"] = Threads,
            ["System.TimeProvider.get_System"] = Clock,
            ["System.TimeZoneInfo"] = null,
            ["System.TimeZoneInfo.FindSystemTimeZoneById"] = Clock,
            ["System.TimeZoneInfo.GetSystemTimeZones"] = Clock,
            ["System.TimeZoneInfo.TryFindSystemTimeZoneById"] = Clock,
            ["System.TimeZoneInfo.get_Local"] = Clock,
            ["System.Xml"] = null,
            ["System.Xml.Schema.XmlSchemaSet"] = "XML schemas are too large for a contract",
            ["System.Xml.Serialization"] = Reflection,
            ["System.Xml.XmlUrlResolver"] = InputOutput,
            ["System.Xml.Xsl"] = Reflection,
        };

        // What runtime/TypeInfo.cs can answer, and what the compiler itself calls for "lock".
        static readonly HashSet<string> Allowed = new HashSet<string>(
            ("Equals GetElementType GetEnumName GetEnumNames GetEnumUnderlyingType GetEnumValues GetHashCode " +
             "GetTypeCode GetTypeFromHandle IsAssignableFrom IsAssignableTo " +
             "IsEnumDefined IsInstanceOfType IsSubclassOf " +
             "ToString get_BaseType get_FullName get_IsArray get_IsEnum get_IsPointer get_IsPrimitive " +
             "get_IsValueType get_Namespace op_Equality op_Inequality").Split(' ').Select(name => "System.Type." + name)
            .Concat(new[] { "System.Threading.Monitor.Enter", "System.Threading.Monitor.Exit" }));

        // What runtime/dotnet/Reflection.cs adds.
        static readonly HashSet<string> DotNetAllowed = new HashSet<string>(
            ("GetArrayRank GetField GetFields GetGenericArguments GetGenericTypeDefinition GetMember GetProperties " +
             "GetProperty get_Attributes get_GenericTypeArguments get_HasElementType get_IsAbstract get_IsByRef " +
             "get_IsClass get_IsConstructedGenericType get_IsGenericType get_IsGenericTypeDefinition get_IsInterface " +
             "get_IsSealed get_MemberType")
            .Split(' ').Select(name => "System.Type." + name).Concat(
                from type in new[] { "MemberInfo", "PropertyInfo", "FieldInfo" }
                from name in ("Equals GetCustomAttributes GetHashCode GetIndexParameters GetValue IsDefined SetValue " +
                              "get_CanRead get_CanWrite get_DeclaringType get_FieldType get_IsLiteral get_IsStatic " +
                              "get_MemberType get_PropertyType op_Equality op_Inequality").Split(' ')
                select $"System.Reflection.{type}.{name}"));

        // The libraries may ask these, but would give the user the answers of the invariant culture.
        static readonly HashSet<string> CultureDetails = new HashSet<string>(
            ("GetCultures get_DisplayName get_EnglishName get_KeyboardLayoutId get_LCID get_NativeName " +
             "get_OptionalCalendars get_Parent get_ThreeLetterISOLanguageName get_ThreeLetterWindowsLanguageName")
            .Split(' '));

        /// <summary>The user's code asks for a culture by its name.</summary>
        public static bool NamesCulture(ClosedMethod method) =>
            Platform.IsDotNet && method.Owner.Is("System.Globalization.CultureInfo") &&
            method.Parameters.Any(type => type.Is("System.String"));

        /// <summary>Like Objection, for a call from the user's code.</summary>
        public static string ObjectionToUser(ClosedMethod method) =>
            Platform.IsDotNet && method.Owner.Is("System.Globalization.CultureInfo") &&
            CultureDetails.Contains(method.Name) ? Formats : Objection(method);

        /// <summary>Says why a method may not be used, or returns null.</summary>
        public static string Objection(ClosedMethod method)
        {
            bool isNew = method.Arguments.Length == 1 && method.Owner.Is("System.Activator");
            if (method.Owner.Is("System.Random") && method.Name == ".ctor" && !method.Definition.HasParameters)
                return Randomness;
            if (method.Owner.IsFramework && method.Template == null && IsPlaceholder(method.Definition))
                return Native;
            return method.Definition.IsPInvokeImpl ? Native : isNew ? null : Objection(method.Owner, method.Name);
        }

        public static string Objection(ClosedType owner, string member)
        {
            TypeDefinition type = owner.Definition;
            while (type.IsNested)
                type = type.DeclaringType;
            string name = type.FullName + "." + member;
            if (!owner.IsFramework || Allowed.Contains(name) || owner.IsException ||
                (Platform.IsDotNet && DotNetAllowed.Contains(name)))
                return null;
            if (owner.Lineage.Any(t => t.Is("System.Diagnostics.Tracing.EventSource")))
                return InputOutput;
            for (; name.Length > 0; name = name.Substring(0, System.Math.Max(name.LastIndexOf('.'), 0)))
            {
                string reason;
                if ((Platform.IsDotNet && DotNetRules.TryGetValue(name, out reason)) ||
                    Rules.TryGetValue(name, out reason))
                    return reason;
            }
            return null;
        }

        // A method that only the just-in-time compiler can implement has a body that just calls itself.
        static bool IsPlaceholder(MethodDefinition method) =>
            method.HasCode() && method.Body.Instructions.Count == method.Parameters.Count + (method.HasThis ? 3 : 2) &&
            method.Body.Instructions.Any(i => (i.Operand as MethodReference)?.GetElementMethod() == method);
    }
}
