package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupStore;
import java.util.List;
import java.util.stream.Stream;

/** The credentials of backup stores. Scripts read them at each run, so a new value needs no step. */
public final class BackupCredentials {
    /** What the generated passphrase is called. */
    public static final String PASSPHRASE = "passphrase of the backups";

    /** A new value would decrypt nothing. */
    static final Credential OF_SOURCE =
            of("the passphrase that the backups were taken with", BackupPaths.SOURCE, BackupStore.PASSPHRASE);

    static final List<Credential> ALL = Stream.concat(
                    Stream.of(
                            of(PASSPHRASE, BackupPaths.STORE, BackupStore.PASSPHRASE)
                                    .generated(Credential.Format.PASSWORD),
                            OF_SOURCE),
                    Stream.of(BackupStore.Key.values()).map(key -> of(key.holds, BackupPaths.STORE, key.inSecret)))
            .toList();

    private BackupCredentials() {}

    private static Credential of(String name, String store, String key) {
        return Credential.of(name, Credential.Read.RELOAD).files(store + "/" + key + "/" + key);
    }
}
