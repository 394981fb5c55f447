@import hotline.console.notice.BroadText
@import hotline.console.notice.ImportPage
@import hotline.console.page.PageContext
@import hotline.api.query.ImportApi
@param PageContext page
@param String file
@param ImportPage.ListedItem listed
!{var item = listed.item();}
!{var notice = item.declare();}
<tr>
  <th scope="row">
    <label>
      @if(item.faults().isEmpty())
        @template.imports.tick("ticked", item.key(), listed.isTicked(), ImportApi.ImportItem.countFlights(java.util.List.of(item)))
      @endif
      ${page.text("import.item", item.number(), item.line())}
    </label>
    <p><a href="${ImportPage.itemListUrl(file, "#" + item.number(), 1)}">${page.text("import.map")}</a></p>
  </th>
  <td class="full wrap-ok">
    <b>${page.localise(item.label())}</b>
    @if(notice != null)
      !{var volume = notice.volumes().getFirst();}
      ${page.localise(notice.category())} · <b>${page.word("broad.choice", BroadText.choiceOf(notice))}</b>
      <p>
        @if(volume.radius() == null)
          ${page.text("import.corners", volume.outline().size(), volume.outline().getFirst())}
        @else
          ${page.text("import.circle", volume.radius(), volume.outline().getFirst())}
        @endif
      </p>
      @if(notice.volumes().size() > 1)<p>${page.text("import.more-parts", notice.volumes().size() - 1)}</p>@endif
      <p>${page.localise(item.heights())}</p>
      <p>${page.text("import.range", item.from(), item.until())}</p>
    @endif
  </td>
  <td class="full wrap-ok">
    @if(!item.faults().isEmpty())<p><b>${page.text("import.cannot")}</b></p>@endif
    @for(var fault : item.faults())<p>${page.localise(fault)}</p>@endfor
    @for(var warning : item.warnings())<p><b>${page.localise(warning)}</b></p>@endfor
    @for(var note : item.notes())<p class="soft xs">${page.localise(note)}</p>@endfor
    @for(var forecast : listed.forecasts())<p><b>${page.localise(forecast)}</b></p>@endfor
  </td>
</tr>
