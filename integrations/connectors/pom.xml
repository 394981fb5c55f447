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
  <artifactId>hotline-connectors</artifactId>
  <description>Connects a node to its party's other systems, such as pagers and maps.</description>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-text</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-airspace</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-api</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.google.geometry</groupId><artifactId>s2-geometry</artifactId></dependency>
    <dependency><groupId>org.locationtech.jts</groupId><artifactId>jts-core</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>jakarta.mail</groupId><artifactId>jakarta.mail-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>smtp</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
