<%-- Declares the free alternative. It is a form of its own, so it sends exactly what was checked.
     For a flight that consists of parts, the officer types the new levels or start instead. --%>
@import hotline.console.notice.AlternativeForm
@import hotline.api.query.FlightCheck
@import hotline.api.request.NoticeRequest
@import hotline.api.page.Pages
@param hotline.console.page.PageContext page
@param Pages.Request typed
@param FlightCheck.FreeAlternative alternative
@param String labelKey = "notice.check.take"
@if(!typed.formField("where").isBlank())
  @template.part.form(page.form(NoticeRequest.Declare.class), css = "row", id = "alternative", body = @`
    @for(var field : AlternativeForm.fields(alternative, typed).entrySet())
      @for(String value : field.getValue())<input type="hidden" name="${field.getKey()}" value="${value}">@endfor
    @endfor
    <button class="btn go big">${page.text(labelKey)}</button>
  `)
@endif
