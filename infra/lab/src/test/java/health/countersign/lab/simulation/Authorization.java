package health.countersign.lab.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** A hospital's request for one unit of each service of a visit, and its result. */
record Authorization(
        String number, Story story, boolean isUrgent, Person.Card card, LocalDate day, List<String> codes) {

    /** The course of a request, with the outcome that the report must show. */
    enum Story {
        APPROVED("approved"),
        APPROVED_AFTER_EXTENSION("approved"),
        ONLY_FIRST_SERVICE_APPROVED("modified"),
        APPROVED_FOR_EARLIER_DAYS("modified"),
        DENIED("denied"),
        UNANSWERED("open"),
        CANCELED("canceled");

        final String outcome;

        Story(String outcome) {
            this.outcome = outcome;
        }
    }

    boolean isExtended() {
        return story == Story.APPROVED_AFTER_EXTENSION;
    }

    boolean isDecided() {
        return story != Story.UNANSWERED && story != Story.CANCELED;
    }

    /** Returns whether the payer has issued the number, so that the office puts it on its bills. */
    boolean isIssued() {
        return isDecided() && story != Story.DENIED;
    }

    /** Returns the payer's review action for a service. */
    String action(String code) {
        return switch (story) {
            case DENIED -> "A3";
            case ONLY_FIRST_SERVICE_APPROVED -> code.equals(codes.get(0)) ? "A1" : "A3";
            case APPROVED_FOR_EARLIER_DAYS -> "A6";
            default -> "A1";
        };
    }

    boolean hasDeniedService() {
        return codes.stream().map(this::action).anyMatch("A3"::equals);
    }

    /** Returns the only approved day. In a longer period, the bills of other visits would use up the approval. */
    LocalDate approvedDay() {
        return story == Story.APPROVED_FOR_EARLIER_DAYS ? day.minusDays(1) : day;
    }

    boolean covers(Claim.Service service) {
        return isIssued()
                && codes.contains(service.code())
                && action(service.code()).equals("A1");
    }

    /** Returns the findings that a bill with this number must have, in alphabetical order. */
    List<String> findingsOn(Claim claim) {
        List<String> findings = new ArrayList<>();
        if (!claim.services.stream().allMatch(this::covers)) {
            findings.add("authorization-exceeded");
        }
        if (claim.decisionsOf(claim.payer).stream().anyMatch(this::isIgnoredBy)) {
            findings.add("authorization-ignored");
        }
        return claim.isClosed ? List.of() : findings;
    }

    /** An 835 without lines does not say which service it denies, unless it denies all of them. */
    private boolean isIgnoredBy(Decision decision) {
        boolean isAttributable = decision.isItemized()
                || decision.isDenial()
                || decision.claim().services.stream().allMatch(this::covers);
        return isAttributable
                && decision.lines().stream()
                        .filter(line -> covers(line.service()))
                        .flatMap(line -> line.adjustments().stream())
                        .anyMatch(adjustment -> adjustment.code().matches("..\\*(50|197|198)"));
    }
}
