<%-- Says that the log of disclosures has lost exchanges, if it has. --%>
@param hotline.console.page.PageContext page
!{var until = page.api().disclosures().disclosureGap().incompleteUntil();}
<div class="contents" id="disclosure-gap" data-live>
  @if(until != null)<p class="motion p2">${page.text("disclosures.gap", until)}</p>@endif
</div>
