package hotline.cli.day;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.day.Exchange.Body;
import hotline.cli.day.Exchange.Response;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the replay of a working day reports changes of behaviour, and nothing else. */
class ResponseComparisonTest {
  private final ResponseComparison comparison = new ResponseComparison(Set.of("Stop now."));

  private List<String> compare(String recorded, String current) {
    return comparison.compare("messages", response(200, recorded), response(200, current));
  }

  private static Response response(int status, String json) {
    return new Response(status, new Body("application/json", json.replace('`', '"')));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {`code`:`ok`}                    | {`code`:`suspended`}
          {`done`:true,`state`:`QUEUED`}   | {`done`:false,`state`:`REFUSED`}
          {`answer`:null}                  | {}
          {`answer`:null}                  | {`answer`:`WILCO`}
          {`text`:`Stop now.`}             | {`text`:`Stop later.`}
          {`floor`:31000}                  | {`floor`:30000}
          {`size`:3}                       | {`size`:`3`}
          {`shift`:{`seconds`:60}}         | {`shift`:{}}
          {`end`:`2030-01-01T10:00:00Z`}   | {`end`:`2030-01-01T10:01:00Z`}
          {`clauses`:[{`name`:`host`}]}    | {`clauses`:[{`name`:`rules`}]}
          [`north`,`south`]                | [`south`,`north`]
          [`north`]                        | [`north`,`south`]
          [`N-AAAAA`,`N-AAAAA`]            | [`N-BBBBB`,`N-CCCCC`]
          [{`label`:{`name`:`1111`}},{`label`:{`name`:`1111`}}] | [{`label`:{`name`:`2222`}},{`label`:{`name`:`3333`}}]
          """)
  void comparisonReportsChangedBehaviour(String recorded, String current) {
    assertThat(compare(recorded, recorded)).isEmpty();
    assertThat(compare(recorded, current)).isNotEmpty();
  }

  @Test
  void comparisonReportsDifferentHttpStatus() {
    assertThat(comparison.compare("watch", response(200, "{}"), response(422, "{}"))).hasSize(1);
    assertThat(comparison.compare("watch", response(200, "{}"), response(202, "{}"))).hasSize(1);
  }

  @Test
  void comparisonAllowsNewMembersAndNewWording() {
    assertThat(compare("{`detail`:`Say more.`}", "{`detail`:`Add a text.`,`hint`:1}")).isEmpty();
  }

  @Test
  void identifiersStayPairedInLaterRequestsAndResponses() {
    assertThat(compare("[`N-AAAAA`]", "[`N-BBBBB`]")).isEmpty();
    comparison.commitCandidatePairs();
    assertThat(comparison.translate("notices/N-AAAAA/state")).isEqualTo("notices/N-BBBBB/state");
    assertThat(compare("[`N-AAAAA`]", "[`N-CCCCC`]")).hasSize(1);
  }
}
