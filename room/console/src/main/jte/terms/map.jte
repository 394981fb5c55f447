<%-- A map of the terms in force. terms-map.js adds their area and the shapes that differ in a proposal or draft. --%>
@import hotline.api.view.TermsState
@import hotline.console.terms.AgreementText
@import java.util.List
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
@param boolean drafting = false
!{var all = page.view().terms().currentTerms();}
!{var agreed = all.stream().filter(each -> each.state() == TermsState.IN_FORCE).flatMap(each -> new AgreementText(each).shapes().stream()).toList();}
<section class="pane terms-map" id="draw-pane" aria-labelledby="hm">
  @template.map.tools(page, drafting ? List.of("zone", "point", "line") : List.of())
  @template.map.chart(page, assets, withFlights = false)
  <div id="terms-shapes" data-live hidden>
    @for(var terms : drafting ? List.<hotline.api.view.TermsViews.Terms>of() : all)
      !{var agreement = new AgreementText(terms);}
      <span hidden data-shape="zone" data-positions="${agreement.areaCorners().orElse("")}"
            data-label="${page.text("clause.heading.area").toPlainText()}"></span>
      @for(var shape : agreement.shapes())
        @if(!agreed.contains(shape))
          <span hidden data-shape="${shape.type()}" data-positions="${shape.positions()}"
                data-label="${page.text("format.remark", shape.title(), page.word("terms.state", terms.state())).toPlainText()}"></span>
        @endif
      @endfor
    @endfor
  </div>
</section>
