package health.countersign.platform.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.OrganizationId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Issues access tokens in a single-machine setup that has no identity provider. It can issue tokens for any
 * organization whose services are configured to trust it. Anyone with its private key could issue such tokens too, so
 * the key file must be accessible only to its owner.
 */
public final class LocalTokenIssuer {
    /** The {@code iss} claim of the user tokens that the command line and the local sign-in page issue. */
    public static final String USER_ISSUER = "countersign-laptop";

    /** The default lifetime of a token. {@link #withLifetime} overrides it. */
    public static final Duration TOKEN_LIFETIME = Duration.ofMinutes(10);
    /** The default scopes of patients and guardians. */
    public static final Set<String> PATIENT_SCOPES = Set.of("patient/*.read", "patient/Consent.cu");

    private final String issuer;
    private final IssuerKeyPair key;
    private final InstantSource clock;
    private final Duration lifetime;
    private final Map<String, String> userClaims;

    private LocalTokenIssuer(
            String issuer, IssuerKeyPair key, InstantSource clock, Duration lifetime, Map<String, String> userClaims) {
        this.issuer = issuer;
        this.key = key;
        this.clock = clock;
        this.lifetime = lifetime;
        this.userClaims = Map.copyOf(userClaims);
    }

    /**
     * Creates an issuer that signs with the key in the given file. If the file is missing, it is created with a new key
     * and owner-only permissions.
     *
     * @param issuer the {@code iss} claim of its tokens
     * @throws IOException if the file cannot be read or created, or if other users can read it
     */
    public static LocalTokenIssuer loadOrCreate(Path keyFile, String issuer, InstantSource clock) throws IOException {
        return new LocalTokenIssuer(issuer, IssuerKeyPair.loadOrCreate(keyFile), clock, TOKEN_LIFETIME, Map.of());
    }

    /** Returns a copy whose tokens are valid for the given time. */
    public LocalTokenIssuer withLifetime(Duration validFor) {
        return new LocalTokenIssuer(issuer, key, clock, validFor, userClaims);
    }

    /** Returns a copy whose tokens also have claims that describe the user, such as {@code name}. */
    public LocalTokenIssuer withUserClaims(Map<String, String> claims) {
        return new LocalTokenIssuer(issuer, key, clock, lifetime, claims);
    }

    String keyId() {
        return key.id();
    }

    /** Returns the public key as a JSON Web Key Set. */
    public Map<String, Object> keySet() {
        return Map.of("keys", List.of(key.jwk()));
    }

    /** Writes the public key to the JWKS file that services read. */
    public void publish(Path jwksFile) throws IOException {
        Path draft = jwksFile.resolveSibling(jwksFile.getFileName() + ".new");
        Files.write(draft, CanonicalJson.bytes(keySet()));
        Files.move(draft, jwksFile, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Issues a token for one audience. */
    public String issue(String audience, OrganizationId organization, String subject, Set<String> scopes) {
        return issue(Set.of(audience), organization, subject, scopes);
    }

    /** Issues a token for several audiences. */
    public String issue(Set<String> audiences, OrganizationId organization, String subject, Set<String> scopes) {
        return sign(claims(audiences, organization, subject, scopes));
    }

    /**
     * Issues an access token for a patient. The token allows only two things: reading that
     * patient's record, and writing the Consents in that record.
     *
     * @param patient the id of the Patient resource
     */
    public String issueToPatient(String audience, OrganizationId organization, String patient) {
        return issueToPatient(audience, organization, patient, PATIENT_SCOPES);
    }

    /** Issues a patient's token with the given scopes. */
    public String issueToPatient(String audience, OrganizationId organization, String patient, Set<String> scopes) {
        Map<String, Object> claims = new HashMap<>(claims(Set.of(audience), organization, patient, scopes));
        claims.put("patient", patient);
        claims.put(TokenUser.CLAIM, userClaims.getOrDefault(TokenUser.CLAIM, "Patient/" + patient));
        return sign(claims);
    }

    /** Issues a token with which {@code subject} acts for the given patients. */
    public String issueToGuardian(
            String audience,
            OrganizationId organization,
            String subject,
            List<Guardianship> guardianships,
            Set<String> scopes) {
        Map<String, Object> claims = new HashMap<>(claims(Set.of(audience), organization, subject, scopes));
        claims.put(
                Guardianship.CLAIM,
                guardianships.stream().map(Guardianship::toClaim).toList());
        return sign(claims);
    }

    /** Issues the JWT with which a CDS client makes one request to the given URL. It is not an access token. */
    public String issueToCdsClient(String url) {
        Instant now = clock.instant();
        return sign(Map.of(
                "iss", issuer,
                "aud", url,
                "jti", UUID.randomUUID().toString(),
                "iat", now.getEpochSecond(),
                "exp", now.plus(lifetime).getEpochSecond()));
    }

    private Map<String, Object> claims(
            Set<String> audiences, OrganizationId organization, String subject, Set<String> scopes) {
        Instant now = clock.instant();
        List<String> ascending = audiences.stream().sorted().toList();
        return Map.of(
                "iss", issuer,
                "aud", ascending.size() == 1 ? ascending.get(0) : ascending,
                "sub", subject,
                "organization", organization.value(),
                "scope", String.join(" ", new TreeSet<>(scopes)),
                "iat", now.getEpochSecond(),
                "exp", now.plus(lifetime).getEpochSecond());
    }

    private String sign(Map<String, Object> claims) {
        JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.ES256)
                .type(JOSEObjectType.JWT)
                .keyID(key.id())
                .build();
        Map<String, Object> payload = new HashMap<>(userClaims);
        payload.putAll(claims);
        JWSObject token = new JWSObject(header, new Payload(payload));
        try {
            token.sign(new ECDSASigner(key.privateKey(), Curve.P_256));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException("failed to sign the token with ES256", e);
        }
    }
}
