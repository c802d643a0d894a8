package health.countersign.platform.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Amendment;
import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Digest;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.PublicKey;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Builds epochs for tests in which only the members and their contacts (service addresses and token keys) matter. */
public final class SampleEpochs {
    private SampleEpochs() {}

    public static Epoch first(String... members) {
        return Epoch.first(document(1, Optional.empty(), members));
    }

    static Epoch next(Epoch before, List<Contact> contacts, String... members) {
        ConsortiumDocument next =
                document(before.version() + 1, Optional.of(before.document().hash()), members);
        return before.next(new Amendment(next, Optional.empty(), List.of(), contacts, List.of()));
    }

    private static ConsortiumDocument document(long version, Optional<Digest> previous, String... members) {
        Set<Role> roles = Set.of(new Role("medical"));
        return new ConsortiumDocument(
                new ConsortiumVersion("valley", version),
                previous,
                1,
                Stream.of(members)
                        .sorted()
                        .map(id -> new Organization(new OrganizationId(id), id, roles, keys(id)))
                        .toList(),
                Map.of(Section.IDENTITY, new SectionAccessRules(roles, roles, PolicyParser.parse("any(role:medical)"))),
                PolicyParser.parse("2 of (role:medical)"),
                "embedded",
                Map.of());
    }

    private static Organization.Keys keys(String id) {
        return new Organization.Keys(key(id + 1), key(id + 2), key(id + 3), key(id + 4));
    }

    private static PublicKey key(String label) {
        return PublicKey.of(Digest.of(label.getBytes(UTF_8)).bytes());
    }
}
