package hotline.console.layer;

import hotline.api.RefusedException;
import hotline.api.query.LayerApi;
import hotline.console.page.FormResult;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data for the page that lists and creates map layers.
 *
 * @param problem why the layers cannot be listed, or null
 * @param newUrl the secret URL of the layer that the current request has created, or null
 */
public record LayerPage(
    List<LayerApi.Layer> all, @Nullable Sentence problem, @Nullable String newUrl) {
  public static final String PATH = "/layers";

  /**
   * The action of the form that creates a layer. The form's result contains the secret URL, and
   * must not be stored.
   */
  public static final String CREATE_ACTION = "/act/layers";

  /**
   * Returns the new layer's URL without its origin, because pages may link only to paths of their
   * own node.
   */
  public String newPath() {
    return newUrl == null ? PATH : newUrl.substring(newUrl.lastIndexOf(PATH + "/"));
  }

  public static LayerPage of(PageContext page) {
    FormResult result = page.result();
    String id = result == null ? null : result.reply().id();
    String newUrl = id != null && id.contains(PATH + "/") ? id : null;
    try {
      return new LayerPage(page.api().layers().mapLayers(), null, newUrl);
    } catch (RefusedException e) {
      return new LayerPage(List.of(), e.reply().sentence(), null);
    }
  }
}
