<%-- Seals a file. The node computes its digest and length; evidence.js handles a file dropped on the page, and track-preview.js shows its track. --%>
@import hotline.api.request.IncidentRequest
@import hotline.console.incident.CaseOptions
@import hotline.console.incident.EvidenceUpload
@param hotline.console.page.PageContext page
@param String incident = ""
!{var seal = page.form(IncidentRequest.Seal.class);}
!{var sorts = CaseOptions.translatedOptions(page, "incident.evidence", "FILE", "TRACK", "RECORDING", "OTHER");}
@if(!page.isReadOnly())
  @template.part.pane("iv", page.text("evidence.heading"), body = @`
    @template.part.form(seal, upload = true, id = "evidence", body = @`
      @template.part.hidden(seal, "incident", incident)
      <label class="drop-zone">
        <b>${page.text("evidence.drop")}</b>
        <input type="file" name="file" required data-bytes-max="${EvidenceUpload.FILE_BYTES_MAX}">
      </label>
      <p class="v warn" id="evidence-error" role="alert"></p>
      <div id="track-preview" role="status" data-bytes-max="${hotline.api.view.casefile.EvidenceViews.TRANSFER_BYTES_MAX}" data-failed="${page.text("track-file.preview-failed").toPlainText()}"></div>
      @template.part.field(seal, "title", page.text("incident.seal.shows"), max = 100, required = true)
      @template.part.select(seal, "sort", page.text("incident.seal.sort"), sorts)
      <details>
        <summary>${page.text("evidence.period")}</summary>
        <div class="fields">
          @template.part.field(seal, "from", page.text("file.from"), max = 40)
          @template.part.field(seal, "to", page.text("file.to"), max = 40)
        </div>
      </details>
      <p class="note">${page.text("evidence.note")}</p>
      <button class="btn big">${page.text("incident.seal")}</button>
    `)
  `)
@endif
