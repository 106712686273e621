namespace Actors.Tallying.Events;

/// <summary>The names of the answers to a scan, for the console and for exports.</summary>
public static class ScanAnswerTexts
{
    public static LocalizableText Describe(ScanAnswer answer) =>
        answer switch
        {
            ScanAnswer.Admitted => TranslatableIn("scan result", "Checked in"),
            ScanAnswer.Left => TranslatableIn("scan result", "Checked out"),
            ScanAnswer.Absent => TranslatableIn("scan result", "Was not inside"),
            ScanAnswer.Revoked => TranslatableIn("scan result", "Ticket revoked"),
            ScanAnswer.Blocked => TranslatableIn("scan result", "Ticket blocked"),
            ScanAnswer.Expired => TranslatableIn("scan result", "Ticket expired"),
            ScanAnswer.Early => TranslatableIn("scan result", "Ticket not valid yet"),
            ScanAnswer.WrongType => TranslatableIn("scan result", "Wrong ticket type"),
            ScanAnswer.WrongTime => TranslatableIn("scan result", "Wrong day or time"),
            ScanAnswer.Closed => TranslatableIn("scan result", "Zone closed"),
            ScanAnswer.Duplicate => TranslatableIn("scan result", "Already checked in"),
            ScanAnswer.Full => TranslatableIn("scan result", "Zone full"),
            ScanAnswer.Declined => TranslatableIn("scan result", "Turned away at the door"),
            ScanAnswer.Unknown => TranslatableIn("scan result", "Unknown ticket"),
            ScanAnswer.Foreign => TranslatableIn("scan result", "Ticket for another event"),
            ScanAnswer.Forged => TranslatableIn("scan result", "Invalid QR code"),
            ScanAnswer.Direction => TranslatableIn("scan result", "Wrong direction"),
            _ => TranslatableIn("scan result", "Not confirmed"),
        };
}
