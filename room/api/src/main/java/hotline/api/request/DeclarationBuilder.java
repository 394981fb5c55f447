package hotline.api.request;

import hotline.api.request.NoticeRequest.Continuation;
import hotline.api.request.NoticeRequest.Declare;
import hotline.api.request.NoticeRequest.Route;
import hotline.api.request.NoticeRequest.Volume;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Declare} request, or a copy of one with changes. No other class calls the
 * request's constructor, so a copy cannot drop a member that was added later. Each method sets the
 * member of the same name. This class is not thread-safe.
 */
public final class DeclarationBuilder {
  private @Nullable String entity;
  private String category;
  private @Nullable String label;
  private List<Volume> volumes = List.of();
  private @Nullable String answers;
  private @Nullable List<String> release;
  private @Nullable Integer version;
  private @Nullable Boolean enteredLater;
  private @Nullable Route route;
  private @Nullable List<String> members;
  private @Nullable Boolean broad;
  private @Nullable List<Volume> privateVolumes;
  private @Nullable Continuation continuation;
  private @Nullable List<String> meets;

  DeclarationBuilder(String category) {
    this.category = category;
  }

  DeclarationBuilder(Declare original) {
    entity = original.entity();
    category = original.category();
    label = original.label();
    volumes = original.volumes();
    answers = original.answers();
    release = original.release();
    version = original.version();
    enteredLater = original.enteredLater();
    route = original.route();
    members = original.members();
    broad = original.broad();
    privateVolumes = original.privateVolumes();
    continuation = original.continuation();
    meets = original.meets();
  }

  public DeclarationBuilder entity(@Nullable String entity) {
    this.entity = entity;
    return this;
  }

  public DeclarationBuilder category(String category) {
    this.category = category;
    return this;
  }

  public DeclarationBuilder label(@Nullable String label) {
    this.label = label;
    return this;
  }

  public DeclarationBuilder volumes(List<Volume> volumes) {
    this.volumes = volumes;
    return this;
  }

  public DeclarationBuilder answers(@Nullable String answers) {
    this.answers = answers;
    return this;
  }

  public DeclarationBuilder release(@Nullable List<String> release) {
    this.release = release;
    return this;
  }

  public DeclarationBuilder version(@Nullable Integer version) {
    this.version = version;
    return this;
  }

  public DeclarationBuilder enteredLater(@Nullable Boolean enteredLater) {
    this.enteredLater = enteredLater;
    return this;
  }

  public DeclarationBuilder route(@Nullable Route route) {
    this.route = route;
    return this;
  }

  public DeclarationBuilder members(@Nullable List<String> members) {
    this.members = members;
    return this;
  }

  public DeclarationBuilder broad(@Nullable Boolean broad) {
    this.broad = broad;
    return this;
  }

  public DeclarationBuilder privateVolumes(@Nullable List<Volume> privateVolumes) {
    this.privateVolumes = privateVolumes;
    return this;
  }

  public DeclarationBuilder continuation(@Nullable Continuation continuation) {
    this.continuation = continuation;
    return this;
  }

  public DeclarationBuilder meets(@Nullable List<String> meets) {
    this.meets = meets;
    return this;
  }

  public Declare build() {
    return new Declare(
        entity,
        category,
        label,
        volumes,
        answers,
        release,
        version,
        enteredLater,
        route,
        members,
        broad,
        privateVolumes,
        continuation,
        meets);
  }
}
