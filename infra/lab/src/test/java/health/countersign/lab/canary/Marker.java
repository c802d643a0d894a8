package health.countersign.lab.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Sha256;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/**
 * A unique string that a scenario sends, and the rules for where it may and must be found. A marker is forbidden
 * everywhere until a rule allows it.
 */
final class Marker {
    /** One way in which one organization has a marker. */
    record Access(OrganizationId organization, Exposure exposure) {
        @Override
        public String toString() {
            return "at %s (%s)".formatted(organization, exposure);
        }
    }

    private final String name;
    private final Set<Access> allowed = new HashSet<>();
    private final Set<Access> required = new HashSet<>();
    private final Set<Access> requiredAfterSharing = new HashSet<>();

    Marker(String name) {
        this.name = name;
    }

    /** Derives a word of 14 capital letters from a name. It is a valid identifier or name in all formats. */
    static String word(String name) {
        byte[] hash = Sha256.of(name.getBytes(UTF_8));
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < 14; i++) {
            word.append((char) ('A' + Math.floorMod(hash[i], 26)));
        }
        return word.toString();
    }

    String name() {
        return name;
    }

    /** Returns the string to send. */
    String text() {
        return word(name);
    }

    /** Declares the organizations that must store the marker, and must serve it to their staff. */
    Marker readBy(OrganizationId... organizations) {
        return allow(EnumSet.range(Exposure.STORED, Exposure.FEED), organizations)
                .require(EnumSet.of(Exposure.STORED, Exposure.HISTORY), organizations);
    }

    /** Declares the organizations that had the marker before it was labeled. They store it, but serve it to no user. */
    Marker labeledAfterReaching(OrganizationId... organizations) {
        return allow(EnumSet.of(Exposure.STORED, Exposure.JOURNAL), organizations)
                .erasedAfterReaching(organizations);
    }

    /**
     * Declares the organizations that had the marker before it was erased. The manual lists what remains: the
     * ciphertext in Kafka until the keys are rotated, and the copies that other systems have received.
     */
    Marker erasedAfterReaching(OrganizationId... organizations) {
        return allow(EnumSet.of(Exposure.KAFKA, Exposure.FEED), organizations)
                .requireAfterSharing(Exposure.STORED, organizations);
    }

    Marker allow(Set<Exposure> exposures, OrganizationId... organizations) {
        return add(allowed, exposures, organizations);
    }

    /** Allows the exposures, and makes them positive controls: the final search must find the marker there. */
    Marker require(Set<Exposure> exposures, OrganizationId... organizations) {
        return allow(exposures, organizations).add(required, exposures, organizations);
    }

    /** Adds a positive control for the search of the stored data that precedes all labels and erasures. */
    Marker requireAfterSharing(Exposure exposure, OrganizationId... organizations) {
        return add(requiredAfterSharing, Set.of(exposure), organizations);
    }

    private Marker add(Set<Access> rules, Set<Exposure> exposures, OrganizationId... organizations) {
        for (OrganizationId organization : organizations) {
            exposures.forEach(exposure -> rules.add(new Access(organization, exposure)));
        }
        return this;
    }

    boolean allows(Access access) {
        return allowed.contains(access);
    }

    Set<Access> required() {
        return Set.copyOf(required);
    }

    Set<Access> requiredAfterSharing() {
        return Set.copyOf(requiredAfterSharing);
    }
}
