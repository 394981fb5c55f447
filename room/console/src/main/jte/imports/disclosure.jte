<%-- Whether the new flights of a file are exact or broad. The node remembers it for later files. --%>
@import hotline.api.query.ImportApi
@import hotline.console.notice.BroadText
@param hotline.console.page.PageContext page
@param hotline.console.page.Form form
@param ImportApi.ImportReview review
!{String name = "map-" + ImportApi.DISCLOSURE_SETTING_NAME;}
!{String chosen = BroadText.choiceOf(review);}
!{String other = BroadText.choice(!chosen.equals(BroadText.BROAD));}
@template.part.pane("id", BroadText.whatOthersLearn(page), body = @`
  <p id="import-disclosure">${page.word("broad.import", chosen)}</p>
  @template.part.form(form.withFields(name), body = @`
    @template.imports.place(page, form, review)
    <input type="hidden" name="${name}" value="${other}">
    <div class="row">@template.part.button(form, "do", "map", page.word("broad.import.choose", other))</div>
  `)
`)
