@import hotline.console.incident.CaseOptions
@import hotline.api.request.IncidentRequest
@import hotline.api.view.casefile.CaseViews
@param hotline.console.page.PageContext page
@param CaseViews.Incident incident
!{var reference = incident.reference();}
@template.part.pane("ip", page.text("incident.add"), body = @`
  @template.incident.claim(page, reference, CaseOptions.ownClaimOptions(incident))

  !{var disclose = page.form(IncidentRequest.Disclose.class, reference);}
  @template.part.fold(disclose, page.text("incident.disclose"), body = @`
    @template.part.field(disclose, "notice", page.text("incident.disclose.notice"), max = 40, required = true)
    @template.part.field(disclose, "version", page.text("incident.disclose.version"), max = 8)
    @template.part.field(disclose, "item", page.text("incident.disclose.item"), max = 4, preset = "0")
    <p class="note">${page.text("incident.disclose.note")}</p>
    <button class="btn big">${page.text("file.send")}</button>
  `)

  !{var exchanges = page.form(IncidentRequest.AttachExchanges.class, reference);}
  @template.part.fold(exchanges, page.text("incident.exchanges"), body = @`
    @template.part.field(exchanges, "notice", page.text("incident.exchanges.notice"), max = 40)
    @template.part.field(exchanges, "exchange", page.text("incident.exchanges.digest"), max = 64)
    <p class="note">${page.text("incident.exchanges.note")}</p>
    <button class="btn big">${page.text("file.send")}</button>
  `)

  !{var sealed = CaseOptions.ownEvidenceOptions(incident);}
  @if(!sealed.isEmpty())
    !{var handOver = page.form(IncidentRequest.Disclose.class, reference).withId("hand-over");}
    @template.part.fold(handOver, page.text("incident.hand-over"), body = @`
      @template.part.select(handOver, "evidence", page.text("incident.which"), sealed, page.text("page.choose"))
      <p class="note">${page.text("incident.hand-over.note")}</p>
      <button class="btn big">${page.text("file.send")}</button>
    `)
  @endif

  !{var loose = CaseOptions.unattachedEvidenceOptions(page);}
  @if(!loose.isEmpty())
    !{var attach = page.form(IncidentRequest.Attach.class, reference);}
    @template.part.fold(attach, page.text("incident.attach"), body = @`
      @template.part.select(attach, "item", page.text("incident.which"), loose, page.text("page.choose"))
      <button class="btn big">${page.text("file.send")}</button>
    `)
  @endif
`)
