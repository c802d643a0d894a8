package health.countersign.gateway.cda;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * Decides whether an allergy or a problem has ended. Some systems mark every concern as completed, or repeat the onset
 * as the end, so neither of these ends a concern without other evidence.
 */
final class ConcernStatusReader {
    private static final String ACTIVE = "active";
    private static final int PROBLEM_STATUS = 6;
    private static final int ALLERGY_STATUS = 28;
    private static final Map<String, String> STATUSES =
            Map.of("55561003", ACTIVE, "73425007", "inactive", "413322009", "resolved");

    private final CdaTypeMapper types;
    private final ClinicalStatement statement;
    private final boolean isAllergy;
    private final NarrativeRow.Wording wording;
    private final String end;

    /** The status code of the concern act, or an empty string if the entry is not tracked as a concern. */
    private final String concern;

    ConcernStatusReader(CdaTypeMapper types, ClinicalStatement statement) {
        this.types = types;
        this.statement = statement;
        isAllergy = statement.kind() == EntryKind.ALLERGY;
        wording = types.narrative().rowOf(statement).wording();
        end = types.period(statement.element().first("effectiveTime"))
                .path("end")
                .asText();
        boolean tracked = isAllergy || statement.wrapper().code("code").equals("CONC");
        concern = tracked ? ClinicalStatement.status(statement.wrapper()) : "";
    }

    /** Returns the clinical status. */
    EntryStatus read() {
        String stated = CdaTypeMapper.firstText(
                ClinicalStatement.lookUpRelated(
                        statement.element(), isAllergy ? ALLERGY_STATUS : PROBLEM_STATUS, STATUSES),
                statement.lookUpStatusObservation(STATUSES));
        if (!stated.isEmpty() && !stated.equals(ACTIVE)) {
            return wording == NarrativeRow.Wording.CURRENT
                    ? EntryStatus.doubtful(ACTIVE, EntryStatus.CALLED_ACTIVE)
                    : EntryStatus.certain(stated, end);
        }
        boolean calledCurrent = stated.equals(ACTIVE) || wording == NarrativeRow.Wording.CURRENT;
        if (hasEnded(statement.element())) {
            return calledCurrent || (isAllergy && concern.equals(ACTIVE) && wording != NarrativeRow.Wording.ENDED)
                    ? EntryStatus.activeAfter(ACTIVE, end)
                    : EntryStatus.certain("resolved", end);
        }
        return calledCurrent ? EntryStatus.doubtful(ACTIVE, doubtAboutCurrent()) : withoutEnd();
    }

    private String doubtAboutCurrent() {
        if (isConcernClosed() || wording == NarrativeRow.Wording.ENDED) {
            return EntryStatus.CALLED_ACTIVE;
        }
        if (hasPassed(end)) {
            return EntryStatus.ACTIVE_POINT;
        }
        return concern.equals("completed") ? EntryStatus.ACTIVE_WITHOUT_END : "";
    }

    private EntryStatus withoutEnd() {
        if (wording == NarrativeRow.Wording.ENDED) {
            return concern.equals(ACTIVE) && !hasPassed(end)
                    ? EntryStatus.doubtful(ACTIVE, EntryStatus.CALLED_ENDED)
                    : EntryStatus.certain(hasPassed(end) ? "resolved" : "inactive", end);
        }
        if (isConcernClosed()) {
            return EntryStatus.certain("inactive", end);
        }
        if (hasPassed(end)) {
            return EntryStatus.doubtful(ACTIVE, EntryStatus.SAME_START_AND_END);
        }
        if (concern.equals("suspended")) {
            return EntryStatus.doubtful(ACTIVE, "The document marks it as suspended, but does not call it ended.");
        }
        return EntryStatus.doubtful(ACTIVE, concern.equals("completed") && end.isEmpty() ? EntryStatus.NO_END : "");
    }

    private boolean isConcernClosed() {
        return concern.equals("aborted") || (concern.equals("completed") && hasEnded(statement.wrapper()));
    }

    /** Returns whether an act has an end that has passed. An end on the day of its start is only a point in time. */
    private boolean hasEnded(CdaElement act) {
        ObjectNode period = types.period(act.first("effectiveTime"));
        String last = period.path("end").asText();
        return hasPassed(last)
                && !EntryStatus.day(last)
                        .equals(EntryStatus.day(period.path("start").asText()));
    }

    private boolean hasPassed(String time) {
        return !time.isEmpty() && !CdaTypeMapper.isBefore(types.documentTime(), time);
    }
}
