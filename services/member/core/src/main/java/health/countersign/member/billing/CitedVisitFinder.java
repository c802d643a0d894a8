package health.countersign.member.billing;

import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the authors of the visits that a claim cites, also for an organization that cannot read visits. */
public final class CitedVisitFinder {
    private final LocalMember self;
    private final SqlSession session;
    private final Map<ChangeId, Map<String, Header>> cache = new HashMap<>();

    public CitedVisitFinder(LocalMember self, SqlSession session) {
        this.self = self;
        this.session = session;
    }

    /** Returns the authors of the Encounters that a change cites, by the Encounters' ids. */
    public Map<String, OrganizationId> authors(ChangeId change) {
        return headers(change).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, visit -> visit.getValue().author()));
    }

    /** Returns the headers of the changes that wrote the cited Encounters, by the Encounters' ids. */
    public Map<String, Header> headers(ChangeId change) {
        return cache.computeIfAbsent(change, this::find);
    }

    private Map<String, Header> find(ChangeId change) {
        List<Citation> citations = new ProposalTable(session)
                .find(change)
                .flatMap(stored -> new ChangeContentDecryptor(self, session)
                        .read(stored.header(), stored.ciphertext())
                        .opened())
                .map(opened -> opened.content().citations())
                .orElse(List.of());
        Map<String, Header> headers = new HashMap<>();
        for (Citation citation : citations) {
            new CommittedChangeTable(session)
                    .find(citation.change())
                    .ifPresent(cited -> citation.opened().stream()
                            .filter(leaf -> leaf.field() == DisclosableField.TYPE)
                            .filter(leaf -> citation.value(leaf.entry(), DisclosableField.TYPE)
                                    .equals(Optional.of("Encounter")))
                            .flatMap(leaf -> citation.value(leaf.entry(), DisclosableField.ID).stream())
                            .forEach(id -> headers.put(id, cited.evidence().header())));
        }
        return headers;
    }
}
