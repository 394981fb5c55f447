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
 * An officer's action in progress, such as a submitted form. The action runs once on its own
 * thread. Whenever it makes a statement, it pauses until the officer's browser has signed that
 * statement. If a signature is late, only the node signs.
 *
 * @param <T> the action's result
 */
public final class SignedAction<T> implements OfficerSigner {
  /**
   * How long an urgent statement waits for the officer's signature before it is sent with only the
   * node's signature.
   */
  public static final Duration URGENT_SIGNATURE_TIMEOUT = Duration.ofMillis(300);

  /**
   * How long a routine statement waits for the officer's signature before it is sent with only the
   * node's signature.
   */
  public static final Duration ROUTINE_SIGNATURE_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The timeout for an officer's whole action. It is longer than processing any form should take.
   */
  private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(2);

  /**
   * A key that the party has enrolled for one of its officers.
   *
   * @param officer the officer's name on the line
   */
  public record OfficerKey(String officer, PublicKey key) {}

  /** Thrown when the browser did not provide a signature in time. */
  private static final class SignatureTimeoutException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final String formUrl;
  private final @Nullable OfficerKey key;
  private final SecureRandom random;
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition stateChanged = lock.newCondition();

  /**
   * The bytes that the officer's browser is being asked to sign, or null if there are none. This
   * field and the next two are guarded by {@link #lock}.
   */
  private byte @Nullable [] bytesAwaitingSignature;

  private byte @Nullable [] receivedSignature;
  private boolean nodeSignsAlone;

  /**
   * Creates the action without starting it.
   *
   * @param formUrl the URL of the submitted form
   * @param key the key whose signature is requested, or null if none is
   */
  SignedAction(String formUrl, @Nullable OfficerKey key, SecureRandom random) {
    this.formUrl = formUrl;
    this.key = key;
    this.random = random;
    this.nodeSignsAlone = key == null;
  }

  /** Returns the URL of the submitted form. */
  public String formUrl() {
    return formUrl;
  }

  void start(Supplier<T> action) {
    Thread _ =
        Thread.ofVirtual()
            .name("press " + formUrl)
            .start(() -> ScopedValue.where(OfficerSigner.CURRENT, this).run(() -> execute(action)));
  }

  private void execute(Supplier<T> action) {
    try {
      result.complete(action.get());
    } catch (RuntimeException | Error e) {
      result.completeExceptionally(e);
    } finally {
      stopRequestingSignatures();
    }
  }

  @Override
  public boolean hasKey() {
    return key != null;
  }

  @Override
  public Optional<Officer> sign(LineId line, Officer.Act officerAction, long timeUs, boolean urgent)
      throws InvalidSignatureException {
    OfficerKey officerKey = key;
    if (officerKey == null) {
      return Optional.empty();
    }
    byte[] nonce = new byte[Officer.NONCE_BYTES];
    random.nextBytes(nonce);
    Officer officer;
    try {
      officer =
          Officer.sign(
              browserSigner(
                  officerKey, urgent ? URGENT_SIGNATURE_TIMEOUT : ROUTINE_SIGNATURE_TIMEOUT),
              line,
              nonce,
              timeUs,
              officerAction);
    } catch (SignatureTimeoutException e) {
      return Optional.empty();
    }
    if (officer.signedBy(officerKey.key(), officerAction)) {
      return Optional.of(officer);
    }
    if (urgent) {
      return Optional.empty();
    }
    throw new InvalidSignatureException(officerKey.officer());
  }

  private Signer browserSigner(OfficerKey officerKey, Duration timeout) {
    return new Signer() {
      @Override
      public PublicKey publicKey() {
        return officerKey.key();
      }

      @Override
      public byte[] sign(byte[] message) {
        return requestSignature(message, timeout);
      }
    };
  }

  private byte[] requestSignature(byte[] message, Duration timeout) {
    lock.lock();
    try {
      bytesAwaitingSignature = message.clone();
      receivedSignature = null;
      stateChanged.signalAll();
      long remainingNs = timeout.toNanos();
      while (receivedSignature == null && !nodeSignsAlone && remainingNs > 0) {
        remainingNs = stateChanged.awaitNanos(remainingNs);
      }
      byte[] signature = receivedSignature;
      if (signature == null) {
        nodeSignsAlone = true;
        throw new SignatureTimeoutException();
      }
      return signature;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      nodeSignsAlone = true;
      throw new SignatureTimeoutException();
    } finally {
      bytesAwaitingSignature = null;
      stateChanged.signalAll();
      lock.unlock();
    }
  }

  /**
   * Waits until the action needs the officer's next signature, and returns the bytes to sign.
   * Returns empty if no more signatures are needed or the wait times out.
   */
  public Optional<byte[]> awaitNextBytesToSign() throws InterruptedException {
    lock.lock();
    try {
      long remainingNs = ACTION_TIMEOUT.toNanos();
      while (bytesAwaitingSignature == null && !nodeSignsAlone && remainingNs > 0) {
        remainingNs = stateChanged.awaitNanos(remainingNs);
      }
      return Optional.ofNullable(bytesAwaitingSignature).map(byte[]::clone);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Passes a signature from the officer's browser to the action, then waits for and returns the
   * next bytes to sign. The signature is ignored if none is being requested.
   */
  public Optional<byte[]> supplySignatureAndAwaitNext(byte[] signature)
      throws InterruptedException {
    lock.lock();
    try {
      if (bytesAwaitingSignature != null) {
        // A signature of the wrong length is replaced by zeros, so that it fails verification like
        // any other invalid signature.
        receivedSignature =
            signature.length == Algorithm.SIGNATURE_BYTES
                ? signature.clone()
                : new byte[Algorithm.SIGNATURE_BYTES];
        bytesAwaitingSignature = null;
        stateChanged.signalAll();
      }
      return awaitNextBytesToSign();
    } finally {
      lock.unlock();
    }
  }

  /** Stops requesting the officer's signature. Only the node signs any remaining statements. */
  void stopRequestingSignatures() {
    lock.lock();
    try {
      nodeSignsAlone = true;
      stateChanged.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for the action's result. Only the node signs any remaining statements.
   *
   * @throws IllegalStateException if the action does not finish within the timeout
   */
  public T awaitResult() throws InterruptedException {
    stopRequestingSignatures();
    try {
      return result.get(ACTION_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IllegalStateException("the form's action failed", e.getCause());
    } catch (TimeoutException e) {
      throw new IllegalStateException("the form's action did not finish in time", e);
    }
  }
}
