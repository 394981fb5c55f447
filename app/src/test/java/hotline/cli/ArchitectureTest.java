package hotline.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Operations;
import hotline.line.commitment.DeclaredVolumes;
import hotline.node.base.DiskThread;
import hotline.node.peer.PeerEndpoints;
import hotline.testkit.GateTest;
import hotline.text.json.ParserFactories;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the architecture: modules depend only on lower ones, and the pure modules use no clock,
 * I/O or threads.
 */
@GateTest
class ArchitectureTest {
  private static final JavaClasses MAIN_CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("hotline");

  /** Maven exposes transitive dependencies, so the compiler alone would allow more than this. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "text, ''",
    "record, text",
    "airspace, text",
    "traffic, text airspace",
    "planner, text airspace",
    "atlas, text airspace",
    "terrain, text airspace",
    "formats, text airspace",
    "api, text airspace",
    "spreadsheet, text airspace api",
    "connectors, text airspace api",
    "line, text record airspace traffic",
    "positions, text record airspace traffic line",
    "flight, text airspace planner line",
    "safetynet, text record airspace traffic line flight positions",
    "voice, text record api line",
    "oidc, text api",
    "alarms, text api",
    "node, safetynet flight positions alarms oidc voice text atlas record airspace traffic planner"
        + " terrain formats spreadsheet connectors api line",
    "console, text atlas api alarms",
    "simulator, text record airspace api line node",
    "casebook, text airspace api line node console simulator",
    "cli, voice text atlas record airspace traffic terrain api line node console",
    "interop, text record airspace api line node cli",
    "demo, text record airspace traffic safetynet api line node console simulator casebook cli"
  })
  void moduleDependsOnlyOnTheListedModules(String module, String dependencies) {
    String[] allowed =
        Stream.of((module + " " + dependencies).strip().split(" "))
            .map(name -> "hotline." + name + "..")
            .toArray(String[]::new);
    noClasses()
        .that()
        .resideInAPackage("hotline." + module + "..")
        .should()
        .dependOnClassesThat(resideInAPackage("hotline..").and(resideOutsideOfPackages(allowed)))
        .check(MAIN_CLASSES);
  }

  /**
   * Several modules share the packages {@code hotline.line} and {@code hotline.node}, so their jars
   * tell them apart.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "line, text airspace record",
    "conflicts, text airspace record traffic line",
    "evidence, text airspace record traffic line conflicts",
    "transport, text airspace record line conflicts api",
    "urgent, text airspace record line api transport",
    "replica, text record line conflicts evidence api transport",
    "web, text record line conflicts evidence api voice oidc transport",
    "exchange, text airspace record line conflicts evidence api transport replica"
  })
  void moduleThatSharesAPackageDependsOnlyOnTheListedModules(String module, String dependencies) {
    assertThat(
            MAIN_CLASSES.stream()
                .filter(type -> moduleOf(type).equals(module))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                .filter(type -> type.getName().startsWith("hotline."))
                .map(ArchitectureTest::moduleOf)
                .distinct())
        .contains(module)
        .isSubsetOf((module + " " + dependencies).split(" ", -1));
  }

  private static String moduleOf(JavaClass type) {
    return type.getSource()
        .orElseThrow()
        .getUri()
        .toString()
        .replaceFirst(".*/([a-z]+)/target/.*", "$1");
  }

  @Test
  void onlyTheHttpLayerDependsOnJetty() {
    noClasses()
        .that()
        .resideOutsideOfPackage("hotline.node.web.http")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.eclipse.jetty..")
        .check(MAIN_CLASSES);
  }

  /** Any other factory of Jackson would retain the member names of everything that it parses. */
  @Test
  void everyParserFactoryHasTheCommonConfiguration() {
    List<JavaCodeUnit> creators =
        MAIN_CLASSES.stream()
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .filter(ArchitectureTest::createsParserFactory)
            .map(JavaCodeUnitAccess::getOrigin)
            .toList();

    assertThat(creators)
        .extracting(creator -> creator.getOwner().getSimpleName())
        .as("the classes that configure JSON, and the two that read TOML")
        .containsOnly("ParserFactories", "JsonMappers", "NodeConfigFile", "SheetFile");
    assertThat(creators)
        .allMatch(creator ->
            creator.getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(ParserFactories.class)));
  }

  private static boolean createsParserFactory(JavaCodeUnitAccess<?> access) {
    return access.getName().matches("<init>|builder.*")
        && access
            .getTargetOwner()
            .getName()
            .matches("tools\\.jackson\\..*(Mapper|(?<!Node)Factory|Builder)");
  }

  /** The names in a node's own data are those that its code has written, so they are few. */
  @Test
  void jacksonsOwnMapperReadsOnlyWhatTheNodeHasStored() {
    assertThat(
            MAIN_CLASSES.stream()
                .filter(type ->
                    !type.getSource()
                        .orElseThrow()
                        .getUri()
                        .toString()
                        .matches(".*(testkit|test-classes).*"))
                .filter(type -> usesMapper(type, "shared"))
                .filter(type -> usesMapper(type, "read.*|create.*Parser"))
                .map(JavaClass::getSimpleName))
        .as("classes that should use JsonMappers.shared()")
        .isNotEmpty()
        .allMatch(name ->
            name.matches(
                ".*(Store|History)|CarryOverFolder|FindingSpool|LastBackup|SavedPlan"
                    + "|SpreadsheetFlights|StateFile"));
  }

  private static boolean usesMapper(JavaClass type, String methodPattern) {
    return type.getCodeUnitAccessesFromSelf().stream()
        .anyMatch(access ->
            access.getName().matches(methodPattern)
                && access.getTargetOwner().getName().matches("tools\\.jackson\\..*Mapper"));
  }

  @Test
  void onlyTheOidcModuleDependsOnNimbus() {
    noClasses()
        .that()
        .resideOutsideOfPackage("hotline.oidc")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.nimbusds..")
        .check(MAIN_CLASSES);
  }

  /**
   * The evaluation classes share a package with the live traffic monitor, because they were
   * released in that package or need its package-private members.
   */
  @Test
  void trafficMonitorDoesNotDependOnEvaluationClasses() {
    String evaluation =
        "hotline\\.traffic\\.watch\\.(Replay|ReplayAlertCollector|Recording|RecordedRows|Flight|Fold|Score"
            + "|ReplayCoverage"
            + "|SyntheticDeclarations|RecordingIterator|ActualLossFinder|Alert|PairLoss|FlightIndexPair|StraightPredictor)\\b.*";
    noClasses()
        .that()
        .haveNameNotMatching(evaluation)
        .and()
        .resideOutsideOfPackage("hotline.demo.evaluation")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(evaluation)
        .check(MAIN_CLASSES);
  }

  /** The backstop is a second opinion only while it shares no code with the main watch. */
  @Test
  void backstopAndMainWatchAreIndependent() {
    String backstop = "hotline.safetynet.backstop";
    noClasses()
        .that()
        .resideInAPackage(backstop)
        .should()
        .dependOnClassesThat(
            resideInAPackage("hotline..")
                .and(
                    resideOutsideOfPackages(
                        backstop, "hotline.traffic.report", "hotline.airspace")))
        .check(MAIN_CLASSES);
    noClasses()
        .that()
        .resideOutsideOfPackages(backstop, "hotline.node.watch.backstop")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(backstop)
        .check(MAIN_CLASSES);
  }

  @Test
  void pureModulesUseNoIoClockOrThreads() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "hotline.line..",
            "hotline.airspace..",
            "hotline.traffic..",
            "hotline.planner..",
            "hotline.flight..",
            "hotline.positions..",
            "hotline.safetynet..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.io..", "java.nio.file..", "java.net..", "java.util.concurrent..")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(Instant.class, "now")
        .check(MAIN_CLASSES);
  }

  /**
   * Follows every call by which an urgent message is received, listed and acknowledged. {@code
   * HangingDiskTest} checks that the page and the pager use nothing else.
   */
  @Test
  void alarmsWaitForNoFileAndNoLockOfTheRecord() {
    List<JavaCodeUnit> roots = new ArrayList<>();
    for (String name :
        List.of(
            "message.OpenUrgentMessages#.*",
            "urgent.UrgentLane#receive",
            "service.traffic.AlertService#alerts",
            "service.traffic.ProximityService#proximityWarnings",
            "service.positions.PositionService#sharedTraffic",
            "service.traffic.StripService#needingAttention",
            "watch.WatchContext#.*",
            "service.message.WatchService#resolveOfficer",
            "service.common.StatementService#submitUrgent")) {
      roots.addAll(findMethods(name));
    }

    assertThat(findPathsToDisk(roots)).isEmpty();
    assertThat(findPathsToDisk(findMethods("service.message.RecordArchive#.*"), _ -> false))
        .as("the same search finds the calls of the class that does read the record")
        .anyMatch(path -> path.contains("LocalRecord.indexOf"))
        .anyMatch(path -> path.contains("NodeDatabase.read"));
  }

  private static List<JavaCodeUnit> findMethods(String classAndPattern) {
    String[] parts = classAndPattern.split("#", -1);
    List<JavaCodeUnit> methods =
        MAIN_CLASSES.get("hotline.node." + parts[0]).getCodeUnits().stream()
            .filter(method -> method.getName().matches(parts[1]))
            .toList();
    assertThat(methods).isNotEmpty();
    return methods;
  }

  private static List<String> findPathsToDisk(List<JavaCodeUnit> roots) {
    // The list has the other archive, the lane signs with the node's key, and the loops are real.
    return findPathsToDisk(
        roots,
        type -> type.getName().matches(".*\\.(RecordArchive|RootKey)|hotline\\.simulator\\..*"));
  }

  private static List<String> findPathsToDisk(
      List<JavaCodeUnit> roots, Predicate<JavaClass> isIgnored) {
    String forbidden =
        "java\\.(nio\\.file\\.Files|nio\\.channels|sql|io\\.File).*|.*\\.(NodeDatabase|LogStore)\\..*"
            + "|.*\\.LocalRecord\\.(?!facts|recordedKeys).*";
    return CallGraph.findPaths(
        roots, target -> target.getFullName().matches(forbidden), isIgnored, DiskThread.class);
  }

  /** Follows every call that another party's node can cause, from each handler that is wired. */
  @Test
  void noAnswerToAnotherPartyCanReachARoute() {
    List<JavaCodeUnit> handlers =
        MAIN_CLASSES.stream()
            .filter(type -> type.getName().startsWith("hotline.node."))
            .flatMap(type -> type.getCodeUnits().stream())
            .filter(
                method -> method.getRawReturnType().isEquivalentTo(PeerEndpoints.PeerReply.class))
            .toList();

    assertThat(handlers)
        .extracting(JavaCodeUnit::getName)
        .contains("handleDetailRequest", "receiveBatch", "receiveTelemetry");
    assertThat(findPathsToRoute(handlers)).isEmpty();
    assertThat(findPathsToRoute(findMethods("service.notice.NoticeService#.*")))
        .as("the same search finds the calls of a class that does read routes")
        .anyMatch(path -> path.contains("FlightAirspace.flown"));
  }

  private static List<String> findPathsToRoute(List<JavaCodeUnit> roots) {
    return CallGraph.findPaths(
        roots,
        target -> target.getOwner().getName().matches("hotline\\.(flight|node\\.own)\\..*"),
        type -> type.getName().startsWith("hotline.simulator."),
        Void.class);
  }

  /** Any other caller could pass a private route to whatever commits or discloses volumes. */
  @Test
  void onlyTheModelOfAFlightAndTheirStoreProduceDeclaredVolumes() {
    assertThat(
            MAIN_CLASSES
                .get(DeclaredVolumes.class)
                .getMethod("forDisclosure", List.class)
                .getAccessesToSelf())
        .extracting(access -> access.getOriginOwner().getSimpleName())
        .containsOnly("FlightAirspace", "DeclaredVolumeStore");
  }

  /** Any other call of the constructor could drop a member that is added later. */
  @Test
  void onlyTheBuilderConstructsADeclaration() {
    JavaClass declaration = MAIN_CLASSES.get(NoticeRequest.Declare.class);

    assertThat(declaration.getConstructors()).hasSize(1);
    assertThat(declaration.getConstructorCallsToSelf())
        .extracting(call -> call.getOriginOwner().getSimpleName())
        .containsOnly("DeclarationBuilder");
  }

  @Test
  void packagesFormNoCycle() {
    slices().matching("hotline.(**)").should().beFreeOfCycles().check(MAIN_CLASSES);
  }

  @Test
  void featuresHaveTheSameNamesInNodeConsoleAndCommandLine() {
    String[] features = {"incident", "message", "notice", "record", "status", "terms", "traffic"};
    for (String level : new String[] {"node.service", "console", "cli"}) {
      assertThat(MAIN_CLASSES.getPackage("hotline." + level).getSubpackages())
          .extracting(JavaPackage::getRelativeName)
          .contains(features);
    }
  }

  @Test
  void everyOperationHasACommand() {
    var operationsWithoutCommand =
        Operations.all().stream()
            .map(each -> MAIN_CLASSES.get(each.type()))
            .filter(type ->
                Stream.concat(
                        type.getConstructorCallsToSelf().stream(),
                        type.getMethodCallsToSelf().stream()
                            .filter(call -> call.getName().equals("builder")))
                    .noneMatch(call ->
                        call.getOriginOwner().getName().contains("Command")
                            || call.getOriginOwner().getName().endsWith("Options")));
    // "hotline stop" creates a Send rather than a Stop, and the other operations need a browser.
    assertThat(operationsWithoutCommand.map(JavaClass::getSimpleName))
        .containsOnly("Stop", "Sign", "Sounding", "Ask");
  }
}
