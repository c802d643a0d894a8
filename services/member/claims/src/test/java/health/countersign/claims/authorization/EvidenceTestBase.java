package health.countersign.claims.authorization;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.claims.account.BillingTestBase;
import health.countersign.claims.confidential.ClaimRestrictionPlanner;
import health.countersign.domain.Digest;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Base class for tests of who reads a prior authorization. */
public abstract class EvidenceTestBase extends BillingTestBase {
    static final byte[] BUNDLE = "{ \"resourceType\" : \"Bundle\", \"id\": \"é\" }\r\n".getBytes(UTF_8);

    private static final String PAS = "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/extension-";
    private static final String AUTHORIZATION =
            "'status':'active','use':'preauthorization','created':'" + InMemoryConsortium.NOW + "'";

    static Content.Entry request(String id, String... fields) {
        String category = "'supportingInfo':[{'sequence':1,'category':{'coding':[{"
                + "'system':'https://countersign.health/supporting-info','code':'pas-request'}]}}]";
        Stream<String> common = Stream.of(AUTHORIZATION, insurer(INSURER), category, "'item':[{'sequence':1}]");
        return entry("Claim", id, Stream.concat(common, Stream.of(fields)).toArray(String[]::new));
    }

    /** Returns an approval that has its number, {@code PA7}, only in the review action of its item. */
    static Content.Entry decision(String request) {
        return decision(request, "Claim/" + request);
    }

    static Content.Entry decision(String request, String reference) {
        return entry("ClaimResponse", "to-" + request, AUTHORIZATION, """
                'outcome':'complete','request':{'reference':'%1$s'},'item':[{'itemSequence':1,'adjudication':[{
                'extension':[{'url':'%2$sreviewAction','extension':[{'url':'number','valueString':'PA7'},
                {'url':'%2$sreviewActionCode','valueCodeableConcept':{'coding':[{'code':'A1'}]}}]}]}]}]
                """.formatted(reference, PAS));
    }

    static String itemWithNumber(String number) {
        return "'item':[{'sequence':1,'extension':[{'url':'%sauthorizationNumber','valueString':'%s'}]}]"
                .formatted(PAS, number);
    }

    /** Returns the signed changes of the evidence and of the request. */
    List<ProposalSubmitted> signRequest(String author, Content.Entry request) {
        return member(author)
                .signGroup(RequestEvidenceService.group(update(author, request), BUNDLE)
                        .toArray(Submission[]::new));
    }

    /** Commits a request with its evidence, after checking that all reviewers approve both. */
    List<ProposalSubmitted> submitRequest(String author, Content.Entry request) {
        List<ProposalSubmitted> group = signRequest(author, request);
        for (ProposalSubmitted change : group) {
            assertThat(consortium.deliver(change))
                    .containsKey(INSURER)
                    .allSatisfy((member, response) -> assertThat(response).isInstanceOf(ReviewResponse.Approval.class));
        }
        group.forEach(consortium::commit);
        return group;
    }

    /** Returns the confidential versions that an organization's service would write of its committed entries. */
    List<Submission> plan(String organization) {
        return member(organization).read(session -> {
            ClaimRestrictionPlanner planner =
                    new ClaimRestrictionPlanner(member(organization).self(), session, card);
            return planner.candidates().stream()
                    .flatMap(candidate -> planner.plan(candidate).stream())
                    .toList();
        });
    }

    Optional<Digest> evidenceAt(String organization, String request) {
        return member(organization)
                .read(session -> new RequestEvidenceFinder(session).find(card, request))
                .map(RequestEvidence::digest);
    }
}
