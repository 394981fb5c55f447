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
  <artifactId>hotline-traffic</artifactId>
  <description>Tracks, feeds' formats, losses of separation.</description>

  <!--
    Jazzer replays kept inputs in the build, and searches for new ones for 20 s in .ci/fuzz. For an hour:
    JAZZER_FUZZ=1 mvn -pl core/traffic -am -Djazzer.hooks=true -Dsurefire.failIfNoSpecifiedTests=false -Djazzer.max_duration=1h -Dtest=DecoderFuzzTest test
    It attaches itself to the running JVM and rewrites every class, which slows all tests: the search has a JVM of its own.
  -->
  <properties>
    <jazzer.hooks>false</jazzer.hooks>
    <jvm.switches>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+EnableDynamicAgentLoading -Xshare:off -Djazzer.hooks=${jazzer.hooks}</jvm.switches>
  </properties>

  <dependencies>
    <dependency><groupId>hotline</groupId><artifactId>hotline-airspace</artifactId></dependency>
    <!-- The streaming reader of aircraft.json. -->
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.locationtech.jts</groupId><artifactId>jts-core</artifactId></dependency>
    <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries><Automatic-Module-Name>hotline.traffic</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
