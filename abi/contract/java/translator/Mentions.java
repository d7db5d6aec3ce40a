// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * What the user's code names, and the classes of jars that it uses directly. That decides which of
 * the JDK's large tables a contract gets.
 */
final class Mentions {
    private static final int MAX_LOCALES = 64;
    private static final String TAG = "[a-z]{2,3}([-_][A-Z][a-z]{3})?[-_][A-Z]{2}";

    /** The words of the string constants. */
    final Set<String> words = new TreeSet<>();
    /** Classes, and members as {@code class.member}. */
    private final Set<String> names = new TreeSet<>();
    private final Set<String> literals = new TreeSet<>();
    private final Set<String> tags = new TreeSet<>();

    Mentions(List<ClassNode> classes, Jars jars) {
        classes.forEach(this::note);
        List.copyOf(names).stream().map(name -> jars.read(name.replace('.', '/')))
                .filter(Objects::nonNull)
                .forEach(code -> note(Classes.parse(code, ClassReader.SKIP_FRAMES)));
        literals.forEach(text -> words.addAll(Arrays.asList(text.split("[^\\w/+-]+"))));
        words.addAll(literals);
        if (hasLiteral("\\\\[pP]\\{(Is|In|sc|blk|block)")) {
            names.add("java.lang.Character$UnicodeScript");
        }
        if (hasLiteral("^(?i)UTF-?16")) {
            names.add("java.nio.charset.StandardCharsets.UTF_16");
        }
    }

    boolean has(String name) {
        return names.contains(name);
    }

    boolean hasLiteral(String pattern) {
        return literals.stream().anyMatch(Pattern.compile(pattern).asPredicate());
    }

    /** The default locale, the constants of Locale, and those that strings seem to describe. */
    Map<String, Locale> locales() {
        Map<String, Locale> found = new TreeMap<>();
        add(found, Locale.US);
        for (Field constant : Locale.class.getFields()) {
            if (constant.getType() == Locale.class
                    && has("java.util.Locale." + constant.getName())) {
                try {
                    add(found, (Locale) constant.get(null));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
        if (Stream.of(".<init>", ".of", ".forLanguageTag", "$Builder")
                .anyMatch(member -> has("java.util.Locale" + member))) {
            List<String> languages = List.of(Locale.getISOLanguages());
            Stream.of(tags.stream(), words.stream().filter(word -> word.matches(TAG)),
                            literals.stream().filter(languages::contains))
                    .flatMap(stream -> stream).limit(MAX_LOCALES)
                    .forEach(tag -> add(found, Locale.forLanguageTag(tag.replace('_', '-'))));
        }
        return found;
    }

    private static void add(Map<String, Locale> found, Locale locale) {
        found.putIfAbsent(locale.toString(), locale);
    }

    private void note(ClassNode node) {
        node.methods.forEach(method -> method.instructions.forEach(this::note));
    }

    private void note(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            note(call.owner, call.name);
        } else if (instruction instanceof FieldInsnNode field) {
            note(field.owner, field.name);
        } else if (instruction instanceof InvokeDynamicInsnNode site && site.bsmArgs.length > 1
                && site.bsmArgs[1] instanceof Handle reference) {
            note(reference.getOwner(), reference.getName());
        } else if (instruction instanceof LdcInsnNode load && load.cst instanceof String text) {
            literals.add(text);
            if (load.getNext() instanceof LdcInsnNode next && (text + "-" + next.cst)
                    .matches(TAG)) {
                tags.add(text + "-" + next.cst);
            }
        }
    }

    private void note(String owner, String member) {
        names.add(owner.replace('/', '.'));
        names.add(owner.replace('/', '.') + "." + member);
    }
}
