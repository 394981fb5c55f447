<%-- The newest statements that arrived directly and do not count in the record, with their export. --%>
@import hotline.console.page.AlarmShapes
@param hotline.console.page.PageContext page
!{var all = page.api().unrecordedStatements().unrecorded();}
!{var shown = all.reversed().stream().limit(50).toList();}
@if(!all.isEmpty())
  @template.part.pane("un", AlarmShapes.renderLabelledShape("p2", page.text("unrecorded.title")),
      aside = page.text("todo.shown", shown.size(), all.size()), body = @`
    @for(var each : shown)
      <div class="part stack tight">
        <p>${page.partyBadge(each.party(), true)} ${page.time(each.signed())}</p>
        @template.status.unrecorded(page, each)
        <p><a href="/unrecorded/${each.id()}" download="${each.id().substring(0, 12)}.statement">${page.text("unrecorded.export")}</a></p>
      </div>
    @endfor
  `)
@endif
