package hotline.alarms;

import hotline.api.alarm.WarningId;
import hotline.api.query.LineApi;
import hotline.api.view.OpenItems;
import hotline.api.view.Views;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the rules read during one evaluation of the list. The results of the queries that several
 * rules need are shared, and a rule waits only for those that it uses.
 *
 * <p>This class is thread-safe.
 */
final class RuleContext {
  private final LineApi api;
  private final Instant now;
  private final Supplier<Views.Line> line;
  private final Supplier<OpenItems> openItems;
  private final LineApi node;
  private final RuleContext memory;

  RuleContext(LineApi api, Instant now, Supplier<Views.Line> line) {
    this(
        api,
        api,
        now,
        line,
        new RuleContext(api, api.fromMemory(), now, api.fromMemory()::line, null));
  }

  private RuleContext(
      LineApi node,
      LineApi api,
      Instant now,
      Supplier<Views.Line> line,
      @Nullable RuleContext memory) {
    this.node = node;
    this.api = api;
    this.now = now;
    this.line = memoize(line);
    this.openItems = memoize(() -> queryOpenItems(api));
    this.memory = memory == null ? this : memory;
  }

  private static OpenItems queryOpenItems(LineApi api) {
    return api.messages().openItems();
  }

  /** Returns the context that reads {@link LineApi#fromMemory}, and so never waits. */
  RuleContext fromMemory() {
    return memory;
  }

  boolean isRecordOpen() {
    return node.urgentOnly().isEmpty();
  }

  private static <T> Supplier<T> memoize(Supplier<T> query) {
    return new Supplier<>() {
      private @Nullable T result;

      @Override
      public synchronized T get() {
        if (result == null) {
          result = query.get();
        }
        return result;
      }
    };
  }

  LineApi api() {
    return api;
  }

  Instant now() {
    return now;
  }

  Views.Line line() {
    return line.get();
  }

  OpenItems openItems() {
    return openItems.get();
  }

  List<Views.PartyStatus> otherParties() {
    return line().parties().stream().filter(party -> !party.own()).toList();
  }

  Optional<Views.Trouble> findWarning(WarningId id) {
    String code = id.code();
    return line().troubles().stream().filter(each -> each.code().equals(code)).findFirst();
  }
}
