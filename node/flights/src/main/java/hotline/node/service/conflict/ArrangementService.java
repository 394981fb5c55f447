package hotline.node.service.conflict;

import hotline.airspace.Datum;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedHeight;
import hotline.alarms.TitleNames;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.line.arrangement.ArrangementCheck;
import hotline.line.base.EntityId;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.Arrangement;
import hotline.line.message.Arrangement.Level;
import hotline.line.message.ArrangementLog.Proposal;
import hotline.line.message.ArrangementText;
import hotline.line.message.MessageMeaning;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.own.AircraftIdentifierStore;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.node.service.message.MessageService;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends the messages with which officers propose, agree to, decline and end arrangements. */
public final class ArrangementService {

  private final SigningContext context;
  private final PrivateStore store;
  private final ConflictViews conflicts;
  private final Arrangements arrangements;
  private final MessageService messages;

  public ArrangementService(
      SigningContext context,
      PrivateStore store,
      ConflictViews conflicts,
      MessageService messages) {
    this.context = context;
    this.store = store;
    this.conflicts = conflicts;
    this.messages = messages;
    arrangements = conflicts.arrangements;
  }

  public Reply submit(ArrangementRequest request) {
    try {
      return switch (request) {
        case ArrangementRequest.Propose propose -> propose(propose);
        case ArrangementRequest.Decide decide -> decide(decide);
      };
    } catch (BadInput e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence());
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
  }

  private Reply propose(ArrangementRequest.Propose request) throws IOException {
    PairState pair = conflicts.findOpenPair(request.conflict()).orElse(null);
    if (pair == null) {
      return refusal(Sentence.of("arrangement.refused.no-conflict", request.conflict()));
    }
    if (arrangements.isOffPlan(pair)) {
      return refusal(Sentence.of("arrangement.refused.off-plan"));
    }
    ArrangementCheck check = arrangements.checkOf(pair).orElse(null);
    if (check == null) {
      return refusal(
          Sentence.of("arrangement.refused.unknown", TitleNames.party(pair.otherParty())));
    }
    Arrangement.Method method = parseMethod(request, check);
    Arrangement.Region region = check.findRegionFor(method).orElse(null);
    if (region == null) {
      return refusal(explainFault(check, method, pair.otherParty()));
    }
    var arrangement = new Arrangement(pair.own(), pair.other(), region, method);
    long nowUs = Micros.fromInstant(context.clock().instant());
    if (arrangement.isOverdueAt(nowUs)) {
      return refusal(Sentence.of("arrangement.refused.past"));
    }
    if (arrangements.contradictsEarlierOne(pair, arrangement, Long.MAX_VALUE)) {
      return refusal(Sentence.of("arrangement.refused.contradicts"));
    }
    long lapseUs = arrangement.lapseTimeUs(nowUs);
    var message = ArrangementText.proposal(arrangement, pair.otherParty(), lapseUs);
    return MessageMeaning.aboutArrangement(message).isEmpty()
        ? refusal(Sentence.of("arrangement.refused.wording"))
        : withSentence(
            context.statements().submit(message),
            Sentence.of("arrangement.reply.proposed", TitleNames.party(pair.otherParty()))
                .followedBy(
                    arrangements.breaksRoute(pair, arrangement)
                        ? Sentence.of("arrangement.broad.route")
                        : Sentence.EMPTY));
  }

  private static Sentence explainFault(
      ArrangementCheck check, Arrangement.Method method, String party) {
    List<Arrangement.Region> regions = check.area().candidateRegions();
    // The flights are checked in the smallest place, and times must lie in the longest period.
    Arrangement.Region region =
        method instanceof Arrangement.Sequential ? regions.get(1) : regions.getLast();
    ArrangementCheck.Fault fault = check.findFault(region, method).orElseThrow();
    return switch (fault) {
      case LEVELS_TOO_CLOSE ->
          Sentence.of(
              "arrangement.refused.minima",
              check.gapFeet(false, false),
              check.gapFeet(false, true));
      case TIMES_OUT_OF_ORDER ->
          Sentence.of(
              "arrangement.refused.times",
              Micros.toInstant(regions.getFirst().period().startUs()),
              Micros.toInstant(regions.getFirst().period().endUs()));
      case BEYOND_OWN_FLIGHT -> Sentence.of("arrangement.refused.own");
      case BEYOND_OWN_RATES, NEAR_TERRAIN -> Sentence.displayNameOf("arrangement.refused", fault);
      case BEYOND_OTHER_FLIGHT -> Sentence.of("arrangement.refused.other", TitleNames.party(party));
    };
  }

