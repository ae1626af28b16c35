package dev.statefulstack.internal.ops.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.files.OutputFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The certificates of a Compose project, for the tests of other packages. */
public final class LocalCertificates {
    private LocalCertificates() {}

    /** Replaces all certificates, also those of CAs, with ones that were issued some days ago. */
    public static void reissue(Path secrets, String manifests, int daysAgo) throws IOException {
        OutputFolder folder = new OutputFolder(secrets);
        for (String file : folder.list()) {
            if (file.matches(".*\\.(crt|key|pem)")) {
                folder.delete(file);
            }
        }
        List<Document> objects = Snapshot.ofText("test", manifests).documents();
        new LocalSecrets(secrets, Instant.now().minus(Duration.ofDays(daysAgo)))
                .provide(objects, Systems.changes(), _ -> true, (_, _) -> {});
    }

    /** Checks that a Secret's certificate is valid now, and that one of these valid CAs has signed it. */
    public static void verify(Path secret, String trusted) throws IOException, GeneralSecurityException {
        X509Certificate certificate =
                Pem.certificates(Files.readString(secret.resolve("tls.crt"))).getFirst();
        certificate.checkValidity();
        assertThat(Pem.certificates(trusted)).anySatisfy(ca -> {
            ca.checkValidity();
            certificate.verify(ca.getPublicKey());
        });
    }
}
