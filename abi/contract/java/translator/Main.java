// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;

/** Turns a contract's folder into {@code program.c}, {@code interface.json} and {@code tools}. */
public final class Main {
    /** The exit status that asks the build script to start again with this JDK. */
    private static final int NEEDS_JDK_21 = 21;

    private Main() {}

    /** The arguments are the sources, the output folder, the SDK's classes and library.txt. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        List<Repository.Problem> missing = List.of();
        try {
            Project project = new Project(Path.of(arguments[0]));
            if (project.release() > Runtime.version().feature()) {
                System.exit(NEEDS_JDK_21);
            }
            missing = project.missingDependencies();
            translate(project, Path.of(arguments[1]), Path.of(arguments[2]), Path.of(arguments[3]));
            missing.forEach(it -> System.err.println(it.place() + ": warning: " + it.text()));
        } catch (BuildError e) {
            missing.forEach(it -> System.err.println(it.place() + ": " + it.text()));
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private static void translate(Project project, Path out, Path sdk, Path rules)
            throws IOException, ClassNotFoundException {
        Sources sources = new Sources(project, sdk);
        Classes classes = new Classes(sources, project.jars, sdk);
        try {
            ContractReader contract = new ContractReader(sources, classes);
            Files.writeString(out.resolve("interface.json"), contract.interfaceJson() + "\n");
            Library library = new Library(classes, project.jars, rules);
            Program program = new Program(classes, library, contract.place());
            program.analyze();
            Blockers.check(program);
            Files.writeString(out.resolve("program.c"), Linker.link(program));
        } catch (LinkageError | TypeNotPresentException | Unresolved e) {
            throw new BuildError(sources.start(),
                    "a library is missing or has the wrong version: " + e.getMessage());
        }
        List<String> tools = new ArrayList<>(List.of("jdk " + Runtime.version(),
                "asm " + ClassReader.class.getPackage().getImplementationVersion()));
        tools.addAll(project.jars.versions());
        Files.write(out.resolve("tools"), tools);
    }
}
