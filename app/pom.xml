<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>hotline</groupId>
    <artifactId>hotline</artifactId>
    <version>0.12.0-SNAPSHOT</version>
  </parent>
  <artifactId>hotline-app</artifactId>
  <description>Assembles the program that is shipped, and tests it as a whole.</description>

  <properties>
    <test.parallel>false</test.parallel>
    <test.forks>2</test.forks>
    <!-- The toolchain's JDK, if Maven runs on an older one. -->
    <summary.java>java</summary.java>
  </properties>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-cli</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-demo</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-interop</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-transport</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-replica</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <!-- Real processes under faults: minutes, and a core of their own. Two browsers before two nodes. -->
  <profiles>
    <profile>
      <id>full</id>
      <dependencies>
        <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <!-- The bill of materials and the list of licences. The gate checks them, and the release ships them. -->
    <profile>
      <id>inventory</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>makeBom</goal></goals>
                <configuration>
                  <includeTestScope>false</includeTestScope>
                  <includeProvidedScope>false</includeProvidedScope>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- What ships may carry these licences only; GPL alone is refused (Logback and Jakarta Mail offer a choice; we take EPL). -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>add-third-party</goal></goals>
                <configuration>
                  <excludedScopes>test,provided</excludedScopes>
                  <failOnMissing>true</failOnMissing>
                  <failOnBlacklist>true</failOnBlacklist>
                  <includedLicenses>0BSD|Apache-2.0|BSD-2-Clause|BSD-3-Clause|EPL-2.0|MIT</includedLicenses>
                  <licenseMerges>
                    <licenseMerge>Apache-2.0|Apache Software License, Version 2.0|Apache License Version 2.0|Apache 2|Apache 2.0|Apache License, Version 2.0|Apache License, version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                    <licenseMerge>BSD-2-Clause|The BSD 2-Clause License</licenseMerge>
                    <licenseMerge>BSD-3-Clause|EDL 1.0</licenseMerge>
                    <licenseMerge>MIT|Bouncy Castle Licence</licenseMerge>
                    <licenseMerge>EPL-2.0|EPL 2.0|Eclipse Public License, Version 2.0</licenseMerge>
                  </licenseMerges>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- No toolchain is selected if Maven runs on JDK 25, and the java on the PATH may be older. -->
    <profile>
      <id>on-jdk-25</id>
      <activation><jdk>[25,)</jdk></activation>
      <properties><summary.java>${java.home}/bin/java</summary.java></properties>
    </profile>
  </profiles>

  <!-- Shipped as target/hotline.jar with target/lib beside it: plain jars are what the AOT cache can remember. -->
  <build>
    <finalName>hotline</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Newer than every source after each build: by that the launcher knows that it need not build. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <mainClass>hotline.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <useBaseVersion>true</useBaseVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- This module is built last, so it prints the summary of all tests. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>test-summary</id>
            <phase>verify</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${summary.java}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <argument>${project.basedir}/../testkit/target/classes</argument>
                <argument>hotline.testkit.TestSummary</argument>
                <argument>${maven.build.timestamp}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
