package hotline.demo;

import hotline.api.view.CallViews;
import hotline.api.view.EntryVerdict;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.casebook.guide.Caption;
import hotline.casebook.guide.Playback;
import hotline.cli.client.LineClient;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import hotline.line.body.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The things for the visitor to try. A task is ticked off when the nodes show that it has been
 * done. When a STOP or a call arrives, the receiving room becomes the large one, so that the
 * visitor's next key acts there.
 *
 * <p>This class is not thread-safe.
 */
final class VisitorTasks {
  private static final int ENTRIES_PER_UPDATE = 200;
  private static final int CALLS_PER_UPDATE = 10;

  private enum Task {
    DECLARE("Declare a flight with New flight"),
    STOP("Send a STOP with F8"),
    ANSWER("Answer it in the other room"),
    CALL("Call the other room with F7");

    private final String text;

    Task(String text) {
      this.text = text;
    }
  }

  private final DemoContext demo;
  private final Set<Task> done = EnumSet.noneOf(Task.class);
  private Set<String> knownCallIds = Set.of();
  private long nextEntryIndex;
  private @Nullable String unansweredStopId;
  private @Nullable String ringingCallId;

  VisitorTasks(DemoContext demo) {
    this.demo = demo;
  }

  /** Invites the visitor to use the rooms. What the story has done so far does not count. */
  void handOver() {
    nextEntryIndex = demo.north().client().line().record().size();
    knownCallIds = idsOf(latestCalls());
    demo.playback()
        .show(
            invitation(DemoNames.NORTH)
                .showing(DemoNames.NORTH, "/")
                .showing(DemoNames.SOUTH, "/"));
    publish();
  }

  private static Caption invitation(String party) {
    return Caption.of("Now it is your turn.", "Begin with New flight.")
        .pointingAt(party, ".bar a[href='/notices/new']", "New flight");
  }

  /** Reads what has happened since the last call. */
  void update() {
    LineClient host = demo.north().client();
    for (Views.Entry entry : host.record().entries(nextEntryIndex, ENTRIES_PER_UPDATE)) {
      nextEntryIndex = entry.index() + 1;
      if (entry.kind().equals(Kind.NOTICE.displayName())
          && entry.verdict() == EntryVerdict.ACCEPTED) {
        done.add(Task.DECLARE);
      } else if (entry.kind().equals(Kind.STOP.displayName())) {
        onStop(entry);
      }
    }
    updateAnswer();
    updateCalls();
    publish();
  }

  private void onStop(Views.Entry stop) {
    done.add(Task.STOP);
    unansweredStopId = stop.id();
    DemoParty recipient = demo.otherParty(demo.partyNamed(stop.party()));
    demo.playback()
        .show(
            Caption.of(
                    "Your STOP sounds in %s's room.".formatted(recipient.displayName()),
                    "Press F2 to acknowledge it, and then answer with WILCO or UNABLE.")
                .pointingAt(recipient.party(), RoomElements.messageCard(stop.id()), "STOP"));
  }

  private void updateAnswer() {
    Optional<MessagingViews.Message> answered =
        Optional.ofNullable(unansweredStopId)
            .flatMap(demo.north()::message)
            .filter(stop -> stop.delivery().answered() != null);
    if (answered.isPresent()) {
      MessagingViews.Message stop = answered.get();
      done.add(Task.ANSWER);
      unansweredStopId = null;
      demo.playback()
          .show(
              Caption.of(
                      "%s sees the answer.".formatted(DemoNames.capitalise(stop.from())),
                      "The STOP stays in effect until this room lifts it.")
                  .pointingAt(stop.from(), RoomElements.messageCard(stop.id()), "STOP"));
    }
  }

  private void updateCalls() {
    List<CallViews.VoiceCall> calls = latestCalls();
    for (CallViews.VoiceCall call : calls) {
      if (!knownCallIds.contains(call.id())) {
        done.add(Task.CALL);
        ringingCallId = call.id();
        demo.playback()
            .show(
                Caption.of(
                        "The call from %s rings.".formatted(DemoNames.capitalise(call.from())),
                        "Press F7 to answer. This room starts muted, because both share your"
                            + " microphone.")
                    .pointingAt(call.to(), RoomElements.CALL_CARD, call.from()));
      } else if (call.id().equals(ringingCallId) && call.state() != CallViews.CallState.RINGING) {
        ringingCallId = null;
        demo.playback().show(invitation(call.to()));
      }
    }
    knownCallIds = idsOf(calls);
  }

  private List<CallViews.VoiceCall> latestCalls() {
    return demo.north().client().calls().latestCalls(CALLS_PER_UPDATE);
  }

  private static Set<String> idsOf(List<CallViews.VoiceCall> calls) {
    return calls.stream().map(CallViews.VoiceCall::id).collect(Collectors.toSet());
  }

  private void publish() {
    demo.playback()
        .setTasks(
            Stream.of(Task.values())
                .map(task -> new Playback.ListEntry(task.text, done.contains(task)))
                .toList());
  }
}
