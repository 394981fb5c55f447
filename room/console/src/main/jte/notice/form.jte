<%-- Declares or amends a flight. "typed" has the values to show. "kept" is the flight whose
     parts are kept while "where" is empty. --%>
@import hotline.console.notice.BroadText
@import hotline.console.present.FlightText
@import gg.jte.Content
@import hotline.console.notice.NoticeForm
@import hotline.console.page.Assets
@import hotline.console.page.FieldFeedback
@import hotline.console.page.AlarmShapes
@import hotline.api.request.NoticeRequest
@import hotline.api.page.Pages
@import hotline.api.view.TermsViews
@import hotline.api.view.FlightViews
@import java.util.List
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param Assets assets
@param Pages.Request typed
@param FieldFeedback notes
@param Content verdict
@param java.util.Map<hotline.api.input.SortieText.Item, String> unstated
@param FlightViews.Notice amended = null
@param Boolean merged = false
@param FlightText kept = null
@param List<hotline.api.view.FlightObstacle> obstacles
@param hotline.api.view.FlightObstacle.Choice choice = null
!{var form = page.form(NoticeRequest.Declare.class).withFields("do");}
!{var rows = new hotline.console.notice.SortieRows(typed.form());}
<main class="watch2 flight" id="main">
  @template.part.form(form, css = "say", id = "flight", body = @`
    !{var permissions = amended == null ? page.permissions() : page.permissionsFor(amended.entity());}
    @if(amended != null && permissions.grantOf(LineAction.MOVE) == hotline.api.view.Permissions.Grant.LIMITED)
      <p><b>${page.text("todo.conflict.suspended.limited", permissions.moveLimits())}</b></p>
    @else
      @template.part.refused(page, LineAction.DECLARE, page.permissions())
    @endif
    @if(amended != null)
      @if(choice != null)
        <p>${page.text("obstacle.filled", choice.words())} ${page.text("obstacle.unchecked")}</p>
        @if(choice.refused())<p>${AlarmShapes.renderLabelledShape("p2", page.text("obstacle.refused", choice.words()))}</p>@endif
      @endif
      @if(merged)
        <p>${AlarmShapes.renderLabelledShape("p2", page.text("notice.form.merged"))}</p>
        <dl class="kv">
          @template.part.fact(page.text("notice.form.label"), amended.label())
          @template.notice.facts(page, FlightText.of(page, amended))
        </dl>
      @endif
      @template.part.hidden(form, "entity", amended.entity())
      <input type="hidden" name="version" value="${amended.version()}">
      @for(String name : NoticeForm.EDITABLE_FIELDS)
        <input type="hidden" name="was-${name}" value="${typed.formField("was-" + name)}">
      @endfor
    @endif
    @template.part.hidden(form, "answers", typed.formField("answers"))
    @if(amended == null && !rows.isPresent())
      <p class="to-sortie"><a href="/notices/new?as=sortie">${page.text("sortie.to-rows")}</a></p>
    @endif
    @if(rows.isPresent())
      @template.notice.rows(page, rows, notes, unstated)
    @else
      <label>
        ${page.text("notice.form.label")}
        <input name="label" value="${typed.formField("label")}" maxlength="40" dir="auto">
      </label>
      @for(String name : List.of("where", "levels", "when"))
        !{var note = notes.notesByField().get(name);}
        !{var invalid = note != null && note.isError() ? "true" : null;}
        <label>
          ${page.word("notice.field", name)}
          @if(name.equals("where"))
            <textarea name="where" maxlength="6000" dir="auto" placeholder="${kept == null ? page.word("notice.example", name) : kept.where()}"
                      aria-invalid="${invalid}">${typed.formField(name).replace("\r", "")}</textarea>
            @if(kept != null)<span class="note">${page.text("notice.form.parts")}</span>@endif
          @else
            <input name="${name}" value="${typed.formField(name)}" maxlength="100" dir="auto" autocomplete="off"
                   placeholder="${page.word("notice.example", name)}" aria-invalid="${invalid}">
          @endif
          @template.part.note(name, note)
        </label>
      @endfor
    @endif
    <div class="fields">
      @if(!rows.isPresent())
        @template.notice.input(page.text("notice.field.speed"), "speed", typed.formField("speed"), notes.notesByField().get("speed"), page.word("notice.example", "speed"))
      @endif
      <label>
        ${page.text("notice.field.category")}
        <select name="category">
          @for(String category : page.fromCurrentTerms(TermsViews.Terms::categories))
            <option value="${category}" selected="${category.equals(typed.formField("category"))}">${category}</option>
          @endfor
        </select>
        @template.part.note("category", form.note("category"))
      </label>
    </div>
    !{var members = notes.notesByField().get("members");}
    <label>
      ${page.text("formation.members")}
      <input name="members" value="${typed.formField("members")}" maxlength="1000" dir="auto" autocomplete="off"
             aria-invalid="${members != null && members.isError() ? "true" : null}">
      @template.part.note("members", members)
    </label>
    <label class="tick">
      <input type="checkbox" name="enteredLater" value="yes" checked="${!typed.formField("enteredLater").isEmpty()}">
      ${page.text("notice.form.later")}
    </label>
    @for(var third : page.view().thirdPartiesAndObservers().thirdParties())
      !{boolean released = typed.form().getOrDefault("release", List.of()).contains(third.name());}
      <label class="tick">
        <input type="checkbox" name="release" value="${third.name()}" checked="${released}">
        <span>${page.text("notice.form.release", third.title())}</span>
      </label>
    @endfor
    <div class="stack tight if-broad">
      @if(rows.isPresent())
        <p>${page.text("sortie.broad.cost")}</p>
        <label class="tick">
          <input type="checkbox" name="one-band" value="yes" checked="${!rows.value("one-band").isEmpty()}">
          ${page.text("sortie.field.one-band")}
        </label>
      @endif
      <p class="note">${page.text("broad.adjacent-levels")}</p>
    </div>
    <div class="fields send-bar">
      <p class="brief" aria-hidden="true"></p>
      <div class="row disclosure" role="radiogroup" aria-labelledby="disclosure">
        <b id="disclosure">${BroadText.whatOthersLearn(page)}</b>
        @for(String disclosure : BroadText.CHOICES)
          <label class="tick" title="${page.word("broad.choice.why", disclosure)}">
            <input type="radio" name="disclosure" value="${disclosure}" checked="${disclosure.equals(typed.formField("disclosure"))}">
            ${page.word("broad.choice", disclosure)}
          </label>
        @endfor
      </div>
      @if(!page.hasUrgentProfile())
        <p class="obtains exact">${page.text("broad.obtains.exact")}</p>
        <p class="obtains broad">
          ${page.text("broad.obtains.broad")}
          @if(amended != null && amended.broad() == null)${page.text("broad.was-exact")}@endif
        </p>
      @endif
      <button class="btn go big">${amended == null ? page.text("notice.declare") : page.text("notice.amend")}</button>
      @template.part.button(form, "do", "check", page.text("notice.form.check"))
    </div>
    @if(!page.hasUrgentProfile())<p class="soft">${page.text("notice.form.check-enquires")}</p>@endif
    <p class="soft">
      @if(!page.hasUrgentProfile())${page.text("notice.form.limit")}@endif <a href="/notices/import">${page.text("notice.form.import")}</a>
    </p>
    @template.map.places(page)
  `)
  <div class="overview">
    <section class="pane" id="draw-pane" aria-labelledby="hm" data-obstacles="${hotline.console.notice.ObstacleForm.outlinesOf(obstacles)}">
      @template.map.tools(page, rows.isPresent() ? List.of() : List.of("circle", "outline"))
      @template.map.chart(page, assets)
    </section>
    <div aria-live="polite">${verdict}</div>
  </div>
</main>
