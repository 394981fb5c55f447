<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>hotline</groupId>
  <artifactId>hotline</artifactId>
  <version>0.12.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Hotline</name>
  <description>A deconfliction line for organisations that share airspace but do not trust each other.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
    </license>
  </licenses>

  <!-- Each module depends only on those before it. ArchitectureTest checks the finer rules. -->
  <modules>
    <module>testkit</module>
    <module>core/text</module>
    <module>core/airspace</module>
    <module>core/record</module>
    <module>core/traffic</module>
    <module>core/planner</module>
    <module>core/terrain</module>
    <module>core/line</module>
    <module>core/conflicts</module>
    <module>core/evidence</module>
    <module>core/flight</module>
    <module>core/positions</module>
    <module>core/safetynet</module>
    <module>room/api</module>
    <module>room/alarms</module>
    <module>room/atlas</module>
    <module>core/formats</module>
    <module>integrations/spreadsheet</module>
    <module>integrations/connectors</module>
    <module>integrations/voice</module>
    <module>integrations/oidc</module>
    <module>node/transport</module>
    <module>node/urgent</module>
    <module>node/replica</module>
    <module>node/web</module>
    <module>node/exchange</module>
    <module>node/services</module>
    <module>node/flights</module>
    <module>node/imports</module>
    <module>node/watch</module>
    <module>node/incidents</module>
    <module>node/server</module>
    <module>room/console</module>
    <module>evaluation/simulator</module>
    <module>evaluation/casebook</module>
    <module>cli</module>
    <module>evaluation/demo</module>
    <module>evaluation/interop</module>
    <module>app</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <accp.version>2.5.0</accp.version>
    <errorprone.version>2.52.0</errorprone.version>
    <guava.version>33.8.0-jre</guava.version>
    <jackson.version>3.3.1</jackson.version>
    <jetty.version>12.1.16</jetty.version>
    <jmh.version>1.37</jmh.version>
    <commonmark.version>0.33.0</commonmark.version>
    <jte.version>3.2.5</jte.version>
    <junit.version>6.1.3</junit.version>
    <nullaway.version>0.14.3</nullaway.version>
    <ratis.version>3.3.0</ratis.version>
    <slf4j.version>2.0.20</slf4j.version>

    <!--
      A module's tests share one JVM, so that their code is loaded and compiled once. Tests that only compute run a
      class on each core. The modules whose tests start nodes run one class at a time.
    -->
    <test.forks>1</test.forks>
    <test.parallel>true</test.parallel>
    <!-- In short tests the optimising JIT costs more than it gives. -->
    <test.jit>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</test.jit>
    <!-- The order of the classes does not depend on the file system. -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
    <!-- The folder below target/surefire-reports, in which each stage of a suite keeps its reports. -->
    <test.reports/>
    <lint.more/>
    <!-- JaCoCo (-Pcoverage) fills it in; the same two switches stand in the launcher. -->
    <argLine/>
    <!-- The log output of tests goes to target/surefire-reports, so that a passing run is quiet. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <jvm.switches>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</jvm.switches>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Own modules -->
      <dependency><groupId>hotline</groupId><artifactId>hotline-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-text</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-airspace</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-record</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-traffic</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-planner</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-terrain</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-line</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-conflicts</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-evidence</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-transport</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-urgent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-replica</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-web</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-exchange</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-services</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-flights</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-imports</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-watch</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-incidents</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-casebook</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-demo</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-interop</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-atlas</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-formats</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-spreadsheet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-connectors</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-voice</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-oidc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-flight</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-positions</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-safetynet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-alarms</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>hotline</groupId><artifactId>hotline-api</artifactId><version>${project.version}</version></dependency>

      <!-- Geometry -->
      <dependency><groupId>com.google.geometry</groupId><artifactId>s2-geometry</artifactId><version>2.0.0</version></dependency>
      <dependency><groupId>org.locationtech.jts</groupId><artifactId>jts-core</artifactId><version>1.20.0</version></dependency>
      <dependency><groupId>net.sf.geographiclib</groupId><artifactId>GeographicLib-Java</artifactId><version>2.1</version></dependency>
      <dependency><groupId>org.shredzone.commons</groupId><artifactId>commons-suncalc</artifactId><version>3.11</version></dependency>

      <!-- Pins: S2 2.0.0 asks for Guava 25.1, Tink and Gson for other annotations. -->
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>${guava.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>

      <!-- Spreadsheets. The last three are pinned, because the libraries ask for different versions. -->
      <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId><version>0.20.2</version></dependency>
      <dependency><groupId>com.fasterxml</groupId><artifactId>aalto-xml</artifactId><version>1.4.0</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId><version>1.14.1</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.28.0</version></dependency>
      <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>1.13</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>3.22.0</version></dependency>
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>1.23.0</version></dependency>

      <!-- Signatures -->
      <dependency><groupId>com.google.crypto.tink</groupId><artifactId>tink</artifactId><version>1.24.0</version></dependency>
      <!-- Checks keys at enrolment, nothing else: its verification has the cofactor. -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>1.87</version></dependency>
      <!-- Makes the certificates of mutual TLS; the JDK verifies them. -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>1.87</version></dependency>
      <!-- Encrypts backups as OpenPGP messages. -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpg-jdk18on</artifactId><version>1.87</version></dependency>

      <!-- Node -->
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-api</artifactId><version>${ratis.version}</version></dependency>
      <!-- Ratis's renamed copies of Netty, gRPC and Protocol Buffers, in a later version than Ratis asks for. -->
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>1.1.2</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>3.55.0.0</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-bom</artifactId><version>${slf4j.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>

      <!-- Single sign-on. json-smart needs ASM only to map beans, which the SDK does not do. -->
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>oauth2-oidc-sdk</artifactId>
        <version>11.39.1</version>
        <exclusions><exclusion><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId></exclusion></exclusions>
      </dependency>

      <!-- Connectors: only the SMTP part of the mail library -->
      <dependency><groupId>jakarta.mail</groupId><artifactId>jakarta.mail-api</artifactId><version>2.1.5</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>smtp</artifactId><version>2.0.5</version></dependency>

      <!-- Console: the map. One built file of it is served; what that was built from is in it. -->
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>ol</artifactId>
        <version>10.7.0</version>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>

      <!-- Console: templates -->
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>gg.jte</groupId><artifactId>jte-runtime</artifactId><version>${jte.version}</version></dependency>

      <!-- Everywhere -->
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>

      <!-- Tests -->
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>1.3.0</version></dependency>
      <dependency><groupId>com.authlete</groupId><artifactId>cbor</artifactId><version>1.19</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.30.0</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>3.0.9</version></dependency>
      <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>1.62.0</version></dependency>
      <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><version>4.11.3</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.1</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>2.7.1</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- The formatter parses Java 25 inside Maven's own JVM, so Maven must run on JDK 25 to use it. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <includes><include>src/*/java/**/*.java</include></includes>
            <googleJavaFormat><version>2.0.0</version></googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
      <!--
        Not marked as thread-safe, and .mvn/maven.config hides that warning: it finds the JDK for this project, which
        is built first and alone.
      -->
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration><version>[25,26)</version></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8.7,)</version></requireMavenVersion>
                <dependencyConvergence/>
                <requireUpperBoundDeps/>
                <banDuplicatePomDependencyVersions/>
                <requirePluginVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <!-- Runs inside Maven if Maven runs on JDK 25 (.mvn/jvm.config), else as a process (-J). -->
          <showWarnings>true</showWarnings>
          <parameters>true</parameters>
          <failOnWarning>true</failOnWarning>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-requires-automatic,-exports${lint.more}</arg>
            <!-- A compiler runs for seconds: the optimising JIT and a parallel collector cost more than they give. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-Xms512m</arg>
            <arg>-J-Xmn96m</arg>
            <!-- The first compiler, which runs alone, archives its classes so that the others start faster. -->
            <arg>-J-XX:+AutoCreateSharedArchive</arg>
            <arg>-J-XX:SharedArchiveFile=${maven.multiModuleProjectDirectory}/testkit/target/javac.jsa</arg>
            <arg>-J-Xlog:disable</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <argLine>@{argLine} ${jvm.switches} ${test.jit} -XX:+UseSerialGC -Xmn96m</argLine>
          <forkCount>${test.forks}</forkCount>
          <reportsDirectory>${project.build.directory}/surefire-reports/${test.reports}</reportsDirectory>
          <systemPropertyVariables>
            <junit.jupiter.execution.parallel.enabled>${test.parallel}</junit.jupiter.execution.parallel.enabled>
            <junit.jupiter.execution.parallel.mode.classes.default>concurrent</junit.jupiter.execution.parallel.mode.classes.default>
            <junit.jupiter.execution.parallel.config.executor-service>worker_thread_pool</junit.jupiter.execution.parallel.config.executor-service>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Surefire passes on a suite that the command line names, and warns if it is also configured here. -->
    <profile>
      <id>quick</id>
      <activation><property><name>!hotline.suite</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables><hotline.suite>quick</hotline.suite></systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Error Prone, NullAway and the formatter, on main code and tests. Maven must run on JDK 25. -->
    <profile>
      <id>checks</id>
      <!-- .ci/checks leaves this file in each module that has passed, and removes it when the module changes. -->
      <activation>
        <property><name>checks</name></property>
        <file><missing>${basedir}/target/checked</missing></file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution><phase>validate</phase><goals><goal>check</goal></goals></execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand,picocli.CommandLine.Mixin</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Lets .ci/checks find the jars of the checkers. -->
    <profile>
      <id>checkers</id>
      <dependencies>
        <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></dependency>
        <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></dependency>
      </dependencies>
    </profile>
    <!--
      Compiles and runs the tests in src/full too, which need a browser, Go or a C compiler. Their classes have a folder
      of their own, so that a build without this profile does not find them.
    -->
    <profile>
      <id>full</id>
      <!-- The benchmarks have no quick test, so the quick suite does not build them. -->
      <modules>
        <module>evaluation/bench</module>
      </modules>
      <properties>
        <test.parallel>false</test.parallel>
        <full.classes>${project.build.directory}/full-test-classes</full.classes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>full</id>
                <goals><goal>testCompile</goal></goals>
                <configuration>
                  <compileSourceRoots>${project.basedir}/src/full/java</compileSourceRoots>
                  <outputDirectory>${full.classes}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <environmentVariables><PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD>1</PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD></environmentVariables>
            </configuration>
            <executions>
              <execution>
                <id>full</id>
                <goals><goal>test</goal></goals>
                <configuration>
                  <testClassesDirectory>${full.classes}</testClassesDirectory>
                  <additionalClasspathElements>${project.build.testOutputDirectory}</additionalClasspathElements>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The scripts in .ci compile once, and then build with this profile, which uses those classes as they are. -->
    <profile>
      <id>compiled</id>
      <activation><property><name>compiled</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration><skipMain>true</skipMain><skip>true</skip></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The scripts in .ci leave this file in each module that has a test of the stage. -->
    <profile>
      <id>no-tests</id>
      <activation>
        <property><name>hotline.step</name></property>
        <file><missing>${basedir}/target/has-${hotline.step}-tests</missing></file>
      </activation>
      <properties><skipTests>true</skipTests></properties>
    </profile>
    <!-- Reports in target/site/jacoco. They decide nothing, and counting slows the tests. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.15</version>
            <executions>
              <execution>
                <goals><goal>prepare-agent</goal></goals>
                <!-- Counting in libraries costs time, and no report shows it. -->
                <configuration><includes><include>hotline.*</include></includes></configuration>
              </execution>
              <execution><id>report</id><phase>verify</phase><goals><goal>report</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The launcher and the release build with this profile, so that no compiler warning stops them. -->
    <profile>
      <id>launcher</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>false</showWarnings>
              <failOnWarning>false</failOnWarning>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Sources and Javadoc beside each jar (docs/reference/libraries.md). -->
    <profile>
      <id>libraries</id>
      <properties><maven.test.skip>true</maven.test.skip></properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.3.1</version>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>none</doclint>
              <!-- Otherwise the plugin takes a jar with an Automatic-Module-Name for a module, and fails. -->
              <legacyMode>true</legacyMode>
              <detectOfflineLinks>false</detectOfflineLinks>
              <additionalOptions>--no-fonts</additionalOptions>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
            </configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
