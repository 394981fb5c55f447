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
  <artifactId>hotline-bench</artifactId>
  <description>Measurements: parts by JMH, whole lines under load.</description>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-record</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-airspace</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-line</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-planner</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-traffic</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-server</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-simulator</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId></dependency>
    <!-- Links measures through its simulated link. -->
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId></dependency>
  </dependencies>

  <!-- Figures of pages in a real browser; Chromium comes from the system. -->
  <profiles>
    <profile>
      <id>full</id>
      <dependencies>
        <dependency><groupId>hotline</groupId><artifactId>hotline-console</artifactId></dependency>
        <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>provided</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>generate-sources</phase>
                <goals><goal>add-source</goal></goals>
                <configuration><sources><source>src/browser/java</source></sources></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
