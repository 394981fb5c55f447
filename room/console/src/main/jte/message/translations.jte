<%-- The signed translations of a message's free text, or that there is none to rely on. --%>
@import hotline.console.message.SignedTranslations
@import hotline.console.page.Format
@import hotline.console.page.Texts
@import hotline.api.view.MessagingViews
@param hotline.console.page.PageContext page
@param MessagingViews.Message message
!{var translations = SignedTranslations.latestTranslations(message);}
!{String reads = Texts.language().code();}
@for(var each : translations)
  <div class="translation">
    <p>
      ${page.text("message.translated", String.valueOf(each.language()), page.partyBadge(each.party(), true))}
      <span lang="${each.language()}">${Format.userText(each.text())}</span>
    </p>
    @template.signing.signedBy(each.by())
  </div>
@endfor
@if(message.text() != null && message.understood().lifts() == null && !message.understood().isCallSignal() && message.language() != null
    && !message.language().equals(reads) && translations.stream().noneMatch(each -> reads.equals(each.language())))
  <p class="note">${page.text("message.untranslated", message.language())}</p>
@endif
