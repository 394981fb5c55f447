@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.api.view.casefile.DisclosureCheck
@import hotline.api.request.IncidentRequest
@import hotline.api.input.Distances
@import hotline.api.view.casefile.ExhibitState
@import hotline.api.view.casefile.CaseViews
@param hotline.console.page.PageContext page
@param CaseViews.Exhibit exhibit
<p><b>${page.word("exhibit.sort", exhibit.sort())}:</b> ${Format.userText(exhibit.what())}</p>
@if(exhibit.state() != ExhibitState.STANDS)<p><b>${page.word("exhibit.state", exhibit.state())}</b></p>@endif
@if(exhibit.holds() == DisclosureCheck.HOLDS)
  <p>${page.text("exhibit.holds")}</p>
@elseif(exhibit.holds() == DisclosureCheck.FALSE)
  <p class="loud">${AlarmShapes.renderLabelledShape("p2", page.text("exhibit.false"))} ${page.localise(exhibit.why())}</p>
@elseif(exhibit.holds() != null)
  <p class="v warn">${page.text("exhibit.unknown")} ${page.localise(exhibit.why())}</p>
@endif
!{var volume = exhibit.volume();}
@if(volume != null)
  <p class="note">
    @if(volume.radiusMm() == null)
      ${page.text("exhibit.polygon", volume.item(), volume.outlineLatLngNanodegrees().size() / 2)}
    @else
      ${page.text("exhibit.circle", volume.item(), Distances.formatSeparation(volume.radiusMm()))}
    @endif
    · ${hotline.console.present.LevelText.of(volume.band())} · @template.incident.when(page, volume.start(), volume.end())
  </p>
@endif
@if(exhibit.digest() != null && exhibit.bytes() != null && !page.isReplay())
  @if(page.api().casework().storedFile(exhibit.digest()).isPresent())
    <p><a href="/evidence/${exhibit.by().id()}" download="evidence-${exhibit.by().index()}">${page.text("evidence.download")}</a></p>
  @else
    !{var store = page.form(IncidentRequest.KeepSealed.class).withId("store-" + exhibit.by().id());}
    @template.part.fold(store, page.text("incident.keep"), upload = true, body = @`
      <label class="stack tight">${page.text("incident.keep.file")}<input type="file" name="file" required></label>
      <p class="note">${page.text("incident.keep.note")}</p>
      <button class="btn big">${page.text("page.save")}</button>
    `)
  @endif
@endif
@template.part.details(page, body = @`
  <p>${page.text("page.id", exhibit.by().id())}</p>
  @if(exhibit.digest() != null)<p>${page.text("exhibit.digest", exhibit.digest())}</p>@endif
  @if(exhibit.bytes() != null)<p>${page.text("exhibit.bytes", exhibit.bytes())}</p>@endif
`)
