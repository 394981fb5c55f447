package hotline.simulator.sky;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * A sortie of North that climbs or descends over an orbit of South. The officers agree to the
 * levels of the form, and North's pilot then flies them or not. The rate and the orbit's levels are
 * drawn.
 */
final class AgreedLevelPass extends ArrangedScenes implements AutoCloseable {
  /** What North's pilot does. */
  enum Pilot {
    /** Climbs or descends at exactly the declared rate, and so is as low as the node assumes. */
    KEEPS,
    /** Enters the place below the agreed level, while climbing towards it. */
    ENTERS_LOW
  }

  private static final int START_S = 150;
  private static final int CRUISE_FT = 20_000;
  private static final int GROUND_FT = 500;

  /** The distance between the airfield and the centre of the orbit. */
  private static final int AIRFIELD_NM = 36;

  private static final int SECONDS_PER_NM = 10;
  private static final int END_S = START_S + AIRFIELD_NM * SECONDS_PER_NM;

  private final int rateFpm;
  private final int orbitTopFt;

  AgreedLevelPass(long seed) {
    var random = new SplittableRandom(seed);
    rateFpm = 100 * random.nextInt(34, 41);
    orbitTopFt = 1_000 * random.nextInt(8, 10);
  }

  void climb(Pilot pilot) {
    scene
        .aircraft("HAWK1", 0, -AIRFIELD_NM)
        .isParked()
        .at(START_S)
        .onGround(false)
        .flies(0, 360, GROUND_FT)
        .heightTo(CRUISE_FT, pilot == Pilot.KEEPS ? rateFpm : rateFpm / 4.0);
    agreeAndFly(
        "%s [take off 500 ft, 360 kt, rate %d ft/min] to %s [FL200]",
        place(0, -AIRFIELD_NM), place(0, AIRFIELD_NM));
    if (pilot == Pilot.KEEPS) {
      scene.mustNotHaveSounded(20, END_S, BREACH + "|" + ALERT);
    } else {
      scene.mustHaveSounded(START_S, END_S, BREACH);
    }
  }

  /** The pilot descends as late as the declared rate allows. */
  void descend() {
    int landingS = START_S + (20 + AIRFIELD_NM) * SECONDS_PER_NM;
    scene
        .aircraft("HAWK1", 0, -20 - (double) START_S / SECONDS_PER_NM)
        .flies(0, 360, CRUISE_FT)
        .at(landingS - 60 * (CRUISE_FT - GROUND_FT) / rateFpm)
        .heightTo(GROUND_FT, rateFpm);
    agreeAndFly(
        "%s [FL200, 360 kt, rate %d ft/min] to %s [land 500 ft]",
        place(0, -20), place(0, AIRFIELD_NM));
    scene.mustNotHaveSounded(20, END_S, BREACH + "|" + ALERT);
  }

  private void agreeAndFly(String legs, String from, String to) {
    var _ = scene.aircraft("ORLAN1", -1, 0).flies(0, 200, orbitTopFt - 2_000).turns(3);
    var route =
        new NoticeRequest.Route(
            List.of(String.format(Locale.ROOT, legs, from, rateFpm, to)),
            null,
            null,
            null,
            at(START_S).toString(),
            null,
            null);
    declareBoth(
        NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build(),
        block("ORLAN1", SceneArea.circle(6).between(orbitTopFt - 2_000, orbitTopFt)));
    activate(scene.south, orlan);
    ArrangementDraft draft = draft();
    assertThat(draft.ownLevel()).as("%s", draft.levelsNote()).isGreaterThan(draft.otherLevel());
    assertThat(scene.north.api().submit(levels("FL200", "FL070")).sentence().key())
        .isEqualTo("arrangement.refused.beyond-own-rates");
    arrange(levels(requireNonNull(draft.ownLevel()), requireNonNull(draft.otherLevel())));
    scene.playUntil(END_S);
  }

  @Override
  public void close() {
    scene.close();
  }
}
