package hotline.node.officer;

import hotline.record.signature.Algorithm;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import hotline.record.statement.Officer;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An officer's action in progress. It runs once on its own thread and pauses at each statement for
 * the browser's signature. If that is late, the node signs alone.
 *
 * @param <T> the action's result
 */
public final class SignedAction<T> implements InnerSigning {
  /** How long an urgent statement waits for a signature. */
  public static final Duration URGENT = Duration.ofMillis(300);

  /** How long any other statement waits. */
  public static final Duration ROUTINE = Duration.ofSeconds(5);

  /** Longer than anything that a form does. */
  private static final Duration DONE_WITHIN = Duration.ofMinutes(2);

  /**
   * A key that the party has enrolled for one of its people.
   *
   * @param officer as the party calls the person
   */
  public record Key(String officer, PublicKey key) {}

  /** The signature did not come. */
  private static final class NotGiven extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final String form;
  private final @Nullable Key key;
  private final SecureRandom random;
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** The bytes to sign now; guarded by the lock, as are the two below. */
  private byte @Nullable [] asked;

  private byte @Nullable [] given;
  private boolean alone;

  /**
   * Not started.
   *
   * @param form its address
   * @param key whose signature is asked for; null: nobody's
   */
  SignedAction(String form, @Nullable Key key, SecureRandom random) {
    this.form = form;
    this.key = key;
    this.random = random;
    this.alone = key == null;
  }

  /** The address of the form that was pressed. */
  public String form() {
    return form;
  }

  void start(Supplier<T> action) {
    Thread _ =
        Thread.ofVirtual()
            .name("press " + form)
            .start(() -> ScopedValue.where(InnerSigning.PRESS, this).run(() -> act(action)));
  }

  private void act(Supplier<T> action) {
    try {
      result.complete(action.get());
    } catch (RuntimeException | Error failed) {
      result.completeExceptionally(failed);
    } finally {
      alone();
    }
  }

  @Override
  public boolean asks() {
    return key != null;
  }

  @Override
  public Optional<Officer> sign(LineId line, Officer.Act act, long timeUs, boolean urgent)
      throws WrongSignature {
    Key by = key;
    if (by == null) {
      return Optional.empty();
    }
    byte[] nonce = new byte[Officer.NONCE_BYTES];
    random.nextBytes(nonce);
    Officer officer;
    try {
      officer = Officer.sign(browser(by, urgent ? URGENT : ROUTINE), line, nonce, timeUs, act);
    } catch (NotGiven none) {
      return Optional.empty();
    }
    if (officer.signedBy(by.key(), act)) {
      return Optional.of(officer);
    }
    if (urgent) {
      return Optional.empty();
    }
    throw new WrongSignature(by.officer());
  }

  private Signer browser(Key by, Duration atMost) {
    return new Signer() {
      @Override
      public PublicKey publicKey() {
        return by.key();
      }

      @Override
      public byte[] sign(byte[] message) {
        return ask(message, atMost);
      }
    };
  }

  private byte[] ask(byte[] message, Duration atMost) {
    lock.lock();
    try {
      asked = message.clone();
      given = null;
      changed.signalAll();
      long leftNs = atMost.toNanos();
      while (given == null && !alone && leftNs > 0) {
        leftNs = changed.awaitNanos(leftNs);
      }
      byte[] signature = given;
      if (signature == null) {
        alone = true;
        throw new NotGiven();
      }
      return signature;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      alone = true;
      throw new NotGiven();
    } finally {
      asked = null;
      changed.signalAll();
      lock.unlock();
    }
  }

  /** Waits for the next bytes to sign; empty if there are no more. */
  public Optional<byte[]> next() throws InterruptedException {
    lock.lock();
    try {
      long leftNs = DONE_WITHIN.toNanos();
      while (asked == null && !alone && leftNs > 0) {
        leftNs = changed.awaitNanos(leftNs);
      }
      return Optional.ofNullable(asked).map(byte[]::clone);
    } finally {
      lock.unlock();
    }
  }

  /** Takes a signature and waits for the next bytes to sign. Ignores an unexpected signature. */
  public Optional<byte[]> give(byte[] signature) throws InterruptedException {
    lock.lock();
    try {
      if (asked != null) {
        // Bytes of another length are refused as a wrong signature.
        given =
            signature.length == Algorithm.SIGNATURE_BYTES
                ? signature.clone()
                : new byte[Algorithm.SIGNATURE_BYTES];
        asked = null;
        changed.signalAll();
      }
      return next();
    } finally {
      lock.unlock();
    }
  }

  /** From here on the node signs alone. */
  void alone() {
    lock.lock();
    try {
      alone = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * The action's result. The node alone signs any remaining statements.
   *
   * @throws IllegalStateException if it takes for ever
   */
  public T result() throws InterruptedException {
    alone();
    try {
      return result.get(DONE_WITHIN.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException("the form failed", failed.getCause());
    } catch (TimeoutException late) {
      throw new IllegalStateException("the form is not done", late);
    }
  }
}
