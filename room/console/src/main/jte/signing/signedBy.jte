<%-- Who signed a statement beside its node. --%>
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Texts
@import hotline.api.view.SignedBy
@param SignedBy by
@if(by.officer() != null)
  <p>${Texts.text("signing.by-officer", Format.userText(by.officer()))}</p>
@elseif(by.equals(SignedBy.UNVERIFIED))
  <p>${AlarmShapes.renderLabelledShape("p2", Texts.text("signing.unverified"))}</p>
@elseif(by.equals(SignedBy.NODE))
  <p class="soft">${Texts.text("signing.by-node")}</p>
@else
  <p>${Texts.text("signing.invalid", by.code())}</p>
@endif
