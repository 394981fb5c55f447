@import hotline.api.query.IfRecordOpen
<%-- Says once a page, in both languages, what no person has reviewed. The page is null without a session. --%>
@import hotline.console.page.Phrases
@import hotline.console.page.Texts
@param hotline.console.page.PageContext page
!{var phrases = Phrases.current();}
@if(!phrases.equals(Phrases.ENGLISH))
  !{boolean signed = page != null && phrases.countApproved(IfRecordOpen.queryOrEmptyList(() -> page.api().phraseReviews().reviews())) == phrases.keys().size();}
  !{boolean reviewed = !Texts.language().reviewedBy().isEmpty();}
  @if(!reviewed || (page != null && !signed))
    <p class="xs soft" id="unreviewed">
      <a href="/phrases">${phrases.render("unreviewed")}</a> ·
      <bdi lang="en">${Phrases.ENGLISH.render("unreviewed")}</bdi>
      @if(signed)· ${Texts.text("languages.phrases-signed")}@endif
      @if(reviewed)· ${Texts.text("languages.phrases-unsigned")}@endif
    </p>
  @endif
@endif
