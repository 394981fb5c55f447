<%-- The party's own points and stretches of airway. --%>
@import hotline.api.request.PointRequest
@import hotline.console.notice.PointPage
@import hotline.console.page.Format
@import hotline.console.page.Option
@import hotline.text.EncodedText
@param hotline.console.page.PageContext page
!{var list = PointPage.of(page);}
<main class="page side" id="main">
  <div class="stack gap1">
    @if(list.question() != null)
      @template.part.pane("p-question", page.text("points.question"), body = @`
        <p>${page.text("points.question-about", list.question().count(), list.question().names())}</p>
        !{var answer = page.form(PointRequest.Mark.class);}
        @template.part.form(answer, css = "row", body = @`
          @template.part.hidden(answer, "list", list.question().list())
          @template.part.button(answer, "airfield", "yes", page.text("points.answer-yes"))
          @template.part.button(answer, "airfield", "no", page.text("points.answer-no"))
        `)
      `)
    @endif
    <form method="get" action="${PointPage.PATH}" class="row">
      <label>${page.text("points.find")} <input name="find" value="${list.find()}" maxlength="60" dir="auto"></label>
      <button class="btn">${page.text("import.find-button")}</button>
      @if(list.nextUrl() != null)<a href="${list.nextUrl()}">${page.text("import.next")}</a>@endif
    </form>
    @template.part.table("p-list", page.text("points.title"), page.textColumns("points.columns"),
      none = list.problem() == null ? page.text("points.none") : page.localise(list.problem()),
      aside = page.text("points.count", list.count()),
      rows = @`
      @for(var point : list.points())
        !{boolean isAirfield = Boolean.TRUE.equals(point.airfield());}
        <tr>
          <th scope="row"><a href="${list.correctionUrl(point)}">${Format.userText(point.name())}</a></th>
          <td class="wrap-ok">
            ${Format.isolateValue(point.text())}
            @if(isAirfield)
              <br>${point.elevationFt() == null ? page.text("points.elevation-unknown") : page.text("points.elevation", point.elevationFt())}
            @endif
            @if(!point.stretch())
              !{var mark = page.form(PointRequest.Mark.class);}
              @template.part.form(mark, css = "row", explain = false, body = @`
                @template.part.hidden(mark, "name", point.name())
                @template.part.button(mark, "airfield", isAirfield ? "no" : "yes", page.text(isAirfield ? "points.unmark" : "points.mark"), css = "btn quiet")
              `)
            @endif
          </td>
          <td>${page.word("points.source", point.source())},<br>${page.time(point.changed())}</td>
          <td>
            !{var remove = page.form(PointRequest.Remove.class);}
            @template.part.form(remove, explain = false, body = @`
              @template.part.hidden(remove, "name", point.name())
              <button class="btn">${page.text("points.remove")}</button>
            `)
          </td>
        </tr>
      @endfor
    `)
  </div>
  <div class="stack gap1">
    @template.part.pane("p-change", page.text("points.change"), body = @`
      <p class="soft">${page.text("points.about")}</p>
      !{var save = page.form(PointRequest.Save.class);}
      !{var chosen = list.chosen(page, false);}
      @template.part.form(save, body = @`
        @template.part.field(save, "name", page.text("points.field.name"), max = 60, required = true, preset = chosen == null ? "" : chosen.name())
        @template.part.field(save, "position", page.text("points.field.position"), max = 200, required = true, preset = chosen == null ? "" : chosen.text())
        !{boolean wasAirfield = chosen != null && Boolean.TRUE.equals(chosen.airfield());}
        <label><input type="checkbox" name="${save.checkedFieldName("airfield")}" value="yes"
                      checked="${save.fieldValue("airfield", wasAirfield ? "yes" : "").equals("yes")}"> ${page.text("points.field.airfield")}</label>
        @template.part.field(save, "elevation", page.text("points.field.elevation"), max = 30, preset = chosen == null || chosen.elevationFt() == null ? "" : chosen.elevationFt() + " ft")
        <button class="btn go big">${page.text("points.save")}</button>
      `)
      !{var saveStretch = page.form(PointRequest.SaveStretch.class);}
      !{var stretch = list.chosen(page, true);}
      @template.part.fold(saveStretch, page.text("points.stretch"), open = stretch != null, body = @`
        @template.part.field(saveStretch, "name", page.text("points.field.stretch"), max = 60, required = true, preset = stretch == null ? "" : stretch.name())
        @template.part.field(saveStretch, "via", page.text("points.field.via"), max = 2_000, required = true, preset = stretch == null ? "" : stretch.text())
        <button class="btn big">${page.text("points.save")}</button>
      `)
      !{var load = page.form(PointRequest.Load.class);}
      @template.part.fold(load, page.text("points.load"), upload = true, body = @`
        <label class="stack tight">
          <span class="soft xs">${page.text("points.field.file")}</span>
          <input type="file" name="file" required>
        </label>
        @template.part.select(load, "encoding", page.text("points.field.encoding"),
            Option.of(EncodedText.CODE_PAGES, each -> each), none = page.text("points.encoding-unknown"))
        <label><input type="checkbox" name="${load.checkedFieldName("replace")}" value="yes"> ${page.text("points.field.replace")}</label>
        <button class="btn big">${page.text("points.load")}</button>
      `)
      @if(list.problem() == null)
        <p class="row"><a class="btn" href="${PointPage.CSV_PATH}" download>${page.text("points.export")}</a></p>
      @endif
    `)
  </div>
</main>
