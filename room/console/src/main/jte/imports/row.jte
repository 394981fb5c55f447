<%-- One row of a spreadsheet, with its conflicts. --%>
@import hotline.api.query.ImportApi
@import hotline.api.view.LevelFinding
@import hotline.api.view.NoticePreview
@import hotline.api.view.SpreadsheetViews
@import hotline.console.notice.BroadText
@import hotline.console.page.Format
@import hotline.alarms.TitleNames
@param hotline.console.page.PageContext page
@param ImportApi.ImportItem item
@param SpreadsheetViews.SpreadsheetRow row
@param boolean preselects
<tr>
  <th scope="row">
    <label>
      @if(item.declare() != null || item.end() != null)
        @template.imports.tick("keys", item.key(), preselects && row.preselected(), ImportApi.ImportItem.countFlights(java.util.List.of(item)))
      @endif
      ${page.word("spreadsheet.change", row.change())}
    </label>
    @if(item.declare() != null)<p>${page.word("broad.choice", BroadText.choiceOf(item.declare()))}</p>@endif
    <p class="soft xs">${Format.isolateValue(row.cell())}</p>
  </th>
  <td class="full wrap-ok">
    <b>${Format.userText(item.label())}</b> ${Format.userText(row.place())}
    @if(item.from() != null && item.until() != null)
      <p>${Format.periodHtml(item.from(), item.until(), page.now())} · ${page.localise(item.heights())}</p>
    @endif
  </td>
  <td class="full wrap-ok">
    @for(var fault : item.faults())<p><b>${page.localise(fault)}</b></p>@endfor
    @for(var warning : item.warnings())<p><b>${page.localise(warning)}</b></p>@endfor
    @for(var conflict : row.conflicts())<p><b>${page.text("import.meets", TitleNames.flightOf(conflict.otherParty(), conflict.otherReference()))}</b></p>@endfor
    @for(var note : item.notes())
      @if(note.key().equals(LevelFinding.IMPORT_KEY) || note.key().equals(NoticePreview.TERRAIN_IMPORT_KEY))
        <p><b>${page.localise(note)}</b></p>
      @else
        <p class="${note.key().equals(SpreadsheetViews.REMARK_KEY) ? null : "soft xs"}">${page.localise(note)}</p>
      @endif
    @endfor
  </td>
</tr>
