package hotline.line.status;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.Outcome;
import hotline.line.StatementSamples;
import hotline.line.StatementSamples.SampleStatement;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestLine;
import hotline.line.rule.Refusals;
import hotline.line.terms.Clauses;
import hotline.line.terms.TermsDefaults;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests exactly which kinds of statement are refused while the line, a zone or a category is
 * suspended, for many combinations of the two parties' statuses.
 */
public class SuspensionTest {
  private static final Scope EAST_ZONE_SCOPE = new Scope(Optional.of("east"), Optional.empty());
  private static final Scope WEST_ZONE_SCOPE = new Scope(Optional.of("west"), Optional.empty());
  private static final Scope TRANSIT_SCOPE = new Scope(Optional.empty(), Optional.of("transit"));
  private static final Scope SURVEY_SCOPE = new Scope(Optional.empty(), Optional.of("survey"));
  private static final Scope TRANSIT_IN_EAST_SCOPE =
      new Scope(Optional.of("east"), Optional.of("transit"));
  private static final Scope SURVEY_IN_EAST_SCOPE =
      new Scope(Optional.of("east"), Optional.of("survey"));

  /**
   * The names of the sample statements that concern a notice, and so have a location. They are
   * refused during a suspension that covers this location, unless the terms explicitly allow their
   * kind.
   */
  private static final Set<String> STATEMENTS_WITH_LOCATION =
      Set.of(
          "NOTICE",
          "NOTICE-STATE ACTIVATED",
          "DISPUTE",
          "CONFLICT",
          "QUERY about notices",
          "TEXT about notices");

  /**
   * The names of the sample statements that refer to no notice, and so lie in no zone or category.
   */
  private static final Set<String> STATEMENTS_WITHOUT_LOCATION = Set.of("QUERY", "TEXT");

  /**
   * The names of the sample statements that the default terms allow during a suspension, although
   * stricter terms may forbid them.
   */
  private static final Set<String> STATEMENTS_ALLOWED_BY_DEFAULT_WHILE_SUSPENDED =
      Set.of("QUERY", "TEXT", "QUERY about notices", "TEXT about notices");

  public static final List<Kind> KINDS_ALWAYS_ALLOWED_WHILE_SUSPENDED =
      Clauses.UNSUSPENDABLE_KINDS.stream().sorted().toList();

  private enum RefusedStatements {
    NOTHING,
    ALL,
    WHAT_IS_IN_THE_SCOPE,
    WHAT_IS_NOT;

    private Set<String> statementNames() {
      return switch (this) {
        case NOTHING -> Set.of();
        case ALL -> union(STATEMENTS_WITH_LOCATION, STATEMENTS_WITHOUT_LOCATION);
        case WHAT_IS_IN_THE_SCOPE -> STATEMENTS_WITH_LOCATION;
        case WHAT_IS_NOT -> STATEMENTS_WITHOUT_LOCATION;
      };
    }
  }

