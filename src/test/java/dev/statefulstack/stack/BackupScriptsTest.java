package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.plan.Backup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What real nodes cannot show: Amazon's services, and the passing of weeks. Scripts stand in for restic and pgBackRest. */
@EnabledOnOs(OS.LINUX)
class BackupScriptsTest {
    private static final Backup AMAZON =
            Backup.toS3("s3://backups/eu1", "s3-keys").region("eu-central-2").workloadIdentity();
    private static final String IRSA = "export AWS_WEB_IDENTITY_TOKEN_FILE=/token; ";

    @TempDir
    Path folder;

    private static String postgreSql(Backup store) {
        return StatefulStack.postgresql("db")
                .namespace("shop")
                .serviceAccount("db")
                .backup(store)
                .yaml();
    }

    private String run(String yaml, String client, String commands) throws IOException, InterruptedException {
        return new BackupScripts(folder).run(yaml, client, commands);
    }

    @ParameterizedTest
    @CsvSource({"44, 44", "44.0, 44", "1.2345678901E10, 12345678901"})
    void zooKeepersSizeIsAnIntegerWithEitherMetricsProvider(String reported, String size)
            throws IOException, InterruptedException {
        String yaml = StatefulStack.zookeeper("db")
                .namespace("shop")
                .serviceAccount("db")
                .backup(AMAZON)
                .yaml();

        assertThat(run(yaml, "", "four_letters() { echo zk_approximate_data_size " + reported + "; }; data_size 2181"))
                .isEqualTo(size);
    }

    /** The request with a signature cannot tell a missing bucket from a missing catalog. */
    @ParameterizedTest
    @CsvSource({
        "exit 10, 'error: there is no bucket backups at https://s3.eu-central-2.amazonaws.com: create it, or correct the URL of Backup.toS3'",
        "echo 'Stat: unexpected HTTP response (403): 403 Forbidden' >&2; exit 1, init",
        "echo timeout >&2; exit 1, 'error: cannot tell whether the bucket backups exists, because https://backups.s3.eu-central-2.amazonaws.com does not answer: timeout'"
    })
    void noBucketIsCreatedOnAmazonS3(String unsigned, String outcome) throws IOException, InterruptedException {
        String restic = "case \"$RESTIC_REPOSITORY $*\" in *' init') echo init >done ;; rest:*) " + unsigned
                + " ;; *) exit 10 ;; esac";

        assertThat(run(postgreSql(AMAZON), restic, IRSA + "use store; open_catalog create; cat done"))
                .isEqualTo(outcome);
    }

