<%-- An answer with its meaning; in a translation, by the phrase that an interpreter signs. --%>
@import hotline.console.page.Phrases
@param hotline.console.page.PageContext page
@param hotline.api.view.AnswerWord word
!{var phrases = Phrases.current();}
!{var meaning = phrases.hasTranslation("answer." + word) ? phrases.render("answer." + word) : page.word("message.answer", word);}
${page.text("message.word", word, meaning)}
