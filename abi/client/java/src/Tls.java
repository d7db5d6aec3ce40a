// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Makes the argument of {@link Client.Builder#tls} from PEM files. */
public final class Tls {
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END");
    /** The key stores exist only in memory. */
    private static final char[] NO_PASSWORD = {};

    private Tls() {}

    /** Trusts the certificates in a file, and no others. */
    public static SSLContext trusting(Path authorities) {
        return context(authorities, null);
    }

    /** Also presents a client certificate, whose key is unencrypted PKCS #8. */
    public static SSLContext mutual(Path authorities, Path certificate, Path key) {
        Certificate[] chain = certificates(certificate);
        try {
            Matcher pem = PRIVATE_KEY.matcher(Files.readString(key, ISO_8859_1));
            if (!pem.find()) {
                throw new IOException("it has no line BEGIN PRIVATE KEY; `openssl pkey` "
                        + "converts other forms");
            }
            PrivateKey secret = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
                    .generatePrivate(
                            new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1))));
            KeyStore store = newStore();
            store.setKeyEntry("client", secret, NO_PASSWORD, chain);
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            return context(authorities, keys.getKeyManagers());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException error) {
            throw InputException.inFile(key, error);
        }
    }

    private static SSLContext context(Path authorities, KeyManager[] keys) {
        try {
            KeyStore store = newStore();
            for (Certificate authority : certificates(authorities)) {
                store.setCertificateEntry("authority" + store.size(), authority);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException error) {
            throw InputException.inFile(authorities, error);
        }
    }

    private static Certificate[] certificates(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            var found = CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (found.isEmpty()) {
                throw new CertificateException("it holds no certificate");
            }
            return found.toArray(Certificate[]::new);
        } catch (IOException | CertificateException error) {
            throw InputException.inFile(file, error);
        }
    }

    private static KeyStore newStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }
}
