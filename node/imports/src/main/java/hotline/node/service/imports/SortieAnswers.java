package hotline.node.service.imports;

import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import hotline.airspace.typed.TypedRoute;
import hotline.airspace.typed.TypedSpeed;
import hotline.api.input.SortieSetting;
import hotline.api.input.SortieText;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.ImportSetting;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.flight.Tolerances;
import hotline.flight.Tolerances.Margin;
import hotline.formats.AirspaceItem;
import hotline.node.base.Micros;
import hotline.safetynet.flight.MemberNames;
import hotline.text.BadInput;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The officer's answers for one flight plan or GPX file. It records which settings the file can
 * use, and which it needs but lacks, so that the review asks for each once. This class is not
 * thread-safe.
 */
final class SortieAnswers {
  /** The answer that takes the levels of a GPX path from its elevations. */
  static final String FILE_LEVELS = "file";

  /** The answer which confirms that an airway has no bend between two points. */
  static final String STRAIGHT = "DCT";

  /** The number of fields in a form of the review. Further questions follow these. */
  private static final int FIELDS_MAX = 100;

  private static final int SETTINGS_MAX = 1_000;
  private static final int CALL_SIGN_LENGTH_MAX = 20;

  private final Map<String, String> settings;
  private final Tolerances defaults;
  private final Set<String> offered = new LinkedHashSet<>();
  private final Map<String, ImportQuestion> questions = new LinkedHashMap<>();

  private boolean hasAsked;

  SortieAnswers(Map<String, String> settings, Tolerances defaults) {
    this.settings = settings;
    this.defaults = defaults;
  }

  /** Returns the width of the corridor, which is the party's default unless it is set. */
  long widthMm() {
    return find(SortieSetting.WIDTH).map(TypedDistance::mm).orElse(defaults.widthMm());
  }

  /** Returns the margin that is set, or else the party's default with an extra allowance. */
  Margin margin(long extraUs) {
    Margin usual = defaults.margin();
    return find(SortieSetting.MARGIN)
        .map(Margin::parse)
        .orElse(new Margin(Math.min(Margin.MAX_US, usual.takeOffUs() + extraUs), usual.percent()));
  }

  /** Returns the value of an optional setting. */
  Optional<String> find(SortieSetting setting, String subject) {
    offered.add(setting.nameFor(subject));
    return Optional.ofNullable(settings.get(setting.nameFor(subject)));
  }

  Optional<String> find(SortieSetting setting) {
    return find(setting, "");
  }

  /** Returns the value of a setting that the review lists only once it has one. */
  Optional<String> peek(SortieSetting setting, String subject) {
    return settings.containsKey(setting.nameFor(subject))
        ? find(setting, subject)
        : Optional.empty();
  }

  /** Returns the value of a necessary setting, and asks for it if there is none. */
  Optional<String> ask(SortieSetting setting, String subject, List<String> choices) {
    Optional<String> value =
        find(setting, subject).filter(each -> choices.isEmpty() || choices.contains(each));
    String name = setting.nameFor(subject);
    if (value.isEmpty()) {
      hasAsked = true;
      questions.putIfAbsent(name, new ImportQuestion(name, SortieSetting.describe(name), choices));
    }
    return value;
  }

  Optional<String> ask(SortieSetting setting) {
    return ask(setting, "", List.of());
  }

  /** Returns whether a necessary setting has been missing since the last call of this method. */
  boolean takeHasAsked() {
    boolean result = hasAsked;
    hasAsked = false;
    return result;
  }

  List<ImportQuestion> questions() {
    return questions.values().stream().limit(FIELDS_MAX).toList();
  }

  /** Returns the settings that the file can use. */
  List<ImportSetting> offeredSettings() {
    return Stream.concat(
            offered.stream()
                .sorted(Comparator.comparing(name -> SortieSetting.named(name).orElseThrow()))
                .limit(FIELDS_MAX),
            Stream.of(ImportApi.DISCLOSURE_SETTING_NAME))
        .map(name -> new ImportSetting(name, settings.getOrDefault(name, ""), List.of()))
        .toList();
  }

  /** Returns the settings that are reused for later files. */
  static Map<String, String> toSave(Map<String, String> settings) {
    Map<String, String> saved = new HashMap<>(settings);
    saved
        .keySet()
        .removeIf(name -> SortieSetting.named(name).filter(it -> !it.isSaved()).isPresent());
    return saved;
  }

