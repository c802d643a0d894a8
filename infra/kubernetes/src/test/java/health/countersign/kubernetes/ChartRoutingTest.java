package health.countersign.kubernetes;

import static health.countersign.kubernetes.HelmChartRenderer.find;
import static health.countersign.kubernetes.HelmChartRenderer.parse;
import static health.countersign.kubernetes.HelmChartRenderer.settings;
import static health.countersign.kubernetes.HelmChartRenderer.traffic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how requests reach the programs, from outside the cluster and from each other. */
@Tag("campaign")
class ChartRoutingTest {
    private static final String NGINX = "nginx.ingress.kubernetes.io/";

    @TempDir
    private Path scratch;

    @Test
    void routeKeepsStreamsOpenAndLinksUseItsScheme() {
        List<KubernetesObject> release = HelmChartRenderer.render(HelmChartRenderer.values("hospital"));

        assertThat(find(release, "HTTPRoute", "demo-hospital-a-notification").spec())
                .isEqualTo(parse("""
                parentRefs: [{name: public, namespace: gateways, sectionName: https}]
                hostnames: [stream.hospital-a.example]
                rules:
                  - matches: [{path: {type: PathPrefix, value: /}}]
                    backendRefs: [{name: demo-hospital-a-notification, port: 8080}]
                    timeouts: {request: 0s}
                """));
        assertThat(HelmChartRenderer.ofKind(release, "Ingress", "BackendTLSPolicy"))
                .isEmpty();
        assertThat(settings(release, "demo-hospital-a").at("/fhir/public-url").asText())
                .isEqualTo("https://hospital-a.example/fhir");
        assertThat(settings(release, "demo-hospital-a-notification")
                        .at("/stream/public-url")
                        .asText())
                .isEqualTo("https://stream.hospital-a.example");
    }

    @Test
    void routeVerifiesTheCertificateOfItsBackend() throws Exception {
        List<KubernetesObject> release =
                render("hospital", "member: {tlsSecret: tls, internalUrl: 'https://hospital-a.example'}");

        assertThat(find(release, "BackendTLSPolicy", "demo-hospital-a").spec()).isEqualTo(parse("""
                targetRefs: [{group: "", kind: Service, name: demo-hospital-a, sectionName: api}]
                validation: {hostname: hospital-a.example, wellKnownCACertificates: System}
                """));
        assertThat(find(render("everything", "{}"), "BackendTLSPolicy", "demo-clinic-notification")
                        .spec()
                        .path("validation"))
                .isEqualTo(parse("""
                hostname: demo-clinic-notification
                caCertificateRefs: [{group: "", kind: ConfigMap, name: authorities}]
                """));
    }

    @Test
    void routeNeedsAGateway() {
        assertThatThrownBy(() -> render("trial", "httpRoute: {enabled: true}")).hasMessageContaining("parentRefs");
    }

