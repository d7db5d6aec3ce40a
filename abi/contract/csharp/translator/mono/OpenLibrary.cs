// SPDX-License-Identifier: Apache-2.0
using System.IO;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>
    /// Writes a copy of mscorlib in which everything is public and no generic parameter is constrained. The
    /// runtime is compiled against it, so the compiler checks its use of Mono's internals. The copy never runs.
    /// </summary>
    static class OpenLibrary
    {
        public static void Write(string path)
        {
            ModuleDefinition module =
                ModuleDefinition.ReadModule(Path.Combine(TypeSystem.LibraryFolder, "mscorlib.dll"));
            foreach (TypeDefinition type in module.GetTypes().Where(t => t.Name != "<Module>"))
            {
                if (type.IsNested)
                    type.IsNestedPublic = true;
                else
                    type.IsPublic = true;
                foreach (GenericParameter parameter in type.GenericParameters)
                    parameter.Constraints.Clear();
                foreach (FieldDefinition field in type.Fields)
                {
                    field.IsPublic = true;
                    field.IsInitOnly = false;
                }
                foreach (MethodDefinition method in type.Methods)
                {
                    if (!method.IsVirtual)
                        method.IsPublic = true;
                    if (method.HasBody)
                        method.Body = new Mono.Cecil.Cil.MethodBody(method);
                }
            }
            module.Write(path);
        }
    }
}
