package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START_TIME;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.LineMode;
import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.spi.SettingsTable;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the mail channel treats the replies of a scripted SMTP server. */
@RealTime
class MailChannelTest {
  private static final PagerMessage PAGE =
      PagerMessage.of(
          PagerMessage.EventType.ALARM_RAISED,
          START_TIME,
          SampleAlarms.alarm("s", PagedKind.STOP, "south", START_TIME));

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  private static PagerChannel open(ServerSocket server, Duration replyTimeout) {
    Map<String, Object> settings =
        Map.of(
            "server", "127.0.0.1:" + server.getLocalPort(),
            "security", "none",
            "username", "u",
            "password", "p",
            "from", "a@example.org",
            "to", List.of("b@example.org"));
    return new MailChannel(
        MailReceiver.parse(new SettingsTable(settings, Path.of("."))),
        SampleAlarms.pagerText(LineMode.LIVE, "en", false),
        replyTimeout);
  }

  private static FutureTask<Boolean> inBackground(Callable<Boolean> task) {
    FutureTask<Boolean> future = new FutureTask<>(task);
    Thread.ofPlatform().daemon().start(future);
    return future;
  }

  /** Serves one session, with the given reply to each command and to the final dot. */
  private static void serve(ServerSocket server, UnaryOperator<String> replies) {
    var _ =
        inBackground(() -> {
          try (Socket socket = server.accept()) {
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            socket.getOutputStream().write("220 ready\r\n".getBytes(US_ASCII));
            boolean inData = false;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
              if (!inData || line.equals(".")) {
                String reply = replies.apply(line.split(" ", -1)[0]);
                inData = reply.startsWith("354");
                socket.getOutputStream().write((reply + "\r\n").getBytes(US_ASCII));
              }
            }
          }
          return true;
        });
  }

  private static String accept(String command) {
    return switch (command) {
      case "EHLO" -> "250-hello\r\n250 AUTH PLAIN";
      case "AUTH" -> "235 ok";
      case "DATA" -> "354 go on";
      default -> "250 ok";
    };
  }

  @ParameterizedTest
  @CsvSource({
    "AUTH, 535, ACCESS_DENIED",
    "AUTH, 454, NOT_ACCEPTED",
    "MAIL, 530, ACCESS_DENIED",
    "MAIL, 553, REFUSED",
    "RCPT, 550, REFUSED",
    "RCPT, 450, NOT_ACCEPTED",
    "., 554, REFUSED",
    "., 451, NOT_ACCEPTED"
  })
  void replyIsPermanentOrTransientByItsCode(String command, int code, Reason reason)
      throws IOException {
    try (ServerSocket server = listen()) {
      serve(server, each -> each.equals(command) ? code + " no" : accept(each));
      assertThatThrownBy(() -> open(server, Duration.ofSeconds(60)).send(PAGE))
          .isInstanceOfSatisfying(
              DeliveryFailure.class, failure -> assertThat(failure.reason()).isEqualTo(reason));
    }
  }

  @Test
  @GateTest
  void finalReplyMayArriveAfterTheTimeoutOfOtherReplies() throws Exception {
    try (ServerSocket server = listen()) {
      // The first session loads the mail library, which can be slow.
      serve(server, MailChannelTest::accept);
      open(server, Duration.ofSeconds(60)).send(PAGE);

      PagerChannel channel = open(server, Duration.ofSeconds(5));
      CompletableFuture<Boolean> transmitted = new CompletableFuture<>();
      CompletableFuture<String> finalReply = new CompletableFuture<>();
      serve(
          server,
          command -> {
            if (!command.equals(".")) {
              return accept(command);
            }
            transmitted.complete(true);
            return finalReply.join();
          });
      FutureTask<Boolean> sent =
          inBackground(() -> {
            try {
              channel.send(PAGE);
              return true;
            } finally {
              transmitted.complete(false);
            }
          });
      assertThat(transmitted.get()).isTrue();
      // A later session gets no greeting. When it times out, the first one's limit has passed too.
      assertThatThrownBy(channel::probe).hasMessageContaining("no valid answer");
      finalReply.complete("250 ok");
      assertThat(sent.get()).isTrue();
    }
  }

  @Test
  @GateTest
  void slowServerReceivesTheMailIfEachReplyIsInTime() throws Exception {
    try (ServerSocket server = listen()) {
      serve(server, MailChannelTest::accept);
      open(server, Duration.ofSeconds(60)).send(PAGE);

      // The five replies before the final dot together take longer than the limit for one.
      List<String> commands = new CopyOnWriteArrayList<>();
      serve(
          server,
          command -> {
            commands.add(command);
            return CompletableFuture.supplyAsync(
                    () -> accept(command), CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS))
                .join();
          });
      open(server, Duration.ofSeconds(4)).send(PAGE);
      assertThat(commands).startsWith("EHLO", "AUTH", "MAIL", "RCPT", "DATA", ".");
    }
  }
}
