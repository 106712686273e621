namespace Actors.Api.Auth;

/// <summary>Emails the owner of a staff account about changes of its credentials, so that a theft is noticed.</summary>
/// <remarks>A notice contains no link, and no text that an intruder could choose, such as a passkey's name.</remarks>
public sealed class CredentialNotices(
    MailQueue mails,
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    PublicOptions organisation,
    TimeProvider time
)
{
    /// <summary>Queues a notice if there is a mail server. It cannot be cancelled, as the change is stored.</summary>
    /// <param name="change">A sentence that says what changed.</param>
    public async Task SendAsync(StaffAccount account, LocalizableText change)
    {
        if (!mailServer.Current.IsSendingEnabled)
        {
            return;
        }

        var profile = organisations.Current;
        var language = profile.GetStaffLanguage(area: "console/*");
        var now = organisation.Zone.ToLocalTime(time.GetUtcNow());
        string[] paragraphs =
        [
            language.L("Hello {name},", account.Name),
            language.Translate(change),
            language.L(
                "This happened on {date} at {time}. If you expected it, you do not need to do anything.",
                language.FormatLongDate(DateOnly.FromDateTime(now)),
                language.FormatTime(TimeOnly.FromDateTime(now))
            ),
            language.L(
                "Otherwise, tell your administrator, and change or reset your password at once. Then check your "
                    + "passkeys and API keys in the console, under “My account”."
            ),
        ];
        var mail = new OutgoingMail(
            $"{StaffAccount.GetNoticeMailIdPrefix(account.Id)}credentials:{TokenSecret.CreateId()}",
            [new MailParty(account.Email, account.Name)],
            language.L("Security notice for your account on the {organisation} console", profile.Name),
            string.Join("\n\n", paragraphs)
        )
        {
            Language = language.Code,
        };
        await mails.EnqueueAsync(mail, CancellationToken.None);
    }
}
