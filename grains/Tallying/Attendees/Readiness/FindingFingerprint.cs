namespace Actors.Tallying.Attendees;

/// <summary>Identifies the facts of a finding: its texts, and the tickets or classes that it lists.</summary>
/// <remarks>
/// The texts state the numbers, names and days, so a new kind of finding needs no code here. They are translated, so a
/// fingerprint names its language.
/// </remarks>
public static class FindingFingerprint
{
    public static string Create(ReadinessFinding finding, Language language)
    {
        var classes = finding.Tickets?.Classes?.Select(tickets => JsonSerializer.Serialize(tickets));
        var facts = new
        {
            finding.Message,
            finding.Reason,
            finding.Since,
            Ids = finding.Tickets?.Ids?.Order(),
            Classes = classes?.Order(StringComparer.Ordinal),
        };
        var hash = SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(facts));
        return $"{language.Code}.{Convert.ToHexStringLower(hash)}";
    }

    public static Language GetLanguage(string fingerprint) => Languages.Choose([fingerprint.Split('.')[0]]);
}
