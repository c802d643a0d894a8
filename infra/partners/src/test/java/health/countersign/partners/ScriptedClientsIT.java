package health.countersign.partners;

import health.countersign.processes.LongRunning;
import health.countersign.processes.ThirdPartyScriptRunner;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests JavaScript and Python clients. Each runs in a script that contains its own assertions. */
@ExtendWith(ProxiedConsortiumExtension.class)
@TestInstance(Lifecycle.PER_CLASS)
@LongRunning
class ScriptedClientsIT {
    private static final String ORGANIZATION = "clinic";

    private final ProxiedConsortiumFixture organizations;
    private String patient;

    ScriptedClientsIT(ProxiedConsortiumFixture organizations) {
        this.organizations = organizations;
    }

    @BeforeAll
    void createRecords() {
        patient = GrowthChartFixture.create(HapiClientFactory.client(organizations, ORGANIZATION));
    }

    @ParameterizedTest
    @ValueSource(strings = {"fhir-kit-client.js", "fhirclient.js", "medplum.js"})
    void clientsFromNpmWork(String script) {
        run(ThirdPartyScriptRunner.javascript(), script);
    }

    @ParameterizedTest
    @ValueSource(strings = {"smart.py", "beda.py"})
    void clientsFromPyPiWork(String script) {
        run(ThirdPartyScriptRunner.python("python"), script);
    }

    private void run(ThirdPartyScriptRunner kit, String script) {

        kit.run(script, organizations.url(ORGANIZATION), organizations.token(ORGANIZATION), patient);
    }
}
