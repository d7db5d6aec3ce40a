// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Turns a contract's Java sources into {@code program.c} and {@code interface.json}. */
public final class Main {
    private Main() {}

    /** The arguments are the sources, the output folder, the SDK's classes and library.txt. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        Path folder = Path.of(arguments[0]);
        Path out = Path.of(arguments[1]);
        Path sdk = Path.of(arguments[2]);
        try {
            Sources sources = new Sources(folder, sdk);
            Classes classes = new Classes(sources, sdk);
            ContractReader contract = new ContractReader(sources, classes);
            Files.writeString(out.resolve("interface.json"), contract.interfaceJson() + "\n");
            Library library = new Library(classes, Path.of(arguments[3]));
            Program program = new Program(classes, library, contract.place());
            program.analyze();
            Blockers.check(program);
            Files.writeString(out.resolve("program.c"), Linker.link(program));
        } catch (BuildError e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }
}
