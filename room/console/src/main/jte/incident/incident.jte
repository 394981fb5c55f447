<%-- One incident. The parties' versions stand side by side and are never merged. --%>
@import hotline.console.incident.DisclosedMaps
@import hotline.console.incident.IncidentPicture
@import hotline.console.page.Format
@import hotline.api.view.casefile.MotionState
@import hotline.api.view.casefile.CaseViews
@param hotline.console.page.PageContext page
@param CaseViews.Incident incident
!{var reference = incident.reference();}
!{var picture = new IncidentPicture(page, incident);}
!{var timeline = picture.timeline();}
!{java.util.List<hotline.api.view.casefile.EvidenceViews.EvidenceTransfer> transfers = page.isReplay() ? java.util.List.of() : page.api().casework().evidenceTransfers(reference);}
!{var files = hotline.console.incident.OwnEvidence.listFor(page, incident, picture, transfers);}
!{var summary = hotline.console.incident.IncidentSummary.of(page, incident, files);}
<main class="page side incident" id="main">
  <div class="stack gap1 wide casework" id="incident-file" data-live>
    @template.incident.headline(page, incident, picture)
    <div class="incident-top" id="incident-top">
      @template.incident.picture(page, picture)
      <div class="stack gap1">
        @template.incident.summary(page, summary, @`@template.incident.readings(page, incident, picture, transfers, files)`)
      </div>
    </div>
    @template.part.pane("ih", page.text("incident.event"), body = @`
      <dl class="facts">
        <dt>${page.text("file.subject")}</dt><dd>${Format.userText(incident.title())}</dd>
        <dt>${page.text("file.opened-by")}</dt><dd id="incident-by">@template.incident.by(page, incident.by())</dd>
        <dt>${page.text("file.when")}</dt><dd>@template.incident.when(page, incident.from(), incident.to())</dd>
        <dt>${page.text("file.where")}</dt><dd>@template.incident.where(page, incident.place(), incident.band())</dd>
        <dt>${page.text("file.about")}</dt><dd class="row">@template.incident.refers(page, timeline.subjects())</dd>
      </dl>
      @if(!page.isReadOnly() && page.offers(hotline.api.request.Right.INVESTIGATE))
        <div class="row"><a class="btn" href="/breaches?incident=${reference}">${page.text("breaches.claim")}</a></div>
      @endif
    `)
    <details id="events">
      <summary>${page.text("incident.fold.timeline", timeline.rows().size())}</summary>
      @template.incident.timeline(page, "it", page.text("timeline.heading"), timeline.rows(), page.text("timeline.note"))
    </details>
    @if(!timeline.otherRows().isEmpty())
      <details id="other-events">
        <summary>${page.text("timeline.others", timeline.otherRows().size())}</summary>
        @template.incident.timeline(page, "io", page.text("timeline.others.heading"), timeline.otherRows())
      </details>
    @endif
    @if(timeline.omittedRowCount() > 0)<p class="note">${page.text("timeline.more", timeline.omittedRowCount())}</p>@endif
    <div class="page two" id="incident-accounts">
      !{var maps = DisclosedMaps.renderMapsByParty(page, incident);}
      @for(var account : incident.accounts())
        @template.part.pane("v-" + account.party(), page.text("incident.version", page.partyBadge(account.party(), true)),
          body = @`
          ${maps.get(account.party())}
          <p>${account.words() == null ? page.text("incident.no-version") : Format.userText(account.words())}</p>
          @template.incident.entered(page, account.by())
          @if(account.own() && account.words() != null)@template.incident.account(page, reference, false)@endif
        `)
      @endfor
    </div>
    <%-- A form that comes back refused must not be hidden. --%>
    <details id="exhibits" open="${summary.needsAssessment() || !summary.disputedExhibits().isEmpty() || page.isRedisplayingForm()}">
      <summary>${page.text("incident.fold.exhibits", incident.exhibits().size())}</summary>
      @template.incident.exhibits(page, incident.exhibits(), reference, transfers)
    </details>
    !{var withdrawn = summary.motions(MotionState.RETRACTED);}
    @if(!withdrawn.isEmpty())@template.incident.motions(page, "iw", page.text("motion.state.retracted"), withdrawn)@endif
  </div>
  <div class="stack gap1">
    @template.incident.evidence(page, reference)
  </div>
  <div class="stack gap1 casework" id="incident-actions" data-live>
    @if(!page.isReadOnly())@template.incident.add(page, incident)@endif
    @template.incident.dues(page, reference, incident.dues(), incident.closings().closed())
    @template.incident.closing(page, reference, incident.closings())
  </div>
</main>
