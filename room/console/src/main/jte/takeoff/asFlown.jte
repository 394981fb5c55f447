<%-- The button that checks an amendment which follows the track. Its answer appears in the to-do list. --%>
@import hotline.api.request.FlightChange
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
@param String entity
@param String css
@if(page.offers(Right.SPEAK) && page.api().urgentOnly().isEmpty() && hotline.console.notice.NoticePage.canDeclareAsFlown(page, entity))
  !{var form = page.form(NoticeRequest.ChangeInFlight.class, entity).withId("as-flown-" + entity);}
  @template.part.form(form, css = "row", explain = false, body = @`
    @template.part.button(form, "change", FlightChange.AS_FLOWN, page.text("as-flown.check"), css)
  `)
@endif
