// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace VTChain.Translator
{
    /// <summary>The user's compiled code, and its places as "File.cs:line". An unknown place is null.</summary>
    abstract class Sources
    {
        /// <summary>The assemblies that were compiled from source.</summary>
        public List<string> Assemblies { get; } = new List<string>();

        /// <summary>The assemblies that came without source.</summary>
        public List<string> References { get; } = new List<string>();

        /// <summary>
        /// The project asks for InvariantGlobalization, under which strings sort by their code units.
        /// </summary>
        public bool SortsOrdinally { get; set; }

        public virtual ISymbolReaderProvider Symbols => null;

        /// <summary>The place of the statement that starts at an instruction.</summary>
        public abstract string Of(MethodDefinition method, Instruction instruction);

        /// <summary>The place of the statement that holds an instruction.</summary>
        public string Near(MethodDefinition method, Instruction instruction)
        {
            for (; instruction != null; instruction = instruction.Previous)
            {
                if (Of(method, instruction) is string place)
                    return place;
            }
            return Of(method);
        }

        public abstract string Of(TypeDefinition type);
        public abstract string Of(Field field);
        public abstract string Of(MethodDefinition method);
    }
}
