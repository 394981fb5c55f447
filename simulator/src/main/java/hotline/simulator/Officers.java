package hotline.simulator;

import hotline.node.api.AnswerWord;
import hotline.node.api.LineApi;
import hotline.node.api.MessageKind;
import hotline.node.api.MessageRequest;
import hotline.node.api.NoticeRequest;
import hotline.node.api.NoticeStatus;
import hotline.node.api.PartyState;
import hotline.node.api.RecordRequest;
import hotline.node.api.Reply;
import hotline.node.api.RequestWords;
import hotline.node.api.SequencerState;
import hotline.node.api.StatusRequest;
import hotline.node.api.Views;
import hotline.node.api.WatchRequest;
import hotline.simulator.check.Checks;
import hotline.simulator.disk.PowerCut;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The people at the nodes: they declare, warn, answer, suspend and restore as the seed has it. */
final class Officers {
  private static final int PAUSE_MS_MAX = 2_500;
  private static final List<String> URGENT = List.of("STOP", "WARNING", "LINE-CHECK");

  private final World world;
  private final Checks checks;
  private final Seed.Draws draws;
  private final Optional<OfficerKeys> keys;
  private boolean crowded;
  private boolean over;

  /** {@code keys} sign inside the statements of their party's officers. */
  Officers(World world, Checks checks, Optional<OfficerKeys> keys) {
    this.world = world;
    this.checks = checks;
    this.keys = keys;
    this.draws = world.seed().of("officers");
  }

  /** They begin. */
  void begin() {
    world
        .agenda()
        .in(
            Duration.ofMillis(draws.between(1, PAUSE_MS_MAX)),
            "officer",
            () -> {
              if (!over) {
                Machine machine = world.machines().get(draws.below(world.machines().size()));
                int what = draws.below(12);
                if (machine.isUp()) {
                  world.agenda().note(machine.party() + " officer " + what);
                  machine.during(machine.party() + "'s officer", () -> press(machine, what));
                }
                begin();
              }
            });
  }

  /** Makes every officer declare the same volume from now on, so that nodes request details. */
  void crowd() {
    crowded = true;
  }

  /** They have said all. */
  void end() {
    over = true;
  }

  private void press(Machine machine, int what) {
    Runnable act = () -> act(machine, what);
    keys.ifPresentOrElse(all -> all.press(machine, act), act);
  }

  private void act(Machine machine, int what) {
    LineApi api = machine.api();
    switch (what) {
      case 0, 1, 2 -> told(machine, true, api.say(message(URGENT.get(draws.below(3)))));
      case 3, 4 -> told(machine, false, api.say(message("TEXT")));
      case 5, 6, 7 -> told(machine, false, api.say(circle(machine.clock().instant())));
      case 8 -> changeNotice(machine, api);
      case 9 -> status(machine, api);
      case 10 ->
          told(machine, false, api.say(new WatchRequest.Take("duty", "officer " + draws.below(3))));
      default -> answer(machine, api);
    }
    if (machine.party().equals(world.host())
        && api.line().record().sequencer() == SequencerState.STOPPED) {
      Reply _ = api.say(new RecordRequest.Sequencer(true));
    }
  }

  private void told(Machine machine, boolean urgent, Reply said) {
    if (!machine.isUp()) {
      throw new PowerCut(machine.party());
    }
    checks.told(machine, said, urgent);
    world.agenda().note(said.state() + " " + said.code() + " " + said.id());
  }

  private MessageRequest.Send message(String kind) {
    String text = kind.equals("TEXT") ? "text " + draws.below(1_000_000) : null;
    String language = text == null ? null : "en";
    return MessageRequest.Send.toAll(RequestWords.read(MessageKind.class, kind), text, language);
  }

  /** Somewhere near one place, so that notices of two parties meet now and then. */
  private NoticeRequest.Declare circle(Instant now) {
    if (crowded) {
      return circle(now, 5, 10_000, "47.25N 8.25E");
    }
    long inMinutes = draws.between(5, 60);
    long floor = 1_000 * draws.between(10, 20);
    String position = "47." + draws.between(10, 40) + "N 8." + draws.between(10, 40) + "E";
    return circle(now, inMinutes, floor, position);
  }

  private static NoticeRequest.Declare circle(
      Instant now, long inMinutes, long floor, String position) {
    Instant start = now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(60 * inMinutes);
    return new NoticeRequest.Declare(
        null,
        "transit",
        null,
        List.of(
            new NoticeRequest.Volume(
                List.of(position),
                "3 NM",
                floor + " ft STD",
                floor + 2_000 + " ft STD",
                start.toString(),
                start.plusSeconds(600).toString(),
                null)),
        null);
  }

  private void changeNotice(Machine machine, LineApi api) {
    List<Views.Notice> own =
        api.notices().notices(false).stream()
            .filter(each -> each.party().equals(machine.party()))
            .toList();
    if (own.isEmpty()) {
      return;
    }
    String entity = own.get(draws.below(own.size())).entity();
    told(
        machine,
        false,
        draws.below(2) == 0
            ? api.say(new NoticeRequest.Shift(entity, 500L, null, null))
            : api.say(new NoticeRequest.ChangeState(entity, NoticeStatus.ENDED)));
  }

  private void status(Machine machine, LineApi api) {
    String state = draws.below(3) == 0 ? "SUSPENDED" : "IN_FORCE";
    told(
        machine,
        false,
        api.say(
            new StatusRequest.State(
                RequestWords.read(PartyState.class, state), null, null, "by the officer")));
  }

  private void answer(Machine machine, LineApi api) {
    List<Views.Message> alarms =
        api.messages().messages(20).stream().filter(each -> !each.own() && each.urgent()).toList();
    if (alarms.isEmpty()) {
      return;
    }
    Views.Message alarm = alarms.get(draws.below(alarms.size()));
    told(machine, false, api.say(new MessageRequest.Accept(alarm.id(), "duty", "officer")));
    told(machine, false, api.say(new MessageRequest.Answer(alarm.id(), AnswerWord.ROGER, null)));
  }
}
