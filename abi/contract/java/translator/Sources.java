// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import com.sun.source.util.JavacTask;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/** Compiles the user's sources in memory with javac, and loads the classes for reflection. */
final class Sources extends ClassLoader {
    private static final int MAX_FILE_BYTES = 4 << 20;
    private static final List<String> OPTIONS = List.of(
            "-parameters", "-g:source,lines", "-proc:none", "-XDstringConcat=inline");
    private static final String NEWER = "\n  Contracts can use Java 21 without its previews: set"
            + " maven.compiler.release to 21 in pom.xml, or JAVA_HOME to a JDK 21.";

    private final Map<String, byte[]> classes = new TreeMap<>();
    private final Map<String, String> files = new HashMap<>();
    private final Declarations declarations;
    private final Place start;
    private final Jars jars;

    /** Compiles the project against the SDK's classes and its libraries. */
    Sources(Project project, Path sdk) throws IOException {
        super(Sources.class.getClassLoader());
        List<JavaFileObject> inputs = read(project);
        List<String> options = new ArrayList<>(OPTIONS);
        if (project.release() < Runtime.version().feature()) {
            options.addAll(List.of("--release", Integer.toString(project.release())));
        }
        jars = project.jars;
        start = new Place(inputs.get(0).getName(), 1);
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        try (var disk = javac.getStandardFileManager(diagnostics, Locale.ROOT, null)) {
            disk.setLocationFromPaths(StandardLocation.CLASS_PATH,
                    Stream.concat(Stream.of(sdk), jars.paths().stream()).toList());
            disk.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            var task = (JavacTask) javac.getTask(
                    null, new Memory(disk), diagnostics, options, null, inputs);
            declarations = new Declarations(task);
            var units = task.parse();
            check(diagnostics);
            task.analyze();
            check(diagnostics);
            units.forEach(unit -> declarations.scan(unit, null));
            new LostEffects(task).check(units);
            task.generate();
            check(diagnostics);
        }
    }

    Declarations declarations() {
        return declarations;
    }

    /** The place for errors that concern no particular line. */
    Place start() {
        return start;
    }

    /** The class files by internal name, in a fixed order. */
    Map<String, byte[]> classes() {
        return classes;
    }

    /** The path of the source that declares a class. */
    String fileOf(String internalName) {
        return files.get(internalName);
    }

    /** The user's classes. None of their code runs. */
    List<Class<?>> reflect() throws ClassNotFoundException {
        List<Class<?>> loaded = new ArrayList<>();
        for (String name : classes.keySet()) {
            if (name.startsWith("java/") || name.startsWith("vtchain/")) {
                throw new BuildError(new Place(fileOf(name), 1),
                        "the packages java and vtchain are reserved; choose another name");
            }
            loaded.add(loadClass(name.replace('/', '.')));
        }
        return loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String internalName = name.replace('.', '/');
        byte[] code = classes.containsKey(internalName) ? classes.get(internalName)
                : jars.read(internalName);
        if (code == null) {
            throw new ClassNotFoundException(name);
        }
        // Reading an annotation would run the initialisers of the enums that it names.
        ClassNode node = Classes.parse(code, 0);
        Annotations.keepOnlySdk(node.visibleAnnotations);
        node.fields.forEach(field -> Annotations.keepOnlySdk(field.visibleAnnotations));
        node.methods.forEach(method -> Annotations.keepOnlySdk(method.visibleAnnotations));
        ClassWriter writer = new ClassWriter(0);
        node.accept(writer);
        code = writer.toByteArray();
        return defineClass(name, code, 0, code.length);
    }

    private void check(DiagnosticCollector<JavaFileObject> diagnostics) {
        StringJoiner errors = new StringJoiner("\n");
        for (var found : diagnostics.getDiagnostics()) {
            if (found.getKind() == Diagnostic.Kind.ERROR) {
                Place place = found.getSource() == null ? start
                        : new Place(found.getSource().getName(), (int) found.getLineNumber());
                boolean isTooNew = found.getCode()
                        .matches(".*(preview.feature|feature.not.supp).*");
                errors.add(place + ": " + found.getMessage(Locale.ROOT) + (isTooNew ? NEWER : ""));
            }
        }
        if (errors.length() > 0) {
            throw new BuildError(errors.toString());
        }
    }

    private static List<JavaFileObject> read(Project project) throws IOException {
        List<JavaFileObject> found = new ArrayList<>();
        for (Path path : project.sources()) {
            found.add(new Source(path, decode(path)));
        }
        if (found.isEmpty()) {
            throw new BuildError(new Place(project.folder.toString(), 1),
                    "the folder has no .java file");
        }
        return found;
    }

    /** Editors on Windows write a byte order mark or UTF-16, and javac refuses both. */
    private static String decode(Path path) throws IOException {
        Place start = new Place(path.toString(), 1);
        if (Files.size(path) > MAX_FILE_BYTES) {
            throw new BuildError(start, "the file is larger than 4 MiB; split it");
        }
        byte[] bytes = Files.readAllBytes(path);
        boolean wide = bytes.length > 1 && (bytes[0] & bytes[1] & 0xfe) == 0xfe;
        Charset charset = wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        ByteBuffer input = ByteBuffer.wrap(bytes);
        try {
            String text = charset.newDecoder().decode(input).toString();
            return text.startsWith("\ufeff") ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            int line = new String(bytes, 0, input.position(), charset).split("\n", -1).length;
            throw new BuildError(new Place(path.toString(), line),
                    "the text is not " + charset + "; save the file as UTF-8");
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final Path path;
        private final String text;

        Source(Path path, String text) {
            super(path.toUri(), Kind.SOURCE);
            this.path = path;
            this.text = text;
        }

        @Override
        public String getName() {
            return path.toString();
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    private final class Memory extends ForwardingJavaFileManager<JavaFileManager> {
        Memory(JavaFileManager disk) {
            super(disk);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject source) {
            String internalName = name.replace('.', '/');
            files.put(internalName, source.getName());
            return new SimpleJavaFileObject(URI.create("memory:/class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return new ByteArrayOutputStream() {
                        @Override
                        public void close() {
                            classes.put(internalName, toByteArray());
                        }
                    };
                }
            };
        }
    }
}
