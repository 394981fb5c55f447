<%-- A value, after the earlier value that it replaces, if any. The two can read alike because of rounding. --%>
@param hotline.console.page.PageContext page
@param CharSequence earlier
@param CharSequence value
!{var shown = page.localise(hotline.text.Sentence.from(value));}
@if(earlier == null)
  ${shown}
@elseif(earlier.toString().equals(value.toString()))
  <b>${page.text("keep-out.card.adjusted", shown)}</b>
@else
  <del>${page.localise(hotline.text.Sentence.from(earlier))}</del> <b>${shown}</b>
@endif
