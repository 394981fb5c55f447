@import hotline.console.notice.ImportPage
@import hotline.console.page.Form
@import hotline.console.page.PageContext
@import hotline.api.query.ImportApi
@param PageContext page
@param Form form
@param String file
@param ImportApi.ImportItem item
!{var notice = item.declare();}
!{var forecasts = ImportPage.predictDeclarationResult(page, item);}
!{boolean plain = item.warnings().isEmpty() && forecasts.isEmpty();}
<tr>
  <th scope="row">
    <label>
      @if(item.faults().isEmpty())
        !{boolean ticked = plain && !form.isRedisplayed() && page.submittedValue("said").isEmpty();}
        <input type="checkbox" name="ticked" value="${item.key()}" checked="${ticked}">
      @endif
      ${page.text("import.item", item.number(), item.line())}
    </label>
    <p><a href="${ImportPage.itemListUrl(file, "#" + item.number(), 1)}">${page.text("import.map")}</a></p>
  </th>
  <td class="full wrap-ok">
    <b>${page.localise(item.label())}</b>
    @if(notice != null)
      !{var volume = notice.volumes().getFirst();}
      ${page.localise(notice.category())}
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
    @for(var forecast : forecasts)<p><b>${page.localise(forecast)}</b></p>@endfor
  </td>
</tr>