  /**
   * Validates the settings, and returns them in a form whose meaning cannot change. A take-off such
   * as {@code +20} becomes a date and a time, and a place becomes coordinates.
   *
   * @throws BadInput if a setting is unknown or invalid
   */
  static Map<String, String> normalise(Map<String, String> settings, InputReader input) {
    Map<String, String> normalised = new HashMap<>(settings);
    normalised.replaceAll((name, value) -> {
      if (name.equals(ImportApi.DISCLOSURE_SETTING_NAME)) {
        return value;
      }
      Optional<SortieSetting> setting = SortieSetting.named(name);
      if (setting.isEmpty()
          || value.length() > SortieSetting.VALUE_LENGTH_MAX
          || settings.size() > SETTINGS_MAX) {
        throw new BadInput(
            "import.unknown-setting",
            AirspaceItem.truncate(name),
            Stream.of(SortieSetting.values()).map(each -> each.nameFor("")).toList());
      }
      try {
        return normalise(setting.get(), value.strip(), input);
      } catch (BadInput e) {
        throw new BadInput("import.bad-value", name, AirspaceItem.truncate(value), e.sentence());
      }
    });
    return normalised;
  }

  private static String normalise(SortieSetting setting, String value, InputReader input) {
    return switch (setting) {
      case TAKE_OFF ->
          Micros.toInstant(input.startUs(value)).truncatedTo(ChronoUnit.SECONDS).toString();
      case POINT -> coordinatesOf(value, input);
      case AIRWAY ->
          value.equalsIgnoreCase(STRAIGHT)
              ? STRAIGHT
              : String.join(
                  " to ",
                  SortieText.placesIn(value.replace(";", " to ")).stream()
                      .map(each -> coordinatesOf(each, input))
                      .toList());
      case FORMATION -> String.join(", ", MemberNames.parse(List.of(value)));
      case LEVELS -> value.equalsIgnoreCase(FILE_LEVELS) ? FILE_LEVELS : checkLevels(value, input);
      case VFR_LEVELS, CLIMB_TOP -> checkLevels(value, input);
      case MARGIN -> Margin.parse(value.equals("0") ? "0 s" : value).write();
      case TAXI -> {
        long us = value.matches("0(?: ?min)?") ? 0 : TypedDuration.us(value);
        if (us > TimeUnit.HOURS.toMicros(1)) {
          throw new BadInput("input.sortie.margin");
        }
        yield ImportedLegs.writeSeconds(us / 1_000_000);
      }
      case WIDTH, STAY_RADIUS -> {
        var _ = TypedDistance.mm(value);
        yield value;
      }
      case SPEED -> {
        var _ = TypedSpeed.parseKnots(value);
        yield value;
      }
      case CALL_SIGN -> {
        if (!value.matches("[\\p{L}\\p{N} -]{1," + CALL_SIGN_LENGTH_MAX + "}")) {
          throw new BadInput("gpx.call-sign", CALL_SIGN_LENGTH_MAX);
        }
        yield value;
      }
      case RATE, ELEVATION, CATEGORY_DEFAULT -> requireOneItem(value);
    };
  }

  /**
   * Validates the places among the settings of a spreadsheet. A name with its country stays as it
   * is, so that the flight shows it, and any other place becomes coordinates.
   *
   * @throws BadInput if a place is unknown or ambiguous
   */
  static Map<String, String> normalisePlaces(Map<String, String> settings, InputReader input) {
    Map<String, String> normalised = new HashMap<>(settings);
    normalised.replaceAll((name, value) -> {
      if (!SortieSetting.POINT.isNamed(name)) {
        return value;
      }
      try {
        String coordinates = ImportedLegs.write(input.position(value));
        return value.matches("[\\p{L}\\p{M}-]+(?:, [A-Z]{2}){1,2}") ? value : coordinates;
      } catch (BadInput e) {
        throw new BadInput(
            "import.bad-value",
            SortieSetting.subjectOf(name),
            AirspaceItem.truncate(value),
            e.sentence());
      }
    });
    return normalised;
  }

  private static String checkLevels(String value, InputReader input) {
    SortieText.limitsOf(value).forEach(input::height);
    return requireOneItem(value);
  }

  /** Refuses a value that would add further items or places to the text of a sortie. */
  private static String requireOneItem(String value) {
    if (!value.matches("(?:[^\\[\\];,\\n]|(?<=\\d),(?=\\d)){1,80}")) {
      throw new BadInput("filed.one-value");
    }
    return value;
  }

  /** Reads a place, for which the name of a fix or a beacon is not enough. */
  private static String coordinatesOf(String place, InputReader input) {
    TypedRoute.requireKnownIdentifiers(List.of(place), input);
    return ImportedLegs.write(
        input.position(TypedRoute.findIdentifier(place, input).orElse(place)));
  }
}
