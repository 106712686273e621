namespace Actors.Tallying.Sources;

/// <summary>An email about a sign-up that has a link instead of a ticket.</summary>
/// <param name="Until">The deadline that the email states, or after which it is no longer worth sending.</param>
internal sealed record SignUpNotice(SignUpNoticeKind Kind, SignUpRecipient Recipient, string Path, DateTimeOffset Until)
{
    /// <summary>How long a notice without a deadline may wait, about as long as the mail queue retries.</summary>
    public static TimeSpan DefaultLifetime { get; } = TimeSpan.FromDays(3);

    /// <summary>Tells apart the emails of one kind and sign-up.</summary>
    public long Number { get; init; } = Until.ToUnixTimeSeconds();

    /// <summary>The key that resets the mailbox's quota, or null if the email does not offer that.</summary>
    public Guid? ResetKey { get; init; }

    /// <summary>When the hold of an unconfirmed sign-up ends, or null if it has none.</summary>
    public DateTimeOffset? HeldUntil { get; init; }

    /// <summary>The sessions that have room, but no hold. Null stands for an event without sessions.</summary>
    public ImmutableArray<Guid?> Unreserved { get; init; } = [];

    /// <summary>The sessions in which confirming would join the waiting list, in the same form.</summary>
    public ImmutableArray<Guid?> WaitingOnly { get; init; } = [];

    /// <summary>The sessions that it is about, in order.</summary>
    public ImmutableArray<EventSession> Sessions { get; init; } = [];

    /// <summary>The ID of the ticket type, or null.</summary>
    public string? Type { get; init; }

    /// <summary>The number of places in each session.</summary>
    public int Places { get; init; } = 1;

    /// <summary>See <see cref="SignUp.FormId"/>.</summary>
    public Guid Form { get; init; } = Recipient.SignUp;

    public string MailId => new SignUpNoticeId(Recipient.Campaign, Recipient.SignUp, Form, Kind, Number).ToString();

    public static string GetIdPrefix(string campaign) => $"sign-up:{campaign}:";

    public static string GetIdPrefix(string campaign, Guid signUp) => $"{GetIdPrefix(campaign)}{signUp:N}:";
}
