package hotline.console.page;

import hotline.api.access.Rights;
import hotline.api.access.TrialLimits;
import hotline.api.access.UrgentProfileLimits;
import hotline.api.auth.Role;
import hotline.api.request.InForm;
import hotline.api.request.Operation;
import hotline.api.request.Operations;
import hotline.api.request.Request;
import java.lang.reflect.RecordComponent;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A form on a page, bound to the {@link Request} that it submits. {@code part/form.jte} renders it.
 *
 * @param id distinguishes the forms of a page, so that only the refused one is refilled with the
 *     typed values
 * @param fields the permitted field names
 */
public record Form(PageContext page, String id, String action, Set<String> fields) {
  /**
   * Returns the form for a request type; {@code path} supplies the operation's path variables in
   * order.
   */
  static Form of(PageContext page, Class<? extends Request> type, Object... path) {
    String action = "/act" + type.getAnnotation(Operation.class).path()[0];
    for (Object part : path) {
      action =
          action.substring(0, action.indexOf('{'))
              + part
              + action.substring(action.indexOf('}') + 1);
    }
    Stream<String> names = Stream.of(type.getRecordComponents()).map(RecordComponent::getName);
    return forAction(page, action).withFields(names.toArray(String[]::new));
  }

  /**
   * Returns a form that is not bound to a request type. Declare its fields with {@link
   * #withFields}.
   */
  public static Form forAction(PageContext page, String action) {
    return new Form(page, action, action, Set.of());
  }

  /** Returns a copy that permits further fields, for a form that has its own reader. */
  public Form withFields(String... extraFields) {
    return new Form(
        page,
        id,
        action,
        Stream.concat(fields.stream(), Stream.of(extraFields)).collect(Collectors.toSet()));
  }

  /** Returns a copy with another id, for a page that has two forms with the same action. */
  public Form withId(String name) {
    return new Form(page, name, action, fields);
  }

  /**
   * Returns the field's name after checking that it is permitted, because a value under an unknown
   * name would be silently lost.
   */
  public String checkedFieldName(String field) {
    if (!fields.contains(field)) {
      throw new IllegalArgumentException(action + " has no field " + field + ", only " + fields);
    }
    return field;
  }

  /** Returns whether this form was submitted and is being redisplayed. */
  public boolean isRedisplayed() {
    return page.isRedisplayingForm() && page.request().formField("form").equals(id);
  }

  /**
   * Returns a field's value: the submitted text if the form is redisplayed, or else the query
   * parameter, or else {@code preset}.
   */
  public String fieldValue(String field, String preset) {
    if (isRedisplayed()) {
      return page.request().formField(field);
    }
    String given = page.request().queryParameter(field);
    return given.isEmpty() ? preset : given;
  }

  /** Returns the note for a field of a redisplayed form, or null if there is none. */
  public FieldFeedback.@Nullable Note note(String field) {
    FormResult result = page.result();
    return result != null && isRedisplayed() ? result.notes().get(field) : null;
  }

  /** Returns whether the request type requires this text field to be filled in. */
  public boolean isRequired(String field) {
    return Operations.findMatch(Rights.AttemptedAction.fromFormUrlPath(action, _ -> "").path())
        .stream()
        .flatMap(match -> Stream.of(match.way().type().getRecordComponents()))
        .filter(component -> component.getName().equals(field))
        .map(component -> component.getAnnotation(InForm.class))
        .anyMatch(annotation -> annotation != null && annotation.as() == InForm.Quantity.WORDS);
  }

  /** Returns the value of a field's {@code aria-invalid} attribute, or null to omit it. */
  public @Nullable String ariaInvalid(String field) {
    FieldFeedback.Note note = note(field);
    return note != null && note.isError() ? "true" : null;
  }

  /** Returns the page to return to, or null for an urgent form, which leads to its own page. */
  public @Nullable String returnPath() {
    return Rights.isUrgentFormPath(action) ? null : page.request().path();
  }

  /**
   * Returns the reason why the visitor may not submit this form, or null if it is allowed. The node
   * checks this again on submission.
   *
   * @param kind the kind of message that the form sends, or an empty string
   */
  public @Nullable Html denialReason(String kind) {
    Role role = page.visitor().role();
    return Rights.findDenial(
            page.visitor(),
            Rights.AttemptedAction.fromFormUrlPath(action, name -> name.equals("kind") ? kind : ""),
            page.api())
        // Signing out is not an API operation, and is always allowed.
        .filter(refusal -> !refusal.equals(Rights.Denial.UNKNOWN_ACTION))
        .map(refusal ->
            switch (refusal.code()) {
              case "sign-in-over" -> Template.of("part/lapsed", page);
              case "unconfirmed" -> page.localise(refusal.sentence());
              case "not-your-watch" -> page.text("form.not-your-watch");
              default ->
                  role == null
                      ? page.text("form.no-role")
                      : page.text("form.not-your-role", page.text("role." + role.displayName()));
            })
        .orElse(null);
  }

  /** Returns whether the page omits this form: in a replay, or if it cannot work on this line. */
  public boolean isOmitted() {
    return page.isReplay()
        || (page.isTrial() && hasRequestType(TrialLimits::excludes))
        || (page.hasUrgentProfile() && hasRequestType(UrgentProfileLimits::excludes));
  }

  private boolean hasRequestType(Predicate<Class<? extends Request>> test) {
    return Operations.findMatch(Rights.AttemptedAction.fromFormUrlPath(action, _ -> "").path())
        .filter(match -> test.test(match.way().type()))
        .isPresent();
  }
}
