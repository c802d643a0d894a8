package health.countersign.platform.auth;

import static health.countersign.processes.Eventually.await;
import static health.countersign.processes.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how valid tokens are treated while an issuer rotates its keys or is unreachable. */
class KeyRotationTest {
    private static final Duration GRACE = Duration.ofHours(2);

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2031-05-04T03:02:01Z"));
    private final AtomicInteger fetches = new AtomicInteger();
    private final AtomicReference<String> published = new AtomicReference<>();
    private JWK first;
    private JWK second;
    private HttpServer issuer;
    private JwksCache keys;

    @BeforeEach
    void startIssuer() throws Exception {
        first = new ECKeyGenerator(Curve.P_256).keyID("first").generate();
        second = new ECKeyGenerator(Curve.P_256).keyID("second").generate();
        published.set(SignedTokens.jwks(first));
        issuer = await(vertx.createHttpServer().requestHandler(this::respond).listen(0, "127.0.0.1"));
        String address = "http://127.0.0.1:%d/keys".formatted(issuer.actualPort());
        keys = new JwksCache(vertx, now::get, address, GRACE);
        await(keys.read());
    }

    private void respond(HttpServerRequest request) {
        fetches.incrementAndGet();
        request.response().end(published.get());
    }

    private boolean hasKey(JWK key) {
        return await(keys.find(key.getKeyID())).isPresent();
    }

    private void advance(Duration time) {
        now.updateAndGet(instant -> instant.plus(time));
    }

    @Test
    void oldKeyStaysValidUntilItsTokensExpire() throws Exception {
        published.set(SignedTokens.jwks(second));

        assertThat(List.of(hasKey(second), hasKey(first))).containsExactly(true, true);

        advance(GRACE.minusSeconds(1));
        assertThat(hasKey(first)).isTrue();
        advance(Duration.ofSeconds(1));
        assertThat(hasKey(first)).isFalse();
        assertThat(hasKey(second)).isTrue();
    }

    @Test
    void cachedKeysStayValidWhileIssuerIsUnreachable() {
        await(issuer.close());

        assertThat(hasKey(second)).isFalse();
        for (int hour = 0; hour < 48; hour++) {
            advance(Duration.ofHours(1));
            assertThat(hasKey(first)).as("after %d h", hour + 1).isTrue();
        }
    }

    @Test
    void refreshesKeysInBackground() throws Exception {
        published.set(SignedTokens.jwks(first, second));
        assertThat(hasKey(first)).isTrue();
        assertThat(fetches).hasValue(1);

        advance(Duration.ofMinutes(15));

        assertThat(keys.find("first").isComplete()).isTrue();
        eventually(() -> assertThat(fetches).hasValue(2));
        assertThat(hasKey(second)).isTrue();
    }

    @Test
    void reportsIssuerOutageAndRecovery() {
        String address = published.get();
        assertThat(keys.available().succeeded()).isTrue();

        published.set("away");
        assertThat(hasKey(second)).isFalse();
        assertThatThrownBy(() -> await(keys.available())).isNotNull();

        published.set(address);
        await(keys.available());
        assertThat(keys.available().succeeded()).isTrue();
    }

    /**
     * Setting the clock back must trigger a reload of the issuer's keys. Otherwise, keys that were cached while the
     * clock was a day ahead would stay cached for an extra day, even if the issuer had removed them.
     */
    @Test
    void reloadsFirstAfterClockWasSetBack() {
        published.set(SignedTokens.jwks(second));

        advance(Duration.ofHours(-25));

        assertThat(keys.find("first").isComplete()).isFalse();
        assertThat(hasKey(second)).isTrue();
    }

    /**
     * After a long idle period, the cache must reload before it trusts a key, because the issuer may have removed that
     * key days ago.
     */
    @Test
    void reloadsFirstAfterLongIdlePeriod() {
        published.set(SignedTokens.jwks(second));

        advance(Duration.ofHours(1));

        assertThat(keys.find("second").isComplete()).isFalse();
        assertThat(hasKey(second)).isTrue();
        assertThat(fetches).hasValue(2);
    }

    @Test
    void unusableKeyDoesNotInvalidateOthers() {
        published.set(published.get().replace("[", "[{\"kty\":\"EC\",\"kid\":\"odd\",\"crv\":\"P-256\"},{\"kty\":7},"));

        await(keys.read());

        assertThat(hasKey(first)).isTrue();
    }
}
