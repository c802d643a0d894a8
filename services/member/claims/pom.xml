<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>health.countersign</groupId>
    <artifactId>countersign-parent</artifactId>
    <version>0.6.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>countersign-claims</artifactId>
  <name>Countersign: claims</name>
  <description>
    The billing capability of the member service: the balances of claims, accounts and receivables, payers' checks,
    citations, eligibility, and prior authorization with Da Vinci PAS. The decisions on which all members must agree
    are in the packages member.billing and rules.billing of the member core.
  </description>

  <properties>
    <test.forks>2</test.forks>
    <!-- The integration tests run in infra/integration, so that dependent modules do not wait for them. -->
    <skipITs>true</skipITs>
  </properties>

  <dependencies>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-rest-api</artifactId>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-fhir-api</artifactId>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-fhir-api</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-member</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-store</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-rules</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-platform</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-processes</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>health.countersign</groupId>
      <artifactId>countersign-postgres</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- infra/integration runs the integration tests from this jar. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>tests-for-others</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- The jar is built even when tests are skipped, because other modules depend on it. -->
              <skip>false</skip>
              <skipIfEmpty>false</skipIfEmpty>
              <excludes>
                <exclude>logback-test.xml</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
