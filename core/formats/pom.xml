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
  <artifactId>hotline-formats</artifactId>
  <description>Parsers of airspace files: GeoJSON, KML, NOTAM and OpenAir.</description>

  <!-- commons-suncalc has annotations whose classes it does not depend on. -->
  <properties><lint.more>,-classfile</lint.more></properties>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-text</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-airspace</artifactId></dependency>
    <dependency><groupId>org.locationtech.jts</groupId><artifactId>jts-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.shredzone.commons</groupId><artifactId>commons-suncalc</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
