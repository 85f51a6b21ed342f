### Back-office page with the translations of an event's or a house's texts.

title = Translations
more = Buyers see these texts in their language. Where a field is empty, they see the original. Save before you switch to another language.
languages = Language of the translation
no-texts = There are no texts to translate yet.
ticket-type = Ticket type
area = Ticket or extra
tier = Price tier
day = Day
question = Question
choice = Answer option
earlier-text = Earlier text
invalid = Use at most { $limit } printable characters, and one line for a name or a question.
refused = Nothing was saved. The translations are too long together, or a legal text is neither a link, an email address nor several words.
back = Back to the draft
outdated = Outdated translations
outdated-more = Their originals were changed or removed, so buyers no longer see them. Copy what you still need into the fields above.
delete-outdated = Save and delete outdated translations
notice = A text was changed after it was translated. Buyers see the original until you translate it again.
review = Review translations
