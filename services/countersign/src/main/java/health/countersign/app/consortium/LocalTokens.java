package health.countersign.app.consortium;

import health.countersign.app.console.CommandFailure;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.LocalIssuer;
import health.countersign.platform.operations.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;

/**
 * Issues access tokens with a key from the local consortium directory. Anyone who can read that directory can issue
 * tokens for its organizations.
 */
public final class LocalTokens {
    static final String ISSUER = "countersign-laptop";

    private final ConsortiumFiles files;
    private final LocalIssuer issuer;

    private LocalTokens(ConsortiumFiles files, LocalIssuer issuer) {
        this.files = files;
        this.issuer = issuer;
    }

    /** Loads or generates the issuer's key and publishes the public key. */
    static void publish(ConsortiumFiles files) throws IOException {
        LocalIssuer.loadOrCreate(files.issuerKey(), ISSUER, WallClock.system()).publish(files.issuerKeys());
    }

    /** Returns the issuer of the consortium that was started in the given directory. */
    public static LocalTokens of(ConsortiumFiles files) {
        if (!Files.exists(files.issuerKey())) {
            throw CommandFailure.unreachable(
                    "no token issuer found in %s; start the consortium there first, or use --token"
                            .formatted(files.directory()),
                    null);
        }
        try {
            return new LocalTokens(files, LocalIssuer.loadOrCreate(files.issuerKey(), ISSUER, WallClock.system()));
        } catch (IOException unreadable) {
            throw CommandFailure.unreachable(unreadable.getMessage(), unreadable);
        }
    }

    /**
     * Issues a ten-minute token for the organization's own programs. The token is also valid at the notification
     * service if all organizations share one.
     */
    public String token(OrganizationId organization, String subject, Set<String> scopes) {
        Audiences audiences = audiences();
        Set<String> accepted = new TreeSet<>(Set.of(audiences.service(organization)));
        if (audiences.notification().equals(Audiences.COMMON)) {
            accepted.add(Audiences.COMMON);
        }
        return issuer.issue(accepted, organization, subject, scopes);
    }

    /** Issues a ten-minute token for a single service, which may belong to another organization. */
    public String tokenAt(OrganizationId service, OrganizationId organization, String subject, Set<String> scopes) {
        return issuer.issue(Set.of(audiences().service(service)), organization, subject, scopes);
    }

    /** Issues a ten-minute token for the notification service that users of this machine connect to. */
    public String notificationToken(OrganizationId organization, String subject, Set<String> scopes) {
        return issuer.issue(Set.of(audiences().notification()), organization, subject, scopes);
    }

    /**
     * Issues a token with which a patient reads their own record at an organization. The patient is identified by the
     * id of the Patient resource.
     */
    public String patientToken(OrganizationId organization, String patient) {
        return issuer.issueToPatient(audiences().service(organization), organization, patient);
    }

    private Audiences audiences() {
        try {
            return Files.exists(files.addresses())
                    ? Addresses.read(files.addresses()).audiences()
                    : Audiences.ofOneMachine();
        } catch (IOException damaged) {
            throw CommandFailure.unreachable(damaged.getMessage(), damaged);
        }
    }
}
