<%-- What each party recorded, how far the records differ, and which of our files have been handed over. --%>
@import hotline.api.request.IncidentRequest
@import hotline.api.view.casefile.CaseViews
@import hotline.api.view.casefile.EvidenceViews.TransferState
@import hotline.console.incident.CaseOptions
@import hotline.console.incident.IncidentTimeline
@import hotline.console.incident.OwnEvidence
@import hotline.console.incident.TransferText
@import hotline.console.page.Format
@import java.util.stream.Collectors
@param hotline.console.page.PageContext page
@param CaseViews.Incident incident
@param hotline.console.incident.IncidentPicture picture
@param java.util.List<hotline.api.view.casefile.EvidenceViews.EvidenceTransfer> transfers
@param java.util.List<OwnEvidence> files
@template.part.pane("ir", page.text("picture.recorded"), body = @`
  <dl class="facts">
    @for(var party : picture.parties())
      <dt>${page.partyBadge(party.party(), true)}</dt>
      <dd>
        @for(var reading : picture.readings())
          @if(reading.source().party().equals(party.party()))
            <b>${Format.isolateValue(reading.pass().closest().describe())}</b> · ${Format.isolateValue(Format.clockTime(reading.pass().at()))}<br>
          @endif
        @endfor
        @if(party.tracks().isEmpty() && party.faults().isEmpty())
          <span class="soft">${page.text(party.own() ? "picture.none.own" : "picture.none.other")}</span>
        @elseif(!party.tracks().isEmpty())
          <span class="soft">${Format.isolateWrappableValue(party.tracks().stream().map(each -> each.name()).collect(Collectors.joining(", ")))}</span>
        @endif
        @for(var fault : party.faults())
          <p class="v warn">${Format.isolateValue(fault.label())}: ${page.localise(fault.reason())}</p>
        @endfor
        @for(var transfer : transfers)
          !{var exhibit = TransferText.exhibitOf(incident.exhibits(), transfer).orElse(null);}
          @if(exhibit != null && transfer.party().equals(party.party()) && TransferText.needsAttention(transfer))
            <p class="v warn noprint">${Format.isolateValue(IncidentTimeline.exhibitLabel(incident.exhibits(), exhibit))}: ${TransferText.describe(page, transfer)}</p>
          @endif
        @endfor
        @if(party.omitted() > 0)<p class="note">${page.text("picture.omitted", party.omitted())}</p>@endif
      </dd>
    @endfor
  </dl>
  @for(var each : picture.comparisons())
    !{boolean secondAhead = each.clockSeconds() > 0;}
    <p class="comparison">
      ${page.text("picture.difference", Format.party(each.firstParty()), Format.party(each.secondParty()),
        Format.isolateWrappableValue(each.matches().stream().map(match -> match.first().name()).collect(Collectors.joining(", "))), Format.isolateValue(each.describeDifference()))}
      @if(each.clocksExplainPart())
        ${page.text(each.clocksExplainMost() ? "picture.clocks.most" : "picture.clocks.part", Format.party(secondAhead ? each.secondParty() : each.firstParty()),
          Math.abs(each.clockSeconds()), Format.isolateValue(each.describeRemainder()))}
      @elseif(each.needsExplanation())
        ${page.text("picture.clocks.none")}
      @endif
    </p>
  @endfor
  @if(!files.isEmpty() && !page.isReadOnly())
    <div class="stack tight noprint" id="hand-over">
      @for(var file : files)
        @for(var transfer : file.transfers())
          <p class="${TransferText.needsAttention(transfer) ? "v warn" : "note"}">${file.name()}: ${TransferText.describe(page, transfer)}</p>
          @if(transfer.state() == TransferState.SENDING)
            !{var cancel = page.form(IncidentRequest.CancelTransfer.class, incident.reference()).withId("cancel-" + transfer.party() + "-" + file.exhibit().by().id());}
            @template.part.form(cancel, css = "row", explain = false, body = @`
              @template.part.hidden(cancel, "evidence", file.exhibit().by().id())
              @template.part.hidden(cancel, "party", transfer.party())
              <button class="btn">${page.text("transfer.cancel")}</button>
            `)
          @endif
        @endfor
      @endfor
      !{var form = page.form(IncidentRequest.HandOver.class, incident.reference());}
      !{var parties = CaseOptions.otherPartyOptions(page);}
      @template.part.fold(form, page.text("transfer.hand-over"), body = @`
        @for(var file : files)
          <label class="tick">
            <input type="checkbox" name="${form.checkedFieldName("evidence")}" value="${file.exhibit().by().id()}" checked="${file.isDrawn() && file.transfers().isEmpty()}">
            <span>${file.name()}@if(file.isTooLarge()) <span class="soft">${page.text("transfer.too-large")}</span>@endif</span>
          </label>
        @endfor
        @template.part.select(form, "party", page.text("transfer.to"), parties, parties.size() > 1 ? page.text("page.choose") : null)
        <p>${hotline.console.incident.TrackChoice.describeDisclosure(page, incident.from(), incident.to())}</p>
        <p class="note" id="hand-over-files">${page.text("transfer.note")}</p>
        <button class="btn big">${page.text("transfer.hand-over")}</button>
      `)
    </div>
  @endif
`)
