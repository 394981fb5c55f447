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
  <artifactId>hotline-watch</artifactId>
  <description>Reads the feeds, watches live traffic and shares positions.</description>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-flights</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-positions</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
