package hotline.console;

import hotline.api.query.BoundaryApi;
import hotline.api.view.BoundaryViews.BoundarySwitch;
import hotline.api.view.BoundaryViews.CrossingCount;
import hotline.api.view.BoundaryViews.EventDraft;
import hotline.api.view.BoundaryViews.LateCrossing;
import hotline.api.view.BoundaryViews.QuestionContext;
import hotline.api.view.BoundaryViews.QuestionDraft;
import hotline.api.view.BoundaryViews.TrackCrossing;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Supplies the crossings that a test has set. */
public final class FakeBoundaries implements BoundaryApi {
  public volatile List<CrossingCount> counts = List.of();

  @Override
  public List<CrossingCount> crossingCounts() {
    return counts;
  }

  @Override
  public List<TrackCrossing> crossings(int limit) {
    return List.of();
  }

  @Override
  public List<LateCrossing> lateCrossings() {
    return List.of();
  }

  @Override
  public List<BoundarySwitch> boundarySwitches() {
    return List.of();
  }

  @Override
  public List<QuestionDraft> questionDrafts(String about) {
    return List.of();
  }

  @Override
  public Optional<QuestionContext> questionContext(String id) {
    return Optional.empty();
  }

  @Override
  public Optional<EventDraft> eventDraft(String event) {
    return Optional.empty();
  }

  @Override
  public Set<String> ownTrackIds() {
    return Set.of();
  }
}
