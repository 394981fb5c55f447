package hotline.cli.message;

import hotline.api.request.WatchRequest;
import hotline.api.view.MessagingViews;
import hotline.cli.client.LineClient;
import hotline.cli.command.AtOption;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline watch} commands, which show and change who is on watch at each post. */
@Command(name = "watch", description = "Shows and changes who is on watch at each post.")
public final class WatchCommand {
  @Command(
      footer = "hotline watch show --data north",
      description = "Shows every post and the officer on watch there.")
  int show(@Mixin NodeOptions node, @Mixin AtOption at) {
    return node.queryAndPrint(
        line -> at.selectView(line).watches().watch(), WatchCommand::printWatches);
  }

  private static void printWatches(Output output, List<MessagingViews.Watch> posts) {
    Instant now = Instant.now();
    Table.of(posts)
        .column("POST", watch -> watch.post())
        .column("PARTY", watch -> watch.party())
        .column("OFFICER", watch -> watch.officer() == null ? "nobody" : watch.officer())
        .column("SINCE", watch -> QuantityText.formatTime(watch.since(), now))
        .column("HANDING TO", watch -> QuantityText.textOrDash(watch.handingTo()))
        .print(output, "There are no posts, because no terms name any.");
  }

  @Command(
      footer = "hotline watch take --data north duty Ann",
      description = {
        "Takes the watch at a post of this party.",
        "If the watch is being handed over, this shows its open items and confirms that they were"
            + " read."
      })
  int take(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "POST") String post,
      @Parameters(paramLabel = "OFFICER") String officer) {
    return node.submit(line -> {
      Optional<MessagingViews.Watch> handedOver = findPendingHandover(line, post);
      handedOver.ifPresent(
          watch -> node.printUnlessJson(output -> printOpenItems(output, line, watch)));
      return new WatchRequest.Take(post, officer, handedOver.isPresent());
    });
  }

  private static Optional<MessagingViews.Watch> findPendingHandover(LineClient line, String post) {
    String ownParty = line.line().party();
    return line.watches().watch().stream()
        .filter(watch -> watch.party().equals(ownParty) && watch.post().equals(post))
        .filter(watch -> watch.handingTo() != null)
        .findFirst();
  }

  private static void printOpenItems(Output output, LineClient line, MessagingViews.Watch watch) {
    output.printLine(
        "%s hands over with %s."
            .formatted(
                watch.officer(), QuantityText.formatCount(watch.open().size(), "open item")));
    for (String id : watch.open()) {
      String kind = line.messages().message(id).map(MessageCommand::formatKind).orElse("statement");
      output.printLine("  open  " + kind + " " + id);
    }
    if (watch.note() != null) {
      watch.note().lines().forEach(text -> output.printLine("  note  " + text));
    }
  }

  @Command(
      footer = "hotline watch handover --data north duty Bea",
      description =
          "Starts a handover of the watch. The other officer completes it with watch take.")
  int handover(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "POST") String post,
      @Parameters(paramLabel = "TO-OFFICER") String officer,
      @Option(
              names = "--open",
              paramLabel = "MESSAGE",
              description = "A message that is still open. May be repeated.")
          List<String> open,
      @Option(
              names = "--note",
              paramLabel = "TEXT",
              description = "A note for the other officer. It is not sent to other parties.")
          String note) {
    return node.submit(
        new WatchRequest.HandOver(post, officer, open == null ? List.of() : open, note));
  }
}
