<%-- A question about a place, in its row. The controls belong to the form of questions.jte. --%>
@import hotline.api.input.SortieSetting
@import hotline.console.notice.PointPage
@param hotline.console.page.PageContext page
@param hotline.console.page.Form form
@param hotline.api.view.ImportViews.PlaceQuestion question
!{String name = "map-" + question.setting();}
!{boolean isPoint = SortieSetting.POINT.isNamed(question.setting());}
!{var choices = question.choices();}
!{var title = !isPoint ? page.localise(SortieSetting.describe(question.setting())) : page.text(choices.isEmpty() ? "review.where" : "review.which-place", question.name());}
!{String typed = form.fieldValue(name, "");}
!{gg.jte.Content field = @`
  <input name="${name}" form="import-answers" value="${typed}" maxlength="${isPoint ? 80 : SortieSetting.VALUE_LENGTH_MAX}" dir="auto"
         aria-label="${title}" placeholder="${isPoint ? page.text("review.position") : null}">
`;}
!{gg.jte.Content remember = @`
  <label>
    <input type="checkbox" name="${PointPage.REMEMBER_FIELD}" form="import-answers" value="${question.setting()}"
           checked="${!form.isRedisplayed() || !page.request().form().containsKey(name) ? PointPage.isRememberedByDefault(question) : page.request().form().getOrDefault(PointPage.REMEMBER_FIELD, java.util.List.of()).contains(question.setting())}">
    ${page.text("review.remember")}
  </label>
`;}
<div role="group" aria-label="${title}">
  <b>${title}</b>
  @if(choices.isEmpty())
    ${field}
    ${remember}
    <button class="btn" form="import-answers">${page.text("review.use")}</button>
  @else
    @for(int i = 0; i < choices.size(); i++)
      !{var choice = choices.get(i);}
      !{char letter = (char) ('A' + i);}
      <button class="btn" name="${name}" form="import-answers" value="${choice.answer()}" title="${page.localise(choice.title())}"
              data-letter="${letter}" data-lat="${choice.latLng().getFirst()}" data-lng="${choice.latLng().getLast()}"><span><bdi>${letter}</bdi>: ${page.localise(choice.town())}</span></button>
    @endfor
    ${remember}
    <details open="${!typed.isEmpty()}">
      <summary>${page.text("review.elsewhere")}</summary>
      ${field}
      <button class="btn" form="import-answers">${page.text("review.use")}</button>
    </details>
  @endif
</div>
