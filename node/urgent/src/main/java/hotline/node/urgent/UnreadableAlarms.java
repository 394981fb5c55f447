package hotline.node.urgent;

import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.line.body.Kind;
import hotline.node.base.DiskThread;
import hotline.node.base.Warnings;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises an alarm for a STOP or DISTRESS that is correctly signed, but that this node cannot act
 * on: its content cannot be read, or it is in another mode. Such a message cannot be answered or
 * lifted, so its warning remains until it is dismissed, even across a restart.
 *
 * <p>A party has at most one warning of each kind. A statement that is received again has no
 * effect, even after its dismissal. A new one sounds again, but in a flood only once a minute. One
 * that arrives within that minute sounds at its end.
 *
 * <p>This class is thread-safe.
 */
final class UnreadableAlarms {
  private static final Logger LOG = LoggerFactory.getLogger(UnreadableAlarms.class);
  private static final int REMEMBERED_IDS_MAX = 1_000;

  /** The length of a remembered id, which keeps the file small for any number of parties. */
  private static final int ID_DIGITS = 16;

  private static final int COUNT_BEFORE_FLOOD = 4;
  private static final Duration FLOOD_ALARM_INTERVAL = Duration.ofMinutes(1);

  /**
   * The unreadable statements of one party and kind.
   *
   * @param soundedAtMs when the warning last began to sound, in milliseconds since the epoch
   * @param deferred whether a statement has arrived since then, and has yet to sound
   * @param openCount the number of statements since the last dismissal
   * @param field the field that is at fault in the newest statement, or its mode
   */
  record Group(
      String code,
      long soundedAtMs,
      boolean deferred,
      long openCount,
      String field,
      List<String> ids) {
    Group {
      Objects.requireNonNull(code);
      Objects.requireNonNull(field);
      ids = List.copyOf(ids);
    }
  }

  /** Why the node cannot act on a message. Each defect has its own instance and file. */
  enum Defect {
    CONTENT,
    MODE
  }

  /** The contents of the file. */
  record Stored(List<Group> groups) {
    Stored {
      groups = List.copyOf(groups);
    }
  }

  private final OwnerOnlyJsonFile<Stored> file;
  private final DiskThread writer;
  private final Warnings warnings;
  private final Defect defect;

  /** Guarded by this object's lock. */
  private final Map<String, Group> groupsByCode = new TreeMap<>();

  /** Reads the file, and raises the warnings that have not been dismissed. */
  UnreadableAlarms(Path path, Defect defect, Warnings warnings, DiskThread writer) {
    this.writer = writer;
    this.defect = defect;
    this.warnings = warnings;
    file = new OwnerOnlyJsonFile<>(path, Stored.class, "It is replaced when it is next needed.");
    try {
      for (Group each : file.read().map(Stored::groups).orElse(List.of())) {
        groupsByCode.put(each.code(), each);
        if (each.openCount() > 0) {
          raise(each);
        }
      }
    } catch (IOException e) {
      LOG.atError().setCause(e).log("the list of unreadable urgent messages cannot be read");
      warnings.raise(
          WarningKind.FILE_DAMAGED.about(String.valueOf(path.getFileName()).replace(".json", "")),
          Sentence.of("warning.file-damaged.stops"));
    }
  }

  /** Returns whether a statement has been reported before. */
  synchronized boolean isKnown(Statement statement) {
    Group group = groupsByCode.get(codeOf(statement));
    return group != null && group.ids().contains(shortIdOf(statement));
  }

