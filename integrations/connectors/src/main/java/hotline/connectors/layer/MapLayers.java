package hotline.connectors.layer;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.page.LayerSource;
import hotline.api.query.LayerApi;
import hotline.api.query.LineApi;
import hotline.api.request.LayerRequest;
import hotline.api.view.Views;
import hotline.connectors.picture.ExportText;
import hotline.connectors.picture.MapFeatures;
import hotline.connectors.picture.Precision;
import hotline.connectors.spi.StateFile;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, lists, revokes and renders the map layers of a node.
 *
 * <p>A change takes effect only once it is durable. If the stored layers cannot be read, no layer
 * is served, and all operations are refused until the file is restored or deleted.
 *
 * <p>This class is thread-safe.
 */
public final class MapLayers implements LayerApi, LayerSource {
  private static final Logger LOG = LoggerFactory.getLogger(MapLayers.class);
  static final int LAYERS_MAX = 64;
  private static final Pattern LAYER_NAME_PATTERN = Pattern.compile("[a-z][a-z0-9-]{0,30}");
  private static final int CREATOR_NAME_LENGTH_MAX = 80;
  private static final int URL_SECRET_LENGTH_BYTES = 24;
  private static final Duration RENDER_WAIT_TIMEOUT = Duration.ofSeconds(10);
  private static final String KML_MEDIA_TYPE = "application/vnd.google-earth.kml+xml";

  /**
   * A map layer as it is stored on disk. The secret in the layer's URL is stored only as a hash,
   * which needs no salt because the secret is random.
   */
  record StoredLayer(
      String name, String secretSha256, boolean exact, Instant created, String createdBy) {
    StoredLayer {
      Stream.of(name, secretSha256, created, createdBy).forEach(Objects::requireNonNull);
    }
  }

  /** The JSON contents of the file in which the map layers are stored. */
  record Stored(List<StoredLayer> layers) {
    Stored {
      layers = List.copyOf(layers);
    }
  }

  private final Supplier<LineApi> api;
  private final Supplier<String> urlOriginSupplier;
  private final InstantSource clock;
  private final Path layersFilePath;
  private final StateFile<Stored> layersFile;
  private final MapFeatures featureFactory = new MapFeatures();
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Instant> lastDownloadTimesByLayerName = new ConcurrentHashMap<>();

  /**
   * Allows one layer to be rendered at a time, so that map clients cannot slow down the console.
   */
  private final Semaphore renderPermit = new Semaphore(1, true);

  private volatile @Nullable List<StoredLayer> cachedLayers;

  /**
   * Creates the service that manages the map layers. The constructor neither reads the file of
   * stored layers nor calls the suppliers.
   *
   * @param urlOriginSupplier returns the scheme, host and port with which the URL of a new layer
   *     begins
   */
  public MapLayers(
      Path layersFilePath,
      Supplier<LineApi> api,
      Supplier<String> urlOriginSupplier,
      InstantSource clock) {
    this.api = api;
    this.urlOriginSupplier = urlOriginSupplier;
    this.clock = clock;
    this.layersFilePath = layersFilePath;
    layersFile = new StateFile<>(layersFilePath, Stored.class);
  }

  private List<StoredLayer> getOrLoadLayers() {
    List<StoredLayer> known = cachedLayers;
    return known == null ? loadLayers() : known;
  }

  private synchronized List<StoredLayer> loadLayers() {
    try {
      List<StoredLayer> layers = layersFile.read().map(Stored::layers).orElse(List.of());
      cachedLayers = layers;
      return layers;
    } catch (IOException _) {
      throw new RefusedException(
          RefusalCodes.DISK, Sentence.of("layer.unreadable", layersFilePath.toString()));
    }
  }

  @Override
  public List<Layer> mapLayers() {
    return getOrLoadLayers().stream()
        .map(each ->
            new Layer(
                each.name(),
                each.exact(),
                each.created(),
                each.createdBy(),
                lastDownloadTimesByLayerName.get(each.name())))
        .toList();
  }

  /** Creates or revokes a map layer, and returns the result or the refusal. */
  public synchronized Reply submit(LayerRequest request) {
    try {
      return switch (request) {
        case LayerRequest.Create create -> create(create);
        case LayerRequest.Revoke(String name) -> revoke(name);
      };
    } catch (RefusedException e) {
      return e.reply();
    } catch (IOException e) {
      LOG.atError().setCause(e).log("the map layers cannot be stored");
      return Reply.refused(RefusalCodes.DISK, Sentence.of("layer.unwritten"));
    }
  }

