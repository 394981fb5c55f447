<%-- The question whether an aircraft is another party's. What is shown is what is signed. --%>
@import hotline.api.request.MessageRequest
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String about
<main class="page" id="main">
  @for(var draft : page.api().boundaries().questionDrafts(about))
    !{hotline.console.traffic.OwnershipAnswers.onDrafted(page, about, draft.text());}
    !{var form = page.form(MessageRequest.Send.class).withId("ask-" + draft.to());}
    @template.part.pane("qa-" + draft.to(), page.text("question.to", Format.party(draft.to())), body = @`
      @template.part.form(form, kind = draft.kind().word(), body = @`
        <p lang="en" dir="ltr">${draft.text()}</p>
        <p><b>${page.text("question.permanent")}</b></p>
        @if(draft.kind().raisesAlarm())<p>${page.text("question.as-warning")}</p>@endif
        @template.part.hidden(form, "kind", draft.kind())
        @template.part.hidden(form, "to", draft.to())
        @template.part.hidden(form, "text", draft.text())
        @template.part.hidden(form, "language", "en")
        @template.part.hidden(form, "position", draft.position())
        <p><button class="btn go big">${page.text("question.send", Format.party(draft.to()))}</button></p>
      `)
    `)
  @else
    @template.part.pane("qa", page.text("question.ask"), body = @`<p>${page.text("question.none")}</p>`)
  @endfor
</main>
