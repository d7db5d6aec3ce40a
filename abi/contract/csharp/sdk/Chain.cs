// SPDX-License-Identifier: Apache-2.0
using System;
using VTChain.Runtime;

namespace VTChain
{
    /// <summary>
    /// What a contract can ask of the chain. A refusal is thrown as a ContractException. Where an asset is
    /// optional, the default is the chain's token.
    /// </summary>
    public static class Chain
    {
        static Address? caller;
        static Context context;

        /// <summary>The account or contract that made this call.</summary>
        public static Address Caller =>
            caller ?? (caller = Host.Ask<Address>(Operation.Caller, new JsonWriter())).Value;

        public static Address Self => Current.Self;

        /// <summary>Who may upgrade the contract, or null if nobody may.</summary>
        public static Address? Owner => Current.Owner;

        public static long Height => Current.Height;

        /// <summary>The block's time in milliseconds since 1970.</summary>
        public static long Time => Current.Time;

        /// <summary>The block's time in UTC.</summary>
        public static DateTime UtcNow =>
            new DateTime(1970, 1, 1, 0, 0, 0, DateTimeKind.Utc).AddTicks(Time * TimeSpan.TicksPerMillisecond);

        public static string Id => Current.ChainId;

        /// <summary>How much came with the call to a [Payable] method. The contract holds it already.</summary>
        public static Amount Received => Current.Amount;

        public static Asset ReceivedAsset => Current.Asset;

        /// <summary>The chain's token. Compare ReceivedAsset with it to check a payment.</summary>
        public static Asset Token => NativeAssets[0];

        /// <summary>The asset that pays for gas.</summary>
        public static Asset GasAsset => NativeAssets[1];

        static Asset[] NativeAssets => Host.Ask<Asset[]>(Operation.Assets, new JsonWriter());

        static Context Current => context ?? (context = new Context(Host.Ask(Operation.Context, new JsonWriter())));

        public static Amount BalanceOf(Address account, Asset? asset = null) =>
            Host.Ask<Amount>(Operation.Balance, new JsonWriter().With(account).With(asset));

        /// <summary>Pays from the contract's balance. No code of the receiver runs.</summary>
        public static void Transfer(Address to, Amount amount, Asset? asset = null) =>
            Host.Ask(Operation.Transfer, new JsonWriter().With(to).With(amount).With(asset));

        /// <summary>Calls another contract and ignores its result.</summary>
        public static void Call(Address contract, Message message, Amount amount = default(Amount),
                                Asset? asset = null, long? gas = null) =>
            CallOut(contract, message, amount, asset, gas);

        /// <summary>Calls another contract. With a gas limit, its Trap and OutOfGas can be caught too.</summary>
        public static T Call<T>(Address contract, Message message, Amount amount = default(Amount),
                                Asset? asset = null, long? gas = null) =>
            Codec.Read<T>(CallOut(contract, message, amount, asset, gas));

        /// <summary>Emits an event that has the name and the fields of the class or struct.</summary>
        public static void Emit<T>(T value)
        {
            JsonWriter request = new JsonWriter().Text(typeof(T).Name);
            Codec.WriteFields(request, value, false);
            Host.Ask(Operation.Emit, request);
        }

        /// <summary>Makes the contract call itself at or after a time, and returns the timer's id.</summary>
        public static long Schedule(long time, Message message, long gas) =>
            Host.Ask<long>(Operation.Schedule, Append(new JsonWriter().Number(time), message).Number(gas));

        public static void Cancel(long timer) => Host.Ask(Operation.Cancel, new JsonWriter().Number(timer));

        public static byte[] Sha256(byte[] data) => Hash("sha256", data);
        public static byte[] Keccak256(byte[] data) => Hash("keccak256", data);
        public static byte[] Sm3(byte[] data) => Hash("sm3", data);

        /// <summary>Checks the signature of a 32-byte hash. Returns the signer, or null if it is not valid.</summary>
        public static Address? Verify(string scheme, byte[] publicKey, byte[] hash, byte[] signature) =>
            Host.Ask<Address?>(Operation.Verify,
                               new JsonWriter().Text(scheme).Bytes(publicKey).Bytes(hash).Bytes(signature));

        /// <summary>The roles that the account's certificates give it.</summary>
        public static string[] RolesOf(Address account) =>
            Host.Ask<string[]>(Operation.Roles, new JsonWriter().With(account));

        /// <summary>Writes a line that only traces and tests show.</summary>
        public static void Log(string text) => Host.Ask(Operation.Log, new JsonWriter().Text(text ?? ""));

        static byte[] Hash(string algorithm, byte[] data) =>
            Host.Ask<byte[]>(Operation.Hash, new JsonWriter().Text(algorithm).Bytes(data));

        static JsonReader CallOut(Address contract, Message message, Amount amount, Asset? asset, long? gas) =>
            Host.CallOut(Append(new JsonWriter().With(contract), message).With(amount).With(asset).With(gas));

        static JsonWriter Append(JsonWriter request, Message message) =>
            request.Open('[').Values(message?.Json ?? throw new ArgumentNullException(nameof(message))).Close(']');

        sealed class Context
        {
            public Context(JsonReader json)
            {
                Self = Codec.Read<Address>(json.Open('['));
                Owner = Codec.Read<Address?>(json);
                Height = json.Number();
                Time = json.Number();
                ChainId = json.Text();
                Asset = Codec.Read<Asset>(json);
                Amount = Codec.Read<Amount>(json);
            }

            public Address Self { get; }
            public Address? Owner { get; }
            public long Height { get; }
            public long Time { get; }
            public string ChainId { get; }
            public Asset Asset { get; }
            public Amount Amount { get; }
        }
    }
}
