@import hotline.console.incident.CaseOptions
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.request.FileRequest
@import hotline.api.view.casefile.CaseViews
@import java.util.List
@param hotline.console.page.PageContext page
@param String file
@param List<CaseViews.Due> dues
@param boolean closed
@template.part.pane("du", page.text("due.heading"), body = @`
  @for(var due : dues)
    <article class="motion">
      <p>${page.partyBadge(due.party(), true)} ${Format.userText(due.words())}</p>
      <p>${page.text("due.by", due.due(), Format.party(due.by().party()))}</p>
      @template.incident.entered(page, due.by())
      @if(due.overdue())${AlarmShapes.renderLabelledShape("p2", page.text("file.overdue"))}@endif
      @if(due.done() != null)
        @template.incident.remark(page, page.text("due.done"), due.doneWords(), due.done())
      @elseif(!closed && due.party().equals(page.line().party()))
        !{var done = page.form(FileRequest.Done.class, due.by().id());}
        @template.part.fold(done, page.text("due.report"), body = @`
          @template.part.field(done, "words", page.text("file.note"))
          <button class="btn big">${page.text("file.send")}</button>
        `)
      @endif
    </article>
  @else
    <p class="soft">${page.text("page.empty")}</p>
  @endfor
  !{var form = page.form(FileRequest.Due.class, file);}
  @template.part.fold(form, page.text("due.add"), body = @`
    @template.part.select(form, "party", page.text("due.party"), CaseOptions.partyOptions(page), page.text("page.choose"))
    @template.part.field(form, "words", page.text("due.words"), required = true)
    @template.part.field(form, "due", page.text("due.time"), max = 40, required = true)
    <button class="btn big">${page.text("file.send")}</button>
  `)
`)