  private static final List<SuspensionScenario> SUSPENSION_SCENARIOS =
      List.of(
          new SuspensionScenario("nobody has spoken", RefusedStatements.NOTHING, _ -> {}),
          new SuspensionScenario(
              "all in force",
              RefusedStatements.NOTHING,
              combineSteps(
                  stepThatSetsStatus("north", true, Scope.WHOLE_LINE),
                  stepThatSetsStatus("south", true, Scope.WHOLE_LINE))),
          new SuspensionScenario(
              "own suspended",
              RefusedStatements.ALL,
              stepThatSetsStatus("north", false, Scope.WHOLE_LINE)),
          new SuspensionScenario(
              "own suspended later",
              RefusedStatements.NOTHING,
              stepThatSchedulesSuspension("north", Scope.WHOLE_LINE)),
          new SuspensionScenario(
              "other suspended",
              RefusedStatements.ALL,
              stepThatSetsStatus("south", false, Scope.WHOLE_LINE)),
          new SuspensionScenario(
              "other suspended later",
              RefusedStatements.NOTHING,
              stepThatSchedulesSuspension("south", Scope.WHOLE_LINE)),
          new SuspensionScenario(
              "both suspended",
              RefusedStatements.ALL,
              combineSteps(
                  stepThatSetsStatus("north", false, Scope.WHOLE_LINE),
                  stepThatSetsStatus("south", false, Scope.WHOLE_LINE))),
          new SuspensionScenario(
              "restored by itself",
              RefusedStatements.NOTHING,
              combineSteps(
                  stepThatSetsStatus("north", false, Scope.WHOLE_LINE),
                  stepThatSetsStatus("north", true, Scope.WHOLE_LINE))),
          new SuspensionScenario(
              "restored by offer",
              RefusedStatements.NOTHING,
              stepThatSuspendsAndRestores(Scope.WHOLE_LINE)),
          new SuspensionScenario(
              "own zone",
              RefusedStatements.WHAT_IS_IN_THE_SCOPE,
              stepThatSetsStatus("north", false, EAST_ZONE_SCOPE)),
          new SuspensionScenario(
              "other zone",
              RefusedStatements.WHAT_IS_IN_THE_SCOPE,
              stepThatSetsStatus("south", false, EAST_ZONE_SCOPE)),
          new SuspensionScenario(
              "own category",
              RefusedStatements.WHAT_IS_IN_THE_SCOPE,
              stepThatSetsStatus("north", false, TRANSIT_SCOPE)),
          new SuspensionScenario(
              "other category",
              RefusedStatements.WHAT_IS_IN_THE_SCOPE,
              stepThatSetsStatus("south", false, TRANSIT_SCOPE)),
          new SuspensionScenario(
              "own zone and category",
              RefusedStatements.WHAT_IS_IN_THE_SCOPE,
              stepThatSetsStatus("north", false, TRANSIT_IN_EAST_SCOPE)),
          new SuspensionScenario(
              "other zone and category",
              RefusedStatements.WHAT_IS_IN_THE_SCOPE,
              stepThatSetsStatus("south", false, TRANSIT_IN_EAST_SCOPE)),
          new SuspensionScenario(
              "own zone elsewhere",
              RefusedStatements.NOTHING,
              stepThatSetsStatus("north", false, WEST_ZONE_SCOPE)),
          new SuspensionScenario(
              "other zone elsewhere",
              RefusedStatements.NOTHING,
              stepThatSetsStatus("south", false, WEST_ZONE_SCOPE)),
          new SuspensionScenario(
              "own other category",
              RefusedStatements.NOTHING,
              stepThatSetsStatus("north", false, SURVEY_SCOPE)),
          new SuspensionScenario(
              "other other category",
              RefusedStatements.NOTHING,
              stepThatSetsStatus("south", false, SURVEY_SCOPE)),
          new SuspensionScenario(
              "own zone other category",
              RefusedStatements.NOTHING,
              stepThatSetsStatus("north", false, SURVEY_IN_EAST_SCOPE)),
          new SuspensionScenario(
              "own zone later",
              RefusedStatements.NOTHING,
              stepThatSchedulesSuspension("north", EAST_ZONE_SCOPE)),
          new SuspensionScenario(
              "whole then zone restored",
              RefusedStatements.WHAT_IS_NOT,
              combineSteps(
                  stepThatSetsStatus("north", false, Scope.WHOLE_LINE),
                  stepThatSetsStatus("north", true, EAST_ZONE_SCOPE))),
          new SuspensionScenario(
              "whole then another zone restored",
              RefusedStatements.ALL,
              combineSteps(
                  stepThatSetsStatus("north", false, Scope.WHOLE_LINE),
                  stepThatSetsStatus("north", true, WEST_ZONE_SCOPE))),
          new SuspensionScenario(
              "zone then whole restored",
              RefusedStatements.NOTHING,
              combineSteps(
                  stepThatSetsStatus("north", false, EAST_ZONE_SCOPE),
                  stepThatSetsStatus("north", true, Scope.WHOLE_LINE))),
          new SuspensionScenario(
              "zone restored by offer",
              RefusedStatements.WHAT_IS_NOT,
              stepThatSuspendsAndRestores(EAST_ZONE_SCOPE)));

