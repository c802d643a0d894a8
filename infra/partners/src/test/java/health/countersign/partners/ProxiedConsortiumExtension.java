package health.countersign.partners;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogConfigurator;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * JUnit extension that injects a {@link ProxiedConsortiumFixture}. The fixture is started once and shared by all test
 * classes. After each class, the extension reports a failure if any recorded response was not valid FHIR.
 */
final class ProxiedConsortiumExtension implements ParameterResolver, AfterAllCallback {
    private static final Namespace NAMESPACE = Namespace.create(ProxiedConsortiumExtension.class);

    /** The resources that all test classes share. */
    private record SharedState(
            Vertx vertx, Path directory, ResponseRecorder responses, ProxiedConsortiumFixture organizations)
            implements AutoCloseable {
        static SharedState start() throws IOException {
            LogConfigurator.quiet(false);
            Vertx vertx = Vertx.vertx();
            Path directory = Files.createTempDirectory("partners");
            ResponseRecorder responses = new ResponseRecorder(vertx);
            ReverseProxy proxy = ReverseProxy.start(vertx, responses);
            return new SharedState(
                    vertx, directory, responses, ProxiedConsortiumFixture.start(vertx, proxy, directory));
        }

        @Override
        public void close() throws IOException {
            organizations.close();
            vertx.close().await();
            PathUtils.deleteDirectory(directory);
        }
    }

    private static SharedState sharedState(ExtensionContext context) {
        return context.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent(SharedState.class, first -> Uncheck.get(SharedState::start), SharedState.class);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ProxiedConsortiumFixture.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return sharedState(context).organizations();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        assertThat(sharedState(context).responses().errors())
                .as("what HAPI's validator says of the answers")
                .isEmpty();
    }
}
