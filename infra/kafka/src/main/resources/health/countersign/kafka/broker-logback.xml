<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %logger{1} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Logs the clients that were denied by an ACL or because of their certificate. -->
  <logger name="kafka.authorizer.logger" level="INFO"/>
  <logger name="org.apache.kafka.common.network.Selector" level="INFO"/>
  <!-- Logs once that the broker has started. -->
  <logger name="kafka.server.KafkaRaftServer" level="INFO"/>
  <!-- These loggers warn about every start and stop. -->
  <logger name="org.apache.kafka.clients.NetworkClient" level="ERROR"/>
  <logger name="org.apache.kafka.controller.QuorumController" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
