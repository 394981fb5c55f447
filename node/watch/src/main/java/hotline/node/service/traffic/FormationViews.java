package hotline.node.service.traffic;

import hotline.api.view.ConformanceViews;
import hotline.api.view.traffic.MemberState;
import hotline.node.service.common.NoticeText;
import hotline.safetynet.flight.FormationStatus;
import hotline.safetynet.flight.MemberPlace;
import hotline.text.Sentence;
import hotline.traffic.track.Track;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the views of this party's flights that have several aircraft. */
final class FormationViews {
  private FormationViews() {}

  static ConformanceViews.Formation toView(FormationStatus status, @Nullable String label) {
    return new ConformanceViews.Formation(
        status.notice().entity().hex(),
        NoticeText.shortReference(status.notice().entity()),
        label,
        idOf(status.leader()),
        status.members().stream()
            .map(each ->
                new ConformanceViews.FormationMember(
                    each.name(), idOf(each.track()), MemberState.valueOf(each.state().name())))
            .toList(),
        status.hasSplitUp(),
        describe(status));
  }

  private static @Nullable String idOf(@Nullable Track track) {
    return track == null ? null : track.id();
  }

  /** Lists the members by their states, beginning with those that have split off. */
  static Sentence describe(FormationStatus status) {
    Sentence text = null;
    for (MemberPlace state :
        List.of(
            MemberPlace.SPLIT_OFF,
            MemberPlace.TOGETHER,
            MemberPlace.OWN_FLIGHT,
            MemberPlace.ON_GROUND,
            MemberPlace.NOT_SEEN)) {
      List<String> names =
          status.members().stream()
              .filter(each -> each.state() == state)
              .map(FormationViews::nameOf)
              .toList();
      if (!names.isEmpty()) {
        Sentence part = describe(state, String.join(", ", names));
        text = text == null ? part : text.followedBy(part);
      }
    }
    return Objects.requireNonNullElse(text, Sentence.EMPTY);
  }

  private static Sentence describe(MemberPlace state, String names) {
    return switch (state) {
      case TOGETHER -> Sentence.of("formation.together", names);
      case SPLIT_OFF -> Sentence.of("formation.split-off", names);
      case OWN_FLIGHT -> Sentence.of("formation.own-flight", names);
      case ON_GROUND -> Sentence.of("formation.on-ground", names);
      case NOT_SEEN -> Sentence.of("formation.not-seen", names);
    };
  }

  /** Returns the sentence that names the member whose deviation is described, or null. */
  static @Nullable Sentence describeDeviating(FormationStatus status) {
    return status.members().stream()
        .filter(each -> each.name().equals(status.deviating()))
        .findFirst()
        .map(each -> Sentence.of("formation.deviating", nameOf(each)))
        .orElse(null);
  }

  private static String nameOf(FormationStatus.Member member) {
    Track track = member.track();
    return Objects.requireNonNullElse(track == null ? null : track.callsign(), member.name());
  }
}
