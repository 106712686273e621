namespace Actors.Privacy;

/// <summary>Removes a subject from an audit event. Case is ignored, and URL-encoded values are found too.</summary>
internal static class AuditRedactor
{
    private const string Placeholder = "[erased]";

    /// <param name="original">An event that concerns the trace's subject.</param>
    public static AuditEvent Redact(AuditEvent original, AuditTrace trace)
    {
        if (trace.Subject.IsActor())
        {
            return WithoutActor(original);
        }

        var named = original.Subjects.Where(subject => subject.Name.Length > 0 && IsSame(subject, trace.Subject));
        var redacted = named.Aggregate(original, RemoveName);
        return trace.KeepsId ? redacted : GetSpellings(trace.Subject.Id).Aggregate(redacted, Remove);
    }

    /// <summary>The texts have a name only after its ID. The console can show it alone.</summary>
    private static AuditEvent RemoveName(AuditEvent original, AuditSubject subject)
    {
        var redacted = Remove(original, subject.ToString());
        return redacted with { Details = Replace(redacted.Details, subject.Name) };
    }

    private static AuditEvent Remove(AuditEvent original, string value)
    {
        // The HTTP method or the name of a console action comes before the path, and is never personal.
        var pathStart = original.What.AsSpan().IndexOf('/');
        var redacted = original with
        {
            What =
                pathStart < 0 ? original.What : original.What[..pathStart] + Replace(original.What[pathStart..], value),
            About = Replace(original.About, value),
            Details = Replace(original.Details, value),
            Subjects = [.. original.Subjects.Where(subject => !IsSpelled(subject, value))],
        };
        return IsCaller(original, value) ? WithoutActor(redacted) : redacted;
    }

    /// <summary>The IP address belongs to the caller, so it goes with the name.</summary>
    private static AuditEvent WithoutActor(AuditEvent original) =>
        original with
        {
            Who = Placeholder,
            ActorId = "",
            Address = "",
        };

    private static bool IsSame(AuditSubject first, AuditSubject second) =>
        first.Kind == second.Kind && first.Id.Equals(second.Id, StringComparison.OrdinalIgnoreCase);

    private static bool IsSpelled(AuditSubject subject, string value) =>
        subject.ToString().Equals(value, StringComparison.OrdinalIgnoreCase)
        || subject.Id.Equals(ColumnText.Truncate(value), StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<string> GetSpellings(string value)
    {
        var escaped = Uri.EscapeDataString(value);
        string[] spellings = [value, escaped, escaped.Replace("%40", "@", StringComparison.Ordinal)];
        return spellings.Distinct(StringComparer.Ordinal);
    }

    /// <summary>
    /// Returns whether a value is the caller's whole name or ID. An employee who merely shares a surname with the
    /// erased person stays accountable.
    /// </summary>
    private static bool IsCaller(AuditEvent auditEvent, string value) =>
        auditEvent.ActorId.Equals(value, StringComparison.OrdinalIgnoreCase)
        || auditEvent.Who.Equals($"{value} ({auditEvent.ActorId})", StringComparison.OrdinalIgnoreCase);

    private static List<AuditPart>? Replace(IReadOnlyList<AuditPart>? parts, string value) =>
        parts?.Select(part => part.IsValue() ? part with { Text = Replace(part.Text, value) } : part).ToList();

    /// <summary>Replaces the occurrences that are whole words. Earlier placeholders are left alone.</summary>
    private static string Replace(string text, string value) =>
        text.Contains(value, StringComparison.OrdinalIgnoreCase)
            ? string.Join(Placeholder, text.Split(Placeholder).Select(part => ReplaceWords(part, value)))
            : text;

    private static string ReplaceWords(string text, string value)
    {
        var index = text.IndexOf(value, StringComparison.OrdinalIgnoreCase);
        while (index >= 0)
        {
            var end = index + value.Length;
            var next = index + 1;
            if (!IsWordCharacter(text, index - 1) && !IsWordCharacter(text, end))
            {
                text = $"{text[..index]}{Placeholder}{text[end..]}";
                next = index + Placeholder.Length;
            }

            index = text.IndexOf(value, next, StringComparison.OrdinalIgnoreCase);
        }

        return text;
    }

    private static bool IsWordCharacter(string text, int index) =>
        index >= 0 && index < text.Length && char.IsLetterOrDigit(text[index]);
}
