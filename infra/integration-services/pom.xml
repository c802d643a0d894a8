<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>health.countersign</groupId>
    <artifactId>countersign-parent</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>countersign-integration-services</artifactId>
  <name>Countersign: integration tests of platform and services</name>
  <description>
    Runs the integration tests (*IT) of modules that are built early, in parallel with the build of the others. Those of
    later modules run in infra/integration.
  </description>

  <properties>
    <!-- This module has only tests, so there is nothing to install. -->
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency>
      <!-- Only orders the build: after the gateway's tests, the remaining modules leave a processor free. -->
      <groupId>health.countersign</groupId>
      <artifactId>countersign-gateway</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The modules whose tests run here. -->
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-platform</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-embedded</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-validator</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-notification</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <!-- The dependencies of those tests. -->
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-platform</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-notification</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-ledger</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-processes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-processes</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-web-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-json-schema</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.standardwebhooks</groupId>
      <artifactId>standardwebhooks</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <dependenciesToScan>
            <dependency>health.countersign:countersign-platform:test-jar</dependency>
            <dependency>health.countersign:countersign-embedded:test-jar</dependency>
            <dependency>health.countersign:countersign-validator:test-jar</dependency>
            <dependency>health.countersign:countersign-notification:test-jar</dependency>
          </dependenciesToScan>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
