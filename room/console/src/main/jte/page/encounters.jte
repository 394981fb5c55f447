<%-- The log of encounters. It stays as it was loaded, while the frame around it is live. --%>
@import hotline.api.view.traffic.EncounterViews
@import hotline.api.view.traffic.EncounterViews.EncounterKind
@import hotline.console.encounter.EncounterPage
@import java.util.List
@import java.util.Map
@param hotline.console.page.PageContext page
!{var view = new EncounterPage(page);}
!{var log = view.log();}
<main class="page" id="main" data-updates="${EncounterPage.FRAME_URL}">
  <form class="row" method="get" action="${EncounterPage.PATH}">
    @for(String name : List.of("from", "to"))
      <label class="row nowrap">
        ${name.equals("from") ? page.text("encounters.from") : page.text("encounters.to")}
        <input name="${name}" value="${view.value(name)}" size="16" maxlength="40" dir="ltr"
               placeholder="${log == null ? null : (name.equals("from") ? log.from() : log.to()).toString().substring(0, 16).replace('T', ' ')}">
      </label>
    @endfor
    <label class="row nowrap">
      ${page.text("encounters.which")}
      <select name="kind">
        <option value="">${page.text("encounters.all")}</option>
        @for(var kind : EncounterKind.values())
          <option value="${kind.name()}" selected="${kind.name().equalsIgnoreCase(view.value("kind").replace('-', '_'))}">${page.word("encounters.kind", kind)}</option>
        @endfor
      </select>
    </label>
    <label class="row nowrap"><input type="checkbox" name="own" value="true" checked="${view.value("own").equals("true")}"> ${page.text("encounters.own")}</label>
    <button class="btn go">${page.text("replay.show")}</button>
    @if(log != null && log.totals().encounters() > EncounterViews.CSV_ROWS_MAX)
      <span class="note">${page.text("encounters.error.many", EncounterViews.CSV_ROWS_MAX)}</span>
    @elseif(log != null)
      <a class="btn" download href="${view.url(EncounterPage.CSV_PATH, Map.of())}">${page.text("encounters.export")}</a>
    @endif
    @if(!view.value("cell").isEmpty())<a class="btn" href="${view.url(EncounterPage.PATH, Map.of("cell", ""))}">${page.text("encounters.everywhere")}</a>@endif
  </form>
  @if(log == null)
    <p class="motion p2" role="alert">${page.localise(view.problem())}</p>
  @else
    @if(log.incompleteUntil() != null)<p class="motion p2">${page.text("encounters.incomplete", log.incompleteUntil())}</p>@endif
    @template.encounter.summary(page, view)
    @template.part.table("enl", page.text("encounters.list"), page.textColumns("encounters.columns"), rows = @`
      @for(var row : log.encounters())@template.encounter.row(page, view, row)@endfor
    `, none = page.text("encounters.none"), aside = page.text("page.newest", log.totals().encounters()))
    <p class="row">
      @if(view.offset() + EncounterPage.ROWS < log.totals().encounters())
        <a class="btn" href="${view.rowsUrl(view.offset() + EncounterPage.ROWS)}">${page.text("record.earlier")}</a>
      @endif
      @if(view.offset() > 0)<a class="btn" href="${view.rowsUrl(view.offset() - EncounterPage.ROWS)}">${page.text("record.later")}</a>@endif
    </p>
  @endif
</main>
