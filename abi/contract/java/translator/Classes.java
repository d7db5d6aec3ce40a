// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.JSRInlinerAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import vtchain.runtime.Export;

/** Loads the classes of the user, the SDK, the JDK and jars on demand, and applies the patches. */
final class Classes {
    private static final int WITHOUT_LINES = ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES;
    private static final int MAJOR_VERSION_OFFSET = 6;

    private final Map<String, ClassNode> defined = new LinkedHashMap<>();
    private final Map<String, String> files = new HashMap<>();
    private final Map<Type, JavaClass> loaded = new HashMap<>();
    private final Set<String> fromJars = new HashSet<>();
    private final Patches patches;
    private final Jars jars;
    private int symbols;

    Classes(Sources sources, Jars jars, Path sdk) throws IOException {
        this.jars = jars;
        List<ClassNode> nodes = new ArrayList<>();
        try (Stream<Path> all = Files.walk(sdk)) {
            for (Path path : all.filter(Files::isRegularFile).sorted().toList()) {
                nodes.add(parse(Files.readAllBytes(path), WITHOUT_LINES));
            }
        }
        sources.classes().forEach((name, code) -> {
            nodes.add(parse(code, ClassReader.SKIP_FRAMES));
            files.put(name, sources.fileOf(name));
        });
        patches = new Patches(nodes);
        patches.ordinaryClasses().forEach(node -> defined.put(node.name, node));
    }

    /** The methods that the C runtime calls. */
    List<JavaMethod> exports() {
        List<JavaMethod> found = new ArrayList<>();
        for (ClassNode node : List.copyOf(defined.values())) {
            for (MethodNode method : node.methods) {
                if (Annotations.value(method.invisibleAnnotations, Export.class) != null) {
                    found.add(get(node.name).resolve(method.name, method.desc));
                }
            }
        }
        return found;
    }

    /** Adds a generated class. Errors in it are reported in {@code file}, which may be null. */
    void define(ClassNode node, String file) {
        defined.put(node.name, node);
        files.put(node.name, file);
    }

    /** One of the user's classes, which may be changed until it is loaded. */
    ClassNode definition(Class<?> type) {
        return defined.get(Type.getInternalName(type));
    }

    List<ClassNode> usersDefinitions() {
        return defined.values().stream().filter(node -> files.get(node.name) != null).toList();
    }

    boolean isFromJdk(JavaClass type) {
        return !defined.containsKey(type.node.name) && !isFromJar(type) && type.component == null;
    }

    boolean isFromJar(JavaClass type) {
        return fromJars.contains(type.node.name);
    }

    boolean exists(String internalName) {
        try {
            return get(internalName) != null;
        } catch (Unresolved e) {
            return false;
        }
    }

    boolean isPatched(JavaClass owner, String member) {
        return patches.declares(owner.node.name, member);
    }

    JavaClass get(String internalName) {
        return get(Type.getObjectType(internalName));
    }

    JavaClass get(Type type) {
        JavaClass found = loaded.get(type);
        if (found == null) {
            found = type.getSort() == Type.OBJECT ? load(type) : synthesize(type);
            loaded.put(type, found);
        }
        return found;
    }

    /** The array type with these elements, or null if nothing has asked for it. */
    JavaClass existingArrayOf(JavaClass component) {
        return loaded.get(Type.getType("[" + component.type.getDescriptor()));
    }

    private JavaClass load(Type type) {
        String name = type.getInternalName();
        ClassNode node = defined.containsKey(name) ? defined.get(name) : read(name);
        JavaClass result = link(type, node);
        result.file = files.get(name);
        result.preinitialized = isFromJdk(result) && HostHeap.canCopyStatics(result);
        return result;
    }

    /** Arrays and primitive types have no class file. */
    private JavaClass synthesize(Type type) {
        ClassNode node = new ClassNode();
        node.access = Opcodes.ACC_FINAL;
        node.name = type.getDescriptor();
        if (type.getSort() != Type.ARRAY) {
            return link(type, node);
        }
        node.superName = "java/lang/Object";
        node.interfaces = List.of("java/lang/Cloneable", "java/io/Serializable");
        JavaClass array = link(type, node);
        array.component = get(Type.getType(node.name.substring(1)));
        loaded.put(type, array);
        for (JavaClass parent : array.component.supertypes) {
            array.supertypes.add(get("[" + parent.type.getDescriptor()));
        }
        return array;
    }

    private JavaClass link(Type type, ClassNode node) {
        JavaClass superclass = node.superName == null ? null : get(node.superName);
        List<JavaClass> interfaces = node.interfaces.stream().map(this::get).toList();
        String shortName = node.name.substring(node.name.lastIndexOf('/') + 1);
        String symbol = "c" + symbols++ + "_" + CText.identifier(shortName);
        return new JavaClass(type, node, symbol, superclass, interfaces);
    }

    /** The platform's loader has the JDK, but not the translator or ASM. */
    private ClassNode read(String name) {
        ClassLoader jdk = ClassLoader.getPlatformClassLoader();
        try (InputStream in = jdk.getResourceAsStream(name + ".class")) {
            if (in != null) {
                return patches.apply(parse(in.readAllBytes(), WITHOUT_LINES));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] code = jars.read(name);
        if (code == null) {
            throw new Unresolved(name.replace('/', '.'));
        }
        fromJars.add(name);
        ClassNode node = parse(code, WITHOUT_LINES);
        node.methods.replaceAll(Classes::withoutSubroutines);
        return node;
    }

    /** Compilers before Java 6 made subroutines of finally blocks. */
    private static MethodNode withoutSubroutines(MethodNode method) {
        MethodNode inlined =
                new JSRInlinerAdapter(null, method.access, method.name, method.desc, null, null);
        method.accept(inlined);
        return inlined;
    }

    /** ASM 9.4 refuses the version of Java 21, although the format is still that of Java 17. */
    static ClassNode parse(byte[] code, int flags) {
        ByteBuffer copy = ByteBuffer.wrap(code.clone());
        copy.putShort(MAJOR_VERSION_OFFSET,
                (short) Math.min(copy.getShort(MAJOR_VERSION_OFFSET), Opcodes.V17));
        ClassNode node = new ClassNode();
        new ClassReader(copy.array()).accept(node, flags);
        return node;
    }
}
