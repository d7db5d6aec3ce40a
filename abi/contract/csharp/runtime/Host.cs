// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
    /// <summary>The operations of the contract ABI, in the order of their numbers.</summary>
    enum Operation
    {
        Input, Return, Fail, Get, Put, Scan, Caller, Context, Balance, Transfer, Call, Emit, Schedule, Cancel,
        Hash, Verify, Roles, Log, Assets, Range,
    }

    /// <summary>Sends requests to the node, and throws its errors.</summary>
    static unsafe class Host
    {
        public static JsonReader Ask(Operation operation, JsonWriter request)
        {
            request.Close(']');
            int length = Request(operation, request.Start, request.Length);
            var answer = new byte[(length < 0 ? -length : length) + 1];
            Answer(Raw.Data(answer));
            var json = new JsonReader(answer);
            return length >= 0 ? json : throw new ContractException(json.Open('[').Text(), json.Text());
        }

        public static T Ask<T>(Operation operation, JsonWriter request) => Codec.Read<T>(Ask(operation, request));

        /// <summary>Calls another contract, which may call back.</summary>
        public static JsonReader CallOut(JsonWriter request)
        {
            if (Raw.ReentryReads())
                HeldRows.WriteBackAll();
            if (!Raw.ReentryWrites() || !TransientField.IsWatching())
                return Ask(Operation.Call, request);
            HeldRows.RefreshAll(false);
            JsonReader answer = Ask(Operation.Call, request);
            Table.Calls++;
            HeldRows.RefreshAll(true);
            return answer;
        }

        public static JsonWriter With<T>(this JsonWriter json, T value)
        {
            Codec.Write(json, value);
            return json;
        }

        [C("vt_request($0, (ref)$1, $2)")] static extern int Request(Operation operation, byte* text, int length);
        [C("vt_answer((ref)$0)")] static extern void Answer(byte* into);
    }

    /// <summary>The body of the export vt_call.</summary>
    static class Entry
    {
        const int MaxMessage = 1000;

        /// <summary>Runs what asynchronous code has left to do. It is null until there is such code.</summary>
        public static Action Unfinished { get; set; }

        public static void Run()
        {
            var result = new JsonWriter();
            try
            {
                JsonReader input = Host.Ask(Operation.Input, new JsonWriter());
                string method = input.AtEnd || input.SkipNull() ? null : input.Open('[').Text();
                if (method != null && !Raw.Dispatch(method, input, result))
                    throw new ContractException("UnknownMethod", "The contract has no method " + method + ".");
                Host.Ask(Operation.Return, result);
            }
            catch (Exception caught)
            {
                Fail(Refusal() ?? caught);
            }
        }

        /// <summary>Ends the call, so it does not return.</summary>
        public static void Fail(Exception error)
        {
            string message = (error is ContractException ? Faults.GivenMessage(error) : error.Message) ?? "";
            Host.Ask(Operation.Fail, new JsonWriter().Text(NameOf(error)).Text(Printable(message))
                                                     .Text(Faults.Location(error) ?? ""));
        }

        /// <summary>Ends a method that has returned: stores its changes, or throws if one would be lost.</summary>
        public static void Settle()
        {
            Unfinished?.Invoke();
            if (Refusal() != null)
                throw Refusal();
            TransientField.Check();
            HeldRows.WriteBackAll();
        }

        [C("refusal")] static extern Exception Refusal();

        /// <summary>The user's exceptions lose their suffix, so that errors are named alike in all languages.</summary>
        public static string NameOf(Exception error)
        {
            const string Suffix = "Exception";
            if (error is ContractException known && known.GivenName != null)
                return known.GivenName;
            TypeInfo type = Raw.TypeOf(error);
            string name = type.Name;
            int end = 0;
            while (end < name.Length && name[end] != '`')
                end++;
            if (type.IsUsers != 0 && end > Suffix.Length &&
                name.Substring(end - Suffix.Length, Suffix.Length) == Suffix)
                end -= Suffix.Length;
            return name.Substring(0, end);
        }

        // A failure must reach the node even if its message is huge or has half of a surrogate pair.
        static string Printable(string message)
        {
            var text = new char[message.Length < MaxMessage ? message.Length : MaxMessage];
            for (int i = 0; i < text.Length; i++)
            {
                if (i + 1 < text.Length && char.IsSurrogatePair(message[i], message[i + 1]))
                {
                    text[i] = message[i];
                    text[++i] = message[i];
                }
                else
                {
                    text[i] = char.IsSurrogate(message[i]) ? '?' : message[i];
                }
            }
            return new string(text);
        }
    }
}
