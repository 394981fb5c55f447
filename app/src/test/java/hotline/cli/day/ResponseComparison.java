package hotline.cli.day;

import hotline.cli.day.Exchange.Body;
import hotline.cli.day.Exchange.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares a response of the current build with the one that a release gave to the same request.
 *
 * <p>The status, the media type and every recorded member must be the same, and lists must have the
 * same length and order. New members are allowed. Identifiers are random, so each recorded one is
 * paired with the current one when it first appears, and must match from then on. Messages that the
 * node writes for people may change; text that a request supplied may not.
 */
final class ResponseComparison {
  /**
   * Matches a statement id, a hash, a notice's entity id, or a reference such as {@code N-2D23B}.
   */
  private static final Pattern IDENTIFIER_PATTERN =
      Pattern.compile("\\b(?:[0-9a-f]{64}|[0-9a-f]{32}|[A-Z](?:-[0-9A-Z]{5}){1,2})\\b");

  private static final Pattern ENTRY_INDEX_PATTERN =
      Pattern.compile("(?<=^record/entries(?:/|\\?from=))\\d+");
  private static final Pattern TIMESTAMP_PATTERN =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,}Z");

  /**
   * The allowed difference between two timestamps. The replay's clock stops at the time of each
   * request, whereas the clock kept running during the recording.
   */
  private static final Duration TIME_TOLERANCE = Duration.ofSeconds(15);

  /**
   * Members of which only the JSON type is compared: positions in the record, which depend on the
   * order of automatic statements; the transport of an urgent message, because the record can
   * overtake the direct call; links, measured durations, remarks and drawings.
   */
  private static final Set<String> TYPE_ONLY_MEMBERS =
      Set.of(
          """
          index size confirmedSize outcomesSize root outcomesRoot entries sequence enrolled revoked
          suspendedAt restoredAt way url expires page medianMs p90Ms startsInSeconds leadSeconds
          notes warnings cautions outlines
          """
              .strip()
              .split("\\s+"));

  /**
   * Members whose values may be anything, including null: what depends on the speed of the machine
   * or on the version of the node, and results that a later version may compute better.
   */
  private static final Set<String> ANY_VALUE_MEMBERS =
      Set.of(
          """
          troubles deliveries newest knows ready next
          shift closestAt horizontalMm verticalFeet overlapStart overlapEnd overlapBand
          advice faults
          """
              .strip()
              .split("\\s+"));

  /** Matches the paths of non-JSON responses whose bytes are the same in every run. */
  private static final Pattern FIXED_BYTES_PATH_PATTERN =
      Pattern.compile("identity\\?.*|evidence/\\w+/bytes|terms/\\w+");

  /**
   * Matches the paths that return live traffic. It moves in real time, so its positions and times
   * differ between runs.
   */
  private static final Pattern LIVE_TRAFFIC_PATH_PATTERN =
      Pattern.compile("traffic|tracks|(alerts|strips)\\b.*");

  /** Lists of named definitions, to which a later version may add. */
  private static final Set<String> EXTENSIBLE_LIST_MEMBERS = Set.of("clauses", "mapping");

  private final Set<String> suppliedTexts;
  private final Map<String, String> currentByRecordedValue = new HashMap<>();

  /**
   * The identifier pairs found in the latest response. They take effect only when {@link
   * #commitCandidatePairs} is called.
   */
  private final Map<String, String> candidatePairs = new HashMap<>();

  private final List<String> differences = new ArrayList<>();
  private boolean isLiveTraffic;

  /** Creates a comparison for a day whose requests contain {@code suppliedTexts}. */
  ResponseComparison(Set<String> suppliedTexts) {
    this.suppliedTexts = suppliedTexts;
  }

  /**
   * Returns a recorded path or JSON text with its identifiers replaced by those of the current run.
   */
  String translate(String recorded) {
    String text =
        IDENTIFIER_PATTERN.matcher(recorded).replaceAll(id -> currentValueFor(id.group()));
    return ENTRY_INDEX_PATTERN.matcher(text).replaceAll(index -> currentValueFor(index.group()));
  }

  /**
   * Returns a recorded request body with the identifiers of the current run. If the body is a file,
   * returns the current run's copy of it.
   */
  Body translate(Body recorded) {
    String content = recorded.content();
    return new Body(
        recorded.type(), recorded.hasJsonContent() ? translate(content) : currentValueFor(content));
  }

  private String currentValueFor(String recorded) {
    return currentByRecordedValue.getOrDefault(recorded, recorded);
  }

  /** Returns the differences that a client of the release would notice. */
  List<String> compare(String path, Response recorded, Response current) {
    candidatePairs.clear();
    differences.clear();
    isLiveTraffic = LIVE_TRAFFIC_PATH_PATTERN.matcher(path).matches();
    Body before = recorded.body();
    Body now = current.body();
    // A statement that was still queued in the recording may already be in the record of the
    // current run.
    boolean isNowRecorded = recorded.status() == 202 && current.status() == 200;
    if ((recorded.status() != current.status() && !isNowRecorded)
        || !before.type().equals(now.type())) {
      return List.of("was " + recorded + ", is " + current);
    }
    if (before.hasJsonContent()) {
      compare("", "", parseNormalised(before), parseNormalised(now));
    } else if (!FIXED_BYTES_PATH_PATTERN.matcher(path).matches()) {
      candidatePairs.put(before.content(), now.content());
    } else if (!before.equals(now)) {
      differences.add("has other bytes");
    }
    return List.copyOf(differences);
  }

  /** Adopts the pairs of identifiers from the response that was compared last. */
  void commitCandidatePairs() {
    currentByRecordedValue.putAll(candidatePairs);
  }

  /**
   * Parses a body. In the reply to an accepted request, normalises the state, which depends only on
   * timing.
   */
  private static JsonNode parseNormalised(Body body) {
    JsonNode json = JsonMapper.shared().readTree(body.content());
    if (json instanceof ObjectNode reply && reply.path("done").asBoolean(false)) {
      if (reply.path("state").asString("").matches("QUEUED|RECORDED|CONFIRMED")) {
        reply.put("state", "ACCEPTED");
      }
    }
    return json;
  }

  private void compare(String jsonPath, String member, JsonNode recorded, JsonNode current) {
    if (current.isMissingNode()) {
      differences.add(jsonPath + " is missing");
    } else if (ANY_VALUE_MEMBERS.contains(member)) {
      if (recorded.isObject() && current.isObject()) {
        recorded.propertyNames().forEach(name -> requirePresent(jsonPath, name, current));
      }
    } else if (jsonPath.equals("/index")) {
      if (recorded.isNumber() && current.isNumber()) {
        candidatePairs.put(recorded.asString(), current.asString());
      } else if (recorded.isNumber()) {
        addDifference(jsonPath, recorded, current);
      }
    } else if (recorded.getNodeType() != current.getNodeType()) {
      addDifference(jsonPath, recorded, current);
    } else if (jsonPath.endsWith("/answer/id") && recorded.isNumber()) {
      // The answers of take-off checks are numbered from the time at which the node started.
      requirePaired("answer ", jsonPath, recorded, current);
    } else if (jsonPath.endsWith("/label/name") && recorded.isString()) {
      // A keep-out's short name is derived from its random id.
      requirePaired("keep-out ", jsonPath, recorded, current);
    } else if (recorded.isObject()) {
      recorded.forEachEntry(
          (name, value) -> compare(jsonPath + "/" + name, name, value, current.path(name)));
    } else if (!TYPE_ONLY_MEMBERS.contains(member)) {
      compareValues(jsonPath, member, recorded, current);
    }
  }

  /** Pairs a recorded value of some kind with the current one, which must match from then on. */
  private void requirePaired(String kind, String jsonPath, JsonNode recorded, JsonNode current) {
    String key = kind + recorded.asString();
    String paired =
        Objects.requireNonNullElseGet(
            currentByRecordedValue.get(key),
            () -> candidatePairs.computeIfAbsent(key, _ -> current.asString()));
    if (!paired.equals(current.asString())) {
      addDifference(jsonPath, recorded, current);
    }
  }

  private void requirePresent(String jsonPath, String name, JsonNode current) {
    if (!current.has(name)) {
      differences.add(jsonPath + "/" + name + " is missing");
    }
  }

  private void compareValues(String jsonPath, String member, JsonNode recorded, JsonNode current) {
    if (EXTENSIBLE_LIST_MEMBERS.contains(member)) {
      for (JsonNode item : recorded.valueStream().filter(JsonNode::isObject).toList()) {
        JsonNode name = item.get("name");
        JsonNode same =
            current
                .valueStream()
                .filter(each -> name.equals(each.get("name")))
                .findFirst()
                .orElse(JsonMapper.shared().missingNode());
        compare(jsonPath + "/" + name.asString(), "", item, same);
      }
    } else if (recorded.isArray() && recorded.size() == current.size()) {
      for (int i = 0; i < recorded.size(); i++) {
        compare(jsonPath + "/" + i, member, recorded.get(i), current.get(i));
      }
    } else if (!matches(recorded, current)) {
      addDifference(jsonPath, recorded, current);
    }
  }

  private boolean matches(JsonNode recorded, JsonNode current) {
    return recorded.isString()
        ? matches(recorded.asString(), current.asString())
        : recorded.equals(current) || (isLiveTraffic && recorded.isNumber());
  }

  private boolean matches(String recorded, String current) {
    if (TIMESTAMP_PATTERN.matcher(recorded).matches()
        && TIMESTAMP_PATTERN.matcher(current).matches()) {
      Duration apart = Duration.between(Instant.parse(recorded), Instant.parse(current));
      return isLiveTraffic || apart.abs().compareTo(TIME_TOLERANCE) <= 0;
    }
    if (recorded.contains(" ") && !suppliedTexts.contains(recorded)) {
      return !current.isBlank();
    }
    if (IDENTIFIER_PATTERN.matcher(recorded).matches()
        && !currentByRecordedValue.containsKey(recorded)) {
      return IDENTIFIER_PATTERN.matcher(current).matches()
          && candidatePairs.computeIfAbsent(recorded, _ -> current).equals(current);
    }
    return translate(recorded).equals(current);
  }

  private void addDifference(String jsonPath, JsonNode recorded, JsonNode current) {
    differences.add(jsonPath + " was " + recorded + ", is " + current);
  }
}
