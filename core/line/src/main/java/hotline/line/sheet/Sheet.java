package hotline.line.sheet;

import hotline.line.base.Require;
import hotline.line.party.PartyTerms;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.Membership;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.SheetClause;
import hotline.line.terms.SheetValues;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDraft;
import hotline.line.terms.ZoneFields;
import hotline.record.cbor.Decoded;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Presents terms as a form with a field for each clause. Web pages, files and command-line options
 * all draft terms through this class.
 */
public final class Sheet {
  private final Terms terms;
  private final Map<String, SheetClause> fields = new LinkedHashMap<>();

  private Sheet(Terms terms) {
    this.terms = terms;
    Terms.CLAUSES.stream()
        .flatMap(clause -> clause.sheetFields(terms).stream())
        .forEach(clause -> fields.put(clause.name(), clause));
  }

  /**
   * Returns a sheet for the first terms of a line, with the given initial values. They have the
   * {@link NonRvsmZone} until the user states that all the parties' aircraft are approved.
   */
  public static Sheet forFirstTerms(Terms terms) {
    return new Sheet(NonRvsmZone.addTo(terms));
  }

  /**
   * Returns a sheet for the successor of the terms in force. It has the same clauses, the next
   * number and no effective time.
   */
  public static Sheet forNextTerms(Terms inForce) {
    return new Sheet(inForce.draftSuccessor().build());
  }

  /**
   * Returns a sheet for the next terms, with the given parties joining or leaving.
   *
   * @throws IllegalArgumentException if a party cannot leave
   */
  public static Sheet forNextTerms(Terms inForce, List<PartyTerms> joining, List<String> leaving) {
    Terms terms = inForce.draftSuccessor().build();
    for (PartyTerms each : joining) {
      terms = Membership.withParty(terms, each);
    }
    for (String each : leaving) {
      terms = Membership.withoutParty(terms, each);
    }
    return new Sheet(terms);
  }

  /** Returns the fields of this form, ordered by clause number. */
  public List<SheetClause> fields() {
    return List.copyOf(fields.values());
  }

  /** Returns the editable field of the terms that has the given name. */
  public Optional<SheetClause> clause(String name) {
    return Optional.ofNullable(fields.get(name));
  }

  /** Returns the terms as they are before the user changes any field. */
  public Terms initialTerms() {
    return terms;
  }

  /**
   * Builds terms from the given values, using the sheet's initial values for all other clauses.
   *
   * @param enteredValues the values of each clause, by name, and possibly a {@link LevelPattern};
   *     blank values are ignored
   * @param nowUs the current time, which determines the date when only a time of day is given
   */
  public SheetResult buildTerms(Map<String, List<String>> enteredValues, long nowUs) {
    Map<String, List<String>> values = new LinkedHashMap<>(enteredValues);
    values.remove(LevelPattern.FIELD);
    try {
      values.putAll(valuesOfPattern(enteredValues, nowUs));
    } catch (IllegalArgumentException e) {
      return new SheetResult.Invalid(
          List.of(
              new SheetResult.FieldError(
                  LevelPattern.FIELD,
                  clauseNumber(ZoneFields.LEVELS),
                  SheetValues.errorMessage(e))));
    }
    return buildTermsWithoutPattern(values, nowUs);
  }

  /**
   * Returns the values that the entered {@link LevelPattern} gives to other fields. There are none
   * without a pattern, or while another field is invalid. A height limit that the user has changed
   * is not replaced.
   *
   * @throws IllegalArgumentException if the pattern is invalid
   */
  public Map<String, List<String>> valuesOfPattern(
      Map<String, List<String>> enteredValues, long nowUs) {
    Map<String, List<String>> others = new LinkedHashMap<>(enteredValues);
    List<String> patterns = nonBlank(others.getOrDefault(LevelPattern.FIELD, List.of()));
    if (patterns.isEmpty()) {
      return Map.of();
    }
    Require.that(patterns.size() == 1, "clause.error.one");
    others.remove(LevelPattern.FIELD);
    List<String> rows =
        nonBlank(others.getOrDefault(ZoneFields.LEVELS, initialValuesOf(ZoneFields.LEVELS)));
    others.put(ZoneFields.LEVELS, List.of());
    if (!(buildTermsWithoutPattern(others, nowUs) instanceof SheetResult.Valid(Terms drafted))) {
      return Map.of();
    }
    Map<String, List<String>> proposed = LevelPattern.propose(patterns.getFirst(), drafted, rows);
    if (drafted.planning().verticalLimitFt() != terms.planning().verticalLimitFt()) {
      proposed.keySet().retainAll(Set.of(ZoneFields.LEVELS));
    }
    return proposed;
  }

