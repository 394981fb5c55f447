<%-- The form of an offer; "counters" is the offer that it answers, or empty. --%>
@import gg.jte.Content
@import hotline.console.page.ConditionFields
@import hotline.api.request.StatusRequest
@param hotline.console.page.PageContext page
@param String counters
@param Content button
!{var name = counters.isEmpty() ? "offer" : "counter-" + counters;}
!{var form = ConditionFields.addTo(page.form(StatusRequest.Offer.class)).withFields("lapses").withId(name);}
@template.part.form(form, body = @`
  @template.part.hidden(form, "counters", counters)
  @template.part.area(form, "words", page.text("offer.words"), max = 1000)
  @template.part.field(form, "lapses", page.text("offer.open-for"), max = 20, preset = "60")
  @template.status.fields(page, form)
  <p class="note">${page.text("offer.silence")}</p>
  <button class="btn big">${button}</button>
`)