  /** Raises the alarm for a verified STOP or DISTRESS, and then persists it. */
  synchronized void report(Statement statement, Instant now) {
    if (isKnown(statement)) {
      return;
    }
    String code = codeOf(statement);
    Group before = groupsByCode.getOrDefault(code, new Group(code, 0, false, 0, "", List.of()));
    List<String> ids = new ArrayList<>(before.ids());
    ids.add(shortIdOf(statement));
    if (ids.size() > REMEMBERED_IDS_MAX) {
      ids.removeFirst();
    }
    boolean sounds = before.openCount() < COUNT_BEFORE_FLOOD || hasIntervalElapsed(before, now);
    Kind kind = Kind.ofCode(statement.header().kind()).orElseThrow();
    Group group =
        new Group(
            code,
            sounds ? nextAlarmTimeMs(before, now) : before.soundedAtMs(),
            !sounds,
            before.openCount() + 1,
            defect == Defect.MODE
                ? statement.header().mode().name()
                : UnreadableContent.findField(kind, statement),
            ids);
    groupsByCode.put(code, group);
    raise(group);
    save();
  }

  /** Sounds for the statements of a flood whose minute has ended. It is called periodically. */
  synchronized void soundDeferred(Instant now) {
    for (Group each : List.copyOf(groupsByCode.values())) {
      if (each.deferred() && hasIntervalElapsed(each, now)) {
        Group group =
            new Group(
                each.code(),
                nextAlarmTimeMs(each, now),
                false,
                each.openCount(),
                each.field(),
                each.ids());
        groupsByCode.put(group.code(), group);
        // An active warning is not replaced by one that has the same text.
        warnings.clear(WarningId.parse(group.code()), "warning is raised again");
        raise(group);
        save();
      }
    }
  }

  private static boolean hasIntervalElapsed(Group group, Instant now) {
    return Math.abs(now.toEpochMilli() - group.soundedAtMs()) >= FLOOD_ALARM_INTERVAL.toMillis();
  }

  /** The list identifies an alarm by the second in which it began, so that second must differ. */
  private static long nextAlarmTimeMs(Group group, Instant now) {
    long nowMs = now.toEpochMilli();
    return hasIntervalElapsed(group, now) ? nowMs : Math.max(nowMs, group.soundedAtMs() + 1_000);
  }

  /**
   * Ends the warning with the given code, if it is active. Returns false if that cannot be stored.
   */
  synchronized boolean dismiss(String code) {
    Group group = groupsByCode.get(code);
    if (group != null && group.openCount() > 0) {
      groupsByCode.put(code, new Group(code, group.soundedAtMs(), false, 0, "", group.ids()));
      warnings.clear(WarningId.parse(code), "warning dismissed");
      return save();
    }
    return true;
  }

  /** Ends the warnings about messages in the given mode, which the node can now act on. */
  synchronized void dismissMode(Mode mode) {
    for (Group each : List.copyOf(groupsByCode.values())) {
      if (each.field().equals(mode.name())) {
        dismiss(each.code());
      }
    }
  }

  private void raise(Group group) {
    WarningId id = WarningId.parse(group.code());
    warnings.raise(
        new Views.Trouble(
            Instant.ofEpochMilli(group.soundedAtMs()),
            id,
            Sentence.of(
                defect == Defect.MODE ? "warning.stop-in-other-mode" : "warning.unreadable",
                id.subject(),
                group.field(),
                group.openCount())));
  }

  private boolean save() {
    Stored stored = new Stored(List.copyOf(groupsByCode.values()));
    return writer.call(() -> write(stored)).orElse(false);
  }

  private boolean write(Stored stored) {
    try {
      file.write(stored);
      return true;
    } catch (IOException e) {
      LOG.atError().setCause(e).log("the list of unreadable urgent messages cannot be saved");
      return false;
    }
  }

  private String codeOf(Statement statement) {
    String party = statement.header().chain().party();
    if (defect == Defect.MODE) {
      return WarningKind.STOP_IN_OTHER_MODE.about(party).code();
    }
    WarningKind kind =
        statement.header().kind() == Kind.STOP.code()
            ? WarningKind.UNREADABLE_STOP
            : WarningKind.UNREADABLE_DISTRESS;
    return kind.about(party).code();
  }

  private static String shortIdOf(Statement statement) {
    return statement.id().toString().substring(0, ID_DIGITS);
  }
}
