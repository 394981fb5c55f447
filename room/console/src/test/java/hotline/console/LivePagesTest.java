package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingKind;
import hotline.api.query.CaseworkApi.WaitingStep;
import hotline.api.query.LineApi;
import hotline.api.request.WatchRequest;
import hotline.api.view.Views;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that every part of a page that shows the line's state is updated while the page is open. A
 * browser updates only the elements with the attribute {@code data-live}. Each page is therefore
 * rendered for several states of the line, and its text outside those elements must not differ.
 */
class LivePagesTest {
  /** Matches a tag or the text between two tags. */
  private static final Pattern TOKEN_PATTERN = Pattern.compile("<(/?)([\\w!-]+)([^>]*)>|[^<]+");

  private static final Pattern ID_PATTERN = Pattern.compile(" id=\"([^\"]*)\"");

  /** Matches the elements that hold what the user may enter, or that only a script reads. */
  private static final Pattern IGNORED_PATTERN =
      Pattern.compile("(?s)<(head|label|select|datalist|textarea|script|noscript)\\b.*?</\\1>");

  static Stream<String> pages() throws IOException {
    Path templates = Path.of("src/main/jte/page");
    FakeLine line = busyLine();
    List<String> pages =
        new ArrayList<>(List.of("/", "/watch", "/start", "/keep-out", "/notices/new"));
    try (Stream<Path> files = Files.walk(templates)) {
      files
          .filter(Files::isRegularFile)
          .map(each -> "/" + templates.relativize(each).toString().replace(".jte", ""))
          .forEach(each -> pages.add(each.replace('\\', '/')));
    }
    // The page of each flight, message, incident and case is found through the lists.
    Pattern link =
        Pattern.compile("href=\"(/(?:notices|messages|incidents|group|calls|alerts)/[\\w-]+)\"");
    for (String list : List.copyOf(pages)) {
      link.matcher(render(line, list).orElseThrow())
          .results()
          .forEach(each -> pages.add(each.group(1)));
    }
    return pages.stream()
        .distinct()
        .sorted()
        .filter(each -> render(line, each).filter(html -> !isReport(html)).isPresent());
  }

  /** Returns whether a page is a report, of which a browser asks only for the frame again. */
  private static boolean isReport(String html) {
    return Pattern.compile("<main[^>]* data-updates=").matcher(html).find();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void nothingOutsideTheLiveRegionsDependsOnTheLine(String page) {
    List<String> fixed = fixedTextOf(render(busyLine(), page).orElseThrow());
    Map<String, LineApi> otherStates =
        Map.of(
            "a quiet line", new FakeLine(),
            "empty lists", changed(busyLine(), LineApi.class, LivePagesTest::emptied),
            "other times", changed(busyLine(), LineApi.class, (_, result) -> shifted(result)));
    otherStates.forEach((state, line) ->
        render(line, page)
            .ifPresent(other -> assertThat(fixedTextOf(other)).as(state).isEqualTo(fixed)));
  }

  @Test
  void onlyTheIdOfALiveRegionIsFixed() {
    assertThat(fixedTextOf("<p>a</p><div id=\"x\" data-live><div>b<br></div>c</div><div>d</div>"))
        .containsExactly("a", "#x", "d");
  }

  private static FakeLine busyLine() {
    FakeLine line = new FakeLine();
    line.setPartyStatus("south", "SUSPENDED", null, "Firing.");
    line.channelWords.addAll(SampleChannel.zoneSuspensionAndRestoration("Closed."));
    line.addOffer(Samples.offer());
    line.addMessage(SampleMessages.incomingStop());
    line.warnings.add(new Views.Trouble(Samples.NOW, "line-check-south", "Not proven.", true));
    line.vacatePost("duty");
    ((FakeCasework) line.casework())
        .waitingItems.add(
            new WaitingItem(
                "1", WaitingKind.TERMS, "south", "8", "", null, false, WaitingStep.ANSWER));
    var _ = line.submit(new WatchRequest.HandOver("ops", "Successor", List.of(), "A note."));
    return line;
  }

  /** Returns a page, or empty if its subject does not exist. */
  private static Optional<String> render(LineApi line, String page) {
    Pages.Response response =
        new Console(line)
            .renderPage(new Pages.Request("GET", page, Map.of(), Map.of(), "token", Map.of()));
    return response.status() == 404
        ? Optional.empty()
        : Optional.of(new String(response.body(), StandardCharsets.UTF_8));
  }

  /** Returns the pieces of text outside the live regions, and the id of each such region. */
  private static List<String> fixedTextOf(String html) {
    List<String> pieces = new ArrayList<>();
    String region = "";
    int depth = 0;
    String visible = IGNORED_PATTERN.matcher(html).replaceAll("");
    for (MatchResult token : TOKEN_PATTERN.matcher(visible).results().toList()) {
      String element = token.group(2);
      if (depth > 0) {
        depth += !region.equals(element) ? 0 : token.group(1).isEmpty() ? 1 : -1;
      } else if (element == null && !token.group().isBlank()) {
        pieces.add(token.group().strip());
      } else if (element != null && token.group(3).contains(" data-live")) {
        pieces.add(
            "#" + ID_PATTERN.matcher(token.group(3)).results().findFirst().orElseThrow().group(1));
        region = element;
        depth = 1;
      }
    }
    return pieces;
  }

  /** Returns a feature of the API whose results, and those of its features, are replaced. */
  private static <T> T changed(
      Object feature,
      Class<T> type,
      BiFunction<Method, @Nullable Object, @Nullable Object> change) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              Class<?> returned = method.getReturnType();
              try {
                Object result = method.invoke(feature, arguments);
                return returned.isInterface() && returned.getName().startsWith("hotline.api.")
                    ? changed(result, returned, change)
                    : change.apply(method, result);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  /** Empties every list, except those of the terms and their posts, from which forms are built. */
  private static @Nullable Object emptied(Method query, @Nullable Object result) {
    return result instanceof List<?> && !query.getName().matches("currentTerms|watch")
        ? List.of()
        : result;
  }

  /** Returns a copy of a result in which every time, except the node's clock, is earlier. */
  private static @Nullable Object shifted(@Nullable Object value) {
    return switch (value) {
      case Instant time when !time.equals(Samples.NOW) -> time.minusSeconds(61);
      case List<?> list -> list.stream().map(LivePagesTest::shifted).toList();
      case Optional<?> optional -> optional.map(LivePagesTest::shifted);
      case Record view when view.getClass().getName().startsWith("hotline.api.") ->
          shiftedCopy(view);
      case null, default -> value;
    };
  }

  private static Object shiftedCopy(Record view) {
    RecordComponent[] parts = view.getClass().getRecordComponents();
    try {
      List<@Nullable Object> values = new ArrayList<>();
      for (RecordComponent part : parts) {
        values.add(shifted(part.getAccessor().invoke(view)));
      }
      return view.getClass()
          .getConstructor(Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
          .newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot copy " + view.getClass(), e);
    }
  }
}
