package hotline.node.service.status;

import hotline.api.access.UrgentProfileLimits;
import hotline.api.query.PermissionApi;
import hotline.api.request.StatusRequest;
import hotline.api.view.LineAction;
import hotline.api.view.Permissions;
import hotline.api.view.Permissions.Grant;
import hotline.line.LineState;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.body.Activity;
import hotline.line.body.Kind;
import hotline.line.notice.Notice;
import hotline.line.status.Offer;
import hotline.line.status.Statuses.BlockedFlights;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.message.StatementText;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Asks the rules of the line what they would accept from this party. This class is thread-safe. */
public final class PermissionService implements PermissionApi {
  private final ViewContext context;

  /**
   * What the suspensions block.
   *
   * @param blocksConversation whether they block a message that names no flight
   * @param allowsMoves whether a blocked flight can still be moved within the planning limits
   */
  private record Blockade(
      BlockedFlights flights, boolean blocksConversation, boolean allowsMoves) {}

  public PermissionService(ViewContext context) {
    this.context = context;
  }

  @Override
  public Permissions onLine() {
    return evaluate(this::blockadeOfLine);
  }

  @Override
  public Permissions forFlight(String entity) {
    return evaluate((state, terms) ->
        state
            .notices()
            .findLive(new EntityId(HexFormat.of().parseHex(entity)))
            .map(flight -> blockadeOf(flight, state, terms))
            .orElseGet(() -> blockadeOfLine(state, terms)));
  }

  @Override
  public Permissions ifSuspended() {
    return evaluate((state, _) -> new Blockade(BlockedFlights.ALL, true, hasRuleForMoves(state)));
  }

  private Blockade blockadeOfLine(LineState state, Terms terms) {
    return new Blockade(
        state.statuses().blockedFlights(context.party(), nowUs(), terms),
        isBlocked(List.of(), state, terms),
        hasRuleForMoves(state));
  }

  private Blockade blockadeOf(Notice flight, LineState state, Terms terms) {
    boolean isBlocked = isBlocked(List.of(flight.activity()), state, terms);
    return new Blockade(
        isBlocked ? BlockedFlights.ALL : BlockedFlights.NONE,
        isBlocked,
        isBlocked && state.suspendedMoves().acceptsMovesOf(flight, nowUs()));
  }

  private boolean isBlocked(List<Activity> flights, LineState state, Terms terms) {
    return !state
        .statuses()
        .blockingSuspensions(context.party(), nowUs(), flights, terms)
        .isEmpty();
  }

  private static boolean hasRuleForMoves(LineState state) {
    return state.agreement().rules().has(Correction.MOVES_WHILE_SUSPENDED);
  }

  private Permissions evaluate(BiFunction<LineState, Terms, Blockade> findBlockade) {
    return context.read(state ->
        state
            .terms()
            .filter(terms -> terms.partyNames().contains(context.party()))
            .map(terms -> toPermissions(findBlockade.apply(state, terms), state, terms))
            .orElse(Permissions.NONE));
  }

  private Permissions toPermissions(Blockade blockade, LineState state, Terms terms) {
    boolean isLineMode =
        state.agreement().mode().filter(context.config().mode()::equals).isPresent();
    boolean isExempt = !isLineMode && state.agreement().rules().has(Correction.MODES_APART);
    Map<LineAction, Grant> grants = new EnumMap<>(LineAction.class);
    for (LineAction action : LineAction.values()) {
      Kind kind = kindOf(action);
      if ((context.config().urgentProfile().isPresent() && UrgentProfileLimits.excludes(action))
          || (!isLineMode && (kind == Kind.STATUS || kind == Kind.OFFER))) {
        grants.put(action, Grant.NO);
      } else {
        grants.put(
            action,
            (isExempt || terms.isAllowedWhileSuspended(kind))
                ? Grant.YES
                : grantUnder(blockade, action));
      }
    }
    return new Permissions(
        grants,
        Sentence.of(
            "status.move-limits",
            terms.planning().verticalLimitFt(),
            Duration.of(terms.planning().timeLimitUs(), ChronoUnit.MICROS)));
  }

  private static Grant grantUnder(Blockade blockade, LineAction action) {
    if (action == LineAction.QUERY || action == LineAction.TEXT) {
      return blockade.blocksConversation() ? Grant.NO : Grant.YES;
    }
    return switch (blockade.flights()) {
      case NONE -> Grant.YES;
      case SOME -> Grant.PARTLY;
      case ALL -> (action == LineAction.MOVE && blockade.allowsMoves()) ? Grant.LIMITED : Grant.NO;
    };
  }

  static Kind kindOf(LineAction action) {
    return switch (action) {
      case DECLARE, MOVE -> Kind.NOTICE;
      case ACTIVATE -> Kind.NOTICE_STATE;
      case OPEN, RESTRICT -> Kind.STATUS;
      case QUERY, TEXT, CONFLICT, DISPUTE, OFFER -> Kind.valueOf(action.name());
    };
  }

  @Override
  public List<StatusRequest.Verb> responsesTo(String offer) {
    return onLine().allows(LineAction.OFFER)
        ? context.read(state ->
            StatementText.parseId(offer)
                .flatMap(state.statuses()::offer)
                .map(each -> responsesTo(each, state))
                .orElse(List.of()))
        : List.of();
  }

  private List<StatusRequest.Verb> responsesTo(Offer offer, LineState state) {
    boolean isOwn = offer.party().equals(context.party());
    return Stream.of(StatusRequest.Verb.values())
        .filter(verb ->
            switch (verb) {
              case WITHDRAW -> isOwn;
              case ACCEPT -> !isOwn && offer.acceptanceBy(context.party()).isEmpty();
              case REFUSE ->
                  state
                      .statuses()
                      .partiesRequiredToAccept(offer, state.terms().orElseThrow())
                      .contains(context.party());
            })
        .toList();
  }

  @Override
  public List<String> departedParties() {
    return context.currentAndFormerParties().stream()
        .filter(each -> !context.parties().contains(each) && !each.equals(context.party()))
        .toList();
  }

  private long nowUs() {
    return Micros.fromInstant(context.clock().instant());
  }
}
