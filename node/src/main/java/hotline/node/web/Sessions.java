package hotline.node.web;

import hotline.node.account.Account;
import hotline.node.officer.SignedActions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Browsers that have come in. They stay in when the node starts anew: nobody has to sign in before
 * a STOP because a machine has restarted. At most 64: who has the most loses the one that was not
 * used for longest.
 *
 * <p>One opened by a link lasts a day; where nobody signs in, a day from when it was last seen, so
 * that no screen of a post goes dark. A person's sign-in is over an hour after the last form, and
 * in any case after twelve hours; the page it opened goes on for a week, so that no alarm is hidden
 * because somebody was busy.
 */
final class Sessions implements AutoCloseable {
  static final Duration LIFE = Duration.ofHours(24);
  static final Duration SHOWN = Duration.ofDays(7);
  static final Duration SIGNED_IN = Duration.ofHours(12);
  static final Duration IDLE = Duration.ofHours(1);
  private static final int MAX = 64;
  private static final int KEPT_MAX = 8;
  private static final int KEPT_CHARS_MAX = 64;

  /** Changes within this time share one write. */
  private static final long PAUSE_MS = 1_000;

  private final InstantSource clock;

  /** Also the lock of writing, which nobody takes who holds another. */
  private final SessionFile file;

  private final AtomicBoolean due = new AtomicBoolean();

  /** Guarded by the file. */
  private boolean closed;

  /** By digest of the secret, the longest unused first. Guarded by this. */
  private final Map<String, Session> open = new LinkedHashMap<>(16, 0.75f, true);

  /** Those that were open when the node stopped, and new ones. */
  Sessions(SessionFile file, InstantSource clock) {
    this.clock = clock;
    this.file = file;
    file.read().forEach(each -> open.put(each.digest(), new Session(each, this::saveSoon)));
  }

  /**
   * Opens one and returns its secret, which only the cookie holds.
   *
   * @param account who signed in; null: by a link
   */
  synchronized String open(@Nullable Account account) {
    Instant now = clock.instant();
    open.values().removeIf(session -> !session.end().isAfter(now));
    String name = account == null ? null : account.name();
    if (open.size() >= MAX) {
      makeRoom();
    }
    String secret = Secrets.fresh();
    String digest = Secrets.digest(secret);
    String opening = account == null ? null : account.opening();
    var fresh = new SessionFile.SavedSession(digest, name, opening, now, now, Map.of());
    open.put(digest, new Session(fresh, this::saveSoon));
    saveSoon();
    return secret;
  }

  /** Ends the least recently used session of the account that has the most. */
  private void makeRoom() {
    Map<Optional<String>, List<String>> byAccount = new LinkedHashMap<>();
    open.forEach((digest, session) ->
        byAccount.computeIfAbsent(session.account(), _ -> new ArrayList<>()).add(digest));
    List<String> most = Collections.max(byAccount.values(), Comparator.comparingInt(List::size));
    open.remove(most.getFirst());
  }

  /** The session of a secret, if it is still open. */
  synchronized Optional<Session> find(String secret) {
    Instant now = clock.instant();
    return Optional.ofNullable(open.get(Secrets.digest(secret)))
        .filter(session -> session.end().isAfter(now));
  }

  /**
   * Ends a session, for the next start as well when this returns: where the disk does not take
   * that, all sign in anew.
   */
  void end(String secret) {
    synchronized (this) {
      if (open.remove(Secrets.digest(secret)) == null) {
        return;
      }
    }
    synchronized (file) {
      if (!save()) {
        file.delete();
      }
    }
  }

  /** Writes them a little later, beside everything else: no press waits for a disk. */
  private void saveSoon() {
    if (due.compareAndSet(false, true)) {
      Thread.ofVirtual().name("sessions").start(this::saveLater);
    }
  }

  private void saveLater() {
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    boolean _ = save();
  }

  /**
   * False if the disk did not take it. Once this is closed, no answer goes out that relies on it.
   */
  private boolean save() {
    synchronized (file) {
      if (closed) {
        return true;
      }
      due.set(false);
      return file.write(all());
    }
  }

  private synchronized List<SessionFile.SavedSession> all() {
    return open.entrySet().stream().map(each -> each.getValue().kept(each.getKey())).toList();
  }

  /** Writes the unsaved sessions; later changes are not kept. */
  @Override
  public void close() {
    synchronized (file) {
      boolean _ = save();
      closed = true;
    }
  }

  /** One browser. */
  static final class Session {
    private final @Nullable String account;
    private final @Nullable String opening;
    private final Instant opened;
    private final Runnable changed;

    /** Guarded by this, like the kept values. */
    private Instant acted;

    private final Map<String, String> kept;
    private final SignedActions<WebResponse> drafts = new SignedActions<>();

    private Session(SessionFile.SavedSession was, Runnable changed) {
      this.account = was.account();
      this.opening = was.opening();
      this.opened = was.opened();
      this.acted = was.acted();
      this.kept = new HashMap<>(was.kept());
      this.changed = changed;
    }

    private synchronized SessionFile.SavedSession kept(String digest) {
      return new SessionFile.SavedSession(digest, account, opening, opened, acted, kept);
    }

    private synchronized Instant end() {
      return account == null ? acted.plus(LIFE) : opened.plus(SHOWN);
    }

    /** Somebody looks at a page that no sign-in keeps open; written once an hour. */
    synchronized void used(Instant now) {
      if (isPast(acted, IDLE, now)) {
        acted = now;
        changed.run();
      }
    }

    /** Its latest presses. */
    SignedActions<WebResponse> drafts() {
      return drafts;
    }

    /** The account; empty for a session opened by a link. */
    Optional<String> account() {
      return Optional.ofNullable(account);
    }

    /** Whether this account's sign-in of then still counts. */
    boolean isBy(Account now) {
      return now.name().equals(account) && now.opening().equals(opening);
    }

    /** Whether the sign-in is over. */
    synchronized boolean lapsed(Instant now) {
      return account != null && (isPast(opened, SIGNED_IN, now) || isPast(acted, IDLE, now));
    }

    /** Also if the clock was set back by as much: how long ago it was is not known then. */
    private static boolean isPast(Instant from, Duration time, Instant now) {
      return Duration.between(from, now).abs().compareTo(time) >= 0;
    }

    /** Somebody did something; a sign-in that is over stays over. */
    synchronized void acts(Instant now) {
      if (account != null && !lapsed(now)) {
        acted = now;
        changed.run();
      }
    }

    synchronized Map<String, String> kept() {
      return Map.copyOf(kept);
    }

    /** Keeps values within the limits, and ignores the rest. An empty value removes its key. */
    synchronized void keep(Map<String, String> values) {
      Map<String, String> before = Map.copyOf(kept);
      for (var value : values.entrySet()) {
        if (value.getValue().isEmpty()) {
          kept.remove(value.getKey());
        } else if (value.getValue().length() <= KEPT_CHARS_MAX
            && (kept.containsKey(value.getKey()) || kept.size() < KEPT_MAX)) {
          kept.put(value.getKey(), value.getValue());
        }
      }
      if (!kept.equals(before)) {
        changed.run();
      }
    }
  }
}
