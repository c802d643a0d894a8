package health.countersign.fhirapi.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.StructureValidator;
import health.countersign.store.ChangeContentEraser;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks how Groups are stored, exported and erased. */
class GroupTest extends BulkExportFixture {
    private static final String ANA = "{'entity':{'reference':'Patient/ana','display':'Ana Varnholt'}}";
    private static final String BOB = "{'entity':{'reference':'Patient/bob'}}";

    private CardId ana;
    private CardId bob;
    private Client client;

    @BeforeEach
    void createRecords() {
        ana = open("ana");
        bob = open("bob");
        write(A, bob, observation("pulse", "bob", "vital-signs"));
        client = client(A);
    }

    @Test
    void groupBelongsToOneOrganizationAndItsMembersAreAudited() {
        HttpResponse<String> created = client.send("POST", "Group", """
                {'resourceType':'Group','type':'person','actual':true,'identifier':[{'system':'urn:lists','value':'7'}],
                'member':[%s]}""".formatted(ANA));
        String path = "Group/" + tree(expect(201, created)).path("id").asText();
        JsonNode found = tree(expect(200, client.get("Group?identifier=urn:lists%7C7")));

        assertThat(StructureValidator.r4().check(tree(expect(200, client.get(path)))))
                .isEmpty();
        assertThat(auditLog(A, ana)).containsExactly("fhir update of " + path, "fhir members of " + path);
        assertThat(found.path("total").asInt()).isOne();
        assertThat(expect(
                        422,
                        client.send("PUT", path, found.at("/entry/0/resource").toString())))
                .contains("subsetted");
        assertThat(tree(client.get("Group?identifier=8").body()).path("total").asInt())
                .isZero();
        expect(404, client(B).get(path));
        expect(403, client(A, "app", "system/Patient.cruds").get(path));
        expect(403, client(A, "app", "cards:read").send("DELETE", path, ""));
        expect(204, client.send("DELETE", path, ""));
        expect(404, client.get(path));
    }

    @Test
    void rejectsGroupsThatItCannotExportOrErase() {
        assertThat(expect(422, client.putGroup("g", ANA + ",{'entity':{'reference':'Patient/nobody'}}")))
                .contains("Group.member[1]");
        assertThat(expect(422, client.putGroup("g", "{'colour':'red'}"))).contains("structure");
        for (String fields : List.of(
                "'type':'person','actual':false",
                "'type':'device','actual':true",
                "'type':'person','actual':true,'modifierExtension':[{'url':'urn:not','valueBoolean':true}]")) {
            assertThat(expect(422, client.send("POST", "Group", "{'resourceType':'Group'," + fields + "}")))
                    .contains("group-unsupported");
        }
        expect(400, client.send("PUT", "Group/g", "{'resourceType':'Group','id':'h','type':'person','actual':true}"));
    }

    @Test
    void exportsCurrentMembersAndAllDataOfNewMembers() {
        String left = "{'entity':{'reference':'Patient/bob'},'period':{'end':'2020-01-01'}}";
        String inactive = "{'entity':{'reference':'Patient/bob'},'inactive':true}";
        expect(201, client.putGroup("g", String.join(",", ANA, left, inactive)));
        awaitNextMillisecond();
        Export first = client.export("Group/g/$export");
        expect(200, client.putGroup("g", ANA + "," + BOB, "if-match", "W/\"1\""));

        assertThat(first.labels()).containsExactly("ana");
        assertThat(client.export("Group/g/$export?_since=" + first.transactionTime())
                        .labels())
                .containsExactly("bob", "pulse");
    }

    @Test
    void erasureRemovesTheMemberFromGroupsAndRunningExports() {
        expect(201, client.putGroup("g", ANA + "," + BOB));
        Export export = client.export("Group/g/$export");

        hospital.run(session -> new ChangeContentEraser(session).eraseOwnCopy(ana));

        assertThat(expect(200, client.get("Group/g"))).contains("Patient/bob").doesNotContain("ana", "Varnholt");
        assertThat(export.labels()).containsExactly("bob", "pulse");
        expect(412, client.putGroup("g", BOB, "if-match", "W/\"1\""));
        expect(422, client.putGroup("g", ANA));
    }
}
