namespace Actors.Api.Auth;

/// <summary>Creates the one-time links of staff accounts, and sends them by email.</summary>
/// <remarks>
/// The secret is in the URL's fragment, which browsers send neither to the server nor as a referrer. Opening a link
/// does not use it up, so a mail scanner cannot spoil it.
/// </remarks>
internal sealed class AccountLinks(
    MailQueue mails,
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    PublicOptions organisation,
    TimeProvider time
)
{
    public const string InvitationPath = "/console/invitation";
    public const string ResetPath = "/console/reset";
    public const string SetupPath = "/console/setup";

    public bool CanSendEmail => mailServer.Current.IsSendingEnabled;

    /// <summary>
    /// The base URL of the reset links that users request themselves, or null if they cannot. The request's Host header
    /// is never used, because an attacker could then send a user a link to another site.
    /// </summary>
    public string? SelfServiceBaseUrl => CanSendEmail ? organisations.Current.PublicUrl : null;

    public static byte[] Hash(string secret) => [.. TokenSecret.Hash(secret)];

    /// <summary>Creates a link. It works once it is stored.</summary>
    /// <param name="pageUrl">The absolute URL of the page that the link opens.</param>
    public (StaffLink Link, string Url) Create(string pageUrl, TimeSpan lifetime)
    {
        var secret = TokenSecret.Create();
        return (new StaffLink(Hash(secret), time.GetUtcNow() + lifetime), $"{pageUrl}#{secret}");
    }

    /// <summary>Queues an invitation or, if the account has a password, an email to reset it.</summary>
    public async Task SendAsync(StaffAccount account, StaffLink link, string url, CancellationToken cancellationToken)
    {
        var language = organisations.Current.GetStaffLanguage(area: "console/*");
        var isInvitation = account.PasswordHash is null;
        var name = organisations.Current.Name;
        var subject = isInvitation
            ? language.L("Your invitation to the {organisation} console", name)
            : language.L("Reset your password for the {organisation} console", name);
        var expiry = organisation.Zone.ToLocalTime(link.ExpiresAt);
        string[] paragraphs =
        [
            language.L("Hello {name},", account.Name),
            isInvitation
                ? language.L(
                    "You are invited to the {organisation} console. Open this link to choose your password:",
                    name
                )
                : language.L("Open this link to choose a new password:"),
            url,
            language.L(
                "The link works once, until {date} at {time}. If you did not expect this email, you can ignore it.",
                language.FormatLongDate(DateOnly.FromDateTime(expiry)),
                language.FormatTime(TimeOnly.FromDateTime(expiry))
            ),
        ];
        var mail = new OutgoingMail(
            link.GetMailId(account.Id),
            [new MailParty(account.Email, account.Name)],
            subject,
            string.Join("\n\n", paragraphs)
        )
        {
            Language = language.Code,
        };
        await mails.EnqueueAsync(mail, cancellationToken);
    }
}
