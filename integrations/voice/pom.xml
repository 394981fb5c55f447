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
  <artifactId>hotline-voice</artifactId>
  <description>Voice calls: ringing, signed audio streams, recordings and their verification.</description>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-text</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-record</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-api</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-line</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