    /** The catalog appears after 20 s, or never. The clock moves only while the script sleeps. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            own   | 9999 | init opened
            other | 9999 | error: this Job is for other settings of the store.*
            none  | 20   | waiting for the first-backup Job to create the catalog opened
            none  | 0    | opened
            none  | 9999 | waiting .* error: .* has no catalog, .*: delete that Job, and apply the manifests again
            """)
    void onlyTheFirstBackupOfThisStoreCreatesTheCatalog(String job, int appears, String outcome)
            throws IOException, InterruptedException {
        Backup store = AMAZON.endpoint("https://s3.example.com");
        String creator = switch (job) {
            case "own" -> creators(store).getFirst();
            case "other" -> creators(store.endpoint("https://old.example.com")).getFirst();
            default -> "";
        };
        String restic =
                "case $* in *' init') echo init >created ;; *) [ $(cat clock) -ge " + appears + " ] || exit 10 ;; esac";
        String clock =
                "echo 0 >clock; : >created; date() { cat clock; }; sleep() { echo $(($(cat clock) + 4 * $1)) >clock; }; ";

        String said = run(
                postgreSql(store),
                restic,
                IRSA + clock + "CREATES_CATALOG=" + creator
                        + "; use store; create_or_await_catalog; cat created; echo opened");

        assertThat(said.replace('\n', ' ')).matches(outcome);
        assertThat(folder.resolve("created")).hasContent(job.equals("own") ? "init" : "");
    }

    @Test
    void oneJobMayCreateItAndAMoveHasAnother() {
        assertThat(creators(AMAZON))
                .hasSize(1)
                .isEqualTo(creators(AMAZON.keep(3).hourly()))
                .isNotEqualTo(creators(AMAZON.region("eu-west-1")));
    }

    private static List<String> creators(Backup store) {
        return Workload.in(Snapshot.ofText("db.yaml", postgreSql(store)).documents()).stream()
                .flatMap(workload -> workload.allContainersWithAgent().stream())
                .flatMap(container -> Nodes.maps(container, "env").stream())
                .filter(variable -> Nodes.text(variable, "name").equals("CREATES_CATALOG"))
                .map(variable -> Nodes.text(variable, "value"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "eu-central-2, '', 0, eu-central-2 sts.eu-central-2.amazonaws.com",
        "eu-central-2, eu-west-1, 0, eu-west-1 sts.eu-west-1.amazonaws.com",
        "cn-north-1, '', 0, cn-north-1 sts.cn-north-1.amazonaws.com.cn",
        // pgBackRest 2.58 lacks the option.
        "eu-central-2, '', 31, eu-central-2"
    })
    void irsaUsesTheRegionalEndpoint(String bucket, String pod, int help, String expected)
            throws IOException, InterruptedException {
        String client = "case $1 in help) exit " + help
                + " ;; info) echo $PGBACKREST_REPO1_S3_STS_HOST ;; *) printf '%s ' $AWS_REGION >region ;; esac";

        assertThat(
                        run(
                                postgreSql(AMAZON.region(bucket)),
                                client,
                                IRSA + "export AWS_REGION=" + pod
                                        + "; use store; open_catalog; cat region; passphrase_file=region history=1 backrest info"))
                .isEqualTo(expected);
    }

    /** The emulators' messages differ from these. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gcs   | 10 | Error 404: The specified bucket does not exist., notFound | 78 | error: there is no bucket backups at https://storage.googleapis.com: .*toGcs
            gcs   | 1  | googleapi: Error 403: no storage.objects.get access       | 78 | error: .* denies access to gs://backups/shop/db: check the permissions of the workload identity, .*
            gcs   | 1  | googleapi: Error 412: The type of authentication token    | 78 | error: .* denies access .*, and that the bucket has uniform bucket-level access
            azure | 1  | RESPONSE 403: AuthorizationPermissionMismatch             | 78 | error: .* denies access to https://shop.blob.core.windows.net/backups/shop/db: .*
            azure | 1  | Head https://host/config?se=1&sig=hunter2&sp=r: timeout   | 1  | error: cannot reach .*se=1&sig=\\.\\.\\.&sp=r: timeout
            """)
    void aCloudsErrorIsExplained(String kind, int status, String error, int exitCode, String outcome)
            throws IOException, InterruptedException {
        Backup store = kind.equals("gcs")
                ? Backup.toGcs("gs://backups", "keys")
                : Backup.toAzure("https://shop.blob.core.windows.net/backups", "keys");
        String yaml = StatefulStack.etcd("db")
                .namespace("shop")
                .serviceAccount("db")
                .backup(store.workloadIdentity())
                .yaml();

        String said = run(yaml, "echo '" + error + "' >&2; exit " + status, """
                AZURE_FEDERATED_TOKEN_FILE=/token AZURE_CLIENT_ID=id
                trap 'echo $?' EXIT
                use store
                open_catalog create
                """);

        assertThat(said).matches(outcome + " *\n" + exitCode);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void azuresTokenRequestTrustsThePublicCas(boolean hasOwnCa) throws IOException, InterruptedException {
        Backup store = Backup.toAzure("https://shop.blob.core.windows.net/backups", "keys")
                .workloadIdentity();
        String yaml = StatefulStack.valkey("db")
                .namespace("shop")
                .serviceAccount("db")
                .backup(hasOwnCa ? store.ca("ca", "ca.crt") : store)
                .yaml();

        String bundle = run(
                yaml,
                "echo $SSL_CERT_FILE",
                "AZURE_FEDERATED_TOKEN_FILE=/token AZURE_CLIENT_ID=id; use store; catalog version");

        assertThat(bundle).endsWith("/ca-certificates.crt");
        assertThat(yaml).contains("mountPath: " + BackupPaths.TOOLS + "cas");
    }

    @Test
    void noPodUsesTheIdentityOfItsAzureNode() throws IOException, InterruptedException {
        Backup store = Backup.toAzure("https://shop.blob.core.windows.net/backups", "keys")
                .workloadIdentity();
        String yaml = StatefulStack.etcd("db")
                .namespace("shop")
                .serviceAccount("db")
                .backup(store)
                .yaml();

        assertThat(run(yaml, "", "use store")).startsWith("error: the pod has no workload identity");
    }

    @Test
    void elasticsearchCannotUsePodIdentity() throws IOException, InterruptedException {
        String search = StatefulStack.elasticsearch("db")
                .secure()
                .namespace("shop")
                .serviceAccount("db")
                .backup(AMAZON)
                .yaml();
        String podIdentity = "AWS_CONTAINER_CREDENTIALS_FULL_URI=set; use store";

        assertThat(run(search, "", podIdentity)).startsWith("error: Elasticsearch needs IRSA");
        assertThat(run(search, "", IRSA + "use store")).isEmpty();
        assertThat(run(postgreSql(AMAZON), "", podIdentity)).isEmpty();
    }

    /** The Job has none of the stack's environment variables. */
    @ParameterizedTest
    @CsvSource({"cassandra", "elasticsearch", "etcd", "rabbitmq", "valkey", "zookeeper"})
    void thePreviewNamesTheBackupThatARestoreChooses(String system) throws IOException, InterruptedException {
        String said = run(Golden.read(system, "backed-up-and-restored"), "", """
                use() { "$1_settings"; . ./s3.sh; location=$path; }
                tags_of() { for i in 1 2 3; do echo backup,history=h,ref=$i,system=$system,format=1,time=202$i,size=9,origin=o@t; done; }
                list_details() { :; }
                wanted_time=2022-06
                command_preview
                """);

        assertThat(said)
                .startsWith("chosen 2022 h\nlocation eu1/production/old ")
                .contains("backup 2023 h 3 9 ")
                .endsWith(" 1 - - o@t - -");
    }