  private Reply create(LayerRequest.Create request) throws IOException {
    String name = request.name();
    if (!LAYER_NAME_PATTERN.matcher(name).matches()) {
      return Reply.refused(RefusalCodes.LAYER_NAME, Sentence.of("layer.name.invalid"));
    }
    List<StoredLayer> layers = new ArrayList<>(getOrLoadLayers());
    if (layers.stream().anyMatch(each -> each.name().equals(name))) {
      return Reply.refused(RefusalCodes.LAYER_NAME, Sentence.of("layer.name.taken", name));
    }
    if (layers.size() >= LAYERS_MAX) {
      return Reply.refused(RefusalCodes.LAYERS_FULL, Sentence.of("layer.full", LAYERS_MAX));
    }
    byte[] bytes = new byte[URL_SECRET_LENGTH_BYTES];
    random.nextBytes(bytes);
    String secret = HexFormat.of().formatHex(bytes);
    boolean exact = Boolean.TRUE.equals(request.exact());
    String officer = Objects.requireNonNullElse(request.officer(), "");
    String creator =
        ExportText.sanitise(
            officer.substring(0, Math.min(officer.length(), CREATOR_NAME_LENGTH_MAX)));
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    layers.add(new StoredLayer(name, sha256(secret), exact, now, creator));
    storeLayers(layers);
    LOG.atInfo()
        .addKeyValue("layer", name)
        .addKeyValue("exact", exact)
        .addKeyValue("by", creator)
        .log("a map layer was created");
    Sentence sentence = Sentence.of("layer.created", name);
    return new Reply(
        true,
        Reply.State.RECORDED,
        "ok",
        sentence,
        layerUrl(urlOriginSupplier.get(), secret),
        null);
  }

  private Reply revoke(String name) throws IOException {
    List<StoredLayer> layers = new ArrayList<>(getOrLoadLayers());
    if (!layers.removeIf(each -> each.name().equals(name))) {
      return Reply.refused(RefusalCodes.LAYER_UNKNOWN, Sentence.of("layer.unknown"));
    }
    storeLayers(layers);
    lastDownloadTimesByLayerName.remove(name);
    LOG.atInfo().addKeyValue("layer", name).log("a map layer was revoked");
    return Reply.ok(Sentence.of("layer.revoked", name));
  }

  private void storeLayers(List<StoredLayer> layers) throws IOException {
    Stored stored = new Stored(layers);
    layersFile.write(stored);
    cachedLayers = stored.layers();
  }

  @Override
  public Optional<LayerFile> read(String secret, String fileName, String readerOrigin) {
    String hash = sha256(secret);
    List<StoredLayer> layers;
    try {
      layers = getOrLoadLayers();
    } catch (RefusedException _) {
      // The refusal's text contains a file path, which an unauthenticated client must not see.
      return Optional.empty();
    }
    return layers.stream()
        .filter(each -> each.secretSha256().equals(hash))
        .findAny()
        .map(layer ->
            switch (fileName) {
              case LINK_FILE ->
                  createNetworkLinkFile(layer, layerUrl(readerOrigin, secret) + KML_FILE);
              case KML_FILE -> new LayerFile(KML_MEDIA_TYPE, render(layer, KmlWriter::write));
              case GEOJSON_FILE ->
                  new LayerFile("application/geo+json", render(layer, GeoJsonWriter::write));
              default -> null;
            });
  }

  private LayerFile createNetworkLinkFile(StoredLayer layer, String url) {
    Views.Line line = api.get().line();
    String name = "Hotline %s (%s)".formatted(line.party(), layer.name());
    return new LayerFile(
        KML_MEDIA_TYPE,
        KmlWriter.writeNetworkLink(ExportText.withModePrefix(line.mode(), name), url));
  }

  private byte[] render(StoredLayer layer, Function<LayerContent, byte[]> writer) {
    try {
      if (renderPermit.tryAcquire(RENDER_WAIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        try {
          Precision precision = layer.exact() ? Precision.ALL : Precision.NONE;
          byte[] bytes =
              writer.apply(LayerContent.readFromNode(api.get(), featureFactory, precision));
          lastDownloadTimesByLayerName.put(layer.name(), clock.instant());
          return bytes;
        } finally {
          renderPermit.release();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new RefusedException(RefusalCodes.BUSY, Sentence.of("layer.busy"));
  }

  private static String layerUrl(String origin, String secret) {
    return String.join("/", origin, PATH_SEGMENT, secret, "");
  }

  private static String sha256(String secret) {
    try {
      byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("the JDK does not provide SHA-256", e);
    }
  }
}
