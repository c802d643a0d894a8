<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{1} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Kafka clients log a warning for every connection of a killed pod. -->
  <logger name="io.vertx" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
