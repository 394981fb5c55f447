<%-- Asks before a flight is reported CONTINGENT, because it can never return from that state. --%>
@param hotline.console.page.PageContext page
@param gg.jte.Content form
<details class="confirm" data-key="contingent">
  <summary class="btn big">${page.text("flight.report.contingent")} …</summary>
  <div class="stack tight">
    <p>${page.text("flight.report.contingent.effect")}</p>
    ${form}
  </div>
</details>
