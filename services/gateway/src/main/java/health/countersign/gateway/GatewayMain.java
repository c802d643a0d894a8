package health.countersign.gateway;

import health.countersign.platform.Launcher;

/** Runs the gateway. */
public final class GatewayMain {
    private GatewayMain() {}

    public static void main(String[] arguments) {
        Launcher.run("gateway", GatewaySettings.class, GatewayVerticle::new, arguments);
    }
}
