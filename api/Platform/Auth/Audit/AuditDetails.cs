namespace Actors.Api.Auth;

/// <summary>
/// What a service tells the audit log about an action: the English text that <c>/api/audit</c> returns, the parts that
/// the console shows, and the subjects. Join strings, subjects and translated words with <c>+</c>.
/// </summary>
/// <remarks>Pass a personal value as a subject and not as a string, or an erasure will not find it.</remarks>
public sealed class AuditDetails
{
    private AuditDetails(string text, IReadOnlyList<AuditPart> parts, IReadOnlyList<AuditSubject> subjects)
    {
        Text = text;
        Parts = parts;
        Subjects = subjects;
    }

    public static AuditDetails None { get; } = new("", [], []);

    public string Text { get; }

    internal IReadOnlyList<AuditPart> Parts { get; }

    internal IReadOnlyList<AuditSubject> Subjects { get; }

    public static implicit operator AuditDetails(string text) => FromString(text);

    public static implicit operator AuditDetails(AuditSubject subject) => FromAuditSubject(subject);

    public static AuditDetails operator +(AuditDetails left, AuditDetails right) => Add(left, right);

    public static AuditDetails FromString(string text) =>
        string.IsNullOrEmpty(text) ? None : new(text, [new(text)], []);

    public static AuditDetails FromAuditSubject(AuditSubject subject) =>
        FromString(subject.ToString()).Concerning(subject);

    /// <summary>Returns words that the console shows in its user's language.</summary>
    /// <param name="text">The words as the API returns them.</param>
    public static AuditDetails Words(string text, LocalizableText shown) => new(text, [AuditPart.FromWords(shown)], []);

    /// <summary>Returns words that the API returns in English.</summary>
    public static AuditDetails Words(LocalizableText shown) => Words(shown.English, shown);

    /// <summary>Returns a text that the console shows only among an event's technical details.</summary>
    public static AuditDetails Technical(string text) => new(text, [], []);

    public static AuditDetails Add(AuditDetails left, AuditDetails right) =>
        new(left.Text + right.Text, [.. left.Parts, .. right.Parts], [.. left.Subjects, .. right.Subjects]);

    public static AuditDetails Join(string separator, IEnumerable<AuditDetails> items) =>
        items.DefaultIfEmpty(None).Aggregate((first, second) => first + separator + second);

    /// <summary>Returns a copy with further subjects, and the same text.</summary>
    public AuditDetails Concerning(params IEnumerable<AuditSubject> subjects) =>
        new(Text, Parts, [.. Subjects, .. subjects]);

    /// <summary>Returns a copy of an event that has these details.</summary>
    public AuditEvent ApplyTo(AuditEvent auditEvent)
    {
        var isPlain = Parts.All(part => part.IsValue()) && string.Concat(Parts.Select(part => part.Text)) == Text;
        return auditEvent with
        {
            About = Text,
            Details = isPlain ? null : Parts,
            Subjects = [.. auditEvent.Subjects, .. Subjects],
        };
    }

    /// <summary>Returns a copy in which each text that can come from a request has passed through a function.</summary>
    internal AuditDetails Map(Func<string, string> change) =>
        new(
            change(Text),
            [.. Parts.Select(part => part.IsValue() ? part with { Text = change(part.Text) } : part)],
            [.. Subjects.Select(subject => subject with { Id = change(subject.Id), Name = change(subject.Name) })]
        );
}
