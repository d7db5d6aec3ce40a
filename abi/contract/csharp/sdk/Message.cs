// SPDX-License-Identifier: Apache-2.0
using VTChain.Runtime;

namespace VTChain
{
    /// <summary>
    /// A method and its arguments, for Chain.Call and Chain.Schedule. The name is the one on the chain.
    /// </summary>
    public sealed class Message
    {
        Message(JsonWriter json)
        {
            Json = json;
        }

        internal JsonWriter Json { get; }

        public static Message Of(string method) => new Message(new JsonWriter().Text(method));
        public static Message Of<T1>(string method, T1 a) => Of(method).And(a);
        public static Message Of<T1, T2>(string method, T1 a, T2 b) => Of(method, a).And(b);
        public static Message Of<T1, T2, T3>(string method, T1 a, T2 b, T3 c) => Of(method, a, b).And(c);

        /// <summary>Makes a message with one more argument.</summary>
        public Message And<T>(T argument) => new Message(new JsonWriter().Values(Json).With(argument));
    }
}
