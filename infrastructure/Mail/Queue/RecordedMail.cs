namespace Actors.Mail;

/// <summary>What a table records about an email to one person. It has no text, which can contain credentials.</summary>
/// <param name="Address">The address as <see cref="MailAddresses.GetKey"/> returns it.</param>
/// <param name="Error">The mail server's last error, or null.</param>
public sealed record RecordedMail(string Address, string? Error = null)
{
    /// <summary>The ID of the row in the mail queue if the email is still waiting there, or null.</summary>
    public string? QueuedId { get; init; }

    /// <summary>The time of the last or next attempt, if the table has it.</summary>
    public DateTimeOffset? At { get; init; }

    public string? Name { get; init; }

    public string? Subject { get; init; }
}
