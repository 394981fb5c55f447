<%-- The coded phrases of one language beside the English ones, and who signed each. --%>
@import hotline.console.page.Format
@import hotline.console.page.Phrases
@import java.util.List
@param hotline.console.page.PageContext page
@param Phrases phrases
@param boolean signs
!{var language = phrases.language();}
!{var reviews = page.api().phraseReviews().reviews();}
!{var ticked = page.request().form().getOrDefault("wording", List.of());}
@template.part.table("ph-" + language.code(), heading = @`<span lang="${language.code()}">${language.name()}</span>`,
  columns = page.textColumns("phrases.columns"),
  aside = page.text("phrases.signed", phrases.countApproved(reviews), phrases.keys().size()),
  rows = @`
    @for(String key : phrases.keys())
      !{var wording = phrases.wordingDigest(key);}
      !{var review = phrases.findApproval(key, reviews).orElse(null);}
      <tr>
        <th scope="row"><label>
          @if(signs)
            <input type="checkbox" name="wording" value="${wording}" checked="${ticked.contains(wording)}">
          @endif
          <code>${key}</code>
        </label></th>
        <td><p lang="en" dir="ltr">${Phrases.ENGLISH.render(key)}</p></td>
        <td><p lang="${language.code()}" dir="${language.direction()}">${phrases.render(key)}</p></td>
        <td>
          @if(review == null)
            ${page.text("phrases.nobody")}
          @else
            ${Format.userText(review.officer())}, ${page.time(review.at())}
          @endif
        </td>
      </tr>
    @endfor
  `)
