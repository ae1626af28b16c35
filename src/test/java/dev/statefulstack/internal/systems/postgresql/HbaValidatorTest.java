package dev.statefulstack.internal.systems.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Severity;
import dev.statefulstack.postgresql.PostgreSqlStack;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HbaValidatorTest {
    private static final PostgreSqlStack SHOP = StatefulStack.postgresql("shop")
            .namespace("production")
            .tls("shop-tls")
            .config("ssl_ca_file", "/ca.crt")
            .config("oauth_validator_libraries", "validator");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            host a b 10.0.0.0/8,10.1.0.0/16 md5                          | once for each address
            host a b 10.0.0.0/8, 10.1.0.0/16 md5                         | once for each address
            host a b 10.0.0.0/33 md5                                     | /0 to /32
            host a b fd00::/129 md5                                      | /0 to /128
            host a b 10.0.0.0/255.0.0.0 md5                              | not a prefix length
            host a b 10.0.0.256/24 md5                                   | not an IP address
            host a b fd00:::1/64 md5                                     | not an IP address
            host a b example.com/24 md5                                  | without a prefix length
            host a b 10.0.0.0 ffff:: md5                                 | not a netmask
            host a b 10.0.0.0/8 255.0.0.0 md5                            | is not an authentication method
            host a b all md5,trust                                       | one method
            host a b all cert                                            | write hostssl
            host a b all md5 clientcert=verify-ca                        | write hostssl
            hostssl a b all md5 clientcert=1                             | clientcert=verify-full or
            hostssl a b all cert clientcert=verify-ca                    | clientcert=verify-full
            hostssl a b all cert clientname=cn                           | clientname=CN
            host a b all md5 map=staff                                   | does not accept
            host a b all ldap                                            | needs ldapbasedn
            host a b all ldap ldapserver=l ldapbasedn=dc=example,com     | double quotes
            host a b all ldap ldapserver=l ldapbasedn=dc=example,dc=com  | double quotes
            host a b all ldap ldapsever=l ldapprefix=cn=                 | did you mean ldapserver
            host a b all ldap ldapprefix=cn= ldapbasedn=o=a              | mixes
            host a b all ldap ldapurl=https://l/o=a                      | ldap://
            host a b all ldap ldapprefix=cn= ldapport=ldaps              | not a port
            host a b all ldap ldapurl=ldap://l/o=a?uid ldapsearchfilter=(a=b) | remove one
            host a b all radius radiusservers=127.0.0.1                  | radiussecrets
            host a b all radius radiusservers=127.0.0.1 radiussecrets="a,b" | one for each
            host a b all oauth scope=openid                              | issuer and scope
            """)
    void aLineThatTheServerCannotLoadIsAnError(String line, String words) {
        assertThat(SHOP.hba(line).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.ERROR);
            assertThat(finding.what() + " " + finding.fix()).contains(words);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host a @admins all md5   | postgres-hba-file-missing
            include more.conf        | postgres-hba-file-missing
            host a b 10.0.0.* md5    | postgres-hba-never-matches
            host * b all md5         | postgres-hba-never-matches
            """)
    void aLineThatMayLoadIsAWarning(String line, String rule) {
        assertThat(SHOP.hba(line).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.id()).isEqualTo(rule);
            assertThat(finding.severity()).isEqualTo(Severity.WARNING);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host a, b +staff,\"@c\" .example.com md5",
                "host a b samenet scram-sha-256#office",
                "host a b 10.1/16 md5",
                "host a b ::ffff:10.0.0.0/104 md5",
                "host a b fd00:: ffff:: md5",
                "host a b ${OFFICE} md5",
                "host a @/etc/users all md5",
                "host \"/^db\\d{2,4}$\" b all md5",
                "include_if_exists more.conf",
                "hostssl a b all cert map=staff clientname=DN",
                "host a b all ldap ldapurl=\"ldaps://l/dc=example,dc=com?uid?sub\"",
                "host a b all ldap ldapurl=ldap://l ldapprefix=cn= ldapport=${PORT}",
                "host a b all ldap ldapbasedn=o=a ldapsearchfilter=\"(|(uid=$username)(mail=$username))\"",
                "host a b all radius radiusservers=\"127.0.0.1,127.0.0.2\" radiussecrets=s",
                "host a b all oauth issuer=https://id.example.com scope=\"\""
            })
    void aLineThatTheServerLoadsHasNoFinding(String line) {
        assertThat(SHOP.hba(line).findings()).allMatch(finding -> finding.id().equals("flux-variable-not-substituted"));
    }

    @Test
    void newerGrammarNeedsANewerServer() {
        PostgreSqlStack old = SHOP.image("example.com/patroni:15.99");
        assertThat(old.hba("include /etc/more.conf").findings()).asString().contains("PostgreSQL 16");
        assertThat(old.hba("host a b all oauth issuer=i scope=s").findings())
                .asString()
                .contains("PostgreSQL 18");
    }

    @Test
    void clientCertificatesNeedACa() {
        assertThat(StatefulStack.postgresql("shop")
                        .namespace("production")
                        .tls("shop-tls")
                        .hba("hostssl a b all cert")
                        .findings())
                .singleElement()
                .asString()
                .contains("ssl_ca_file");
    }
}
