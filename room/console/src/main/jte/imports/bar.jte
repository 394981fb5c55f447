<%-- What an import would send, what that discloses, and the button. import-counts.js follows the ticks. --%>
@import hotline.console.notice.BroadText
@import hotline.console.notice.ImportTable
@param hotline.console.page.PageContext page
@param ImportTable table
@param ImportTable.Counts ticked
!{String choice = BroadText.choiceOf(table.review());}
<div class="pane import-bar">
  <p>
    <b>${page.text(!table.isPartlySent() ? "review.unsent" : table.hasChoice() ? "review.rest-unsent" : "review.no-change")}</b>
    <span class="note" id="row-counts">${page.localise(table.describeCounts())}</span>
  </p>
  <p class="import-disclosure">
    @if(table.hasChoice())<b id="ticked-flights" role="status">${page.text("script.import.counts", ticked.exact(), ticked.broad())}</b>@endif
    <span class="note">
      @if(table.hasChoice() && !page.hasUrgentProfile())${page.localise(table.describeDisclosure())}@endif
      <button class="as-link" form="import-disclosure" title="${page.word("broad.import", choice)}">${page.word("review.make", BroadText.choice(!choice.equals(BroadText.BROAD)))}</button>
    </span>
  </p>
  @if(table.hasChoice())
    <button class="btn big go" id="import-declare">${page.localise(ticked.describeAction())}</button>
  @elseif(table.listsFlights() && table.isPartlySent() && page.activeConflicts().findAny().isPresent())
    <button class="btn big go" formaction="/act/plan">${page.text("plan.resolve")}</button>
  @endif
</div>
