package hotline.simulator.sky;

import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoItem;
import hotline.api.request.AlertRequest;
import hotline.api.request.ProximityRequest;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.simulator.Simulator;
import hotline.simulator.sky.SimulatedSky.Disturbance;
import hotline.simulator.sky.SortieCheck.View;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plays one seed's sky of sorties, which has every script under every flaw. North's officer
 * acknowledges whatever sounds, and its node is disturbed once. Five consecutive seeds cover every
 * disturbance.
 */
final class SortieOracle {
  private final long seed;
  private final List<Sortie> sorties = new ArrayList<>();
  private final Disturbance disturbance;
  private final int disturbedS;
  private List<View> views = List.of();

  private SortieOracle(long seed, Predicate<Sortie.Script> filter) {
    this.seed = seed;
    SplittableRandom random = new SplittableRandom(seed);
    disturbance =
        List.of(Disturbance.values()).get(Math.floorMod(seed, Disturbance.values().length));
    // A jump that happens while the node is down cannot be noticed, so a restart follows all flaws.
    disturbedS = random.nextInt(disturbance == Disturbance.RESTART ? 116 : 30, 190);
    for (Sortie.Script script : Stream.of(Sortie.Script.values()).filter(filter).toList()) {
      for (Sortie.Flaw flaw : Sortie.Flaw.values()) {
        sorties.add(new Sortie(sorties.size(), script, flaw, random.split()));
      }
    }
  }

  static SkyOracle.Result run(long seed, Predicate<Sortie.Script> filter) {
    return Simulator.withLoggingDisabled(() -> new SortieOracle(seed, filter).play());
  }

  private SkyOracle.Result play() {
    List<SortieCheck> checks =
        sorties.stream().map(each -> new SortieCheck(each, disturbance, disturbedS)).toList();
    List<SkyAircraft> aircraft =
        sorties.stream().flatMap(each -> each.aircraft().stream()).toList();
    try (var sky =
        new SimulatedSky(seed, SkyFeed.BROADCASTS, aircraft, SkyOracle.settingsOf(seed))) {
      sky.begin(sorties.stream().map(Sortie::flight).toList());
      sky.submit("north", new ProximityRequest.Switch("transit", null, false, "duty", ""));
      for (Sortie each : sorties) {
        sky.setMembers(each.ours.getFirst(), each.ours.subList(1, each.ours.size()));
        if (each.script == Sortie.Script.KEEP_OUT) {
          sky.sendKeepOut(each.keepOutCentre(), 5, null);
        }
      }
      for (int second = 1; second <= Sortie.DURATION_S; second++) {
        sky.disturb(second == disturbedS ? disturbance : Disturbance.NONE);
        sky.playUntil(second);
        views = Stream.generate(View::new).limit(sorties.size()).toList();
        readDangers(sky.north(), second);
        workTheList(sky);
        for (int i = 0; i < sorties.size(); i++) {
          checks.get(i).observe(second, views.get(i));
          sorties.get(i).fly(second);
        }
      }
    }
    return new SkyOracle.Result(
        checks.stream()
            .flatMap(SortieCheck::violations)
            .map(each -> each + " (seed " + seed + ")")
            .toList(),
        sorties.size(),
        0);
  }

  private static int addressOf(String trackId) {
    return HexFormat.fromHexDigits(trackId, 0, 6);
  }

  private static int indexOf(String trackId) {
    return (addressOf(trackId) & 0xfff) / 8;
  }

  private View viewOf(String trackId) {
    return views.get(indexOf(trackId));
  }

  private static Set<Integer> pairOf(TrafficViews.Alert alert) {
    return Set.copyOf(List.of(addressOf(alert.first().id()), addressOf(alert.second().id())));
  }

  private void readDangers(LineApi north, int second) {
    for (TrafficViews.Alert alert : north.alerts().alerts(true)) {
      View view = viewOf(alert.first().id());
      view.hasSelfAlert |= pairOf(alert).size() == 1;
      note(view, pairOf(alert), alert.state(), alert.contactLost());
      Sortie sortie = sorties.get(indexOf(alert.first().id()));
      if (sortie.script == Sortie.Script.AVOIDING
          && second % 4 == 0
          && alert.state() != AlertState.PAST
          && pairOf(alert)
              .equals(
                  Set.of(sortie.ours.getFirst().address, sortie.strangers.getFirst().address))) {
        north.alerts().alert(alert.number()).orElseThrow().coordinated().stream()
            .limit(1)
            .filter(each -> each.advice() != null)
            .forEach(each -> {
              view.advice = each.advice().words().toString();
              view.cancelled = Objects.toString(each.withdrawn(), null);
              sortie.tell(second, view.advice);
            });
      }
    }
    for (ProximityViews.Warning warning : north.proximity().proximityWarnings(true)) {
      intrudersOf(warning)
          .forEach(id ->
              note(viewOf(id), Set.of(addressOf(id)), warning.state(), warning.contactLost()));
    }
    north.traffic().tracks(10_000).stream()
        .filter(each -> each.doubt() != null)
        .forEach(each -> viewOf(each.id()).doubtful.add(addressOf(each.id())));
  }

  private static Stream<String> intrudersOf(ProximityViews.Warning warning) {
    return warning.aircraft().stream().map(each -> each.aircraft().id());
  }

  private static void note(
      View view, Set<Integer> danger, AlertState state, TrafficViews.@Nullable ContactLoss loss) {
    if (state != AlertState.PAST) {
      view.open.add(danger);
    } else if (loss != null) {
      view.lost.add(danger);
    }
  }

  /** Notes what sounds, and silences it as an officer would. */
  private void workTheList(SimulatedSky sky) {
    List<TodoItem> items =
        sky.northsList().stream().flatMap(each -> each.parts().stream()).toList();
    List<TodoItem> sounding =
        items.stream().filter(each -> each.sounds() && !each.isIncoming()).toList();
    Set<String> causes =
        sounding.stream()
            .flatMap(each -> Stream.ofNullable(each.facts().cause()))
            .collect(Collectors.toSet());
    List<TodoItem> heard =
        items.stream()
            .filter(each ->
                each.sounds()
                    || (each.canBeAcknowledged() && causes.contains(each.facts().cause())))
            .toList();
    for (TodoItem item : heard) {
      switch (item.subject()) {
        case TrafficViews.Alert alert -> {
          viewOf(alert.first().id()).sounding.add(pairOf(alert));
          if (alert.contactLost() != null) {
            viewOf(alert.first().id()).named.addAll(pairOf(alert));
          }
          if (sorties.get(indexOf(alert.first().id())).isMarkedAsNuisance) {
            sky.submit("north", new AlertRequest.Nuisance(alert.number(), true, "duty", ""));
          }
        }
        case ProximityViews.Warning warning ->
            intrudersOf(warning).forEach(id -> viewOf(id).sounding.add(Set.of(addressOf(id))));
        case UnreliableTraffic traffic -> traffic.affected().forEach(each -> name(each.id()));
        case StripViews.AircraftDanger danger ->
            name(Objects.requireNonNull(danger.aircraft().track()));
        case null, default -> {
          if (item.kind() == ItemKind.RULE_FAILED) {
            throw new IllegalStateException("a part of the list failed: " + item.key());
          }
        }
      }
    }
    sky.acknowledge(sounding);
  }

  private void name(String trackId) {
    viewOf(trackId).named.add(addressOf(trackId));
  }
}