  private List<String> initialValuesOf(String name) {
    return clause(name).orElseThrow().values();
  }

  private static List<String> nonBlank(List<String> values) {
    return values.stream().map(String::strip).filter(each -> !each.isEmpty()).toList();
  }

  private SheetResult buildTermsWithoutPattern(
      Map<String, List<String>> enteredValues, long nowUs) {
    Map<String, List<String>> changedValues = new LinkedHashMap<>();
    List<SheetResult.FieldError> unknownNameErrors = new ArrayList<>();
    enteredValues.forEach((name, values) -> {
      List<String> nonBlankValues = nonBlank(values);
      SheetClause clause = fields.get(name);
      if (clause == null) {
        unknownNameErrors.add(
            new SheetResult.FieldError(name, "", Sentence.of("clause.error.unknown")));
      } else if (!clause.values().equals(nonBlankValues)) {
        changedValues.put(name, nonBlankValues);
      }
    });
    return unknownNameErrors.isEmpty()
        ? new FieldValidator(new SheetValues(changedValues, nowUs)).validate(changedValues.keySet())
        : new SheetResult.Invalid(unknownNameErrors);
  }

  /**
   * Validates the fields that the user entered. It finds a set of fields that are valid together,
   * and reports an error for each field outside that set.
   */
  private final class FieldValidator {
    private final SheetValues values;

    FieldValidator(SheetValues values) {
      this.values = values;
    }

    SheetResult validate(Set<String> names) {
      if (findErrorInFields(names) == null) {
        Terms built = buildTermsFrom(values.restrictedToFields(names));
        return Terms.decode(built.encode()) instanceof Decoded.Fault<Terms>(String decodingFault)
            ? new SheetResult.Invalid(
                List.of(
                    new SheetResult.FieldError(
                        "terms", "", Sentence.of("clause.error.encoding", decodingFault))))
            : new SheetResult.Valid(built);
      }
      Set<String> validNames = new LinkedHashSet<>();
      List<String> remaining = new ArrayList<>(names);
      boolean found = true;
      while (found) {
        found =
            remaining.removeIf(name ->
                findErrorInFields(withFieldName(validNames, name)) == null && validNames.add(name));
        found |= acceptMutuallyDependentPair(validNames, remaining);
      }
      return new SheetResult.Invalid(
          remaining.stream()
              .map(name ->
                  new SheetResult.FieldError(
                      name,
                      clauseNumber(name),
                      Objects.requireNonNull(findErrorInFields(withFieldName(validNames, name)))))
              .sorted(Comparator.comparingInt(e -> fieldIndexOnSheet(e.name())))
              .toList());
    }

    /**
     * Looks for two fields of the terms that are valid only if both are changed together, such as a
     * step size and a limit that must be a multiple of it. If there are two such fields, moves them
     * to {@code validNames} and returns true.
     */
    private boolean acceptMutuallyDependentPair(Set<String> validNames, List<String> remaining) {
      for (String one : remaining) {
        for (String other : remaining) {
          Set<String> pair = withFieldName(withFieldName(validNames, one), other);
          if (!one.equals(other) && isSameClause(one, other) && findErrorInFields(pair) == null) {
            validNames.addAll(pair);
            remaining.removeAll(pair);
            return true;
          }
        }
      }
      return false;
    }

    private boolean isSameClause(String one, String other) {
      return clauseNumber(one).split("\\.", -1)[0].equals(clauseNumber(other).split("\\.", -1)[0]);
    }

    /**
     * Returns the error that results from applying the named fields to the terms, or null if the
     * resulting terms are valid.
     */
    private @Nullable Sentence findErrorInFields(Set<String> names) {
      try {
        var _ = buildTermsFrom(values.restrictedToFields(names));
        return null;
      } catch (IllegalArgumentException e) {
        return SheetValues.errorMessage(e);
      }
    }

    private Terms buildTermsFrom(SheetValues enteredValues) {
      TermsDraft draft = terms.toDraft();
      Terms.CLAUSES.forEach(clause -> clause.readFromSheet(enteredValues, terms, draft));
      Terms drafted = draft.build();
      LevelAllocation.requireNoNewProblem(terms, drafted);
      return drafted;
    }
  }

  private static Set<String> withFieldName(Set<String> names, String name) {
    Set<String> all = new LinkedHashSet<>(names);
    all.add(name);
    return all;
  }

  private String clauseNumber(String name) {
    return clause(name).map(SheetClause::number).orElse("");
  }

  private int fieldIndexOnSheet(String name) {
    return List.copyOf(fields.keySet()).indexOf(name);
  }
}
