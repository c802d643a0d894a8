package health.countersign.gateway.x12;

import health.countersign.gateway.x12.syntax.ContentIdGenerator;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Interchange;
import health.countersign.gateway.x12.syntax.Interchange.EnvelopeError;
import health.countersign.gateway.x12.syntax.Interchange.Group;
import health.countersign.gateway.x12.syntax.Interchange.TransactionSet;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import health.countersign.gateway.x12.syntax.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One claim from an X12 837 file, together with the loops that enclose it. A loop is a group of related segments.
 *
 * @param provider the billing provider's loop (2000A), starting at its HL segment
 * @param subscriber the subscriber's loop (2000B)
 * @param dependent the dependent patient's loop (2000C); empty if the subscriber is the patient
 * @param claim the claim's loop (2300), including its nested loops
 */
public record Parsed837Claim(
        Interchange interchange,
        Group group,
        TransactionSet set,
        Loop provider,
        Loop subscriber,
        Loop dependent,
        Loop claim) {
    private static final String PROFESSIONAL = "005010X222";
    private static final String INSTITUTIONAL = "005010X223";

    /**
     * The nesting depths of X12 hierarchical levels. The key is a level code (HL03), and the value is its depth. The
     * codes are 20 (billing provider), 22 (subscriber) and 23 (patient).
     */
    private static final Map<String, Integer> LEVELS = Map.of("20", 0, "22", 1, "23", 2);

    /**
     * An X12 transaction set with its claims.
     *
     * @param claims the accepted claims; empty if the set or its functional group has envelope errors
     * @param notAccepted the claims that could be parsed but were not accepted because of envelope errors
     */
    record Batch(
            TransactionSet set,
            List<EnvelopeError> errors,
            List<Parsed837Claim> claims,
            List<Parsed837Claim> notAccepted) {
        static Batch of(Interchange interchange, Group group, TransactionSet set) {
            List<EnvelopeError> errors = new ArrayList<>(set.errors());
            List<Parsed837Claim> claims = new ArrayList<>();
            String guide = new Transaction(interchange, group, set).guide();
            if (!set.header().get(1).equals("837")) {
                errors.add(new EnvelopeError(
                        "1",
                        "ST01 is '%s', but only 837 is supported."
                                .formatted(set.header().get(1))));
            } else if (!guide.startsWith(PROFESSIONAL) && !guide.startsWith(INSTITUTIONAL)) {
                errors.add(new EnvelopeError(
                        "I6",
                        ("The X12 version of the transaction set is '%s', but only %s (837P) and %s"
                                        + " (837I) are supported.")
                                .formatted(guide, PROFESSIONAL, INSTITUTIONAL)));
            } else {
                collect(
                        new Parsed837Claim(interchange, group, set, Loop.NONE, Loop.NONE, Loop.NONE, Loop.NONE),
                        claims,
                        errors);
            }
            boolean accepted = errors.isEmpty() && group.errors().isEmpty();
            return new Batch(set, List.copyOf(errors), accepted ? claims : List.of(), accepted ? List.of() : claims);
        }
    }

    private static void collect(Parsed837Claim in, List<Parsed837Claim> claims, List<EnvelopeError> errors) {
        Loop heading = in.set.body().before("HL");
        if (!heading.first("BHT").exists()) {
            errors.add(new EnvelopeError("5", "The segment BHT is missing.", Segment.of("IK3", "BHT", 2, "", "3")));
        }
        int position = heading.segments().size() + 2;
        List<Loop> parents = new ArrayList<>();
        for (Loop level : in.set.body().split("HL")) {
            Optional<String> problem = hierarchyProblem(level, parents);
            if (problem.isPresent()) {
                String message = "The hierarchical level (HL) at segment %d %s.".formatted(position, problem.get());
                errors.add(new EnvelopeError("5", message, Segment.of("IK3", "HL", position, "2000", "7")));
                return;
            }
            parents.subList(LEVELS.get(level.first("HL").get(3)), parents.size())
                    .clear();
            parents.add(level.before("CLM"));
            Loop dependent = parents.size() > 2 ? parents.get(2) : Loop.NONE;
            for (Loop claim : level.split("CLM")) {
                claims.add(new Parsed837Claim(
                        in.interchange, in.group, in.set, parents.get(0), parents.get(1), dependent, claim));
            }
            position += level.segments().size();
        }
        boolean misplaced = heading.first("CLM").exists();
        if (misplaced || claims.isEmpty()) {
            String message = misplaced
                    ? "The transaction set has a claim (CLM) that is not under an HL."
                    : "The transaction set has no claim (CLM).";
            errors.add(new EnvelopeError("5", message, Segment.of("IK3", "CLM", position, "2300", "3")));
        }
    }

    /**
     * Checks that an HL segment is correctly nested under its parent levels. Returns the error, or empty if the nesting
     * is valid.
     */
    private static Optional<String> hierarchyProblem(Loop level, List<Loop> parents) {
        Segment hl = level.first("HL");
        if (!LEVELS.containsKey(hl.get(3))) {
            return Optional.of("has an unsupported level code: HL03 must be 20, 22 or 23");
        }
        int depth = LEVELS.get(hl.get(3));
        if (depth == 0) {
            return level.first("CLM").exists()
                    ? Optional.of("has a claim directly under level 20: claims must be under level 22 or 23")
                    : Optional.empty();
        }
        if (depth > parents.size()) {
            return Optional.of("has no parent level: levels must nest in the order 20, 22, 23");
        }
        return hl.get(2).equals(parents.get(depth - 1).first("HL").get(1))
                ? Optional.empty()
                : Optional.of("has the wrong parent: HL02 must equal HL01 of the enclosing level");
    }

    /** Returns the type of the 837 in which a payer receives this claim. */
    public Kind kind() {
        return isInstitutional() ? Kind.INSTITUTIONAL_CLAIM : Kind.PROFESSIONAL_CLAIM;
    }

    boolean isInstitutional() {
        return new Transaction(interchange, group, set).guide().startsWith(INSTITUTIONAL);
    }

    /** Returns the patient control number (CLM01), by which the sender identifies the claim. */
    String number() {
        return clm().get(1);
    }

    Segment clm() {
        return claim.first("CLM");
    }

    Segment bht() {
        return set.body().first("BHT");
    }

    /**
     * Returns the X12 segments that apply to the claim as a whole. They end just before the first SBR segment (which
     * starts the data of another payer) or LX segment (which starts a service line).
     */
    Loop claimLevel() {
        return claim.before("SBR", "LX");
    }

    List<Loop> otherPayers() {
        return claim.before("LX").split("SBR");
    }

    List<Loop> lines() {
        return claim.split("LX");
    }

    Segment billingProvider() {
        return provider.first("NM1", "85");
    }

    Segment payer() {
        return subscriber.first("NM1", "PR");
    }

    /** Returns the subscriber's member id, which also covers the dependents. */
    String memberId() {
        return subscriber.first("NM1", "IL").get(9);
    }

    /** Returns the dependent if there is one, and otherwise the subscriber. */
    public X12Patient patient() {
        return dependent.segments().isEmpty()
                ? new X12Patient(subscriber.first("NM1", "IL"), subscriber.first("DMG"))
                : new X12Patient(dependent.first("NM1", "QC"), dependent.first("DMG"));
    }

    Segment patientName() {
        return patient().name();
    }

    /** Returns the id of the FHIR Claim. It depends only on the claim's content, not on the file or the delimiters. */
    UUID id() {
        return ContentIdGenerator.uuid(Stream.of(provider, subscriber, dependent, claim)
                .flatMap(loop -> loop.segments().stream())
                .filter(segment -> !segment.is("HL")));
    }

    /**
     * Returns an X12 interchange that contains only this claim. The new interchange reuses the control numbers of the
     * interchange in which the claim arrived.
     */
    byte[] toInterchange() {
        return new Transaction(interchange, group, set).withBody(body());
    }

    /** Returns the segments between ST and SE of a transaction set that contains only this claim. */
    public List<Segment> body() {
        List<Segment> body = new ArrayList<>(set.body().before("HL").segments());
        boolean isDependent = !dependent.segments().isEmpty();
        add(body, Segment.of("HL", 1, "", "20", 1), provider);
        add(body, Segment.of("HL", 2, 1, "22", isDependent ? 1 : 0), subscriber);
        if (isDependent) {
            add(body, Segment.of("HL", 3, 2, "23", 0), dependent);
        }
        body.addAll(claim.segments());
        return body;
    }

    private static void add(List<Segment> body, Segment hl, Loop level) {
        body.add(hl);
        body.addAll(level.segments().subList(1, level.segments().size()));
    }
}
