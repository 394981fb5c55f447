package hotline.simulator.mutants;

import hotline.api.query.NodeQueries;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.Admission;
import hotline.line.LineState;
import hotline.line.VerifiedSignature;
import hotline.node.ledger.LedgerMessage;
import hotline.node.ledger.LedgerTables;
import hotline.node.outbox.VerifiedRecord;
import hotline.record.merkle.Hash;
import hotline.record.signature.PublicKey;
import hotline.record.statement.ChainHeads;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Claim;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.tiles.LogStore;
import hotline.record.witness.WitnessFiles;
import hotline.record.witness.WitnessState;
import hotline.text.Sentence;
import java.nio.channels.FileChannel;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Deliberately faulty replacements for the product's methods, used in mutation testing. Each takes
 * the object on which the original method was called as its first parameter.
 */
public final class FaultyMethods {
  private FaultyMethods() {}

  /** Replaces {@code FileChannel.force}, and does not sync the file. */
  public static void skipFileSync(FileChannel file, boolean includeMetadata) {}

  /** Replaces {@code LogStore.sync}, and does not sync the log. */
  public static long skipLogSync(LogStore log) {
    return log.size();
  }

  /**
   * Replaces {@code SequencedMap.putLast}, and inserts at the front of the queue instead of the
   * back.
   */
  public static Object putFirst(SequencedMap<Object, Object> queue, Object key, Object value) {
    return queue.putFirst(key, value);
  }

  /**
   * Replaces {@code SecureRandom.nextBytes} with a method that does nothing, so that the array
   * keeps its zeros.
   */
  public static void skipRandomFill(SecureRandom random, byte[] bytes) {}

  /**
   * Replaces the storing of a cosigned checkpoint, and reports success without storing anything.
   */
  public static boolean pretendToStore(
      WitnessFiles files, String origin, long expectedSize, WitnessState newState) {
    return true;
  }

  /** Replaces {@code Optional.ifPresent}, and never passes the value to the consumer. */
  public static void skipConsumer(Optional<?> value, Consumer<?> consumer) {}

  /** Replaces {@code Map.put}. It stores the value, but always reports that the key was absent. */
  public static @Nullable Object putAndReportAbsent(
      Map<Object, Object> map, Object key, Object value) {
    map.put(key, value);
    return null;
  }

  /** Replaces {@code Statement.signedBy}, and reports every signature as valid. */
  public static boolean acceptAnySignature(Statement statement, PublicKey key) {
    return true;
  }

  /** Replaces {@code Optional.filter}, and returns the value without applying the filter. */
  public static <T> Optional<T> ignoreFilter(Optional<T> value, Predicate<? super T> filter) {
    return value;
  }

  /** Replaces {@code Optional.orElse}, and makes up a final refusal if the record shows none. */
  public static Object believeAnyRefusal(Optional<?> refusal, @Nullable Object other) {
    return refusal.isPresent()
        ? refusal.get()
        : new VerifiedRecord.FinalRefusal("gap", Sentence.verbatim("The host said so."));
  }

  /** Replaces {@code Optional.filter}, and always returns empty. */
  public static <T> Optional<T> rejectEveryValue(Optional<T> value, Predicate<? super T> filter) {
    return Optional.empty();
  }

  /** Replaces {@code LineId.equals}, and treats all line ids as equal. */
  public static boolean treatLineIdsAsEqual(LineId line, @Nullable Object other) {
    return true;
  }

  /** Replaces {@code String.equals}, and treats all party names as equal. */
  public static boolean treatPartiesAsEqual(String party, @Nullable Object other) {
    return true;
  }

  /** Replaces {@code Hash.equals}, and treats all root hashes as equal. */
  public static boolean treatRootsAsEqual(Hash root, @Nullable Object other) {
    return true;
  }

  /** Replaces {@code Admission.check}, and admits every statement to the record. */
  public static Admission admitEveryStatement(
      LineState state,
      Statement statement,
      boolean isRecorded,
      Optional<VerifiedSignature> verifiedSignature) {
    return new Admission.Admit();
  }

  /**
   * Replaces the lookup of a traffic feed's fault, and reports none while the feed's connection is
   * open, even if the feed is silent.
   */
  public static @Nullable Sentence hideFaultWhileConnected(TrafficViews.Feed feed) {
    return feed.state() == FeedState.RUNNING ? null : feed.trouble();
  }

  /**
   * Replaces {@code Map.forEach} over the parties and their posts, and adds the misspelt name
   * "nroth" as if it were a real party.
   */
  public static void withMisspeltParty(
      Map<String, List<String>> postsByParty, BiConsumer<String, List<String>> action) {
    postsByParty.forEach(action);
    action.accept("nroth", List.of("duty"));
  }

  /**
   * Replaces the query for the items that need attention. It lists only the newest 32 messages,
   * instead of summarising a flood of messages as one item.
   */
  public static OpenItems listNewestMessagesOnly(NodeQueries.AlarmQueries messages) {
    List<MessagingViews.Message> open = messages.openMessages();
    return new OpenItems(open.subList(Math.max(0, open.size() - 32), open.size()), List.of());
  }

  /** Replaces the search for the messages that lift a STOP, and never finds any. */
  public static List<LedgerMessage> findNoLiftings(LedgerTables tables, StatementId stop) {
    return List.of();
  }

  /** Replaces {@code Map.remove}, and clears the whole map instead of removing one key. */
  public static @Nullable Object removeAll(SequencedMap<Object, Object> map, Object key) {
    map.clear();
    return null;
  }

  /** Replaces {@code ChainRules.check}, and admits a statement whatever its sequence number. */
  public static ChainVerdict admitEverySequenceNumber(ChainHeads heads, Claim claim) {
    return new ChainVerdict.Admitted();
  }
}
