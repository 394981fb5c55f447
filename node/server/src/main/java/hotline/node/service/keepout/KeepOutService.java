package hotline.node.service.keepout;

import hotline.airspace.Circle;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.alarms.KeepOutTitles;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.KeepOutApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.KeepOutViews.KeepOutEffect;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.api.view.MessagingViews;
import hotline.line.body.MessageBody;
import hotline.line.message.KeepOutText;
import hotline.line.message.MessageMeaning;
import hotline.node.base.BoundedMap;
import hotline.node.base.DiskThread;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.message.KeepOutWording;
import hotline.node.message.KnownKeepOutLabels;
import hotline.node.message.MessageStatus;
import hotline.node.message.PlaceText;
import hotline.node.message.Recalled;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.SigningKeyCheck;
import hotline.node.service.keepout.KeepOutRegister.Entry;
import hotline.node.service.keepout.KeepOutRegister.Standing;
import hotline.node.service.message.KeepOutGeometry;
import hotline.node.service.message.KeepOutLabels;
import hotline.node.service.message.KeepOutMessages;
import hotline.node.service.message.MessageService;
import hotline.node.service.message.PeerClocks;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.node.watch.keepout.KeepOutObstacles;
import hotline.record.statement.StatementId;
import hotline.safetynet.picture.TermsMinima;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends, lists and checks keep-outs. One instance serves for the life of the node, whether the
 * record is open or not. This class is thread-safe.
 */
public final class KeepOutService implements KeepOutApi, KeepOutObstacles {
  /**
   * The services that are current.
   *
   * @param effects null while the record is closed
   */
  public record Services(
      ServiceContext context,
      MessageService sender,
      KeepOutMessages messages,
      @Nullable KeepOutEffects effects) {}

  /** A STOP of the former line that has not been repeated on this one. */
  public record FormerStop(String id, String party, Instant signed, String text) {}

  private static final int KNOWN_NAMES_MAX = 2_000;

  /** How long the list of keep-outs waits for their labels and their affected flights. */
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(4);

  private record Lookups(Map<String, KeepOutLabel> labels, Map<String, KeepOutEffect> effects) {}

  private final DiskThread lookups;

