package hotline.node.message;

import static hotline.node.message.MessageFinder.hasSameSender;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.KeepOutText;
import hotline.line.message.LiftText;
import hotline.line.message.MessageMeaning;
import hotline.line.message.StopNotes;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.StatementId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Relates the STOPs that have not been lifted to each other: a keep-out to its versions, and a
 * plain STOP or DISTRESS to its details.
 *
 * <p>A version counts as replaced only while its successor is not lifted. If the lifting of a
 * version is missing, that version is therefore in effect here, as it is at a node that does not
 * know keep-outs.
 */
public final class StandingStops {
  private static final int VERSIONS_MAX = 10_000;

  private final MessageFinder finder;

  public StandingStops(MessageFinder finder) {
    this.finder = finder;
  }

  public static Optional<MessageMeaning.KeepOut> keepOutOf(MessageStatus message) {
    return MessageMeaning.keepOutOf(message.body());
  }

  /** Returns the keep-outs of every mode that are neither lifted nor replaced, oldest first. */
  List<MessageStatus> currentKeepOuts() {
    Map<StatementId, MessageStatus> versions = unliftedKeepOuts();
    versions.keySet().removeAll(successorsAmong(versions).keySet());
    return versions.values().stream().sorted(OpenMessages.OLDEST_FIRST).toList();
  }

  /**
   * Returns the id of the successor of each replaced keep-out. If no message among {@code
   * concerned} is a keep-out, it returns an empty map without searching.
   */
  public Map<StatementId, StatementId> successorsOf(Iterable<MessageStatus> concerned) {
    for (MessageStatus each : concerned) {
      if (mayBeKeepOut(each.body())) {
        return successorsAmong(unliftedKeepOuts());
      }
    }
    return Map.of();
  }

  private Map<StatementId, StatementId> successorsAmong(Map<StatementId, MessageStatus> versions) {
    Map<StatementId, StatementId> successors = new HashMap<>();
    for (MessageStatus next : versions.values()) {
      keepOutOf(next)
          .flatMap(MessageMeaning.KeepOut::replaces)
          .map(versions::get)
          .filter(earlier -> mayReplace(next, earlier))
          .ifPresent(earlier -> successors.put(earlier.id(), next.id()));
    }
    return successors;
  }

  private boolean mayReplace(MessageStatus next, MessageStatus earlier) {
    return hasSameSender(next, earlier)
        && next.body().to().equals(earlier.body().to())
        && keepOutOf(earlier).isPresent()
        && finder.isSignatureVerified(next);
  }

  private static boolean mayBeKeepOut(MessageBody.Message body) {
    return body.kind() == Kind.STOP
        && body.text().filter(text -> text.startsWith(KeepOutText.PREFIX)).isPresent();
  }

  private Map<StatementId, MessageStatus> unliftedKeepOuts() {
    return findUnlifted(body -> MessageMeaning.keepOutOf(body).isPresent());
  }

  private Map<StatementId, MessageStatus> findUnlifted(Predicate<MessageBody.Message> filter) {
    Map<StatementId, MessageStatus> found = new LinkedHashMap<>();
    Set<StatementId> lifted = finder.liftedInRecord();
    finder
        .findMessages(
            each -> !lifted.contains(each.id()) && filter.test(each.body()),
            each ->
                Kind.ofCode(each.header().kind())
                        .filter(LiftText::staysInEffectUntilLifted)
                        .isPresent()
                    && UrgentLane.decodeUrgentBody(each).orElse(null)
                        instanceof MessageBody.Message body
                    && filter.test(body))
        .forEachOrdered(each -> found.put(each.id(), each));
    finder
        .sampleMessagesFromLedger()
        .filter(each -> !found.containsKey(each.statement().id()) && filter.test(each.body()))
        .toList()
        .forEach(each -> found.put(each.statement().id(), finder.statusFromLedger(each)));
    found.keySet().removeAll(finder.liftTimesOf(found.keySet()).keySet());
    return found;
  }

  /**
   * Returns the messages that are lifted together with the given one, including itself, oldest
   * first. Those that are already lifted are omitted.
   */
  public List<MessageStatus> liftedTogetherWith(MessageStatus stop) {
    Map<StatementId, MessageStatus> family =
        keepOutOf(stop).isPresent() ? versionsOf(stop) : withDetails(stop);
    family.keySet().removeAll(finder.liftTimesOf(family.keySet()).keySet());
    return family.values().stream()
        .filter(each -> finder.liftTimeFromLedger(each) == null)
        .sorted(OpenMessages.OLDEST_FIRST)
        .toList();
  }

  private Map<StatementId, MessageStatus> versionsOf(MessageStatus version) {
    List<MessageStatus> unlifted = List.copyOf(unliftedKeepOuts().values());
    Map<StatementId, MessageStatus> versions = new LinkedHashMap<>();
    Deque<MessageStatus> pending = new ArrayDeque<>(List.of(version));
    while (!pending.isEmpty() && versions.size() < VERSIONS_MAX) {
      MessageStatus current = pending.pop();
      if (versions.putIfAbsent(current.id(), current) == null) {
        predecessorOf(current).ifPresent(pending::add);
        unlifted.stream()
            .filter(next -> hasSameSender(next, current))
            .filter(next -> replacedId(next).equals(Optional.of(current.id())))
            .filter(next -> mayReplace(next, current))
            .forEach(pending::add);
      }
    }
    return versions;
  }

  /** Returns the version that a keep-out replaces, if it has arrived and the claim is valid. */
  public Optional<MessageStatus> predecessorOf(MessageStatus version) {
    return replacedId(version)
        .flatMap(finder::find)
        .filter(earlier -> mayReplace(version, earlier));
  }

  private static Optional<StatementId> replacedId(MessageStatus version) {
    return keepOutOf(version).flatMap(MessageMeaning.KeepOut::replaces);
  }

  private Map<StatementId, MessageStatus> withDetails(MessageStatus stop) {
    Map<StatementId, MessageStatus> family =
        findUnlifted(body -> body.kind() == stop.body().kind());
    finder.find(originalId(stop)).ifPresent(original -> family.put(original.id(), original));
    family.put(stop.id(), stop);
    family
        .values()
        .removeIf(each ->
            !hasSameSender(each, stop)
                || each.body().kind() != stop.body().kind()
                || !originalId(each).equals(originalId(stop))
                || keepOutOf(each).isPresent());
    return family;
  }

  /** Returns the id that a STOP and all its details have in common, also after a change of host. */
  public static StatementId originalId(MessageStatus stop) {
    return StopNotes.detailsOf(stop.body())
        .or(() -> StopNotes.repetitionOf(stop.body()))
        .orElse(stop.id());
  }
}
