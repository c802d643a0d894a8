<?xml version="1.0" encoding="UTF-8"?>
<!--
  Generates the bundled patients. It is not part of the build and has no parent, because Synthea needs old libraries
  that no other module may depend on. README.md explains how to run it.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>health.countersign</groupId>
  <artifactId>countersign-synthea</artifactId>
  <version>0.6.0-SNAPSHOT</version>
  <name>Countersign: synthetic patients</name>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <people>40</people>
    <seed>20270101</seed>
    <patients>6</patients>
    <entries>880</entries>
    <overflow>true</overflow>
    <years>3</years>
    <large>false</large>
    <claims>0</claims>
    <into>${project.build.directory}/patients</into>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.mitre.synthea</groupId>
      <artifactId>synthea</artifactId>
      <version>3.3.0</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <configuration>
          <executable>java</executable>
          <arguments>
            <argument>-Xmx4g</argument>
            <argument>-Dfile.encoding=UTF-8</argument>
            <argument>-Duser.timezone=UTC</argument>
            <argument>-Dseed=${seed}</argument>
            <argument>-Dpeople=${people}</argument>
            <argument>-Doverflow=${overflow}</argument>
            <argument>-Dyears=${years}</argument>
            <argument>-Dpatients=${patients}</argument>
            <argument>-Dentries=${entries}</argument>
            <argument>-Dlarge=${large}</argument>
            <argument>-Dclaims=${claims}</argument>
            <argument>-Dinto=${into}</argument>
            <argument>-classpath</argument>
            <classpath/>
            <argument>health.countersign.synthea.MakePatients</argument>
          </arguments>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
