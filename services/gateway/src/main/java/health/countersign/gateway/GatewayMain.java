package health.countersign.gateway;

import health.countersign.platform.Launcher;

/** The entry point of the gateway, which connects HL7 v2, C-CDA and X12 systems to an organization's FHIR service. */
public final class GatewayMain {
    private GatewayMain() {}

    public static void main(String[] arguments) {
        Launcher.run("gateway", GatewaySettings.class, GatewayVerticle::new, arguments);
    }
}
