<%-- Shows the tracks that this node recorded around an incident, and seals the chosen ones. --%>
@import hotline.api.request.IncidentRequest
@import hotline.api.view.casefile.CaseViews
@import hotline.console.incident.IncidentTitle
@import hotline.console.incident.TrackChoice
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param CaseViews.Incident incident
!{var choice = TrackChoice.of(page, incident);}
!{var form = page.form(IncidentRequest.AttachTracks.class, incident.reference());}
<main class="stack gap1" id="main">
  <p><a href="/incidents/${incident.reference()}">${IncidentTitle.of(page, incident.title())}</a> · @template.incident.when(page, choice.traffic().from(), choice.traffic().to())</p>
  @if(choice.error() != null)
    <p class="v warn" role="alert">${choice.error()}</p>
  @elseif(choice.rows().isEmpty())
    <p>${page.text("own-tracks.none")}</p>
  @else
    <div class="incident-top">
      <div class="pane incident-picture">@template.incident.trackMap(page, choice.map(page))</div>
      @template.part.pane("tc", page.text("own-tracks.aircraft"), body = @`
        @template.part.form(form, id = "track-choice", body = @`
          @template.part.hidden(form, "from", choice.traffic().from())
          @template.part.hidden(form, "to", choice.traffic().to())
          @template.part.hidden(form, "position", page.submittedValue("position"))
          <div class="stack tight ticks">
            @for(int i = 0; i < choice.rows().size(); i++)
              !{var row = choice.rows().get(i);}
              <label class="tick">
                <input type="checkbox" name="${form.checkedFieldName("aircraft")}" value="${row.id()}" checked="${i < TrackChoice.PRESELECTED_ROWS}">
                <span>
                  <b>${Format.isolateValue(row.track().name())}</b> ${Format.isolateValue(TrackChoice.levelsOf(row.track()))}
                  @if(row.flight() != null)<span class="tag">${page.text("own-tracks.ours")}</span>@endif
                </span>
              </label>
            @endfor
          </div>
          @if(choice.traffic().omitted() > 0)<p class="note">${page.text("own-tracks.more", choice.traffic().omitted())}</p>@endif
          <p>${TrackChoice.describeDisclosure(page, choice.traffic().from(), choice.traffic().to())}</p>
          <p class="note">${page.text("own-tracks.note")}</p>
          <button class="btn big">${page.text("own-tracks.seal")}</button>
        `)
      `)
    </div>
  @endif
  <details open="${choice.rows().isEmpty()}">
    <summary>${page.text("own-tracks.elsewhere")}</summary>
    <form method="get" action="${page.request().path()}" class="fold fields">
      <label class="stack tight"><span class="soft xs">${page.text("file.from")}</span><input name="from" maxlength="40" value="${page.request().queryParameter("from")}"></label>
      <label class="stack tight"><span class="soft xs">${page.text("file.where")}</span><input name="position" maxlength="100" dir="auto" value="${page.request().queryParameter("position")}"></label>
      <button class="btn">${page.text("own-tracks.search")}</button>
    </form>
  </details>
</main>
