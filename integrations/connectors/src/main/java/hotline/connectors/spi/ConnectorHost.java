package hotline.connectors.spi;

import hotline.api.query.LineApi;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The services that a node provides to all of its connectors.
 *
 * @param clock the wall clock, for timestamps
 * @param nanoTime monotonic time, for delays and ages
 * @param stateFolder the folder in which the connectors store their state
 * @param publicUrl returns the URL at which users reach the node's web console, if one is
 *     configured
 * @param onChange is run when a connector's state changes, so that open console pages are refreshed
 * @param trackRelays returns the relay to which the connector with a given name passes air tracks
 */
public record ConnectorHost(
    LineApi api,
    InstantSource clock,
    LongSupplier nanoTime,
    Path stateFolder,
    Supplier<Optional<URI>> publicUrl,
    Runnable onChange,
    Function<String, TrackRelay> trackRelays) {}
