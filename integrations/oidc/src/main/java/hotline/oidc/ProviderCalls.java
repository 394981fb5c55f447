package hotline.oidc;

import hotline.oidc.SsoException.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Limits the number of sign-ins that wait for the provider, in total and for each client address. A
 * request beyond the limit fails at once, so that a slow provider cannot tie up the node's
 * connections. This class is thread-safe.
 */
public final class ProviderCalls {
  public static final int CALLS_PER_ADDRESS_MAX = 4;
  private static final int CALLS_MAX = 16;

  /** The client address of each call in progress. Guarded by this. */
  private final List<String> callers = new ArrayList<>();

  /** An operation that blocks on a request to the identity provider. */
  public interface ProviderCall<T> {
    T run() throws SsoException;
  }

  /** Runs a call for a client, or fails with {@link Reason#BUSY} if a limit has been reached. */
  public <T> T run(String clientAddress, ProviderCall<T> call) throws SsoException {
    acquireSlot(clientAddress);
    try {
      return call.run();
    } finally {
      releaseSlot(clientAddress);
    }
  }

  private synchronized void acquireSlot(String clientAddress) throws SsoException {
    if (callers.size() >= CALLS_MAX
        || Collections.frequency(callers, clientAddress) >= CALLS_PER_ADDRESS_MAX) {
      throw new SsoException(Reason.BUSY, "too many sign-ins are waiting for the provider");
    }
    callers.add(clientAddress);
  }

  private synchronized void releaseSlot(String clientAddress) {
    callers.remove(clientAddress);
  }
}
