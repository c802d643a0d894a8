package health.countersign.platform.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import java.security.Provider;
import java.util.List;
import java.util.Optional;

/**
 * A token issuer's public key, together with the only algorithms that it may be used with. This restriction prevents
 * algorithm confusion attacks, in which a forged token names a different algorithm.
 */
record VerificationKey(List<JWSAlgorithm> algorithms, JWSVerifier verifier) {
    /** The algorithms of access tokens. */
    static final List<JWSAlgorithm> ALGORITHMS = List.of(JWSAlgorithm.RS256, JWSAlgorithm.ES256, JWSAlgorithm.EdDSA);

    private static final int MIN_RSA_BITS = 2048;

    /** Converts a JWK. Returns empty if it is not a signing key for one of the accepted algorithms. */
    static Optional<VerificationKey> of(JWK jwk, List<JWSAlgorithm> accepted) throws JOSEException {
        Optional<JWSVerifier> verifier = jwk.getKeyID() == null ? Optional.empty() : verifierOf(jwk);
        return verifier.filter(
                        found -> jwk.getKeyUse() == null || jwk.getKeyUse().equals(KeyUse.SIGNATURE))
                .map(found -> new VerificationKey(algorithmsOf(jwk, found, accepted), found))
                .filter(key -> !key.algorithms().isEmpty());
    }

    /** Returns a key that verifies ECDSA signatures with the given provider. Any other key is returned as it is. */
    VerificationKey withEcdsaProvider(Provider provider) {
        if (!(verifier instanceof ECDSAVerifier ecdsa)) {
            return this;
        }
        try {
            ECDSAVerifier copy = new ECDSAVerifier(ecdsa.getPublicKey());
            copy.getJCAContext().setProvider(provider);
            return new VerificationKey(algorithms, copy);
        } catch (JOSEException e) {
            throw new IllegalStateException("failed to copy a verifier whose key was already accepted", e);
        }
    }

    /** The type of a key limits its algorithms too, because the keys of Microsoft Entra ID do not name an algorithm. */
    private static List<JWSAlgorithm> algorithmsOf(JWK jwk, JWSVerifier verifier, List<JWSAlgorithm> accepted) {
        return accepted.stream()
                .filter(verifier.supportedJWSAlgorithms()::contains)
                .filter(algorithm ->
                        jwk.getAlgorithm() == null || jwk.getAlgorithm().equals(algorithm))
                .toList();
    }

    private static Optional<JWSVerifier> verifierOf(JWK jwk) throws JOSEException {
        if (jwk instanceof RSAKey rsa && rsa.size() >= MIN_RSA_BITS) {
            return Optional.of(new RSASSAVerifier(rsa.toPublicJWK()));
        }
        if (jwk instanceof ECKey ec && List.of(Curve.P_256, Curve.P_384).contains(ec.getCurve())) {
            return Optional.of(new ECDSAVerifier(ec.toPublicJWK()));
        }
        if (jwk instanceof OctetKeyPair pair && pair.getCurve().equals(Curve.Ed25519)) {
            return Optional.of(new Ed25519Verifier(pair));
        }
        return Optional.empty();
    }
}
