namespace Actors.Privacy;

/// <summary>
/// Identifies the copies of a record in emails, webhook deliveries and the audit log. It is stored with an erasure until
/// that is complete.
/// </summary>
public sealed record RecordTraces
{
    public static RecordTraces None { get; } = new();

    /// <summary>The IDs of emails about the record.</summary>
    public IReadOnlyList<string> MailIds { get; init; } = [];

    /// <summary>Emails whose IDs start with one of these texts are about the record.</summary>
    public IReadOnlyList<string> MailIdPrefixes { get; init; } = [];

    /// <summary>The person's email addresses, which are in the keys of all emails to that person.</summary>
    public IReadOnlyList<string> MailRecipients { get; init; } = [];

    public IReadOnlyList<WebhookTrace> Webhooks { get; init; } = [];

    /// <summary>The subjects under which audit events can have personal values, such as a user ID.</summary>
    public IReadOnlyList<AuditTrace> Audit { get; init; } = [];
}

/// <summary>Matches the webhook deliveries that have a property with this value, at any depth of their body.</summary>
/// <param name="TypePrefix">The start of the event type, such as <c>tally.</c>.</param>
/// <param name="Value">A string, or the digits of a number.</param>
public sealed record WebhookTrace(string TypePrefix, string Property, string Value);

/// <summary>Matches the audit events that concern a subject. They lose its ID and its name.</summary>
/// <param name="KeepsId">Whether the ID is not personal, so that events without the name stay as they are.</param>
public sealed record AuditTrace(AuditSubject Subject, bool KeepsId = false);
