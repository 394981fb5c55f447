package hotline.node.web.auth;

import hotline.api.auth.TokenScope;
import hotline.api.view.MessageKind;
import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.MessageMeaning;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Assigns the routes of {@code /line/v1} to the scopes of named tokens. A route that is not listed
 * here is refused for every such token, so a new operation never widens an existing token.
 *
 * <p>Never list a route that yields another credential, such as {@code POST /tickets} or {@code
 * POST /layers}.
 */
final class ScopeTable {
  private static final String READ_ROUTES =
      """
      /line /status /health /metrics /events /past /past/replay /rules /reconciliation
      /status/words /status/contradictions /status/outside /offers /watch /reviews
      /terms /terms/ended /terms/sheet /terms/* /terms/*/diff
      /notices /notices/* /notices/*/moves /notices/*/flown-by /conflicts /disclosures /plan /locks
      /out-of-time-flights /late-flights /flight-coverage /own-conflicts /progress /notices/*/obstacles
      /followed-flights /take-offs /notices/*/take-off /notices/*/take-off-time /conflicts/*/arrangement
      /notices/*/private-state /past-flights
      /pilot-instructions /disclosures/totals /disclosures/gap
      /notices/*/disclosures /notices/*/exact /notices/*/levels
      /off-plan-flights /own-meetings /undeclared-flights /spreadsheet/template /spreadsheet/days/*
      /points /points/csv /report/* /report/*/workbook
      /messages /messages/* /messages/*/incident /messages/*/acknowledgements
      /keep-outs /todo /alarms /open-messages /open-items /floods/*
      /record/entries /record/entries/* /record/prove/* /unrecorded /unrecorded/*/statement
      /stick /stick/waiting /stick/brought /keys /keys/requests
      /feeds /traffic /unreliable-traffic /emergencies /tracks
      /strips /strips/releases
      /conformance /proximity /proximity/exclusions /crossings /crossings/counts /crossings/late
      /boundary-switches /question-drafts /messages/*/own-aircraft /event-draft
      /encounters /encounters/csv
      /alerts /alerts/counts /alerts/* /alerts/*/incident /formations
      /incidents /incidents/* /incidents/*/bundle /unattached /items/* /evidence/*/bytes
      /incidents/*/tracks /incidents/*/transfers /incidents/*/withheld-files
      /sealed-files/* /breaches /statistics /cases /cases/* /handed-off /waiting-items
      /third-parties /guests /relays /connectors /layers
      /current-calls /calls /calls/* /calls/*/summaries /calls/*/reception
      """;

  private static final String DECLARE_ROUTES =
      """
      /notices /notices/draft /notices/check /notices/*/shift /notices/*/state /notices/*/lock
      /notices/batch /notices/*/flown-by /notices/*/find-shift /notices/*/find-moves /notices/*/exact
      /notices/*/retime /notices/*/meeting /notices/*/ready /notices/*/take-off /notices/scramble
      /import /import/review /import/declare /past-flights/end
      /notices/*/reschedule /notices/*/take-off-time /notices/*/change /notices/*/private-state
      """;

  private static final String URGENT_ROUTES = "/stop /messages /messages/*/details /keep-out";

  private static final String ADMINISTER_ROUTES =
      "/feeds/*/run /host/sequencer /keys /connectors/*/test";

  /** The scope of each route, by its method and its path with {@code *} for each parameter. */
  static final Map<String, TokenScope> SCOPES_BY_ROUTE = buildTable();

  private ScopeTable() {}

  private static Map<String, TokenScope> buildTable() {
    Map<String, TokenScope> table = new HashMap<>();
    for (TokenScope scope : TokenScope.values()) {
      String paths =
          switch (scope) {
            case READ -> READ_ROUTES;
            case DECLARE -> DECLARE_ROUTES;
            case URGENT -> URGENT_ROUTES;
            case ADMINISTER -> ADMINISTER_ROUTES;
          };
      for (String path : paths.strip().split("\\s+", -1)) {
        table.put((scope == TokenScope.READ ? "GET " : "POST ") + path, scope);
      }
    }
    return Map.copyOf(table);
  }

  /**
   * Returns the scope that permits a call, or empty if none does.
   *
   * @param template the route's path template, with its parameters in braces
   * @param bodyField returns a string member of the call's body, or an empty string
   */
  static Optional<TokenScope> findScope(
      String method, String template, UnaryOperator<String> bodyField) {
    String route = method + " " + template.replaceAll("\\{\\w+}", "*");
    if (route.equals("POST /messages") && !isUrgentMessage(bodyField)) {
      return Optional.empty();
    }
    return Optional.ofNullable(SCOPES_BY_ROUTE.get(route));
  }

  private static boolean isUrgentMessage(UnaryOperator<String> bodyField) {
    String kind = bodyField.apply("kind");
    return bodyField.apply("translates").isEmpty()
        && !(MessageKind.WARNING.word().equalsIgnoreCase(kind)
            && isControlText(bodyField.apply("text")))
        && Arrays.stream(MessageKind.values())
            .anyMatch(each -> each.raisesAlarm() && each.word().equalsIgnoreCase(kind));
  }

  /**
   * Returns whether a WARNING with this text could lift a STOP, or ring or end a call. Those
   * operations are sent as WARNINGs, but no scope permits them.
   */
  private static boolean isControlText(String text) {
    try {
      // The remaining fields have the values that a call signal requires. They do not affect
      // whether the text lifts a STOP.
      var warning =
          new MessageBody.Message(
              Kind.WARNING,
              List.of(new Address("party", Optional.empty())),
              Optional.empty(),
              Optional.of(text.strip()),
              Optional.of("en"),
              Optional.empty(),
              Optional.empty(),
              List.of());
      return !(MessageMeaning.of(warning) instanceof MessageMeaning.Plain);
    } catch (IllegalArgumentException e) {
      // The text is invalid in any message, so it cannot be a control message.
      return false;
    }
  }
}