  private record SuspensionScenario(
      String name, RefusedStatements expectedRefusals, Consumer<TestLine> setUp) {
    /**
     * Sets up this scenario's statuses on a new line, and returns the names of North's sample
     * statements that are then refused because of a suspension.
     */
    private Set<String> refusedStatementNames(List<Kind> allowedWhileSuspended) {
      TestLine line = StatementSamples.createLineWithSamplePrerequisites(allowedWhileSuspended);
      setUp.accept(line);
      StatementSamples.addOffers(line);
      Set<Kind> tried = EnumSet.noneOf(Kind.class);
      Set<String> refused = new TreeSet<>();
      for (SampleStatement row : StatementSamples.sampleStatements(line)) {
        String code = StatementSamples.predictOutcomeCode(line, row);
        if (code.equals(Refusals.SUSPENDED.code())) {
          refused.add(row.name());
        } else {
          boolean known =
              line.state.agreement().rules().isAtLeast(row.body().kind().firstRulesVersion());
          assertThat(code)
              .as("%s, %s", row.name(), name)
              .isEqualTo(known ? "ok" : Refusals.UNKNOWN_KIND.code());
        }
        tried.add(row.body().kind());
      }
      assertThat(tried).as("kinds in the table").isEqualTo(EnumSet.allOf(Kind.class));
      return refused;
    }
  }

  @GateTest
  @Test
  void suspensionRefusesExactlyTheExpectedKinds() {
    for (List<Kind> allowedWhileSuspended :
        List.of(
            KINDS_ALWAYS_ALLOWED_WHILE_SUSPENDED, TermsDefaults.KINDS_ALLOWED_WHILE_SUSPENDED)) {
      for (SuspensionScenario situation : SUSPENSION_SCENARIOS) {
        Set<String> expected = new TreeSet<>(situation.expectedRefusals().statementNames());
        if (!allowedWhileSuspended.equals(KINDS_ALWAYS_ALLOWED_WHILE_SUSPENDED)) {
          expected.removeAll(STATEMENTS_ALLOWED_BY_DEFAULT_WHILE_SUSPENDED);
        }
        assertThat(situation.refusedStatementNames(allowedWhileSuspended))
            .as("%s, %s", situation.name(), allowedWhileSuspended)
            .isEqualTo(expected);
      }
    }
  }

  @GateTest
  @Test
  void kindsListedInTermsAreNeverSuspended() {
    for (SuspensionScenario situation : SUSPENSION_SCENARIOS) {
      assertThat(situation.refusedStatementNames(StatementSamples.RULES_1_KINDS))
          .as(situation.name())
          .isEmpty();
    }
  }