    @Test
    void ingressNginxGetsItsAnnotationsOnRequest() throws Exception {
        assertThat(ingressAnnotations("controller: ingress-nginx")).isEqualTo(parse("""
                nginx.ingress.kubernetes.io/proxy-body-size: 100m
                nginx.ingress.kubernetes.io/proxy-buffering: "off"
                nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
                nginx.ingress.kubernetes.io/proxy-send-timeout: "3600"
                nginx.ingress.kubernetes.io/backend-protocol: HTTPS
                """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"className: ''", "className: nginx", "className: traefik", "controller: other"})
    void ingressHasOnlyTheOperatorsAnnotationsByDefault(String value) throws Exception {
        assertThat(ingressAnnotations(value + ", annotations: {a: b}")).isEqualTo(parse("a: b"));
    }

    @Test
    void operatorOverridesOrRemovesAnnotationsOfIngressNginx() throws Exception {
        JsonNode annotations = ingressAnnotations(
                "controller: ingress-nginx, annotations: {%sproxy-body-size: 1g, %sproxy-buffering: null}"
                        .formatted(NGINX, NGINX));

        assertThat(annotations.path(NGINX + "proxy-body-size").asText()).isEqualTo("1g");
        assertThat(annotations.has(NGINX + "proxy-buffering")).isFalse();
    }

    @Test
    void refusesToGuessTheIngressController() {
        assertThatThrownBy(() -> ingressAnnotations("controller: auto")).hasMessageContaining("set ingress.controller");
    }

    @Test
    void programsCallEachOtherOverTlsByServiceName() throws Exception {
        List<KubernetesObject> release =
                render("gateway", "{member: {tlsSecret: a}, notification: {tlsSecret: b}, gateway: {tlsSecret: c}}");

        JsonNode gateway = settings(release, "demo-hospital-a-gateway");
        assertThat(gateway.path("service").asText()).isEqualTo("https://demo-hospital-a:8080");
        assertThat(gateway.at("/feeds/ward/events").asText()).isEqualTo("https://demo-hospital-a-notification:8080");
        assertThat(settings(release, "demo-hospital-a").at("/auth/gateway/url").asText())
                .isEqualTo("https://demo-hospital-a-gateway:8080");
    }

    @Test
    void gatewayCallsItsServiceByTheNameInTheCertificate() throws Exception {
        List<KubernetesObject> release = render("gateway", """
                member: {tlsSecret: tls, internalUrl: "https://hospital-a.example:8443"}
                networkPolicy: {services: {ports: [8443]}}
                """);

        assertThat(settings(release, "demo-hospital-a-gateway").path("service").asText())
                .isEqualTo("https://hospital-a.example:8443");
        assertThat(traffic(release, "demo-hospital-a-gateway", "egress")).contains("8443");
        assertThat(traffic(release, "demo-hospital-a", "egress")).doesNotContain("8443");
    }

    @Test
    void gatewayTrustsTheIssuerOfItsServiceWithoutGettingItsKey(@TempDir Path folder) throws Exception {
        List<KubernetesObject> release = render("gateway", "{}");
        KubernetesObject gateway = find(release, "StatefulSet", "demo-hospital-a-gateway");

        new PodFolder(gateway, release).writeTo(folder);

        assertThat(gateway.environment()).containsEntry("COUNTERSIGN_NETWORK_TRUST", "/etc/countersign/network/ca.crt");
        assertThat(folder.resolve("network/ca.crt")).exists();
        assertThat(gateway.tree().toString()).contains("hospital-a-tls").doesNotContain("tls.key");
    }

    @Test
    void programsReachTheProxyAndTheCollectorButCallEachOtherDirectly() throws Exception {
        List<KubernetesObject> release = render("gateway", """
                network: {proxy: {url: "http://proxy.example:3128", except: [bigchaindb]}}
                tracing: {endpoint: "http://collector.example/v1/traces"}
                """);

        assertThat(HelmChartRenderer.ofKind(release, "Deployment", "StatefulSet"))
                .allSatisfy(program -> {
                    assertThat(traffic(release, program.name(), "egress")).contains("\"port\":3128,", "\"port\":80,");
                    assertThat(program.environment()
                                    .get("COUNTERSIGN_NETWORK_PROXY_EXCEPT")
                                    .split(","))
                            .contains(
                                    "demo-hospital-a",
                                    "demo-hospital-a-gateway",
                                    "demo-hospital-a-notification",
                                    "bigchaindb");
                });
        assertThat(traffic(release, "demo-lanes", "egress")).contains("\"port\":3128,");
    }

    private JsonNode ingressAnnotations(String ingress) throws IOException {
        String values = "{member: {host: a.example, tlsSecret: tls}, ingress: {enabled: true, %s}}".formatted(ingress);
        return find(render("gateway", values), "Ingress", "demo-hospital-a")
                .tree()
                .at("/metadata/annotations");
    }

    private List<KubernetesObject> render(String example, String changes) throws IOException {
        return HelmChartRenderer.render(HelmChartRenderer.values(example, changes), scratch.resolve("values.yaml"));
    }
}
