package health.countersign.member.audit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import health.countersign.domain.OrganizationId;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AccessAuditorTest {
    @Test
    void applicationLogHasNeitherTheQueryNorTheFreeTextOfAnEmergencyRead() {
        Logger logger = (Logger) LoggerFactory.getLogger(AccessAuditor.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            AccessAuditor.log(new AccessEvent(
                    1,
                    new OrganizationId("clinic"),
                    "nurse",
                    AuditLogTable.NO_PATIENT,
                    "search name=quast",
                    Optional.of("ETREAT: quast fell")));
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list.get(0).getKeyValuePairs().toString())
                .contains("nurse", "search", "ETREAT")
                .doesNotContain("quast");
    }
}
