<%-- The options in the answer of a take-off check, after what the officer should know about them. --%>
@import hotline.api.query.TakeOffApi.TakeOffResult
@import hotline.api.request.NoticeRequest
@import hotline.api.request.Right
@import hotline.api.request.TakeOffChoice
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
@param String entity
@param hotline.api.query.TakeOffApi.TakeOffAnswer answer
!{boolean canLeave = answer.result() == TakeOffResult.NO_KNOWN_CONFLICT || answer.result() == TakeOffResult.ARRANGED;}
!{boolean proposes = canLeave || answer.result() == TakeOffResult.WAIT || answer.result() == TakeOffResult.OTHER_LEVEL;}
@for(var caution : answer.cautions())<p class="caution">${AlarmShapes.renderShape("p2")} ${page.localise(caution)}</p>@endfor
@if(page.offers(Right.SPEAK))
  !{var form = page.form(NoticeRequest.AcceptTakeOff.class, entity);}
  @for(var option : answer.options())
    !{boolean leads = proposes && option.equals(answer.options().getFirst()) && (canLeave || option.choice() != TakeOffChoice.NOW);}
    <div data-key="${answer.id() + ":" + option.choice()}">
      @template.part.form(form, css = "row", explain = false, body = @`
        @template.part.boardFields(page, entity)
        @template.part.hidden(form, "answer", answer.id())
        @template.part.button(form, "choice", option.choice(), label = @`<span>${page.localise(option.words())}</span>`, css = leads ? "btn go" : "btn")
      `)
    </div>
  @endfor
@endif
