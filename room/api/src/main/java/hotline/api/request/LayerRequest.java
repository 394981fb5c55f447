package hotline.api.request;

import org.jspecify.annotations.Nullable;

/** Requests that create and revoke map layers. They send nothing to other parties. */
public sealed interface LayerRequest extends Request {
  /**
   * Creates a layer with a new secret. The {@code id} of the reply is the layer's URL, which
   * contains the secret. It cannot be retrieved later, and must never be logged.
   *
   * @param exact whether the layer reveals exact volumes; null means that it does not
   * @param officer who creates the layer; a signed-in user's own name replaces it
   */
  @Operation(
      path = "/layers",
      summary = "Create a map layer, and return its secret URL once",
      right = Right.MANAGE_LAYERS,
      guests = true)
  record Create(String name, @Nullable Boolean exact, @Acting @Nullable String officer)
      implements LayerRequest {}

  /** Revokes a layer, so that its URL stops working at once. */
  @Operation(
      path = "/layers/{name}/revoke",
      summary = "Revoke a map layer",
      right = Right.MANAGE_LAYERS,
      guests = true)
  record Revoke(String name) implements LayerRequest {}
}
