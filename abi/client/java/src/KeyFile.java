// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.util.Strings;

/** The format that the manual page vtchain-key(5) describes. */
final class KeyFile {
    private static final int SIZE_MAX = 4096;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String HEADING = """
            ; VTChain key: whoever can open it can spend. Keep a copy elsewhere.
            [key]
            version = 1
            scheme = %s
            public_key = %s
            address = %s
            """;
    private static final Pattern FORMAT = Pattern.compile("""
            (?<clear>;.*
            \\[key]
            version = 1
            scheme = (?<scheme>schnorr|ed25519|p256)
            public_key = (?<publicKey>[0-9a-f]{64,66})
            address = (?<address>\\w+)
            protection = (?:plain|scrypt-aes-256-gcm
            salt = (?<salt>[0-9a-f]{32})
            nonce = (?<nonce>[0-9a-f]{24}))
            )secret = (?<secret>[0-9a-f]{64})(?:
            tag = (?<tag>[0-9a-f]{32}))?""");
    private static final Pattern SCHEME = Pattern.compile("(?m)^scheme = (\\w{1,32})$");

    private KeyFile() {}

    static Bytes random(int size) {
        var data = new byte[size];
        RANDOM.nextBytes(data);
        return new Bytes(data);
    }

    static Key parse(String text, char[] password) {
        String lines = text.replaceFirst("^\uFEFF", "").replace("\r\n", "\n").strip();
        Matcher file = FORMAT.matcher(lines);
        if (!file.matches() || (file.group("salt") == null) != (file.group("tag") == null)) {
            throw new InputException(whyUnusable(lines));
        }
        Bytes secret = Bytes.fromHex(file.group("secret"));
        if (file.group("salt") != null) {
            if (password == null) {
                throw new InputException("the key is encrypted; give its password");
            }
            secret = crypt(Cipher.DECRYPT_MODE, password, Bytes.fromHex(file.group("salt")),
                    Bytes.fromHex(file.group("nonce")), file.group("clear"),
                    Bytes.fromHex(file.group("secret") + file.group("tag")));
        }
        Key key = new Key(Scheme.valueOf(file.group("scheme").toUpperCase(Locale.ROOT)), secret);
        if (!key.publicKey().toString().equals(file.group("publicKey"))
                || !key.address().equals(file.group("address"))) {
            throw new InputException(
                    "the key file is damaged: its secret does not match its address");
        }
        return key;
    }

    private static String whyUnusable(String lines) {
        Matcher scheme = SCHEME.matcher(lines);
        if (scheme.find()) {
            if (!scheme.group(1).matches("schnorr|ed25519|p256")) {
                return "this SDK lacks the scheme " + scheme.group(1) + "; sign with the command"
                        + " line, or give the account a schnorr key with `vtchain account rotate`";
            }
            if (lines.contains("\nprotection = signer")) {
                return "it links to a " + scheme.group(1) + " key in an external signer; reach"
                        + " that with a JcaSigner or a Signer of your own";
            }
        }
        return "this is not a key file, or it is damaged";
    }

    /** Returns the account that the command line has recorded beside a file, or else the own. */
    static String accountOf(Path file, String own) {
        Path note = file.resolveSibling(file.getFileName() + ".acts-for");
        try (InputStream in = Files.newInputStream(note)) {
            String text = new String(in.readNBytes(SIZE_MAX), UTF_8);
            String account = labelled(text, "account");
            // An earlier key of this name may have left the file.
            return labelled(text, "key").equals(own) ? account : own;
        } catch (NoSuchFileException absent) {
            return own;
        } catch (IOException | InputException error) {
            throw new InputException(InputException.inFile(note, error).getMessage()
                    + "; restore this file, or delete it to sign for the key's own account", error);
        }
    }

    private static String labelled(String text, String label) {
        Matcher line = Pattern.compile(label + " (\\S+)").matcher(text);
        if (!line.find()) {
            throw new InputException("it names no " + label);
        }
        return Addresses.format(Addresses.parse(line.group(1)));
    }

    static String format(Key key, Bytes secret, char[] password) {
        String scheme = key.scheme().name().toLowerCase(Locale.ROOT);
        String clear = HEADING.formatted(scheme, key.publicKey(), key.ownAddress());
        if (password == null) {
            return clear + "protection = plain\nsecret = " + secret + "\n";
        }
        if (password.length == 0) {
            throw new InputException("give a password, or null for an unencrypted key file");
        }
        Bytes salt = random(16);
        Bytes nonce = random(12);
        clear += "protection = scrypt-aes-256-gcm\nsalt = " + salt + "\nnonce = " + nonce + "\n";
        Bytes sealed = crypt(Cipher.ENCRYPT_MODE, password, salt, nonce, clear, secret);
        return clear + "secret = " + sealed.slice(0, 32) + "\ntag = " + sealed.slice(32, 48) + "\n";
    }

    static String read(Path file) throws IOException {
        if (hasPermissions(file) && !PosixFilePermissions
                .toString(Files.getPosixFilePermissions(file)).endsWith("------")) {
            throw new InputException("other users may read it; run `chmod 600` on it");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(SIZE_MAX), UTF_8);
        }
    }

    static void create(Path file, String text) throws IOException {
        var ownerOnly =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        var options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try (FileChannel channel = hasPermissions(file)
                ? FileChannel.open(file, options, ownerOnly) : FileChannel.open(file, options)) {
            Channels.newOutputStream(channel).write(text.getBytes(UTF_8));
            channel.force(true);
        }
    }

    private static boolean hasPermissions(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static Bytes crypt(
            int mode, char[] password, Bytes salt, Bytes nonce, String clear, Bytes input) {
        byte[] key = SCrypt.generate(Strings.toUTF8ByteArray(password), salt.data, 32768, 8, 1, 32);
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, nonce.data));
            cipher.updateAAD(clear.getBytes(UTF_8));
            return new Bytes(cipher.doFinal(input.data));
        } catch (AEADBadTagException error) {
            throw new InputException("the password is wrong, or the key file is damaged");
        } catch (GeneralSecurityException error) {
            throw new IllegalStateException("this Java platform lacks AES-256-GCM", error);
        }
    }
}