  private final Map<String, Sentence> knownNames =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(KNOWN_NAMES_MAX));
  private final Supplier<Services> currentServices;
  private final PeerClocks peerClocks;
  private final UncheckedKeepOuts unchecked;
  private final KeepOutRegister register = new KeepOutRegister();
  private volatile Supplier<List<FormerStop>> formerStops = List::of;
  private volatile Function<Instant, List<String>> formerFlights = _ -> List.of();

  public KeepOutService(
      Supplier<Services> currentServices, PeerClocks peerClocks, Path dataFolder, Threads threads) {
    lookups = new DiskThread("keep-outs", threads.allowedBlockingTime(LOOKUP_TIMEOUT));
    this.currentServices = currentServices;
    this.peerClocks = peerClocks;
    unchecked = new UncheckedKeepOuts(dataFolder);
  }

  /**
   * Sets the sources of what a change of host has not carried over yet.
   *
   * @param flights returns the names of this party's flights that can still fly at a given time
   */
  public void setFormerLine(
      Supplier<List<FormerStop>> stops, Function<Instant, List<String>> flights) {
    formerStops = stops;
    formerFlights = flights;
  }

  public Reply submit(KeepOutRequest request) {
    Services services = currentServices.get();
    ServiceContext context = services.context();
    // While the record is closed, the parties are not known for certain, and a STOP is never
    // refused.
    if (services.effects() != null && !context.isParty()) {
      return SigningKeyCheck.notAPartyRefusal(context.keyring(), context.party());
    }
    try {
      return switch (request) {
        case KeepOutRequest.SendKeepOut(var volume, var to) ->
            send(services, volume, to == null ? List.of() : to);
        case KeepOutRequest.ChangeKeepOut change -> change(services, change);
        case KeepOutRequest.CheckKeepOut check -> setChecked(services, check);
      };
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.from(e));
    }
  }

  private static Reply send(
      Services services, KeepOutRequest.KeepOutVolume volume, List<String> to) {
    var parsed = KeepOutParser.parse(volume, services.context().bandReader());
    Reply reply =
        services.sender().sendKeepOut(KeepOutText.format(parsed.area(), Optional.empty()), to);
    EstimateNotes.send(services, reply, parsed);
    return withNote(reply, parsed.note());
  }

  private static Reply withNote(Reply reply, Sentence note) {
    return reply.done() && !note.isEmpty()
        ? reply.withState(reply.state(), reply.sentence().followedBy(note))
        : reply;
  }

  /** Sends a new version. Two changes at once must not both replace the same version. */
  private synchronized Reply change(Services services, KeepOutRequest.ChangeKeepOut request) {
    MessageStatus earlier =
        services.messages().inEffect().messages().stream()
            .filter(each -> each.id().toString().equals(request.id()))
            .filter(each -> each.party().equals(services.context().party()))
            .findFirst()
            .orElse(null);
    if (earlier == null) {
      return Reply.refused(
          RefusalCodes.KEEP_OUT_UNKNOWN, Sentence.of("keep-out.refused.not-current"));
    }
    ServiceContext context = services.context();
    var parsed = KeepOutParser.parse(request.volume(), context.bandReader());
    String text = KeepOutText.format(parsed.area(), Optional.of(earlier.id()));
    Sentence loss =
        KeepOutGeometry.describeLoss(
                MessageMeaning.keepOutOf(earlier.body()).orElseThrow().area(),
                KeepOutText.parse(text).orElseThrow().area(),
                Micros.fromInstant(context.clock().instant()),
                TermsMinima.datumMarginFt(context.terms()))
            .orElse(Sentence.EMPTY);
    if (!loss.isEmpty() && Boolean.TRUE.equals(request.onlyIfCovering())) {
      return Reply.refused(
          RefusalCodes.KEEP_OUT_REDUCED, Sentence.of("keep-out.refused.reduced").followedBy(loss));
    }
    Reply reply = services.sender().sendNextVersion(text, earlier);
    EstimateNotes.send(services, reply, parsed);
    return withNote(reply, loss.followedBy(parsed.note()));
  }

  private Reply setChecked(Services services, KeepOutRequest.CheckKeepOut request) {
    if (standing(services).messages().stream().noneMatch(each -> each.id().equals(request.id()))) {
      return Reply.refused(RefusalCodes.KEEP_OUT_UNKNOWN, Sentence.of("keep-out.refused.unknown"));
    }
    String officer =
        request.officer().isBlank()
            ? services.context().config().officer()
            : request.officer().strip();
    if (officer.length() > MessageBody.OFFICER_NAME_LENGTH_MAX) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of("keep-out.refused.officer", MessageBody.OFFICER_NAME_LENGTH_MAX));
    }
    try {
      unchecked.set(request.id(), request.checked() ? null : officer);
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.DISK, Sentence.of("keep-out.refused.disk", String.valueOf(e.getMessage())));
    }
    services.context().changes().increment();
    return Reply.ok(
        request.checked() ? Sentence.of("keep-out.resumed") : Sentence.of("keep-out.stopped"));
  }

  private Recalled<Standing> standing(Services services) {
    String ownParty = services.context().party();
    // Read the former line first, so that a keep-out that is repeated meanwhile is not missed.
    List<FormerStop> former = formerStops.get();
    List<Standing> all = new ArrayList<>();
    Recalled<MessageStatus> inEffect = services.messages().inEffect();
    for (MessageStatus each : inEffect.messages()) {
      all.add(
          new Standing(
              each.id().toString(),
              each.party(),
              each.party().equals(ownParty),
              each.signedAtUs(),
              MessageMeaning.keepOutOf(each.body()).orElseThrow(),
              each));
    }
    for (FormerStop each : former) {
      long signedUs = Micros.fromInstant(each.signed());
      boolean own = each.party().equals(ownParty);
      KeepOutText.parse(each.text())
          .ifPresent(meaning ->
              all.add(new Standing(each.id(), each.party(), own, signedUs, meaning, null)));
    }
    return new Recalled<>(all, inEffect.floodingParties());
  }

  /** Classifies the keep-outs. A party floods if some of its own are not in memory or too many. */
  private Recalled<Entry> entries(Services services) {
    Recalled<Standing> standing = standing(services);
    List<Entry> entries =
        KeepOutRegister.classify(
            standing.messages(),
            services.context().limits().keepOuts(),
            Micros.fromInstant(services.context().clock().instant()),
            peerClocks::clockOffsetOf,
            id -> unchecked.stoppedBy(id).isPresent());
    SortedSet<String> flooding = new TreeSet<>(standing.floodingParties());
    entries.stream()
        .filter(each -> each.check() == KeepOutCheck.TOO_MANY)
        .forEach(each -> flooding.add(each.standing().party()));
    return new Recalled<>(entries, flooding);
  }

  @Override
  public Checked checked() {
    Recalled<Entry> entries = entries(currentServices.get());
    return new Checked(obstaclesAmong(entries.messages()), List.copyOf(entries.floodingParties()));
  }

  @Override
  public Sentence nameOf(String id, String sender) {
    boolean own = sender.equals(currentServices.get().context().party());
    return knownNameOf(id)
        .or(() -> labelOf(id).map(label -> KeepOutTitles.inSentence(sender, own, label)))
        .orElseGet(() -> KeepOutObstacles.super.nameOf(id, sender));
  }

  @Override
  public Optional<KeepOutLabel> labelOf(String id) {
    Services services = currentServices.get();
    KeepOutMessages messages = services.messages();
    return messages
        .find(id)
        .map(messages.labels()::lookUp)
        .or(() ->
            entries(services).messages().stream()
                .map(Entry::standing)
                .filter(each -> each.id().equals(id))
                .findAny()
                .map(each -> lookUpLabel(services, each)));
  }

  @Override
  public Optional<Sentence> knownNameOf(String id) {
    return Optional.ofNullable(knownNames.get(id));
  }

  private KeepOutLabel lookUpLabel(Services services, Standing keepOut) {
    KeepOutLabels labels = services.messages().labels();
    MessageStatus message = keepOut.message();
    KeepOutLabel label =
        message != null
            ? labels.lookUp(message)
            : labels.describe(
                keepOut.meaning().area(),
                KnownKeepOutLabels.nameOf(
                    keepOut.meaning().replaces().map(StatementId::toString).orElse(keepOut.id())),
                null);
    knownNames.put(keepOut.id(), KeepOutTitles.inSentence(keepOut.party(), keepOut.own(), label));
    return label;
  }

  private List<KeepOutObstacle> obstaclesAmong(List<Entry> entries) {
    return entries.stream()
        .filter(each -> each.check() == KeepOutCheck.CHECKED)
        .map(register::toObstacle)
        .toList();
  }

  @Override
  public List<KeepOutViews.KeepOut> keepOutsInEffect() {
    Services services = currentServices.get();
    Recalled<Entry> recalled = entries(services);
    List<Entry> entries = recalled.messages();
    if (entries.isEmpty()) {
      return List.of();
    }
    Lookups found =
        (lookups.isHanging()
                ? Optional.<Lookups>empty()
                : lookups.call(() -> lookUp(services, entries)))
            .orElseGet(() -> new Lookups(Map.of(), Map.of()));
    Map<String, MessagingViews.Message> messages = new HashMap<>();
    services
        .messages()
        .toViews(
            entries.stream().flatMap(each -> Stream.ofNullable(each.standing().message())).toList())
        .forEach(each -> messages.put(each.id(), each));
    return entries.stream()
        .map(each ->
            toView(
                each,
                Objects.requireNonNullElseGet(
                    found.labels().get(each.standing().id()),
                    () -> knownLabel(services, each.standing())),
                messages.get(each.standing().id()),
                found.effects().get(each.standing().id()),
                recalled.floodingParties().contains(each.standing().party())))
        .sorted(Comparator.comparing(KeepOutViews.KeepOut::signed).reversed())
        .toList();
  }

  private Lookups lookUp(Services services, List<Entry> entries) {
    Map<String, KeepOutLabel> labels = new HashMap<>();
    entries.forEach(
        each -> labels.put(each.standing().id(), lookUpLabel(services, each.standing())));
    if (services.messages().labels().takeUpdated()) {
      services.context().changes().increment();
    }
    return new Lookups(labels, effectsOf(services, obstaclesAmong(entries), false));
  }

  private static KeepOutLabel knownLabel(Services services, Standing keepOut) {
    MessageStatus message = keepOut.message();
    return message == null
        ? KeepOutLabels.withoutLookups(keepOut.meaning().area())
        : services.messages().labels().known(message);
  }

  /** Returns the effect of each keep-out by its id, or nothing while the record is closed. */
  private Map<String, KeepOutEffect> effectsOf(
      Services services, List<KeepOutObstacle> keepOuts, boolean allAircraft) {
    return services.effects() == null
        ? Map.of()
        : services
            .effects()
            .of(keepOuts, allAircraft, formerFlights.apply(services.context().clock().instant()));
  }

  private static List<String> flightNamesOf(KeepOutEffect effect) {
    List<String> names = new ArrayList<>();
    effect.flights().forEach(each -> names.add(each.name()));
    names.addAll(effect.unchecked().stream().filter(each -> !names.contains(each)).toList());
    return names;
  }

  private KeepOutViews.KeepOut toView(
      Entry entry,
      KeepOutLabel label,
      MessagingViews.@Nullable Message message,
      @Nullable KeepOutEffect effect,
      boolean senderExceedsLimit) {
    Standing keepOut = entry.standing();
    KeepOutCheck check =
        entry.check() == KeepOutCheck.CHECKED && effect == null
            ? KeepOutCheck.RECORD_CLOSED
            : entry.check();
    String stoppedBy = unchecked.stoppedBy(keepOut.id()).orElse(null);
    return new KeepOutViews.KeepOut(
        keepOut.id(),
        keepOut.party(),
        keepOut.own(),
        Micros.toInstant(keepOut.signedUs()),
        message,
        KeepOutWording.toView(keepOut.meaning(), label),
        toViews(register.toObstacle(entry).volumes()),
        entry.period(),
        check,
        stoppedBy,
        effect == null ? null : flightNamesOf(effect),
        effect,
        effect == null ? summaryOfUnchecked(check, stoppedBy) : KeepOutSummary.of(effect),
        senderExceedsLimit);
  }

  private Sentence summaryOfUnchecked(KeepOutCheck check, @Nullable String stoppedBy) {
    return KeepOutSummary.ofUnchecked(
        check, stoppedBy, currentServices.get().context().limits().keepOuts());
  }

  /** Returns these queries with previews that reveal no flight or aircraft. */
  public KeepOutApi withBlindPreviews() {
    return new KeepOutApi() {
      @Override
      public List<KeepOutViews.KeepOut> keepOutsInEffect() {
        return KeepOutService.this.keepOutsInEffect();
      }

      @Override
      public KeepOutViews.KeepOutPreview previewKeepOut(KeepOutRequest.SendKeepOut keepOut) {
        Services all = currentServices.get();
        return preview(new Services(all.context(), all.sender(), all.messages(), null), keepOut);
      }
    };
  }

  @Override
  public KeepOutViews.KeepOutPreview previewKeepOut(KeepOutRequest.SendKeepOut keepOut) {
    return preview(currentServices.get(), keepOut);
  }

  private KeepOutViews.KeepOutPreview preview(
      Services services, KeepOutRequest.SendKeepOut keepOut) {
    var parsed = KeepOutParser.parse(keepOut.volume(), services.context().bandReader());
    List<Position> enclosed = parsed.enclosed();
    String text = KeepOutText.format(parsed.area(), Optional.empty());
    MessageMeaning.KeepOut meaning = KeepOutText.parse(text).orElseThrow();
    List<Volume> volumes = register.volumesOf(meaning.area(), meaning.area().times());
    var obstacle = new KeepOutObstacle("preview", services.context().party(), true, volumes);
    KeepOutEffect effect = effectsOf(services, List.of(obstacle), true).get(obstacle.id());
    return new KeepOutViews.KeepOutPreview(
        KeepOutWording.toView(
            meaning, services.messages().labels().describe(meaning.area(), null, null)),
        toViews(volumes),
        text,
        effect,
        effect == null
            ? summaryOfUnchecked(KeepOutCheck.RECORD_CLOSED, null)
            : KeepOutSummary.of(effect),
        enclosed == null ? null : KeepOutWording.flatten(enclosed),
        parsed.note().isEmpty() ? null : parsed.note());
  }

  private static List<FlightViews.Volume> toViews(List<Volume> volumes) {
    List<FlightViews.Volume> views = new ArrayList<>();
    for (Volume each : volumes) {
      List<Position> points =
          switch (each.footprint()) {
            case Circle circle -> List.of(circle.centre());
            case Outline outline -> outline.vertices();
          };
      views.add(
          new FlightViews.Volume(
              views.size(),
              KeepOutWording.flatten(points),
              each.footprint() instanceof Circle circle ? circle.radiusMm() : null,
              PlaceText.describeBand(each.heights()),
              Micros.toInstant(each.times().startUs()),
              Micros.toInstant(each.times().endUs()),
              null));
    }
    return views;
  }
}
