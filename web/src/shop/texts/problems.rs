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
            en: ["This page does not exist", "The address may be incomplete, or the event is over. If you look for an order, sign in with the address that you bought with."],
            de: ["Diese Seite gibt es nicht", "Vielleicht ist die Adresse unvollständig oder die Veranstaltung vorbei. Wenn Sie eine Bestellung suchen, melden Sie sich mit der Adresse an, mit der Sie gekauft haben."],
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
            en: ["There is no room for another event.", "Nothing was changed. Archive past events, and try again."],
            de: ["Für eine weitere Veranstaltung ist kein Platz.", "Nichts wurde geändert. Archivieren Sie vergangene Veranstaltungen, und versuchen Sie es noch einmal."],
        },
        Code::WEBHOOK_UNKNOWN => Translated {
            en: ["This webhook does not exist.", "It may have been deleted. Your webhooks are listed under “Our house”."],
            de: ["Diesen Webhook gibt es nicht.", "Vielleicht wurde er gelöscht. Ihre Webhooks finden Sie unter „Unser Haus“."],
        },
        Code::TICKET_USED => Translated {
            en: ["This ticket was used.", "Somebody has come in with it, so it stays as it is."],
            de: ["Diese Karte wurde benutzt.", "Mit ihr ist schon jemand hineingegangen, deshalb bleibt sie, wie sie ist."],
        },
        Code::TICKETS_LATER => Translated {
            en: ["Your tickets come shortly before the event.", "The page of your order says when. They are yours, and you need to do nothing."],
            de: ["Ihre Karten kommen kurz vor der Veranstaltung.", "Auf der Seite Ihrer Bestellung steht, wann. Die Plätze gehören Ihnen, und Sie müssen nichts tun."],
        },
        Code::TICKET_PASSED_ON => Translated {
            en: ["This ticket belongs to somebody else now.", "Only that person can use it, pass it on or return it."],
            de: ["Diese Karte gehört jetzt jemand anderem.", "Nur diese Person kann sie benutzen, weitergeben oder zurückgeben."],
        },
        Code::TICKET_PRINTED => Translated {
            en: ["This ticket was printed at the box office.", "Only the paper lets you in."],
            de: ["Diese Karte wurde an der Kasse gedruckt.", "Nur mit dem Papier kommen Sie hinein."],
        },
        Code::TICKET_PERSONAL => Translated {
            en: ["Tickets of this event cannot be passed on.", "The organizer does not allow it. Your ticket stays valid."],
            de: ["Karten dieser Veranstaltung können nicht weitergegeben werden.", "Der Veranstalter erlaubt es nicht. Ihre Karte bleibt gültig."],
        },
        Code::TICKET_OFFERED => Translated {
            en: ["This ticket is on offer already.", "It is for sale or offered to somebody. Take it back first."],
            de: ["Diese Karte ist schon angeboten.", "Sie steht zum Verkauf oder ist jemandem angeboten. Nehmen Sie sie zuerst zurück."],
        },
        Code::OFFER_ENDED => Translated {
            en: ["This offer has ended.", "It was taken back, or its time is over. The ticket stays with the person who had it."],
            de: ["Dieses Angebot ist beendet.", "Es wurde zurückgenommen, oder seine Zeit ist vorbei. Die Karte bleibt bei der Person, die sie hatte."],
        },
        Code::RETURNS_ENDED => Translated {
            en: ["Tickets cannot be returned any more.", "Your ticket stays valid. You can ask the organizer."],
            de: ["Karten können nicht mehr zurückgegeben werden.", "Ihre Karte bleibt gültig. Sie können den Veranstalter fragen."],
        },
        Code::TICKET_BEING_BOUGHT => Translated {
            en: ["Somebody is buying this seat right now.", "If they pay, you get your money back. If they do not, you can take the ticket back."],
            de: ["Jemand kauft diesen Platz gerade.", "Wenn die Person bezahlt, bekommen Sie Ihr Geld zurück. Sonst können Sie die Karte zurücknehmen."],
        },
        Code::AMOUNT_TOO_HIGH => Translated {
            en: ["The amount is too high.", "Nothing was refunded. Open the order again to see how much is left."],
            de: ["Der Betrag ist zu hoch.", "Es wurde nichts erstattet. Öffnen Sie die Bestellung neu, um zu sehen, wie viel übrig ist."],
        },
        Code::PAYMENT_DISPUTED => Translated {
            en: ["The customer’s bank has taken the payment back.", "Nothing was refunded, because the customer would get the money twice."],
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
            en: ["This form was already sent with other entries.", "Your new entries were not saved. Reload the page and enter them again."],
            de: ["Dieses Formular wurde schon mit anderen Angaben gesendet.", "Ihre neuen Angaben wurden nicht gespeichert. Laden Sie die Seite neu und geben Sie sie noch einmal ein."],
        },
        Code::QUEUE_FULL => Translated {
            en: ["The waiting room is full.", "It accepts no more people at the moment. Try again later."],
            de: ["Der Warteraum ist voll.", "Er nimmt im Moment niemanden mehr auf. Versuchen Sie es später noch einmal."],
        },
        Code::OVERLOADED | Code::CLIENT_LIMIT_EXCEEDED | Code::RATE_LIMITED => Translated {
            en: ["Too many people this second", "We try again in a moment, you need not do anything. Your seats and your place in the queue are kept."],
            de: ["In dieser Sekunde sind es zu viele", "Wir versuchen es gleich noch einmal, Sie müssen nichts tun. Ihre Plätze und Ihr Platz in der Reihe bleiben."],
        },
        Code::NO_LEADER | Code::NO_REPLICA | Code::ORDER_NOT_HELD_YET | Code::NOT_READY | Code::DISK_FULL => Translated {
            en: ["This takes a moment longer", "We try again by ourselves. Nothing is lost: your seats and your place in the queue are kept."],
            de: ["Das dauert einen Moment länger", "Wir versuchen es von selbst noch einmal. Nichts geht verloren: Ihre Plätze und Ihr Platz in der Reihe bleiben."],
        },
        Code::OUTCOME_UNKNOWN => Translated {
            en: ["Still asking", "The answer has not arrived yet. We ask again, and you never pay twice."],
            de: ["Wir fragen noch", "Die Antwort ist noch nicht da. Wir fragen noch einmal, und Sie bezahlen nie doppelt."],
        },
        Code::ROLE_MISSING => Translated {
            en: ["Your task does not include this.", "Somebody who can do everything in your house can change that, under “Our house”."],
            de: ["Das gehört nicht zu Ihrer Aufgabe.", "Wer in Ihrem Haus alles tun kann, ändert das unter „Unser Haus“."],
        },
        Code::HOUSE_UNKNOWN => Translated {
            en: ["You do not work for this house any more.", "Your other events are still there, under “Your events”."],
            de: ["Sie arbeiten nicht mehr für dieses Haus.", "Ihre anderen Veranstaltungen sind noch da, unter „Ihre Veranstaltungen“."],
        },
        Code::SEAT_TAKEN => Translated {
            en: ["Somebody was faster.", "At least one of these seats went a moment ago."],
            de: ["Jemand war schneller.", "Mindestens einer dieser Plätze ist gerade vergeben worden."],
        },
        Code::NOT_ENOUGH_SEATS => Translated {
            en: ["We found no such seats side by side.", "Try fewer tickets, another price, or choose them yourself in the list."],
            de: ["Solche Plätze nebeneinander gibt es nicht mehr.", "Versuchen Sie weniger Tickets, einen anderen Preis, oder wählen Sie selbst in der Liste."],
        },
        Code::TOO_MANY_SEATS => Translated {
            en: ["Too many tickets for one order.", "Choose fewer seats, please."],
            de: ["Zu viele Tickets für eine Bestellung.", "Wählen Sie weniger Plätze."],
        },
        Code::ALLOWANCE_EXCEEDED => Translated {
            en: ["That is more than one person can buy.", "Tickets that you already have or have reserved count as well."],
            de: ["So viele kann eine Person nicht kaufen.", "Tickets, die Sie schon haben oder reserviert haben, zählen mit."],
        },
        Code::SINGLE_SEAT_LEFT => Translated {
            en: ["One seat would stay free alone.", "The organizer asks you to choose so that none is left between others."],
            de: ["Ein Platz bliebe einzeln frei.", "Der Veranstalter bittet Sie, so zu wählen, dass zwischen anderen keiner übrig bleibt."],
        },
        Code::ORDER_NOT_REPLACEABLE => Translated {
            en: ["Your reserved seats cannot be part of another choice.", "In this sale, seats that you give back are free for others first. Keep yours, or choose only others."],
            de: ["Ihre reservierten Plätze können nicht Teil einer neuen Auswahl sein.", "In diesem Verkauf sind zurückgegebene Plätze zuerst für andere frei. Behalten Sie Ihre, oder wählen Sie nur andere."],
        },
        Code::TOO_MANY_UNPAID => Translated {
            en: ["Please pause for a while.", "You kept seats for a long time, or many times, and did not pay them. Now others go first. Tickets that you have bought stay valid."],
            de: ["Bitte machen Sie eine Pause.", "Sie haben Plätze lange oder oft behalten und nicht bezahlt. Jetzt sind erst andere an der Reihe. Gekaufte Tickets bleiben gültig."],
        },
        Code::CARD_LIMIT_EXCEEDED => Translated {
            en: ["This card has paid for too many tickets.", "Nothing was charged, and your seats are still yours. Try another card."],
            de: ["Mit dieser Karte wurden schon zu viele Tickets bezahlt.", "Es wurde nichts abgebucht, und Ihre Plätze gehören noch Ihnen. Versuchen Sie eine andere Karte."],
        },
        Code::SALE_NOT_OPEN => Translated {
            en: ["The sale has not opened yet.", "Come back at the opening time."],
            de: ["Der Verkauf hat noch nicht begonnen.", "Kommen Sie zum Verkaufsstart wieder."],
        },
        Code::SALE_PAUSED => Translated {
            en: ["The sale is paused.", "Your place and your seats are kept."],
            de: ["Der Verkauf ist unterbrochen.", "Ihr Platz in der Reihe und Ihre Plätze bleiben."],
        },
        Code::SALE_CLOSED | Code::QUEUE_CLOSED => Translated {
            en: ["The sale is closed.", "Tickets that you have bought stay valid."],
            de: ["Der Verkauf ist beendet.", "Gekaufte Tickets bleiben gültig."],
        },
        Code::HOLD_EXPIRED | Code::ORDER_OVER => Translated {
            en: ["The time for these seats is over.", "Nothing was charged. Choose again: they may still be free."],
            de: ["Die Zeit für diese Plätze ist um.", "Es wurde nichts abgebucht. Wählen Sie noch einmal: Vielleicht sind sie noch frei."],
        },
        Code::PAYMENT_DECLINED => Translated {
            en: ["Your bank said no.", "Nothing was charged. A reserved amount disappears from your account by itself."],
            de: ["Ihre Bank hat abgelehnt.", "Es wurde nichts abgebucht. Ein vorgemerkter Betrag verschwindet von selbst von Ihrem Konto."],
        },
        Code::AMOUNT_NOT_PAYABLE => Translated {
            en: ["This price cannot be paid online.", "Nothing was charged, and your seats are still yours. Please ask the organizer."],
            de: ["Dieser Preis kann nicht online bezahlt werden.", "Es wurde nichts abgebucht, und Ihre Plätze gehören noch Ihnen. Bitte fragen Sie den Veranstalter."],
        },
        Code::PASS_EXPIRED | Code::PASS_SPENT => Translated {
            en: ["Your turn ended.", "You can choose for 30 minutes, or shorter if you keep seats for long without paying. When nobody is waiting, you can choose again. Nothing was charged."],
            de: ["Ihre Zeit ist abgelaufen.", "Sie können 30 Minuten lang wählen, oder kürzer, wenn Sie Plätze lange behalten, ohne zu zahlen. Sobald niemand mehr wartet, können Sie wieder wählen. Es wurde nichts abgebucht."],
        },
        Code::SEAT_UNKNOWN | Code::SECTION_UNKNOWN | Code::ORDER_INVALID => Translated {
            en: ["These seats cannot be one order.", "Choose again, please. Nothing was charged."],
            de: ["Diese Plätze können keine gemeinsame Bestellung sein.", "Bitte wählen Sie noch einmal. Es wurde nichts abgebucht."],
        },
        Code::CODE_WRONG => Translated {
            en: ["That is not the code.", "Look in the newest mail."],
            de: ["Das ist nicht der Code.", "Sehen Sie in der neuesten Mail nach."],
        },
        Code::CODE_EXPIRED => Translated {
            en: ["This code is no longer valid.", "Send yourself a new one."],
            de: ["Dieser Code gilt nicht mehr.", "Lassen Sie sich einen neuen schicken."],
        },
        Code::TOO_MANY_CODES => Translated {
            en: ["We have sent many codes to this address.", "Look in your mailbox, also in the spam folder, or try again later."],
            de: ["Wir haben schon viele Codes an diese Adresse geschickt.", "Sehen Sie in Ihrem Postfach nach, auch im Spam-Ordner, oder versuchen Sie es später noch einmal."],
        },
        Code::PASSKEY_INVALID => Translated {
            en: ["This passkey was not accepted.", "Try it again, or sign in with a code."],
            de: ["Dieser Passkey wurde nicht angenommen.", "Versuchen Sie es noch einmal, oder melden Sie sich mit einem Code an."],
        },
        Code::PASSKEY_REQUIRED => Translated {
            en: ["Your passkeys protect your staff role.", "Sign in with a passkey first. An operator can remove your passkeys if you have lost them."],
            de: ["Ihre Passkeys schützen Ihre Rolle im Team.", "Melden Sie sich zuerst mit einem Passkey an. Wenn Sie Ihre Passkeys verloren haben, kann ein Betreiber sie entfernen."],
        },
        Code::WALLET_UNAVAILABLE => Translated {
            en: ["Tickets cannot be added to this wallet at the moment", "Your tickets are valid as they are: show the code on their page, or the PDF."],
            de: ["Tickets lassen sich im Moment nicht zu diesem Wallet hinzufügen", "Ihre Tickets gelten auch so: Zeigen Sie den Code auf ihrer Seite oder das PDF."],
        },
        Code::SIGN_IN_UNAVAILABLE => Translated {
            en: ["We cannot send codes at the moment", "Please use another way to sign in, or come back later."],
            de: ["Wir können im Moment keine Codes verschicken", "Bitte melden Sie sich auf einem anderen Weg an, oder kommen Sie später wieder."],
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
            en: ["This is not a complete e-mail address.", "It looks like name@example.org."],
            de: ["Das ist keine vollständige E-Mail-Adresse.", "Sie sieht aus wie name@example.org."],
        },
        PageProblem::EmailSeveral => Translated {
            en: ["These are several e-mail addresses.", "Please enter the one to which your tickets shall belong."],
            de: ["Das sind mehrere E-Mail-Adressen.", "Bitte geben Sie die eine ein, zu der Ihre Tickets gehören sollen."],
        },
        PageProblem::EmailSpace => Translated {
            en: ["There is a space in this e-mail address.", "Please look whether a letter is missing there, such as a dot."],
            de: ["In dieser E-Mail-Adresse ist ein Leerzeichen.", "Bitte sehen Sie nach, ob dort ein Zeichen fehlt, etwa ein Punkt."],
        },
        PageProblem::EmailLetter => Translated {
            en: ["One letter does not belong into this e-mail address.", "It is “{0}”. Please replace it, also if it looks right: it may be from another alphabet."],
            de: ["Ein Zeichen gehört nicht in diese E-Mail-Adresse.", "Es ist „{0}“. Bitte ersetzen Sie es, auch wenn es richtig aussieht: Es kann aus einem anderen Alphabet sein."],
        },
        PageProblem::ProviderUnavailable => Translated {
            en: ["This account cannot be reached at the moment", "Try again in a minute, or sign in with a code that we send to your e-mail address."],
            de: ["Dieses Konto ist im Moment nicht erreichbar", "Versuchen Sie es in einer Minute noch einmal, oder melden Sie sich mit einem Code an, den wir an Ihre E-Mail-Adresse schicken."],
        },
        PageProblem::ProviderRefused => Translated {
            en: ["This sign-in is no longer valid", "It may have taken too long, or was used before. Please sign in again."],
            de: ["Diese Anmeldung gilt nicht mehr", "Vielleicht hat sie zu lange gedauert, oder sie wurde schon verwendet. Bitte melden Sie sich noch einmal an."],
        },
        PageProblem::AddressNotVerified => Translated {
            en: ["This account has no confirmed e-mail address", "Confirm your address there first, or sign in with a code that we send you."],
            de: ["Dieses Konto hat keine bestätigte E-Mail-Adresse", "Bestätigen Sie dort zuerst Ihre Adresse, oder melden Sie sich mit einem Code an, den wir Ihnen schicken."],
        },
        PageProblem::ForeignForm => Translated {
            en: ["This came from another site", "For your safety we did nothing. Open the page here and try again."],
            de: ["Das kam von einer fremden Seite", "Zu Ihrer Sicherheit haben wir nichts getan. Öffnen Sie die Seite hier, und versuchen Sie es noch einmal."],
        },
    }
}
