//! Texts for refusals of the API and of the pages: the first sentence says what happened, the second what it means for the
//! seats or the money.

use std::borrow::Cow;

use api_types::problem::Code;
use locale::{Language, Translated};

#[derive(Clone, Debug)]
pub struct ProblemText {
    pub title: &'static str,
    pub explanation: Cow<'static, str>,
}

impl ProblemText {
    pub fn new(title: &'static str, explanation: impl Into<Cow<'static, str>>) -> Self {
        Self {
            title,
            explanation: explanation.into(),
        }
    }
}

/// A problem that the pages detect themselves. The API has no code for it.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(
    madsim,
    allow(dead_code, reason = "the simulator has no identity providers")
)]
pub enum PageProblem {
    EmailInvalid,
    EmailSeveral,
    EmailSpace,
    /// In its explanation, `{0}` stands for the character.
    EmailLetter,
    ProviderUnavailable,
    /// The identity provider has refused the sign-in, or its answer is out of date.
    ProviderRefused,
    AddressNotVerified,
    /// A page of another site has sent the form.
    ForeignForm,
}

impl PageProblem {
    pub fn text(self, language: Language) -> ProblemText {
        let [title, explanation] = *page_words(self).get(language);
        ProblemText::new(title, explanation)
    }
}

/// The text for a code of the API. `None`, and codes without a text of their own, read like an internal error.
pub fn problem_text(language: Language, code: impl Into<Option<Code>>) -> ProblemText {
    let code = code.into().unwrap_or(Code::INTERNAL);
    let [title, explanation] = *words(code).get(language);
    ProblemText::new(title, explanation)
}

