package hotline.simulator.mutants;

import hotline.line.Admission;
import hotline.line.LineState;
import hotline.line.VerifiedSignature;
import hotline.node.api.FeedState;
import hotline.node.api.NodeQueries;
import hotline.node.api.OpenItems;
import hotline.node.api.TrafficViews;
import hotline.node.api.Views;
import hotline.node.ledger.LedgerMessage;
import hotline.node.ledger.LedgerTables;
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

/** What mutants do in the place of a call; each with the receiver first. */
public final class Wrong {
  private Wrong() {}

  /** A sync that is none. */
  public static void noForce(FileChannel file, boolean alsoAttributes) {}

  /** The same, of a log. */
  public static long noSync(LogStore log) {
    return log.size();
  }

  /** To the front of the queue. */
  public static Object putFirst(SequencedMap<Object, Object> queue, Object place, Object what) {
    return queue.putFirst(place, what);
  }

  /** Always the same. */
  public static void noBytes(SecureRandom random, byte[] bytes) {}

  /** Says that it is stored. */
  public static boolean notStored(
      WitnessFiles files, String origin, long expected, WitnessState next) {
    return true;
  }

  /** What is there is not handed on. */
  public static void notHandedOn(Optional<?> value, Consumer<?> to) {}

  /** Says that it was not there. */
  public static @Nullable Object alwaysNew(Map<Object, Object> map, Object key, Object value) {
    map.put(key, value);
    return null;
  }

  /** Every signature holds. */
  public static boolean signed(Statement statement, PublicKey key) {
    return true;
  }

  /** Whatever is there will do. */
  public static <T> Optional<T> unfiltered(Optional<T> what, Predicate<? super T> wanted) {
    return what;
  }

  /** Nothing will do. */
  public static <T> Optional<T> nothing(Optional<T> what, Predicate<? super T> wanted) {
    return Optional.empty();
  }

  /** Every line is ours. */
  public static boolean same(LineId line, @Nullable Object other) {
    return true;
  }

  /** Every party is the same. */
  public static boolean sameParty(String party, @Nullable Object other) {
    return true;
  }

  /** Every root is the same. */
  public static boolean sameRoot(Hash root, @Nullable Object other) {
    return true;
  }

  /** Every statement may be recorded. */
  public static Admission admit(
      LineState state, Statement statement, boolean isRecorded, Optional<VerifiedSignature> known) {
    return new Admission.Admit();
  }

  /** Hides a feed's fault while its connection is open. */
  public static @Nullable Sentence noFaultWhileConnected(TrafficViews.Feed feed) {
    return feed.state() == FeedState.RUNNING ? null : feed.trouble();
  }

  /** Treats the misspelt name of {@code SilenceIncident} as the name of a party. */
  public static void withMisspeltParty(
      Map<String, List<String>> directory, BiConsumer<String, List<String>> action) {
    directory.forEach(action);
    action.accept("nroth", List.of("duty"));
  }

  /** Lists only the newest 32 open messages, instead of folding floods. */
  public static OpenItems newestOnly(NodeQueries.Alarms messages) {
    List<Views.Message> open = messages.openMessages();
    return new OpenItems(open.subList(Math.max(0, open.size() - 32), open.size()), List.of());
  }

  /** Finds no lifting. */
  public static List<LedgerMessage> noLiftings(LedgerTables tables, StatementId stop) {
    return List.of();
  }

  /** Removes all entries instead of one. */
  public static @Nullable Object removeAll(SequencedMap<Object, Object> map, Object key) {
    map.clear();
    return null;
  }

  /** Every number is the next. */
  public static ChainVerdict admitted(ChainHeads heads, Claim claim) {
    return new ChainVerdict.Admitted();
  }
}
