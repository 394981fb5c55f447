@import hotline.console.page.Format
@import hotline.api.view.casefile.ClosingStep
@import hotline.api.request.FileRequest
@import hotline.api.view.casefile.CaseViews
@param hotline.console.page.PageContext page
@param String file
@param CaseViews.Closings closings
@param boolean seats = false
@template.part.pane("cl", page.text("closing.heading"), body = @`
  @if(closings.closed())
    <p><b>${page.text("closing.closed")}</b></p>
  @else
    <p>${page.text("closing.open")}</p>
    @if(!closings.by().isEmpty())
      <p>${page.text("closing.by", closings.by().stream().map(Format::party).toList())}</p>
    @endif
  @endif
  @for(var step : closings.said())
    !{var party = page.partyBadge(step.by().party(), true);}
    !{boolean reopens = step.step() == ClosingStep.REOPEN;}
    !{var verdict = reopens ? page.text("closing.reopened", party) : page.text("closing.step", party);}
    @template.incident.remark(page, verdict, step.words(), step.by())
  @endfor
  !{boolean ours = closings.by().contains(page.line().party());}
  !{var form = ours ? page.form(FileRequest.Reopen.class, file) : page.form(FileRequest.Close.class, file);}
  @template.part.fold(form, ours ? page.text("closing.reopen") : page.text("closing.close"), body = @`
    @template.part.field(form, "words", ours ? page.text("file.reason") : page.text("file.note"), required = ours)
    @if(seats)@template.incident.seat(page, form)@endif
    <button class="btn big">${page.text("file.send")}</button>
  `)
`)
