<%-- The fields of a sortie. The style sheet hides the empty rows but one. check.js renews only the
     notes of fields that have a value, so the times and the read-back have hidden fields. --%>
@import hotline.console.notice.SortieRows
@param hotline.console.page.PageContext page
@param SortieRows rows
@param hotline.console.page.FieldFeedback notes
@param java.util.Map<hotline.api.input.SortieText.Item, String> unstated
!{var note = notes.notesByField();}
!{var headings = page.textColumns("sortie.rows.columns");}
<div class="fields sortie-head">
  @template.notice.input(page.text("notice.form.label"), "label", rows.value("label"), max = 40)
  @template.notice.input(page.text("sortie.field.when"), "when", rows.value("when"), note.get("when"), @`14:40`)
  @template.notice.input(page.text("flight.speed"), "speed-1", rows.value("speed-1"), example = page.word("notice.example", "speed"))
</div>
<div class="legs">
  <div class="leg" aria-hidden="true">
    <span></span><b>${headings.get(0)}</b><b>${headings.get(1)}</b><b>${headings.get(2)}</b>
    <b class="leg-speed">${headings.get(3)}</b><b class="leg-time">${headings.get(4)}</b>
  </div>
  @for(int row = 1; row <= rows.count(); row++)
    !{var place = note.get("to-" + row);}
    <div class="leg">
      <b>${row}</b>
      <input name="to-${row}" value="${rows.value("to-" + row)}" aria-label="${headings.get(0)} ${row}" maxlength="200" dir="auto"
             placeholder="${row == 1 ? "LSMP" : " "}" aria-invalid="${place == null ? null : "true"}">
      <input name="level-${row}" value="${rows.value("level-" + row)}" aria-label="${headings.get(1)} ${row}" maxlength="200" dir="auto"
             placeholder="${row == 2 ? "FL220" : " "}" autocomplete="off">
      <input name="stay-${row}" value="${rows.value("stay-" + row)}" aria-label="${headings.get(2)} ${row}" maxlength="200" dir="auto"
             placeholder=" " autocomplete="off">
      @if(row == 1)
        <span class="leg-speed"></span>
      @else
        <input name="speed-${row}" value="${rows.value("speed-" + row)}" aria-label="${headings.get(3)} ${row}" maxlength="100" dir="auto"
               placeholder=" " autocomplete="off" class="leg-speed">
      @endif
      <span class="leg-time"><input type="hidden" name="time-${row}" value="-">@template.part.note("time-" + row, note.get("time-" + row))</span>
      @template.part.note("to-" + row, place)
    </div>
  @endfor
  <input type="hidden" name="where" value="-">
  @template.part.note("where", note.get("where"))
  <p class="note">${page.text("sortie.rows.hint")} ${page.text("sortie.rows.airborne")}</p>
  <details open="${rows.hasOptionalValues(unstated)}">
    <summary>${page.text("sortie.rows.more")}</summary>
    <div class="fields">
      @for(String name : SortieRows.OPTIONAL_FIELDS)
        !{String example = SortieRows.EXAMPLES.get(name);}
        @template.notice.input(page.word("sortie.field", name), name, rows.value(name), example = example == null
            ? page.text("sortie.field.default", SortieRows.defaultOf(name, unstated))
            : page.text("sortie.field.example", example))
      @endfor
    </div>
  </details>
</div>
