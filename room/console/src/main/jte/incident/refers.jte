<%-- Links to what an incident or a case is about. --%>
@import hotline.console.present.FlightText
@import hotline.console.message.MessageText
@import hotline.console.page.Format
@import java.util.List
@param hotline.console.page.PageContext page
@param List<String> references
@for(String reference : references)
  !{var notice = page.view().notices().notice(reference).orElse(null);}
  !{var message = page.view().messages().message(reference).orElse(null);}
  @if(notice != null)
    ${FlightText.link(page, notice)}
  @elseif(message != null)
    <a href="${page.messageUrl(reference)}">${page.text("message.from", new MessageText(page, message).kindName(), Format.party(message.from()))} ${page.time(message.signed())}</a>
  @elseif(reference.startsWith("I-"))
    <a href="${page.urlFor("/incidents/" + reference)}">${Format.isolateValue(reference)}</a>
  @elseif(page.view().breachClaims().breaches().stream().anyMatch(breach -> breach.by().id().equals(reference)))
    <a href="${page.urlFor("/breaches")}#b-${reference}">${page.text("exhibit.sort.breach")}</a>
  @else
    @template.part.details(page, Format.isolateWrappableValue(reference))
  @endif
@else
  –
@endfor
