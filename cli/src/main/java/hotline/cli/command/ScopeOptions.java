package hotline.cli.command;

import hotline.node.api.Views;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The scope of a status or an offer: the whole line, a zone or a category. */
public final class ScopeOptions {
  @Option(names = "--zone", paramLabel = "NAME", description = "Only this zone of the terms.")
  private @Nullable String zone;

  @Option(
      names = "--category",
      paramLabel = "NAME",
      description = "Only activity of this category of the terms.")
  private @Nullable String category;

  public Views.@Nullable Scope scope() {
    return zone == null && category == null ? null : new Views.Scope(zone, category);
  }
}
