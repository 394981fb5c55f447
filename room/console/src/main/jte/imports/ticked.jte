<%-- The numbers of exact and broad flights that an import's button declares, and what each kind
     discloses. import-counts.js follows the ticks. --%>
@import hotline.console.notice.BroadText
@param hotline.console.page.PageContext page
@param hotline.api.view.BroadViews.FlightCounts counts
<div class="stack tight" id="ticked-flights">
  @for(String kind : BroadText.CHOICES)
    <p>
      <b>${page.word("broad.ticked", kind)} <output data-counts="${kind}">${kind.equals(BroadText.BROAD) ? counts.broad() : counts.exact()}</output>.</b>
      @if(!page.hasUrgentProfile())${page.word("broad.obtains", kind)}@endif
    </p>
  @endfor
</div>