    /** The two histories are equal as floating-point numbers. */
    @ParameterizedTest
    @CsvSource({
        "none, echo end 18 -, archive 7588000000000000001 t2 end 18 -",
        "failed@t3, echo end 18 -, archive 7588000000000000001 t1 end 18 -",
        "failed@t3, echo end 18 gap, archive 7588000000000000001 t2 end 18 gap",
        "none, exit 1, ''"
    })
    void theEndIsReachedFromABackupThatHasNotFailed(String test, String archive, String line)
            throws IOException, InterruptedException {
        String said = run(postgreSql(AMAZON), "", """
                archive_end() { if [ "$1" = 3F ]; then echo other; else %s; fi; }
                list_gaps() { :; }
                list_details 't1 7588000000000000001 1F 9 none no
                t2 7588000000000000001 2F 9 %s no
                t3 7588000000000000002 3F 9 none no'
                """.formatted(archive, test));

        assertThat(said).isEqualTo((line + "\narchive 7588000000000000002 t3 other").strip());
    }

    /** @param tags of the oldest of three backups */
    @ParameterizedTest
    @CsvSource({
        "size=9, expires",
        "'size=9,until=2020-01-15T00:00:00Z', expires",
        "'size=9,until=2999-01-01T00:00:00Z', ''",
        "'size=99,until=2999-01-01T00:00:00Z', never expires"
    })
    void aBackupExpiresWhenItsHoldHasEnded(String tags, String outcome) throws IOException, InterruptedException {
        String said = run(postgreSql(AMAZON.keep(2)), "", """
                tags_of() {
                  echo backup,history=h,ref=1,system=s,format=1,time=2020-01-01T00:00:00Z,%s
                  for i in 2 3; do echo backup,history=h,ref=$i,system=s,format=1,time=2020-01-0${i}T00:00:00Z,size=9; done
                }
                stored_refs() { :; }
                after_expiry() { :; }
                history=h ref=3 time=2020-01-03T00:00:00Z
                expire
                """.formatted(tags));

        assertThat(said)
                .matches(outcome.isEmpty() ? "" : ".*backup of 2020-01-01T00:00:00Z(, which therefore)? " + outcome);
    }

    @ParameterizedTest
    @CsvSource({"',version=18.7', false", "',version=18.6', true", "',version=18.70', true", "'', true"})
    void theLastBackupOfAnotherVersionIsHeldForTwoWeeks(String tag, boolean isHeld)
            throws IOException, InterruptedException {
        Instant earliest = Instant.now().plus(Duration.ofDays(14)).minusSeconds(1);

        String said = run(postgreSql(AMAZON), "", """
                tags_of() { for i in 1 2; do echo backup,history=h,ref=$i,time=$i,size=9,system=s,format=1%s; done; }
                mark() { echo "$*"; }
                history=h version=18.7
                hold_older_version
                """.formatted(tag));

        if (isHeld) {
            assertThat(Instant.parse(said.replace("2 until=", ""))).isBetween(earliest, earliest.plusSeconds(600));
        } else {
            assertThat(said).isEmpty();
        }
    }

    /** The agent has other settings for its first three answers. Without a store, the request is that of a restore or an older Job. */
    @ParameterizedTest
    @CsvSource({
        "use store, '', 1",
        "use store, path=former, 4",
        "use store, endpoint=https://former, 4",
        "use store, key_file=former-key, 1",
        "use store, false, 4",
        "':', path=former, 1"
    })
    void anAgentWorksOnlyForAJobWithItsOwnLocation(String job, String difference, int requests)
            throws IOException, InterruptedException {
        String said = run(postgreSql(AMAZON), "", """
                echo passphrase >passphrase; mkdir requests
                agent_key_file=passphrase busybox=env
                store_settings() { kind=s3 endpoint=https://s3 root=s3:// bucket=backups path=eu1 key_file=key; eval "${difference-}"; }
                connect_restic() { repositories='' passphrase_file='' ca_file=''; }; : >s3.sh
                sleep() { wait; }
                setsid() { wc -l <asked >"$result.out"; echo 0 >"$result.status"; }
                timeout() {
                  echo >>asked
                  [ "$(wc -l <asked)" -gt 3 ] || difference='%s'
                  local url="$*"
                  QUERY_STRING=${url#*[?]} command_request | sed 1,2d
                }
                %s
                ask db-0.db backup
                """.formatted(difference, job));

        assertThat(said).isEqualTo(requests == 1 ? "1" : "waiting for db-0 to get this Job's location\n" + requests);
    }
}