/// Title and explanation.
#[rustfmt::skip] // one language a line
fn words(code: Code) -> Translated<[&'static str; 2]> {
    match code {
        Code::NOT_FOUND | Code::EVENT_UNKNOWN | Code::ORDER_UNKNOWN | Code::TICKET_UNKNOWN => Translated {
            en: ["Page not found", "The link may be incomplete, or the event may be over. To find an order, sign in with the email address you used to buy the tickets."],
            de: ["Seite nicht gefunden", "Vielleicht ist der Link unvollständig oder die Veranstaltung vorbei. Wenn Sie eine Bestellung suchen, melden Sie sich mit der E-Mail-Adresse an, mit der Sie bestellt haben."],
        },
        Code::EVENT_ARCHIVED => Translated {
            en: ["This event is archived.", "Tickets and receipts can still be downloaded. For anything else, the organizer has to restore the event first."],
            de: ["Diese Veranstaltung ist archiviert.", "Tickets und Belege lassen sich weiterhin herunterladen. Für alles andere muss der Veranstalter sie zuerst wiederherstellen."],
        },
        Code::EVENT_IN_USE => Translated {
            en: ["This event cannot be archived yet.", "It has to be over or cancelled, with no open reservations, payments, refunds, payouts or unsent emails."],
            de: ["Diese Veranstaltung kann noch nicht archiviert werden.", "Sie muss vorbei oder abgesagt sein, ohne offene Reservierungen, Zahlungen, Erstattungen, Auszahlungen oder ungesendete E-Mails."],
        },
        Code::EVENTS_MAX => Translated {
            en: ["The event limit has been reached.", "Nothing was changed. Archive past events, and try again."],
            de: ["Die Höchstzahl an Veranstaltungen ist erreicht.", "Nichts wurde geändert. Archivieren Sie vergangene Veranstaltungen, und versuchen Sie es noch einmal."],
        },
        Code::WEBHOOK_UNKNOWN => Translated {
            en: ["This webhook does not exist.", "It may have been deleted. Your webhooks are listed under “Organizer profile”."],
            de: ["Diesen Webhook gibt es nicht.", "Vielleicht wurde er gelöscht. Ihre Webhooks finden Sie unter „Veranstalterprofil“."],
        },
        Code::TICKET_USED => Translated {
            en: ["This ticket has already been used.", "It was scanned at the entrance and can no longer be changed."],
            de: ["Dieses Ticket wurde bereits verwendet.", "Es wurde am Einlass gescannt und kann nicht mehr geändert werden."],
        },
        Code::TICKETS_LATER => Translated {
            en: ["Your tickets will be delivered shortly before the event.", "Your order page shows the date. Your seats are confirmed, and you do not need to do anything."],
            de: ["Sie erhalten Ihre Tickets kurz vor der Veranstaltung.", "Auf der Seite Ihrer Bestellung steht, wann. Die Plätze gehören Ihnen, und Sie müssen nichts tun."],
        },
        Code::TICKET_PASSED_ON => Translated {
            en: ["This ticket now belongs to someone else.", "Only the new holder can use, transfer or return it."],
            de: ["Dieses Ticket gehört jetzt einer anderen Person.", "Nur diese Person kann es nutzen, weitergeben oder zurückgeben."],
        },
        Code::TICKET_PRINTED => Translated {
            en: ["This ticket was printed at the box office.", "Only the printed ticket is valid for entry."],
            de: ["Dieses Ticket wurde an der Kasse gedruckt.", "Am Einlass gilt nur das gedruckte Ticket."],
        },
        Code::TICKET_PERSONAL => Translated {
            en: ["Tickets for this event cannot be transferred.", "The organizer does not allow it. Your ticket stays valid."],
            de: ["Tickets dieser Veranstaltung können nicht weitergegeben werden.", "Der Veranstalter erlaubt es nicht. Ihr Ticket bleibt gültig."],
        },
        Code::TICKET_OFFERED => Translated {
            en: ["This ticket is already listed or being transferred.", "Remove the listing or cancel the transfer first."],
            de: ["Dieses Ticket wird bereits angeboten.", "Beenden Sie zuerst den Weiterverkauf oder die Weitergabe."],
        },
        Code::OFFER_ENDED => Translated {
            en: ["This offer is no longer available.", "It was cancelled or has expired. The ticket stays with its current holder."],
            de: ["Dieses Angebot ist beendet.", "Es wurde zurückgezogen oder ist abgelaufen. Das Ticket bleibt beim bisherigen Inhaber."],
        },
        Code::RETURNS_ENDED => Translated {
            en: ["Tickets can no longer be returned.", "Your ticket stays valid. Contact the organizer if you need help."],
            de: ["Tickets können nicht mehr zurückgegeben werden.", "Ihr Ticket bleibt gültig. Bei Fragen wenden Sie sich an den Veranstalter."],
        },
        Code::TICKET_BEING_BOUGHT => Translated {
            en: ["A buyer has reserved this ticket.", "If they pay, you get your refund. If not, you can remove the listing."],
            de: ["Jemand kauft diesen Platz gerade.", "Wenn die Person bezahlt, erhalten Sie Ihre Erstattung. Andernfalls können Sie das Angebot beenden."],
        },
        Code::AMOUNT_TOO_HIGH => Translated {
            en: ["The amount is too high.", "Nothing was refunded. Open the order again to see how much is left."],
            de: ["Der Betrag ist zu hoch.", "Es wurde nichts erstattet. Öffnen Sie die Bestellung neu, um zu sehen, wie viel übrig ist."],
        },
        Code::PAYMENT_DISPUTED => Translated {
            en: ["This payment was charged back.", "Nothing was refunded, because the customer would get the money twice."],
            de: ["Die Bank des Kunden hat die Zahlung zurückgebucht.", "Es wurde nichts erstattet, weil der Kunde das Geld sonst doppelt bekäme."],
        },
        Code::NOTHING_OWED => Translated {
            en: ["Nothing is owed for this order.", "No payout was recorded. The order’s history shows whether a colleague has paid it out."],
            de: ["Für diese Bestellung ist nichts offen.", "Es wurde keine Auszahlung gebucht. Der Verlauf der Bestellung zeigt, ob schon ausgezahlt wurde."],
        },
        Code::ORDER_IN_PAYMENT => Translated {
            en: ["This order is already paid or being paid.", "Nothing was changed, and no second payment was recorded. Open the order again to see its status."],
            de: ["Diese Bestellung ist schon bezahlt oder wird gerade bezahlt.", "Es wurde nichts geändert und keine zweite Zahlung gebucht. Öffnen Sie die Bestellung neu, um ihren Stand zu sehen."],
        },
        Code::IDEMPOTENCY_KEY_REUSED => Translated {
            en: ["This form was already submitted with different details.", "Your new entries were not saved. Reload the page and enter them again."],
            de: ["Dieses Formular wurde schon mit anderen Angaben gesendet.", "Ihre neuen Angaben wurden nicht gespeichert. Laden Sie die Seite neu und geben Sie sie noch einmal ein."],
        },
        Code::QUEUE_FULL => Translated {
            en: ["The waiting room is full.", "No one else can join right now. Try again later."],
            de: ["Der Warteraum ist voll.", "Er nimmt im Moment niemanden mehr auf. Versuchen Sie es später noch einmal."],
        },
        Code::OVERLOADED | Code::CLIENT_LIMIT_EXCEEDED | Code::RATE_LIMITED => Translated {
            en: ["We are very busy right now", "We will retry automatically in a moment. You keep your seats and your place in the queue."],
            de: ["Der Andrang ist gerade sehr groß", "Wir versuchen es gleich automatisch noch einmal. Ihre Plätze und Ihre Position in der Warteschlange bleiben erhalten."],
        },
        Code::NO_LEADER | Code::NO_REPLICA | Code::ORDER_NOT_HELD_YET | Code::NOT_READY | Code::DISK_FULL => Translated {
            en: ["This is taking longer than usual", "We will retry automatically. You keep your seats and your place in the queue."],
            de: ["Das dauert einen Moment länger", "Wir versuchen es automatisch noch einmal. Ihre Plätze und Ihre Position in der Warteschlange bleiben erhalten."],
        },
        Code::OUTCOME_UNKNOWN => Translated {
            en: ["Still processing", "We are waiting for confirmation and will check again. You will not be charged twice."],
            de: ["Noch in Bearbeitung", "Die Bestätigung steht noch aus. Wir fragen erneut nach, und es wird nichts doppelt abgebucht."],
        },
        Code::ROLE_MISSING => Translated {
            en: ["Your role does not allow this.", "An admin can change your role under “Organizer profile”."],
            de: ["Ihrer Rolle fehlt die Berechtigung dafür.", "Ein Admin kann Ihre Rolle unter „Veranstalterprofil“ ändern."],
        },
        Code::HOUSE_UNKNOWN => Translated {
            en: ["You are no longer a member of this team.", "Your other events are still there, under “Your events”."],
            de: ["Sie arbeiten nicht mehr für dieses Haus.", "Ihre anderen Veranstaltungen sind noch da, unter „Ihre Veranstaltungen“."],
        },
        Code::SEAT_TAKEN => Translated {
            en: ["Those seats are no longer available.", "At least one of them was just taken."],
            de: ["Diese Plätze sind nicht mehr verfügbar.", "Mindestens einer davon wurde gerade vergeben."],
        },
        Code::NOT_ENOUGH_SEATS => Translated {
            en: ["We could not find matching seats together.", "Try fewer tickets or a different price, or choose your own seats from the list."],
            de: ["Solche Plätze nebeneinander gibt es nicht mehr.", "Versuchen Sie weniger Tickets, einen anderen Preis, oder wählen Sie selbst in der Liste."],
        },
        Code::TOO_MANY_SEATS => Translated {
            en: ["Too many tickets for one order.", "Please select fewer seats."],
            de: ["Zu viele Tickets für eine Bestellung.", "Wählen Sie weniger Plätze."],
        },
        Code::ALLOWANCE_EXCEEDED => Translated {
            en: ["This would exceed the ticket limit per person.", "The limit includes tickets you already have or have reserved."],
            de: ["Damit wäre das Ticketlimit pro Person überschritten.", "Tickets, die Sie schon haben oder reserviert haben, zählen mit."],
        },
        Code::SINGLE_SEAT_LEFT => Translated {
            en: ["Your selection leaves a single empty seat.", "The organizer asks you not to leave single seats between bookings."],
            de: ["Ein Platz bliebe einzeln frei.", "Der Veranstalter bittet Sie, so zu wählen, dass zwischen anderen keiner übrig bleibt."],
        },
        Code::ORDER_NOT_REPLACEABLE => Translated {
            en: ["Your reserved seats cannot be part of a new selection.", "In this sale, seats you release go to other buyers first. Keep your seats, or select only different ones."],
            de: ["Ihre reservierten Plätze können nicht Teil einer neuen Auswahl sein.", "In diesem Verkauf sind zurückgegebene Plätze zuerst für andere frei. Behalten Sie Ihre, oder wählen Sie nur andere."],
        },
        Code::TOO_MANY_UNPAID => Translated {
            en: ["Please wait before reserving again.", "You have reserved seats too often or for too long without paying, so other buyers go first for now. Tickets you have bought stay valid."],
            de: ["Bitte warten Sie, bevor Sie erneut reservieren.", "Sie haben Plätze zu oft oder zu lange reserviert, ohne zu bezahlen. Jetzt sind erst andere an der Reihe. Gekaufte Tickets bleiben gültig."],
        },
        Code::CARD_LIMIT_EXCEEDED => Translated {
            en: ["This card has reached the ticket limit.", "Nothing was charged, and your seats are still reserved. Try another card."],
            de: ["Mit dieser Karte wurden schon zu viele Tickets bezahlt.", "Es wurde nichts abgebucht, und Ihre Plätze bleiben reserviert. Versuchen Sie eine andere Karte."],
        },
        Code::SALE_NOT_OPEN => Translated {
            en: ["The sale has not opened yet.", "Please come back when tickets go on sale."],
            de: ["Der Verkauf hat noch nicht begonnen.", "Kommen Sie zum Verkaufsstart wieder."],
        },
        Code::SALE_PAUSED => Translated {
            en: ["The sale is paused.", "You keep your seats and your place in the queue."],
            de: ["Der Verkauf ist unterbrochen.", "Ihre Plätze und Ihre Position in der Warteschlange bleiben erhalten."],
        },
        Code::SALE_CLOSED | Code::QUEUE_CLOSED => Translated {
            en: ["The sale is closed.", "Tickets that you have bought stay valid."],
            de: ["Der Verkauf ist beendet.", "Gekaufte Tickets bleiben gültig."],
        },
        Code::HOLD_EXPIRED | Code::ORDER_OVER => Translated {
            en: ["Your reservation has expired.", "Nothing was charged. Select your seats again: they may still be available."],
            de: ["Ihre Reservierung ist abgelaufen.", "Es wurde nichts abgebucht. Wählen Sie noch einmal: Vielleicht sind sie noch frei."],
        },
        Code::PAYMENT_DECLINED => Translated {
            en: ["Your payment was declined.", "Nothing was charged. Any pending amount on your account will be released automatically."],
            de: ["Ihre Zahlung wurde abgelehnt.", "Es wurde nichts abgebucht. Ein vorgemerkter Betrag wird automatisch wieder freigegeben."],
        },
        Code::AMOUNT_NOT_PAYABLE => Translated {
            en: ["This price cannot be paid online.", "Nothing was charged, and your seats are still reserved. Please contact the organizer."],
            de: ["Dieser Preis kann nicht online bezahlt werden.", "Es wurde nichts abgebucht, und Ihre Plätze bleiben reserviert. Bitte wenden Sie sich an den Veranstalter."],
        },
        Code::PASS_EXPIRED | Code::PASS_SPENT => Translated {
            en: ["Your turn has ended.", "You have 30 minutes to choose seats, or less if you hold seats for a long time without paying. You can try again once the queue is empty. Nothing was charged."],
            de: ["Ihre Zeit ist abgelaufen.", "Sie können 30 Minuten lang wählen, oder kürzer, wenn Sie Plätze lange behalten, ohne zu zahlen. Sobald niemand mehr wartet, können Sie wieder wählen. Es wurde nichts abgebucht."],
        },
        Code::SEAT_UNKNOWN | Code::SECTION_UNKNOWN | Code::ORDER_INVALID => Translated {
            en: ["These seats cannot be booked in one order.", "Please select your seats again. Nothing was charged."],
            de: ["Diese Plätze können nicht zusammen bestellt werden.", "Bitte wählen Sie noch einmal. Es wurde nichts abgebucht."],
        },
        Code::CODE_WRONG => Translated {
            en: ["Incorrect sign-in code.", "Check the most recent email."],
            de: ["Der Anmeldecode ist falsch.", "Sehen Sie in der neuesten E-Mail nach."],
        },
        Code::CODE_EXPIRED => Translated {
            en: ["This sign-in code is no longer valid.", "Please request a new one."],
            de: ["Dieser Anmeldecode gilt nicht mehr.", "Bitte fordern Sie einen neuen an."],
        },
        Code::TOO_MANY_CODES => Translated {
            en: ["Too many sign-in codes were requested for this email address.", "Check your inbox and spam folder, or try again later."],
            de: ["Für diese E-Mail-Adresse wurden zu viele Anmeldecodes angefordert.", "Sehen Sie in Ihrem Postfach nach, auch im Spam-Ordner, oder versuchen Sie es später noch einmal."],
        },
        Code::PASSKEY_INVALID => Translated {
            en: ["This passkey was not accepted.", "Try again, or use a sign-in code."],
            de: ["Dieser Passkey wurde nicht angenommen.", "Versuchen Sie es noch einmal, oder melden Sie sich mit einem Code an."],
        },
        Code::PASSKEY_REQUIRED => Translated {
            en: ["Your passkeys protect your staff role.", "Sign in with a passkey first. An operator can remove your passkeys if you have lost them."],
            de: ["Ihre Passkeys schützen Ihre Rolle im Team.", "Melden Sie sich zuerst mit einem Passkey an. Wenn Sie Ihre Passkeys verloren haben, kann ein Betreiber sie entfernen."],
        },
        Code::WALLET_UNAVAILABLE => Translated {
            en: ["Tickets cannot be added to this wallet at the moment", "Your tickets are still valid: show them on the ticket page or as a PDF."],
            de: ["Tickets lassen sich im Moment nicht zu diesem Wallet hinzufügen", "Ihre Tickets gelten auch so: Zeigen Sie den Code auf ihrer Seite oder das PDF."],
        },
        Code::SIGN_IN_UNAVAILABLE => Translated {
            en: ["We cannot send sign-in codes right now", "Please use another way to sign in, or come back later."],
            de: ["Wir können im Moment keine Anmeldecodes senden", "Bitte melden Sie sich auf einem anderen Weg an, oder kommen Sie später wieder."],
        },
        Code::BODY_INVALID => Translated {
            en: ["We could not read this form", "Nothing was changed. Go back and try again."],
            de: ["Wir konnten dieses Formular nicht lesen", "Nichts wurde geändert. Gehen Sie zurück, und versuchen Sie es noch einmal."],
        },
        _ => Translated {
            en: ["Something went wrong on our side", "Your seats and your money are safe. Please try again."],
            de: ["Bei uns ist etwas schiefgegangen", "Ihre Plätze und Ihr Geld sind sicher. Bitte versuchen Sie es noch einmal."],
        },
    }
}

