// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain
{
    /// <summary>
    /// A kind of value that accounts hold. Its name is the one that the chain gives it, such as "BVC".
    /// </summary>
    public struct Asset : IEquatable<Asset>
    {
        string name;

        /// <summary>Takes the name of a native asset, or an id in hexadecimal.</summary>
        public static Asset Parse(string name) => FromNode(name ?? throw new ArgumentNullException(nameof(name)));

        public static bool operator ==(Asset left, Asset right) => left.Equals(right);
        public static bool operator !=(Asset left, Asset right) => !left.Equals(right);

        public bool Equals(Asset other) => name == other.name;
        public override bool Equals(object obj) => obj is Asset other && Equals(other);
        public override int GetHashCode() => name?.GetHashCode() ?? 0;
        public override string ToString() => name ?? "";

        internal static Asset FromNode(string name) => new Asset { name = name };
    }
}
