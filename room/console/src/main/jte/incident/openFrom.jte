<%-- Opens an incident from an alert or an urgent message, or links to the one that is already open. --%>
@import hotline.api.request.IncidentRequest
@import hotline.console.incident.IncidentSource
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String key
!{var source = IncidentSource.of(page, key).orElse(null);}
@if(source != null && source.incident() != null)
  @if(page.api().incidents().filed(source.incident()).isPresent())
    <a class="btn" href="/incidents/${source.incident()}">${page.text("incident.from.show", source.incident())}</a>
  @else
    <p class="note">${page.text("incident.from.queued", source.incident())}</p>
  @endif
@elseif(source != null && !page.hasUrgentProfile())
  !{var form = page.form(IncidentRequest.OpenFrom.class).withId("incident-from-" + key);}
  !{var others = page.otherParties().stream().map(party -> Format.party(party.party())).toList();}
  <div class="incident-from">
    @template.part.form(form, css = "stack tight", body = @`
      @template.part.hidden(form, source.field(), source.value())
      <p><button class="btn">${page.text("incidents.open")}</button></p>
      <p class="note">
        ${page.text(source.field().equals("alert") ? "incident.from.alert-note" : "incident.from.message-note", others)}
      </p>
    `)
  </div>
@endif
