namespace Actors.Tallying.Events;

/// <summary>The names of zones, ticket types and answers, as staff see them.</summary>
public static class AdmissionTexts
{
    public static string GetZoneName(Language language, EntryRules rules, string zoneId) =>
        rules.FindZone(zoneId)?.Name ?? (zoneId == Zone.MainId ? language.L("Main entrance") : zoneId);

    public static string GetTypeName(EntryRules rules, string typeId) => rules.FindType(typeId)?.Name ?? typeId;

    public static string GetAnswerLabel(Language language, ScanAnswer answer) =>
        language.Translate(ScanAnswerTexts.Describe(answer));

    /// <param name="isUsedUp">Whether the ticket is a card without entries, which explains a duplicate better.</param>
    /// <param name="isInside">Whether the attendee is present. "Already checked in" would claim that.</param>
    public static string GetAnswerLabel(Language language, ScanAnswer answer, bool isUsedUp, bool isInside) =>
        answer switch
        {
            ScanAnswer.Duplicate when isUsedUp => language.P("scan result", "No entries left"),
            ScanAnswer.Duplicate when !isInside => language.P("scan result", "Ticket already used"),
            _ => GetAnswerLabel(language, answer),
        };
}