  private Arrangement.Method parseMethod(
      ArrangementRequest.Propose request, ArrangementCheck check) {
    EntityId own = check.own().entity();
    EntityId other = check.other().entity();
    return switch (request.separation()) {
      case LEVELS -> {
        Level ours = parseLevel(request.ownLevel());
        Level theirs = parseLevel(request.otherLevel());
        yield ours.feet() > theirs.feet()
            ? new Arrangement.Vertical(own, ours, theirs)
            : new Arrangement.Vertical(other, theirs, ours);
      }
      case TIMES -> {
        long oursUs = parseTimeUs(request.ownTime(), check);
        long theirsUs = parseTimeUs(request.otherTime(), check);
        yield oursUs < theirsUs
            ? new Arrangement.Sequential(own, oursUs, theirsUs)
            : new Arrangement.Sequential(other, theirsUs, oursUs);
      }
      case WORDS -> new Arrangement.InWords(parseWords(request.words()));
    };
  }

  private static String required(@Nullable String text) {
    return InputParser.nonBlankText(text)
        .orElseThrow(() -> new BadInput("arrangement.refused.missing"));
  }

  private static Level parseLevel(@Nullable String typed) {
    String text = required(typed);
    String exact = "";
    if (!BandReader.isExact(text)) {
      // This normalises the notation and the unit of an altitude.
      exact = TypedHeight.isSurface(text) ? "" : BandReader.raise(text, 0);
    } else {
      TypedHeight.Height height = InputReader.at(0).height(text);
      if (height.datum() == Datum.STANDARD_PRESSURE && height.value() % 100 == 0) {
        exact = TypedHeight.flightLevel(height.value() / 100);
      }
    }
    return ArrangementText.findLevel(exact)
        .orElseThrow(() -> new BadInput("arrangement.refused.level", text));
  }

  /** A time without a date is the one that is nearest to the conflict. */
  private static long parseTimeUs(@Nullable String typed, ArrangementCheck check) {
    var period = check.area().largestRegion().period();
    Instant time =
        Micros.toInstant(
            InputReader.at((period.startUs() + period.endUs()) / 2).nearestUs(required(typed)));
    return TimeUnit.SECONDS.toMicros(time.getEpochSecond());
  }

  private String parseWords(@Nullable String typed) {
    String words = required(typed).replaceAll("(?U)\\s+", " ");
    if (words.codePointCount(0, words.length()) > Arrangement.WORDS_LENGTH_MAX) {
      throw new BadInput("arrangement.refused.long", Arrangement.WORDS_LENGTH_MAX);
    }
    Optional<String> callSign =
        ownCallSigns()
            .filter(each ->
                each.length() > 2
                    && Pattern.compile("(?iuU)\\b" + Pattern.quote(each) + "\\b")
                        .matcher(words)
                        .find())
            .findFirst();
    if (callSign.isPresent()) {
      throw new BadInput("arrangement.refused.call-sign", callSign.get());
    }
    return words;
  }

  /** Returns the call signs of all of this party's live flights, and those of their members. */
  private Stream<String> ownCallSigns() {
    AircraftIdentifierStore aircraft = store.aircraftIdentifiers();
    return context
        .read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> each.party().equals(context.party()))
                .map(Notice::entity)
                .toList())
        .stream()
        .flatMap(flight ->
            Stream.of(
                store.label(flight).stream(),
                aircraft.findIdentifiers(flight).map(each -> each.callsign()).stream(),
                aircraft.membersOf(flight).stream()))
        .flatMap(each -> each);
  }

  private Reply decide(ArrangementRequest.Decide request) {
    boolean ends = request.step() == ArrangementRequest.Step.END;
    for (PairState pair : conflicts.openPairs()) {
      Arrangements.Status status =
          (ends ? arrangements.arrangementOf(pair) : arrangements.proposalOf(pair))
              .filter(each -> each.proposal().message().id().toString().equals(request.id()))
              .orElse(null);
      if (status != null && ends && status.state() != ArrangementState.ENDED) {
        return end(pair, status.proposal());
      }
      if (status != null && status.state() == ArrangementState.PROPOSED) {
        boolean agrees = request.step() == ArrangementRequest.Step.AGREE;
        return withSentence(
            messages.submit(
                new MessageRequest.Answer(
                    request.id(), agrees ? AnswerWord.AFFIRM : AnswerWord.NEGATIVE, null)),
            Sentence.of(agrees ? "arrangement.reply.agreed" : "arrangement.reply.declined"));
      }
    }
    return refusal(Sentence.of("arrangement.refused.outdated"));
  }

  private Reply end(PairState pair, Proposal proposal) {
    return messages.sendAndReportDelivery(
        () -> context.statements().submitUrgent(endByOfficer(pair, proposal)));
  }

  static MessageBody.Message endByOfficer(PairState pair, Proposal proposal) {
    return ArrangementText.end(
        Kind.WARNING,
        proposal.message().id(),
        Arrangement.EndReason.OFFICER,
        pair.otherParty(),
        List.of(pair.own(), pair.other()));
  }

  /** Replaces the sentence of a reply, unless the statement is refused or still queued. */
  private static Reply withSentence(Reply reply, Sentence sentence) {
    return reply.done() && reply.state() != Reply.State.QUEUED
        ? reply.withState(reply.state(), sentence)
        : reply;
  }

  private static Reply refusal(Sentence why) {
    return Reply.refused(RefusalCodes.NOT_ARRANGEABLE, why);
  }
}
