package hotline.line.status;

import hotline.line.body.Activity;
import hotline.line.body.Condition;
import hotline.line.body.Scope;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/**
 * Determines whether flights lie within the scope (the zone and category) of a status or an offer,
 * using the definitions in the terms.
 */
public final class Scopes {
  private Scopes() {}

  /**
   * Returns whether all the given flights lie entirely within the scope. If the list is empty,
   * returns true only for the scope of the whole line. No flight lies within a zone that the terms
   * do not define.
   */
  static boolean containsFlights(Scope scope, List<Activity> activities, Terms terms) {
    return scope.isWholeLine()
        || (!activities.isEmpty()
            && activities.stream().allMatch(each -> containsFlights(scope, each, terms)));
  }

  private static boolean containsFlights(Scope scope, Activity activity, Terms terms) {
    if (scope.category().filter(category -> !category.equals(activity.category())).isPresent()) {
      return false;
    }
    if (scope.zone().isEmpty()) {
      return true;
    }
    Optional<Zone> zone = terms.zone(scope.zone().get());
    return zone.isPresent()
        && activity.extents().stream()
            .allMatch(extent -> zone.get().cells().contains(extent.cells()));
  }

  /** Returns whether two scopes may overlap. In case of doubt, returns true. */
  public static boolean mayOverlap(Scope one, Scope other, Terms terms) {
    if (one.category().isPresent()
        && other.category().isPresent()
        && !one.category().equals(other.category())) {
      return false;
    }
    if (one.zone().isEmpty() || other.zone().isEmpty() || one.zone().equals(other.zone())) {
      return true;
    }
    Optional<Zone> first = one.zone().flatMap(terms::zone);
    Optional<Zone> second = other.zone().flatMap(terms::zone);
    return first.isEmpty() || second.isEmpty() || first.get().cells().meets(second.get().cells());
  }

  /** Returns a refusal if the scope refers to a zone or category that the terms do not define. */
  static Optional<Ruling.Refused> checkZoneAndCategoryDefined(Scope scope, Terms terms) {
    return checkZoneAndCategoryDefined(scope.category(), scope.zone(), terms);
  }

  /**
   * Returns a refusal if the condition refers to a zone or category that the terms do not define.
   */
  static Optional<Ruling.Refused> checkZoneAndCategoryDefined(
      Optional<Condition> condition, Terms terms) {
    return condition.stream()
        .flatMap(each -> each.rules().stream())
        .flatMap(rule -> checkZoneAndCategoryDefined(rule.category(), rule.zone(), terms).stream())
        .findFirst();
  }

  private static Optional<Ruling.Refused> checkZoneAndCategoryDefined(
      Optional<String> category, Optional<String> zone, Terms terms) {
    if (category.filter(name -> !terms.categories().contains(name)).isPresent()) {
      return Optional.of(
          Refusals.UNKNOWN_CATEGORY.refuse(category.get(), String.join(", ", terms.categories())));
    }
    if (zone.filter(name -> terms.zone(name).isEmpty()).isPresent()) {
      return Optional.of(
          Refusals.UNKNOWN_ZONE.refuse(
              zone.get(),
              terms.regions().isEmpty()
                  ? Sentence.of("refused.no-zones")
                  : String.join(", ", terms.regions().stream().map(Zone::zone).toList())));
    }
    return Optional.empty();
  }
}
