namespace Actors.Api.Tallying;

/// <summary>The names of zones, ticket types and answers, as staff see them.</summary>
internal static class AdmissionTexts
{
    public static string GetZoneName(Language language, EntryRules rules, string zoneId) =>
        rules.FindZone(zoneId)?.Name ?? (zoneId == Zone.MainId ? language.L("Main entrance") : zoneId);

    public static string GetTypeName(EntryRules rules, string typeId) => rules.FindType(typeId)?.Name ?? typeId;

    public static string GetAnswerLabel(Language language, ScanAnswer answer) =>
        answer switch
        {
            ScanAnswer.Admitted => language.P("scan result", "Checked in"),
            ScanAnswer.Left => language.P("scan result", "Checked out"),
            ScanAnswer.Absent => language.P("scan result", "Was not inside"),
            ScanAnswer.Revoked => language.P("scan result", "Ticket revoked"),
            ScanAnswer.Blocked => language.P("scan result", "Ticket blocked"),
            ScanAnswer.Expired => language.P("scan result", "Ticket expired"),
            ScanAnswer.Early => language.P("scan result", "Ticket not valid yet"),
            ScanAnswer.WrongType => language.P("scan result", "Wrong ticket type"),
            ScanAnswer.WrongTime => language.P("scan result", "Wrong day or time"),
            ScanAnswer.Closed => language.P("scan result", "Zone closed"),
            ScanAnswer.Duplicate => language.P("scan result", "Already checked in"),
            ScanAnswer.Full => language.P("scan result", "Zone full"),
            ScanAnswer.Declined => language.P("scan result", "Turned away at the door"),
            ScanAnswer.Unknown => language.P("scan result", "Unknown ticket"),
            ScanAnswer.Foreign => language.P("scan result", "Ticket for another event"),
            ScanAnswer.Forged => language.P("scan result", "Invalid QR code"),
            ScanAnswer.Direction => language.P("scan result", "Wrong direction"),
            _ => language.P("scan result", "Not confirmed"),
        };
}
