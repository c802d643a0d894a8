package health.countersign.claims.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.runtime.ChangeUpdateNotifier;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.CheckParties;
import health.countersign.store.check.CheckTable;
import health.countersign.store.check.StoredLine;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Base class for tests of checks that need no file storage. The JSON of all methods uses single quotes. */
abstract class CheckTestBase extends InMemoryConsortiumTestBase {
    static final String PAYER = "insurer";
    static final String OFFICE = "billing-office";
    static final String A = "hospital-a";
    static final String B = "hospital-b";
    static final AttachmentReference FILE =
            new AttachmentReference(1, Digest.of(new byte[1]), Digest.of(new byte[2]), Bytes.random(32));

    /** Returns a check whose lines each have the amount 10. */
    static CheckRequest request(String payee, String... lines) {
        String body = "{'number':'K1','date':'2026-04-20','currency':'USD','total':%d,'payee':{%s},'lines':[%s]}"
                .formatted(10 * lines.length, payee, String.join(",", lines));
        return CheckRequest.parse(UUID.randomUUID(), body.replace('\'', '"').getBytes(UTF_8));
    }

    static String claimLine(String number, String family, String given, String memberId) {
        return ("{'kind':'claim','amount':10,'charge':20,'number':'%s',"
                        + "'patient':{'family':'%s','given':'%s','memberId':'%s'}}")
                .formatted(number, family, given, memberId);
    }

    static String adjustment(String reference) {
        return "{'kind':'adjustment','amount':10,'reason':'WO','reference':'%s'}".formatted(reference);
    }

    static CheckEntry entry(CheckRequest request, String payee, String office) {
        return CheckEntry.of(request.id(), request.heading(), parties(payee, office), request.file(), FILE);
    }

    static CheckParties parties(String payee, String office) {
        return new CheckParties(new OrganizationId(PAYER), new OrganizationId(payee), new OrganizationId(office));
    }

    /** Returns the components that sign changes within a transaction. They cannot publish changes or store files. */
    CheckDependencies dependencies(String member) {
        InMemoryConsortium.MemberNode node = consortium.member(member);
        ChangeUpdateNotifier waiters = new ChangeUpdateNotifier(null, () -> Future.succeededFuture(List.of()));
        Submitter submitter = new Submitter(null, null, node.signer(), null, waiters, () -> 0);
        return new CheckDependencies(node.self(), null, submitter, null, InstantSource.fixed(InMemoryConsortium.NOW));
    }

    /** Returns the change that writes an entry of a check's card. */
    Submission change(String author, CardId card, int position, Content.Entry entry, Optional<Parties> opens) {
        return consortium
                .member(author)
                .write(session -> new CheckEntryVersions(session, card, position).replaceWith(entry, "", opens));
    }

    /** Commits a check, and stores its lines at each party. */
    CheckEntry store(CheckRequest request, String payee, String office) {
        CheckEntry check = entry(request, payee, office);
        consortium.write(
                PAYER,
                change(
                        PAYER,
                        check.card(),
                        0,
                        check.encode(),
                        Optional.of(check.parties().all())));
        List<StoredLine> lines = request.file().lines().stream()
                .map(line -> StoredLine.of(check.card(), line))
                .toList();
        Stream.of(PAYER, payee, office)
                .distinct()
                .forEach(party -> consortium
                        .member(party)
                        .run(session -> new CheckLineTable(session)
                                .add(new CheckTable(session).add(check, 0, !party.equals(PAYER)), lines)));
        return check;
    }

    /** Creates a card for Ann with a claim that has the NPI 77 and the member id M-5000. */
    CardId bill(String author, String family, String number) {
        CardId card = consortium.openCard(
                A, resource("Patient", "p1", "'name':[{'family':'%s','given':['Ann']}]".formatted(family)));
        String provider = author.equals(OFFICE) ? "Hospital A" : "";
        consortium.write(
                author, InMemoryConsortium.change(card, resource("Claim", "c1", """
                'patient':{'reference':'Patient/p1'},'identifier':[{'value':'%s'}],
                'provider':{'identifier':{'value':'77'},'display':'%s'},'insurer':{'display':'Insurer'},
                'insurance':[{'coverage':{'identifier':{'value':'M-5000'}}}]""".formatted(number, provider))));
        return card;
    }

    static Content.Entry resource(String type, String id, String fields) {
        return InMemoryConsortium.entry(type, id, fields.replace('\'', '"'));
    }
}
