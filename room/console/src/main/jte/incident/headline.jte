<%-- Who, where, when, and how close according to each party. --%>
@import hotline.api.request.Right
@import hotline.api.view.casefile.CaseViews
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param CaseViews.Incident incident
@param hotline.console.incident.IncidentPicture picture
!{var reference = incident.reference();}
<header class="incident-head" id="incident-head">
  <div class="stack tight">
    <h2>${picture.headline()}</h2>
    <p>
      @if(picture.readings().isEmpty())@template.incident.when(page, incident.from(), incident.to())@else${Format.timeToTheSecond(picture.at(), page.now())}@endif
      @for(var reading : picture.readings())
        · <b>${page.text(reading.pass().isCutShort() ? "picture.according.partial" : "picture.according", Format.isolateValue(reading.pass().closest().describe()), Format.party(reading.source().party()))}</b>
      @endfor
      @if(incident.closings().closed()) · ${page.text("file.closed")}@endif
    </p>
    <p class="on-paper">${Format.date(picture.at())} · ${page.text("incident.title", reference)} · ${page.text("picture.paper")}</p>
  </div>
  @if(!page.isReplay())
    <div class="row noprint">
      @if(page.offers(Right.INVESTIGATE) && !incident.closings().closed())<a class="btn" href="/incidents/${reference}/tracks">${page.text("own-tracks.add")}</a>@endif
      <a class="btn" href="${picture.replayUrl()}">${page.text("incident.replay")}</a>
      <button class="btn" type="button" data-print>${page.text("picture.print")}</button>
      <a class="btn" href="/incidents/${reference}/bundle" download="${reference}.zip" title="${page.text("incident.bundle.note").toPlainText()}">${page.text("incident.bundle")}</a>
    </div>
    !{var withheld = hotline.console.incident.OwnEvidence.withheldLabels(page, incident);}
    @if(!withheld.isEmpty())
      <p class="note noprint" id="bundle-note">
        ${page.text("incident.bundle.omitted", Format.isolateWrappableValue(withheld))}
        <a href="/incidents/${reference}/bundle?include-withheld=true" download="${reference}.zip">${page.text("incident.bundle.with-them")}</a>
      </p>
    @endif
  @endif
</header>
