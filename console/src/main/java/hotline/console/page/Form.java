package hotline.console.page;

import hotline.node.api.InForm;
import hotline.node.api.Operation;
import hotline.node.api.Operations;
import hotline.node.api.Request;
import hotline.node.api.Rights;
import hotline.node.api.Role;
import java.lang.reflect.RecordComponent;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A form of a page, bound to the {@link Request} that it sends. {@code part/form.jte} writes it.
 *
 * @param id tells the forms of one page apart, so that a refused one gets back its typed values
 * @param fields the names that its fields may have
 */
public record Form(PageContext page, String id, String action, Set<String> fields) {
  /** The form of a request; {@code path} fills the braces of the operation's path, in order. */
  static Form of(PageContext page, Class<? extends Request> type, Object... path) {
    String action = "/act" + type.getAnnotation(Operation.class).path()[0];
    for (Object part : path) {
      action =
          action.substring(0, action.indexOf('{'))
              + part
              + action.substring(action.indexOf('}') + 1);
    }
    Stream<String> names = Stream.of(type.getRecordComponents()).map(RecordComponent::getName);
    return at(page, action).with(names.toArray(String[]::new));
  }

  /** A form that sends no single request; {@link #with} names its fields. */
  public static Form at(PageContext page, String action) {
    return new Form(page, action, action, Set.of());
  }

  /** With more fields, which the form's own reader understands. */
  public Form with(String... more) {
    return new Form(
        page,
        id,
        action,
        Stream.concat(fields.stream(), Stream.of(more)).collect(Collectors.toSet()));
  }

  /** With another id, where a page has two forms with one action. */
  public Form named(String name) {
    return new Form(page, name, action, fields);
  }

  /** The name of a field, checked: a value under an unknown name would be lost. */
  public String name(String field) {
    if (!fields.contains(field)) {
      throw new IllegalArgumentException(action + " has no field " + field + ", only " + fields);
    }
    return field;
  }

  /** Whether this form was sent and is shown again. */
  public boolean returned() {
    return page.refused() && page.request().field("form").equals(id);
  }

  /** A field's value: the typed text, else the address's parameter, else the preset. */
  public String value(String field, String preset) {
    if (returned()) {
      return page.request().field(field);
    }
    String given = page.request().parameter(field);
    return given.isEmpty() ? preset : given;
  }

  /** The note beside a field of a returned form; null if none. */
  public FieldNotes.@Nullable Note note(String field) {
    FormResult result = page.result();
    return result != null && returned() ? result.notes().get(field) : null;
  }

  /** Whether the request says that this text must not be empty. */
  public boolean requires(String field) {
    return Operations.at(Rights.Act.form(action, _ -> "").path()).stream()
        .flatMap(asked -> Stream.of(asked.way().type().getRecordComponents()))
        .filter(component -> component.getName().equals(field))
        .map(component -> component.getAnnotation(InForm.class))
        .anyMatch(how -> how != null && how.as() == InForm.Quantity.WORDS);
  }

  /** The value of a field's {@code aria-invalid}; null leaves the attribute out. */
  public @Nullable String invalid(String field) {
    FieldNotes.Note note = note(field);
    return note != null && note.wrong() ? "true" : null;
  }

  /** The page to return to; null for an urgent form, which leads to its own page. */
  public @Nullable String returnTo() {
    return Rights.isUrgent(action) ? null : page.request().path();
  }

  /** Why the visitor may not send it; null if the visitor may. The node checks this again. */
  public @Nullable Html barred() {
    Role role = page.visitor().role();
    return Rights.refusal(page.visitor(), Rights.Act.form(action, _ -> ""), page.api())
        // Signing out is no operation, and everybody may do it.
        .filter(refusal -> !refusal.equals(Rights.Denial.UNKNOWN))
        .map(refusal ->
            switch (refusal.code()) {
              case "sign-in-over" -> page.text("form.sign-in-over");
              case "not-your-watch" -> page.text("form.not-your-watch");
              default ->
                  role == null
                      ? page.text("form.no-role")
                      : page.text("form.not-your-role", page.text("role." + role.word()));
            })
        .orElse(null);
  }
}
