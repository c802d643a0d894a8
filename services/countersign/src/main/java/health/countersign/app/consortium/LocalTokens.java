package health.countersign.app.consortium;

import health.countersign.app.console.CommandFailure;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.LocalIssuer;
import health.countersign.platform.operations.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;

/** The issuer of tokens on this machine: whoever may read its directory may speak for the organizations. */
public final class LocalTokens {
    static final String ISSUER = "countersign-laptop";

    private final ConsortiumFiles files;
    private final LocalIssuer issuer;

    private LocalTokens(ConsortiumFiles files, LocalIssuer issuer) {
        this.files = files;
        this.issuer = issuer;
    }

    /** Uses the key in the directory, or makes it, and publishes its public half. */
    static void publish(ConsortiumFiles files) throws IOException {
        LocalIssuer.at(files.issuerKey(), ISSUER, WallClock.system()).publish(files.issuerKeys());
    }

    /** The issuer of a consortium that was started in this directory. */
    public static LocalTokens of(ConsortiumFiles files) {
        if (!Files.exists(files.issuerKey())) {
            throw CommandFailure.unreachable(
                    "there is no token issuer in %s: start the consortium there first, or use --token"
                            .formatted(files.directory()),
                    null);
        }
        try {
            return new LocalTokens(files, LocalIssuer.at(files.issuerKey(), ISSUER, WallClock.system()));
        } catch (IOException unreadable) {
            throw CommandFailure.unreachable(unreadable.getMessage(), unreadable);
        }
    }

    /**
     * A token of ten minutes for the organization's own programs, and for the notification service where all share one.
     */
    public String token(OrganizationId organization, String subject, Set<String> scopes) {
        Audiences audiences = audiences();
        Set<String> own = new TreeSet<>(Set.of(audiences.service(organization)));
        if (audiences.notification().equals(Audiences.COMMON)) {
            own.add(Audiences.COMMON);
        }
        return issuer.issue(own, organization, subject, scopes);
    }

    /** The same for one service only, perhaps another organization's. */
    public String tokenAt(OrganizationId service, OrganizationId organization, String subject, Set<String> scopes) {
        return issuer.issue(Set.of(audiences().service(service)), organization, subject, scopes);
    }

    /** The same for the notification service at which people of this machine watch. */
    public String watching(OrganizationId organization, String subject, Set<String> scopes) {
        return issuer.issue(Set.of(audiences().notification()), organization, subject, scopes);
    }

    /** The same for somebody who reads her own record at an organization; named by the id of her Patient. */
    public String ofPatient(OrganizationId organization, String patient) {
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
