package health.countersign.member.admission;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.IdentityWarning;
import health.countersign.member.link.IdentityWarningFinder;
import health.countersign.member.party.CareNetworkTestBase;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.content.Content;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.RemoteMatch;
import health.countersign.store.entry.RemoteMatchTable;
import health.countersign.store.entry.RemoteMatchTable.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Base class that carries lookups and admissions between the members, as {@link AdmissionTask} and the routes do. */
abstract class AdmissionTestBase extends CareNetworkTestBase {
    /** The members that do not respond to lookups and requests for admission. */
    final Set<String> unreachable = new HashSet<>();

    static String ssn(String value) {
        return "'identifier':[{'system':'http://hl7.org/fhir/sid/us-ssn','value':'%s'}]".formatted(value);
    }

    static Content.Entry allergy() {
        return entry("AllergyIntolerance", "a1", "'patient':{'reference':'Patient/p1'},'code':{'text':'Penicillin'}");
    }

    Optional<TreatmentQuery> query(String provider, CardId card) {
        return member(provider).read(session -> TreatmentQuery.of(self(provider), session, card, "a test", now));
    }

    /** Asks the parties of a provider's card, and stores their matches. */
    void lookUp(String provider, CardId card) {
        query(provider, card).ifPresent(query -> {
            TreatmentQuery sent = TreatmentQuery.parse(query.tree());
            List<RemoteMatch> found = parties(card).stream()
                    .filter(party -> party.equals(provider) || !unreachable.contains(party))
                    .flatMap(party -> member(party)
                            .read(session -> new TreatmentMatcher(self(party), session, now).find(sent, id(provider)))
                            .disclosed()
                            .stream())
                    .toList();
            member(provider)
                    .write(session -> new RemoteMatchRecorder(self(provider), session, query, now).record(found));
        });
    }

    Optional<Submission> admission(String party, String provider, AdmissionRequest request) {
        return member(party)
                .read(session -> new AdmissionPlanner(self(party), session, now).plan(request, id(provider)));
    }

    /** Looks up the patient of a card, gets the provider admitted to the certain matches, and links them. */
    void follow(String provider, CardId card) {
        lookUp(provider, card);
        for (Row row : matches(provider, card)) {
            Optional<TreatmentQuery> query = query(provider, card).filter(_ -> row.isPursued());
            if (query.isPresent() && admit(provider, new AdmissionRequest(row.other(), query.get(), false, false))) {
                link(provider, query.get(), row);
            }
        }
    }

    /** Returns whether the provider is a party afterward. */
    boolean admit(String provider, AdmissionRequest request) {
        for (String party : parties(request.card())) {
            if (PROVIDERS.contains(party) && !unreachable.contains(party) && !party.equals(provider)) {
                try {
                    admission(party, provider, request)
                            .ifPresent(handover -> commit(member(party).sign(handover)));
                    exchangeKeys();
                    return true;
                } catch (ProblemException refused) {
                    assertThat(refused.problem().status()).isIn(404, 409);
                }
            }
        }
        return parties(request.card()).contains(provider);
    }

    void link(String provider, TreatmentQuery query, Row row) {
        member(provider)
                .read(session -> new AdmittedCardLinker(self(provider), session, now).plan(query, row))
                .orElseThrow()
                .forEach(link -> commit(member(provider).signUnresolved(link)));
        member(provider).run(session -> new RemoteMatchTable(session).remove(row));
    }

    List<Row> matches(String provider, CardId card) {
        return member(provider).read(session -> new RemoteMatchTable(session).of(card));
    }

    Set<IdentityWarning> warnings(String provider, CardId card) {
        return member(provider).read(session -> new IdentityWarningFinder(session).of(List.of(card)));
    }

    /** Returns the entries that a provider shows for the patient of a card. */
    List<String> record(String provider, CardId card) {
        return member(provider).<Set<CardId>>read(session -> new LinkedCardFinder(session).of(card)).stream()
                .flatMap(linked -> member(provider).names(linked).stream())
                .toList();
    }

    LocalMember self(String member) {
        return member(member).self();
    }
}
