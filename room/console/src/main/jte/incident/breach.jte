@import hotline.console.incident.CaseOptions
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.request.BreachRequest
@import hotline.api.view.casefile.BreachState
@import hotline.api.view.casefile.BreachStep
@import hotline.api.view.casefile.BreachWord
@import hotline.api.view.casefile.BreachClaimViews
@param hotline.console.page.PageContext page
@param BreachClaimViews.Breach breach
!{var id = breach.by().id();}
!{boolean withdrawn = breach.state() == BreachState.WITHDRAWN;}
<tr class="${withdrawn ? "past" : null}" id="b-${id}">
  <th scope="row">${page.partyBadge(breach.by().party(), true)}</th>
  <td>${page.text("breaches.against", page.partyBadge(breach.accused(), true))}</td>
  <td class="full">
    @if(breach.state() != BreachState.OPEN)<b>${page.word("breaches.step", breach.state())}</b>@endif
    @if(breach.notice() != null)<a href="${page.noticeUrl(breach.notice())}">${Format.isolateValue(breach.notice())}</a>@endif
    @template.incident.remark(page, page.localise(breach.against()), breach.words(), breach.by())
    @template.part.details(page, page.text("page.id", id))
  </td>
  <td class="full">
    @template.incident.when(page, breach.from(), breach.to())
    <p class="note">@template.incident.where(page, breach.place(), breach.band())</p>
    @if(breach.zone() != null)<p class="note">${page.text("breaches.zone")}: ${breach.zone()}</p>@endif
  </td>
  <td class="full">
    @for(var answer : breach.answers())
      <span id="b-${answer.by().id()}"></span>
      @template.incident.remark(page, page.word("breaches.answer", answer.word()), answer.text(), answer.by(),
        warn = answer.word() == BreachWord.DISPUTES)
      @if(answer.until() != null)<p>${page.text("breaches.promised", answer.until())}</p>@endif
    @else
      <p class="soft">${page.text("breaches.unanswered", Format.party(breach.accused()))}</p>
    @endfor
    @if(breach.overdue())${AlarmShapes.renderLabelledShape("p2", page.text("file.overdue"))}@endif
    @if(breach.mayAnswer())
      !{var reply = page.form(BreachRequest.Answer.class, id);}
      !{var words = CaseOptions.translatedOptions(page, "exhibit.we", "ACCEPTS", "DISPUTES", "NO_COMMENT", "NEEDS_TIME");}
      @template.part.fold(reply, page.text("breaches.reply"), body = @`
        @template.part.choice(reply, "word", page.text("exhibit.our-view"), words)
        @template.part.field(reply, "text", page.text("file.note"))
        @template.part.field(reply, "until", page.text("breaches.until"), max = 40)
        <button class="btn big">${page.text("file.send")}</button>
      `)
    @endif
  </td>
  <td class="full">
    @for(var step : breach.followUps())
      <span id="b-${step.by().id()}"></span>
      ${page.partyBadge(step.by().party(), true)}
      @template.incident.remark(page, page.word("breaches.step", step.step()), step.words(), step.by())
    @endfor
    @if(!withdrawn || !breach.by().own())
      !{var form = page.form(BreachRequest.FollowUp.class, id);}
      @template.part.fold(form, page.text("breaches.follow"), body = @`
        @template.part.area(form, "words", page.text("file.text"))
        @template.part.button(form, "step", BreachStep.COMMENT, page.text("breaches.comment"))
        @if(breach.by().own())
          @template.part.button(form, "step", BreachStep.NARROWED, page.text("breaches.narrow"))
          @template.part.button(form, "step", BreachStep.WITHDRAWN, page.text("breaches.withdraw"))
        @endif
      `)
    @endif
  </td>
</tr>
