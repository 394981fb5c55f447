package hotline.node.service.keepout;

import hotline.api.view.KeepOutViews.AffectedAircraft;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.KeepOutViews.KeepOutEffect;
import hotline.text.Sentence;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * States what a keep-out means for this party. It reports that no flight is affected only after a
 * check, and always together with the active flights that no feed shows.
 */
final class KeepOutSummary {
  private static final int NAMES_MAX = 12;

  private KeepOutSummary() {}

  static Sentence ofUnchecked(KeepOutCheck check, @Nullable String stoppedBy, int checkedMax) {
    return switch (check) {
      case STOPPED -> Sentence.of("keep-out.check.stopped", stoppedBy);
      case TOO_MANY -> Sentence.of("keep-out.check.too-many", checkedMax);
      case OVER -> Sentence.of("keep-out.check.over");
      case RECORD_CLOSED, CHECKED -> Sentence.of("keep-out.check.record-closed");
    };
  }

  static Sentence of(KeepOutEffect effect) {
    List<Sentence> flights =
        effect.flights().stream()
            .map(each ->
                Sentence.of(
                    "keep-out.flight",
                    each.name(),
                    each.enters().truncatedTo(ChronoUnit.SECONDS),
                    each.leaves().truncatedTo(ChronoUnit.SECONDS)))
            .toList();
    return Sentence.join(
        " ",
        List.of(
            listing("keep-out.inside", namesOf(effect, true)),
            listing("keep-out.entering", namesOf(effect, false)),
            flights.isEmpty() && effect.unchecked().isEmpty()
                ? Sentence.of("keep-out.no-flight")
                : listing("keep-out.flights", flights),
            listing("keep-out.unchecked", effect.unchecked()),
            // Every unseen flight is named, because any of them could be in the area.
            effect.unseen().isEmpty()
                ? Sentence.EMPTY
                : Sentence.of("keep-out.unseen", effect.unseen())));
  }

  private static List<String> namesOf(KeepOutEffect effect, boolean inside) {
    return effect.aircraft().stream()
        .filter(each -> each.inside() == inside)
        .map(AffectedAircraft::name)
        .toList();
  }

  private static Sentence listing(String key, List<?> names) {
    if (names.isEmpty()) {
      return Sentence.EMPTY;
    }
    Sentence listed = Sentence.of(key, names.stream().limit(NAMES_MAX).toList());
    return names.size() <= NAMES_MAX
        ? listed
        : listed.followedBy(Sentence.of("keep-out.more", names.size() - NAMES_MAX));
  }
}
