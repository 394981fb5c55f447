package hotline.api.view;

/** The evidence bundle of an incident, with its suggested file name. */
@SuppressWarnings("ArrayRecordComponent") // Bundles are never compared or hashed.
public record BundleFile(String name, byte[] bytes) {}
