// SPDX-License-Identifier: Apache-2.0
using System.Collections;
using System.Collections.Generic;
using System.Linq;

namespace VTChain.Translator
{
    /// <summary>An object of interface.json. Its strings are identifiers, which need no escapes.</summary>
    sealed class JsonObject
    {
        readonly List<string> members = new List<string>();

        public JsonObject Add(string name, object value)
        {
            members.Add($"\"{name}\":{Format(value)}");
            return this;
        }

        public override string ToString() => "{" + string.Join(",", members) + "}";

        static string Format(object value) =>
            value is string ? $"\"{value}\""
            : value is bool ? value.ToString().ToLowerInvariant()
            : value is IEnumerable list ? "[" + string.Join(",", list.Cast<object>().Select(Format)) + "]"
            : value.ToString();
    }
}