  @Test
  void twoPartiesCanStillDeclareFlightsWhileThirdHasSuspended() {
    TestLine line = TestLine.createWithParties(false, "east", "north", "south");
    stepThatSetsStatus("south", false, Scope.WHOLE_LINE).accept(line);
    line.submitAccepted(
        "north", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    stepThatSetsStatus("east", false, EAST_ZONE_SCOPE).accept(line);
    assertThat(
            line.submit(
                    "north",
                    AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, 8, 11, 0)))
                .sentence())
        .contains("every other party (east for zone east, south for the whole line)");
    assertThat(
            line.submit(
                    "north",
                    AirspaceSamples.noticeDeclaration(2, 1, AirspaceSamples.extent(46, -8, 11, 0)))
                .code())
        .isEqualTo("ok");
    assertThat(
            line.submit(
                    "north",
                    AirspaceSamples.noticeDeclaration(
                        3,
                        1,
                        AirspaceSamples.extent(46, -8, 11, 0),
                        AirspaceSamples.extent(46, 8, 11, 0)))
                .code())
        .as("a notice that lies only partly in the scope is not suspended")
        .isEqualTo("ok");
  }

  /**
   * Checks that the table in docs/reference/rules.md lists exactly the kinds of statement that the
   * rules refuse during a suspension. Kinds with identical results share a row of the table.
   */
  @Test
  void suspensionTableInDocumentationMatchesRules() throws IOException {
    List<Set<String>> columns =
        Stream.of(
                "own suspended", "other suspended", "own zone", "other zone", "own zone elsewhere")
            .map(name ->
                SUSPENSION_SCENARIOS.stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .get())
            .map(each -> each.refusedStatementNames(KINDS_ALWAYS_ALLOWED_WHILE_SUSPENDED))
            .toList();
    TestLine line =
        StatementSamples.createLineWithSamplePrerequisites(KINDS_ALWAYS_ALLOWED_WHILE_SUSPENDED);
    StatementSamples.addOffers(line);
    Map<List<String>, List<String>> rows = new LinkedHashMap<>();
    StatementSamples.sampleStatements(line)
        .forEach(row ->
            rows.computeIfAbsent(
                    columns.stream()
                        .map(each -> each.contains(row.name()) ? "refused" : "passes")
                        .toList(),
                    none -> new ArrayList<>())
                .add("`" + row.name() + "`"));
    assertThat(rows.remove(Collections.nCopies(columns.size(), "passes")))
        .as("statements that are never refused")
        .contains("`STOP`", "`DISTRESS`", "`WARNING`", "`LINE-CHECK`", "`STATUS`");
    assertThat(Files.readString(ProjectRoot.resolve("docs/reference/rules.md")))
        .contains(
            rows.entrySet().stream()
                .map(row ->
                    "| %s | %s |\n"
                        .formatted(
                            String.join(", ", row.getValue()), String.join(" | ", row.getKey())))
                .collect(Collectors.joining("", "|---|---|---|---|---|---|\n", "\n")));
  }

  private static Set<String> union(Set<String> one, Set<String> other) {
    Set<String> both = new TreeSet<>(one);
    both.addAll(other);
    return both;
  }

  private static Consumer<TestLine> combineSteps(
      Consumer<TestLine> first, Consumer<TestLine> second) {
    return first.andThen(second);
  }

  private static Consumer<TestLine> stepThatSetsStatus(
      String party, boolean isLineOpen, Scope scope) {
    ChannelState state = isLineOpen ? ChannelState.IN_FORCE : ChannelState.SUSPENDED;
    return line ->
        line.submitAccepted(
            party, new StatusBody.State(state, 0, Optional.empty(), "words", scope));
  }

  private static Consumer<TestLine> stepThatSchedulesSuspension(String party, Scope scope) {
    return line ->
        line.submitAccepted(
            party,
            new StatusBody.State(
                ChannelState.SUSPENDED,
                line.nowUs + 7200 * TestLine.SECOND_US,
                Optional.empty(),
                "words",
                scope));
  }

  private static Consumer<TestLine> stepThatSuspendsAndRestores(Scope scope) {
    return line -> {
      stepThatSetsStatus("north", false, Scope.WHOLE_LINE).accept(line);
      stepThatSetsStatus("south", false, Scope.WHOLE_LINE).accept(line);
      Outcome offer =
          line.submitAccepted(
              "south",
              new StatusBody.Offer(
                  Optional.empty(),
                  "let us",
                  line.nowUs + 3600 * TestLine.SECOND_US,
                  Optional.empty(),
                  scope));
      line.submitAccepted("north", new StatusBody.Accept(new StatementId(offer.id())));
    };
  }
}
