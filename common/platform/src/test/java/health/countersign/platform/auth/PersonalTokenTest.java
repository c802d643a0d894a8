package health.countersign.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how a person's token is told apart from a token of the client credentials grant. */
class PersonalTokenTest {

    @Test
    void recognizesTokensOfPeople() {
        assertThat(List.<Map<String, Object>>of(
                        Map.of("sub", "dr-weber"),
                        Map.of("sub", "f3a1", "azp", "countersign-records", "preferred_username", "weber"),
                        Map.of("sub", "Xk2", "oid", "77c0", "tid", "tenant", "azp", "app")))
                .allMatch(PersonalTokenTest::isForPerson);
    }

    @Test
    void recognizesTokensOfApplications() {
        assertThat(List.<Map<String, Object>>of(
                        Map.of("client_id", "lab"),
                        Map.of("sub", "lab", "client_id", "lab"),
                        Map.of("sub", "0oa1", "cid", "0oa1"),
                        Map.of("sub", "lab@clients", "gty", "client-credentials"),
                        Map.of("sub", "f3a1", "preferred_username", "service-account-lab"),
                        Map.of("sub", "f3a1", "clientHost", "10.0.0.1"),
                        Map.of("sub", "77c0", "oid", "77c0", "tid", "tenant"),
                        Map.of("sub", "77c0", "idtyp", "app")))
                .noneMatch(PersonalTokenTest::isForPerson);
    }

    private static boolean isForPerson(Map<String, Object> claims) {
        return Authenticator.isForPerson("%s.%s.%s"
                .formatted(
                        Base64URL.encode("{\"alg\":\"ES256\"}"),
                        Base64URL.encode(JSONObjectUtils.toJSONString(claims)),
                        Base64URL.encode("signature")));
    }
}
