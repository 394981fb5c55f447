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
  <artifactId>hotline-console</artifactId>
  <description>The pages that a duty officer sits in front of.</description>

  <!-- The code that jte generates casts each parameter to its type, also to Object. -->
  <properties><lint.more>,-cast</lint.more></properties>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-atlas</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-api</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-alarms</artifactId></dependency>
    <!-- Outlines of cells, for the map. -->
    <dependency><groupId>com.google.geometry</groupId><artifactId>s2-geometry</artifactId></dependency>
    <!-- The map that scripts draw. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>ol</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- Runs the templates that the build below compiles. -->
    <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-web</artifactId><scope>test</scope></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><scope>test</scope></dependency>
    <!-- Reads the templates, to hold them to the rules for markup. -->
    <dependency><groupId>gg.jte</groupId><artifactId>jte</artifactId><version>${jte.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- Help shows the pictures of the officer's guide. -->
      <resource>
        <directory>../../docs/images</directory>
        <targetPath>hotline/console/page/help</targetPath>
        <includes><include>watch.png</include><include>stop.png</include></includes>
      </resource>
    </resources>
    <plugins>
      <!-- Maven silently leaves out a missing resource. This check also runs with -Denforcer.skip. -->
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>pictures</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <skip>false</skip>
              <rules>
                <requireFilesExist>
                  <files>
                    <file>${project.parent.basedir}/docs/images/watch.png</file>
                    <file>${project.parent.basedir}/docs/images/stop.png</file>
                  </files>
                </requireFilesExist>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Makes Java of the templates: no template is compiled while the program runs. -->
      <plugin>
        <groupId>gg.jte</groupId>
        <artifactId>jte-maven-plugin</artifactId>
        <version>${jte.version}</version>
        <executions>
          <execution>
            <goals><goal>generate</goal></goals>
            <configuration>
              <sourceDirectory>${project.basedir}/src/main/jte</sourceDirectory>
              <contentType>Html</contentType>
              <packageName>hotline.console.template</packageName>
              <trimControlStructures>true</trimControlStructures>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Pages in a real browser. Chromium comes from the system: CHROMIUM, or the usual places. -->
    <profile>
      <id>full</id>
      <dependencies>
        <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
