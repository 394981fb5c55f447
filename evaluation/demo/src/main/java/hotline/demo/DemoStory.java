package hotline.demo;

import hotline.demo.chapter.AccountsChapter;
import hotline.demo.chapter.AmendmentsChapter;
import hotline.demo.chapter.BroadChapter;
import hotline.demo.chapter.BundleChapter;
import hotline.demo.chapter.CallChapter;
import hotline.demo.chapter.ChangeChapter;
import hotline.demo.chapter.Chapter;
import hotline.demo.chapter.CheatingChapter;
import hotline.demo.chapter.CollisionChapter;
import hotline.demo.chapter.ConditionsChapter;
import hotline.demo.chapter.ConflictsChapter;
import hotline.demo.chapter.CrossingChapter;
import hotline.demo.chapter.DemoIncident;
import hotline.demo.chapter.DistrustChapter;
import hotline.demo.chapter.FinalChapter;
import hotline.demo.chapter.FirstConflictChapter;
import hotline.demo.chapter.GroupChapter;
import hotline.demo.chapter.HostDownChapter;
import hotline.demo.chapter.IncidentChapter;
import hotline.demo.chapter.LateSortieChapter;
import hotline.demo.chapter.LevelsChapter;
import hotline.demo.chapter.NoticesChapter;
import hotline.demo.chapter.OpeningChapter;
import hotline.demo.chapter.PassingChapter;
import hotline.demo.chapter.PositionsChapter;
import hotline.demo.chapter.Setup;
import hotline.demo.chapter.SortiesChapter;
import hotline.demo.chapter.SpoofingChapter;
import hotline.demo.chapter.StopChapter;
import hotline.demo.chapter.SummaryChapter;
import hotline.demo.chapter.SuspensionChapter;
import hotline.demo.chapter.TamperingChapter;
import hotline.demo.chapter.TermsChapter;
import hotline.demo.chapter.TrackedSortieChapter;
import hotline.demo.chapter.TrafficChapter;
import hotline.demo.stage.DemoSky;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates the chapters of the demo. Each part needs only the preparation, so it can be played alone
 * or in any order. Only {@link DemoPart#PASSING} must follow the collision.
 */
final class DemoStory {
  private final Setup setup;
  private final DemoSky sky;
  private final Path bundle;
  private final CollisionChapter collision;
  private final DemoIncident incident = new DemoIncident();

  /**
   * Creates the story.
   *
   * @param bundle the file to which the incident is exported
   */
  DemoStory(Setup setup, DemoSky sky, Path bundle) {
    this.setup = setup;
    this.sky = sky;
    this.bundle = bundle;
    this.collision = new CollisionChapter(sky);
  }

  /** Returns the chapters that run before the link is printed. */
  List<Chapter> preparation() {
    return List.of(new TermsChapter(setup), new OpeningChapter());
  }

  /** Returns the chapters of a part. If one cannot be played, the rest must be skipped. */
  List<Chapter> chaptersOf(DemoPart part) {
    return switch (part) {
      case COLLISION -> List.of(collision);
      case SORTIES -> List.of(new SortiesChapter());
      case DISTRUST -> List.of(new DistrustChapter());
      case CHANGE -> List.of(new ChangeChapter(sky));
      case READY -> List.of(new LateSortieChapter(), new TrackedSortieChapter(sky));
      case PASSING -> List.of(new PassingChapter(collision));
      case LEVELS -> List.of(new LevelsChapter());
      case CONFLICT -> List.of(new FirstConflictChapter(sky));
      case STOP -> List.of(new StopChapter());
      case BROAD -> List.of(new BroadChapter());
      case CALL -> List.of(new CallChapter());
      case POSITIONS -> List.of(new PositionsChapter(sky));
      case SPOOFING -> List.of(new SpoofingChapter(sky));
      case CROSSING -> List.of(new CrossingChapter(sky));
      case BUSY_SKY ->
          List.of(new NoticesChapter(), new ConflictsChapter(), new AmendmentsChapter(sky));
      case SUSPENSION -> List.of(new SuspensionChapter(sky));
      case TAMPERING -> List.of(new TamperingChapter());
      case WARNING -> List.of(new TrafficChapter(sky));
      case HOST_DOWN -> List.of(new HostDownChapter());
      case CONDITIONS -> List.of(new ConditionsChapter());
      case INCIDENT ->
          List.of(
              new IncidentChapter(incident, sky),
              new AccountsChapter(incident),
              new BundleChapter(incident, setup, bundle));
      case GROUP -> List.of(new GroupChapter(incident));
      case CHEATING -> List.of(new CheatingChapter());
    };
  }

  /** Returns the chapters that follow a part that the visitor has chosen after the story. */
  List<Chapter> aftermathOf(DemoPart part) {
    return part == DemoPart.BUSY_SKY ? List.of(new FinalChapter(sky)) : List.of();
  }

  /** Returns the chapters that end the story. */
  List<Chapter> ending(SummaryChapter.EndState endState) {
    return List.of(new FinalChapter(sky), new SummaryChapter(endState, bundle));
  }
}
