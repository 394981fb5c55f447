<%-- Sends or changes a keep-out. "Preview" comes first, so that the Enter key never raises an alarm. --%>
@import hotline.api.request.KeepOutRequest
@import java.util.List
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
@param hotline.api.page.Pages.Request typed
@param hotline.console.page.FieldFeedback notes
@param gg.jte.Content preview
@param hotline.api.view.MessagingViews.Message changed = null
!{String changedId = changed == null ? null : changed.id();}
!{boolean questioned = page.isRedisplayingForm() && page.result().code().equals(hotline.api.RefusalCodes.KEEP_OUT_REDUCED);}
!{var form = (changedId == null ? page.form(KeepOutRequest.SendKeepOut.class) : page.form(KeepOutRequest.ChangeKeepOut.class, changedId)).withFields("do", "confirmed");}
<main class="watch2 flight" id="main">
  @template.part.form(form, css = "say", id = "keep-out", body = @`
    @if(changed != null)<h2>${page.localise(hotline.alarms.KeepOutTitles.of(changed).orElseThrow())}</h2>@endif
    @if(!questioned)<p>${page.text(changedId == null ? "keep-out.form.intro" : "keep-out.form.change-intro")}</p>@endif
    @for(String name : List.of("where", "levels", "when"))
      !{var note = notes.notesByField().get(name);}
      !{var invalid = note != null && note.isError() ? "true" : null;}
      <label>
        ${page.word("notice.field", name)}
        @if(name.equals("where"))
          <textarea name="where" maxlength="6000" dir="auto" placeholder="${page.word("keep-out.form.example", name)}"
                    aria-invalid="${invalid}" data-points-max="12">${typed.formField(name).replace("\r", "")}</textarea>
        @else
          <input name="${name}" value="${typed.formField(name)}" maxlength="100" dir="auto" autocomplete="off"
                 placeholder="${page.word("keep-out.form.example", name)}" aria-invalid="${invalid}">
        @endif
        @template.part.note(name, note)
      </label>
    @endfor
    @if(changedId == null && page.otherParties().size() > 1)
      <fieldset class="row">
        <legend class="soft xs">${page.text("message.form.to")}</legend>
        @for(var party : page.otherParties())
          <label class="tick">
            <input type="checkbox" name="to" value="${party.party()}" checked="${typed.form().getOrDefault("to", List.of()).contains(party.party())}">
            ${page.partyBadge(party.party(), true)}
          </label>
        @endfor
      </fieldset>
    @endif
    <div class="fields send-bar">
      @if(questioned)
        @template.part.hidden(form, "confirmed", hotline.console.keepout.KeepOutForm.fingerprintOf(typed))
        <p id="reduced"><b>${page.localise(page.result().sentence())}</b> ${page.text("keep-out.form.extend")}</p>
      @else
        <p><b>${page.text("keep-out.form.public")}</b></p>
      @endif
      <p class="brief" aria-hidden="true"></p>
      @template.part.button(form, "do", "preview", page.text("keep-out.form.preview"))
      @template.part.button(form, "do", "send", label = page.text(changedId == null ? "keep-out.form.send" : questioned ? "keep-out.form.send-reduced" : "keep-out.form.send-change"), css = "btn go big")
    </div>
    @template.map.places(page)
  `)
  <div class="overview">
    <section class="pane" id="draw-pane" aria-labelledby="hm">
      @template.map.tools(page, List.of("circle", "outline", "corridor"))
      @template.map.chart(page, assets, withFlights = page.api().urgentOnly().isEmpty())
    </section>
    <div aria-live="polite">${preview}</div>
  </div>
</main>