/// Title and explanation.
#[rustfmt::skip] // one language a line
fn page_words(problem: PageProblem) -> Translated<[&'static str; 2]> {
    match problem {
        PageProblem::EmailInvalid => Translated {
            en: ["This email address is incomplete.", "Use the format name@example.org."],
            de: ["Das ist keine vollständige E-Mail-Adresse.", "Verwenden Sie das Format name@example.org."],
        },
        PageProblem::EmailSeveral => Translated {
            en: ["Enter only one email address.", "Your tickets will be linked to it."],
            de: ["Bitte geben Sie nur eine E-Mail-Adresse ein.", "Ihre Tickets werden dieser Adresse zugeordnet."],
        },
        PageProblem::EmailSpace => Translated {
            en: ["There is a space in this email address.", "Check whether a character is missing there, such as a dot."],
            de: ["In dieser E-Mail-Adresse ist ein Leerzeichen.", "Bitte sehen Sie nach, ob dort ein Zeichen fehlt, etwa ein Punkt."],
        },
        PageProblem::EmailLetter => Translated {
            en: ["This email address contains an invalid character.", "Please replace “{0}”, even if it looks right: it may be from another alphabet."],
            de: ["Diese E-Mail-Adresse enthält ein ungültiges Zeichen.", "Es ist „{0}“. Bitte ersetzen Sie es, auch wenn es richtig aussieht: Es kann aus einem anderen Alphabet sein."],
        },
        PageProblem::ProviderUnavailable => Translated {
            en: ["This sign-in provider is unavailable right now", "Try again in a minute, or get a sign-in code by email."],
            de: ["Dieser Anmeldedienst ist im Moment nicht erreichbar", "Versuchen Sie es in einer Minute noch einmal, oder melden Sie sich mit einem Code an, den wir an Ihre E-Mail-Adresse schicken."],
        },
        PageProblem::ProviderRefused => Translated {
            en: ["This sign-in is no longer valid", "It may have expired or already been used. Please sign in again."],
            de: ["Diese Anmeldung gilt nicht mehr", "Vielleicht hat sie zu lange gedauert, oder sie wurde schon verwendet. Bitte melden Sie sich noch einmal an."],
        },
        PageProblem::AddressNotVerified => Translated {
            en: ["This account has no confirmed email address", "Confirm your email address with that provider first, or get a sign-in code by email."],
            de: ["Dieses Konto hat keine bestätigte E-Mail-Adresse", "Bestätigen Sie dort zuerst Ihre Adresse, oder melden Sie sich mit einem Code an, den wir Ihnen schicken."],
        },
        PageProblem::ForeignForm => Translated {
            en: ["This request came from another site", "We blocked it for your security. Open the page on this site and try again."],
            de: ["Diese Anfrage kam von einer fremden Seite", "Zu Ihrer Sicherheit haben wir sie blockiert. Öffnen Sie die Seite hier, und versuchen Sie es noch einmal."],
        },
    }
}
