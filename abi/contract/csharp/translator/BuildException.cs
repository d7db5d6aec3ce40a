// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Translator
{
    /// <summary>An error in the user's source. Without a location, the linker supplies the nearest one.</summary>
    [Serializable]
    public sealed class BuildException : Exception
    {
        public BuildException(string message, string location = null) : base(message)
        {
            Location = location;
        }

        public string Location { get; }
    }
}
