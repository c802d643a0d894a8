package health.countersign.member.reviewer;

import health.countersign.consortium.keys.PrivateWrappingKey;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.Wrap;
import health.countersign.member.identity.LocalMember;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that a proposal in Kafka is exactly what its author sent. The change id is a hash of the header only, so an
 * attacker could publish a copy with the same id but with altered content or encrypted keys (wraps). Reviewers must
 * ignore such a copy rather than refuse it. A refusal names only the change id, so it would also count against the
 * genuine proposal.
 */
record ProposalAuthenticityCheck(LocalMember self) {
    private record WrapSlot(OrganizationId reader, Wrap.Purpose purpose) {}

    /**
     * Checks that the proposal is exactly what its author sent. Returns an error code if it is not, or empty if it is
     * authentic.
     */
    Optional<String> violation(ProposalSubmitted submitted, int lane) {
        Header header = submitted.proposal().header();
        if (self.lane(header.card()) != lane) {
            return Optional.of("lane-wrong");
        }
        if (header.consortium().version() > self.epoch().version()) {
            return Optional.of("version-unknown");
        }
        if (!self.epochs().hasAuthorSignature(submitted.proposal())) {
            return Optional.of("signature-invalid");
        }
        if (!submitted.ciphertext().digest().equals(header.content().ciphertext())) {
            return Optional.of("ciphertext-other");
        }
        Epoch epoch = self.epochs().at(header.consortium().version()).epoch();
        Map<Boolean, List<Wrap>> wraps = submitted.wraps().stream()
                .filter(wrap -> wrap.purpose() != Wrap.Purpose.RESTRICTED)
                .collect(Collectors.partitioningBy(wrap -> wrap.section() == header.section()));
        return sectionWrapsValid(wraps.get(true), header, epoch)
                        && handoverWrapsValid(wraps.get(false), header, epoch)
                        && restrictedWrapsValid(submitted.wraps(), header, epoch)
                ? Optional.empty()
                : Optional.of("wraps-other");
    }

    /**
     * Checks the wraps that a change carries for sections that it does not write. Such wraps exist only to pass keys to
     * new parties in a handover. Each wrap is therefore valid only if:
     *
     * <ul>
     *   <li>the change is a handover,
     *   <li>the wrap is addressed to an organization in the new list of parties, and
     *   <li>the wrap contains its section's index key, the secret used to hash resource names in a change's header.
     * </ul>
     */
    private boolean handoverWrapsValid(List<Wrap> wraps, Header header, Epoch epoch) {
        List<OrganizationId> parties = header.handover().map(Handover::parties).orElse(List.of());
        return wraps.stream()
                .allMatch(wrap -> wrap.purpose() == Wrap.Purpose.INDEX
                        && parties.contains(wrap.reader())
                        && isValidWrap(wrap, header, epoch));
    }

    /**
     * Checks the wraps (encrypted keys) that a change carries for its own section. A change can introduce two new keys:
     * one encrypts the section, and the other hashes resource names for change headers. Every reader must get the same
     * two keys, signed by the author.
     *
     * <p>This organization cannot decrypt the other readers' wraps to compare the keys. It therefore compares the key
     * ids that the wraps declare.
     */
    private boolean sectionWrapsValid(List<Wrap> wraps, Header header, Epoch epoch) {
        if (!(epoch.usesOriginalProtocol() ? header.startsSection() : header.createsKeys())) {
            return wraps.isEmpty();
        }
        Set<WrapSlot> expected = new HashSet<>();
        for (OrganizationId reader : epoch.readers(header.section(), epoch.addressees(header))) {
            for (Wrap.Purpose purpose : Wrap.Purpose.ofSection()) {
                expected.add(new WrapSlot(reader, purpose));
            }
        }
        return wraps.size() == expected.size()
                && wraps.stream()
                        .map(wrap -> new WrapSlot(wrap.reader(), wrap.purpose()))
                        .allMatch(expected::remove)
                && indexKeys(wraps) <= 1
                && wraps.stream().allMatch(wrap -> isValidWrap(wrap, header, epoch));
    }

    /** Checks that exactly the audience of a restricted change gets the change's own key. */
    private boolean restrictedWrapsValid(List<Wrap> all, Header header, Epoch epoch) {
        List<Wrap> wraps = all.stream()
                .filter(wrap -> wrap.purpose() == Wrap.Purpose.RESTRICTED)
                .toList();
        return wraps.stream()
                        .map(Wrap::reader)
                        .sorted()
                        .toList()
                        .equals(header.audience()
                                .map(RestrictedAudience::members)
                                .orElse(List.of()))
                && wraps.stream()
                        .allMatch(wrap -> wrap.section() == header.section() && isValidWrap(wrap, header, epoch));
    }

    private static long indexKeys(List<Wrap> wraps) {
        return wraps.stream()
                .filter(wrap -> wrap.purpose() == Wrap.Purpose.INDEX)
                .map(Wrap::key)
                .distinct()
                .count();
    }

    private boolean isValidWrap(Wrap wrap, Header header, Epoch epoch) {
        Organization author = epoch.document().organization(header.author()).orElseThrow();
        return wrap.card().equals(header.card())
                && wrap.consortium().equals(header.consortium())
                && hasKeyOfHeader(wrap, header)
                && PrivateWrappingKey.isSignedBy(wrap, author, self.signatures());
    }

    private static boolean hasKeyOfHeader(Wrap wrap, Header header) {
        return switch (wrap.purpose()) {
            case INDEX ->
                header.audience().stream().allMatch(audience -> audience.index().equals(wrap.key()));
            case SECTION -> wrap.key().equals(header.content().key());
            case RESTRICTED -> header.audience().map(RestrictedAudience::key).equals(Optional.of(wrap.key()));
        };
    }
}
