<%-- The incident about a crossing or an intrusion, before it is signed. --%>
@import hotline.api.request.BoundaryRequest
@import hotline.console.page.Format
@import hotline.console.page.Option
@import hotline.console.present.PlaceName
@param hotline.console.page.PageContext page
@param String event
!{var draft = page.api().boundaries().eventDraft(event).orElse(null);}
<main class="page" id="main">
  @template.part.pane("ev", page.text("event.heading"), body = @`
    @if(draft == null)
      <p>${page.text("event.unknown")}</p>
    @elseif(draft.incident() != null)
      <a class="btn" href="/incidents/${draft.incident()}">${page.text("incident.from.show", draft.incident())}</a>
    @else
      !{var form = page.form(BoundaryRequest.OpenFromEvent.class);}
      @template.part.form(form, body = @`
        <p lang="en" dir="ltr"><b>${draft.title()}</b></p>
        <p lang="en" dir="ltr">${Format.userText(draft.words())}</p>
        <p>
          ${Format.timeToTheSecond(draft.from(), page.now())} – ${Format.timeToTheSecond(draft.to(), page.now())}
          @if(draft.place() != null)· ${PlaceName.withCoordinates(page, draft.place())}@endif
        </p>
        @if(!draft.choices().isEmpty())
          @template.part.select(form, "flight", page.text("event.flight"),
              draft.choices().stream().map(each -> new Option(each.entity(), Format.userText(each.words()))).toList(), none = page.text("page.none"))
        @endif
        @template.part.hidden(form, "event", event)
        @template.part.hidden(form, "version", draft.version())
        @if(page.view().notices().notices(false).stream().anyMatch(each -> each.broad() != null && draft.words().contains(each.reference())))
          <p>${hotline.console.page.AlarmShapes.renderLabelledShape("p3", page.text("broad.event"))}</p>
        @endif
        <p class="note">${page.text("event.note")}</p>
        <p><button class="btn big">${page.text("event.sign")}</button></p>
      `)
    @endif
  `)
</main>
