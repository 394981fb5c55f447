<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>hotline</groupId>
    <artifactId>hotline</artifactId>
    <version>0.12.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>hotline-server</artifactId>
  <description>Assembles the modules of a node, and holds the services that join several subjects.</description>

  <properties>
    <test.parallel>false</test.parallel>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-exchange</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-services</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-flights</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-imports</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-watch</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-incidents</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-terrain</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk-platform-logging</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-transport</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-replica</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-web</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <!-- The wire samples, with their sources and licences, are kept with the decoders. -->
    <testResources>
      <testResource><directory>src/test/resources</directory></testResource>
      <testResource><directory>../../core/traffic/src/test/resources</directory></testResource>
    </testResources>
  </build>

  <profiles>
    <!--
      Pages in a real browser: Chromium comes from the system, by CHROMIUM or in the usual places. A disk that forgets
      and one that is full: powercut.c of testkit, built by the C compiler of the system.
    -->
    <profile>
      <id>full</id>
      <dependencies>
        <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
