namespace Actors.Mail;

/// <summary>An email to send.</summary>
/// <param name="Id">The idempotency key. The Message-ID header is derived from it.</param>
public sealed record OutgoingMail(string Id, ImmutableArray<MailParty> To, string Subject, string Text)
{
    public ImmutableArray<MailParty> Cc { get; init; } = [];

    /// <summary>In an email of a <see cref="StaffMailKind"/>, the address of a member of the public, or null.</summary>
    public string? PublicRecipient { get; init; }

    /// <summary>The address for replies, or null for the organisation's contact address.</summary>
    public MailParty? ReplyTo { get; init; }

    /// <summary>The Message-ID of the email that this one answers, or null. A malformed one is left out.</summary>
    public string? InReplyTo { get; init; }

    /// <summary>
    /// The name of the mailing that the email is part of, or null if a person is waiting for it. Awaited emails are
    /// sent first, and mailings take turns.
    /// </summary>
    public string? Mailing { get; init; }

    /// <summary>HTML from <see cref="MailBuilder"/> or a template, or null to derive it from the text.</summary>
    public string? Html { get; init; }

    /// <summary>The code of the language in which the email is written, or null for the default language.</summary>
    public string? Language { get; init; }

    /// <summary>HTML that the layout shows on the organisation's colour above the content, or null.</summary>
    public string? Banner { get; init; }

    /// <summary>The privacy link that the layout shows if the organisation has set none, or null.</summary>
    public string? DefaultPrivacyUrl { get; init; }

    /// <summary>
    /// When the email becomes useless, or null. Until then it is sent ahead of other email. Afterwards it is not sent,
    /// and its recipient is deleted from the queue.
    /// </summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    public MailCalendar? Calendar { get; init; }

    public ImmutableArray<MailAttachment> Attachments { get; init; } = [];
}
