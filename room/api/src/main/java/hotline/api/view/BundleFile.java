package hotline.api.view;

/** The evidence bundle of an incident, with its suggested file name. */
public record BundleFile(String name, Content content) {}
