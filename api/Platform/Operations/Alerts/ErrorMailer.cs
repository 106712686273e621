namespace Actors.Api.Operations;

/// <summary>
/// Writes and sends the emails about errors. They bypass the queue, which needs the database and a silo.
/// </summary>
internal sealed partial class ErrorMailer(
    DirectMailer mailer,
    MailServerProvider mailServer,
    StaffAccountStore accounts,
    OrganisationProvider organisations,
    TimeProvider time,
    ILogger<ErrorMailer> logger
)
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMinutes(1);

    private ImmutableArray<string> _administrators = [];
    private long? _failedTimestamp;

    /// <summary>Whether there is a mail server and a recipient.</summary>
    public bool CanSend => mailServer.Current.IsSendingEnabled && !Recipients.IsEmpty;

    /// <summary>With single sign-on or API keys alone, the only known address is the organisation's.</summary>
    private ImmutableArray<string> Recipients =>
        _administrators.IsEmpty && organisations.Current.ContactEmail is { } contact ? [contact] : _administrators;

    /// <summary>Reads the administrators' addresses. If the database fails, the previous ones remain.</summary>
    public async Task RefreshRecipientsAsync(CancellationToken cancellationToken)
    {
        try
        {
            _administrators = await accounts.ListAdminAddressesAsync(cancellationToken);
        }
        catch (DependencyUnavailableException)
        {
            // That is the error to report.
        }
    }

    /// <summary>Sends the notices in one email to each recipient. Returns false if none of them got it.</summary>
    public async Task<bool> TrySendAsync(IReadOnlyList<AlertNotice> notices, CancellationToken cancellationToken)
    {
        if (_failedTimestamp is { } failed && time.GetElapsedTime(failed) < s_retryDelay)
        {
            return false;
        }

        var isSent = false;
        try
        {
            foreach (var address in Recipients)
            {
                var result = await mailer.SendAsync(mailServer.Current, Compose(notices, address), cancellationToken);
                isSent |= result.Verdict is SmtpVerdict.Taken;
                if (result.Verdict is not SmtpVerdict.Taken)
                {
                    LogNotSent(result.Verdict.ToString());
                }
            }
        }
        catch (Exception exception)
            when (exception is IOException or SignInFailedException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            LogNotSent(exception.Message);
        }

        _failedTimestamp = isSent ? null : time.GetTimestamp();
        return isSent;
    }

    private OutgoingMail Compose(IReadOnlyList<AlertNotice> notices, string address)
    {
        var organisation = organisations.Current;
        var language = organisation.GetStaffLanguage();
        var started = notices
            .Where(notice => !notice.HasEnded)
            .Select(notice => notice.Alert)
            .OrderBy(alert => alert.IsWarning)
            .ToList();
        var ended = notices.Where(notice => notice.HasEnded).Select(notice => notice.Alert).ToList();
        var paragraphs = started.ConvertAll(alert =>
        {
            var isPage = Alert.IsPage(alert.Detail);
            string?[] lines =
            [
                alert.Message,
                alert.Remedy,
                isPage ? organisation.PublicUrl + alert.Detail : alert.Detail,
            ];
            return string.Join('\n', lines.OfType<string>());
        });
        paragraphs.AddRange(ended.Select(alert => language.L("No longer reported: {message}", alert.Message)));
        if (started is [{ IsWarning: false }, ..])
        {
            paragraphs.Add(language.L("You will get another email when this ends."));
        }

        if (organisation.PublicUrl is { } site)
        {
            paragraphs.Add($"{site}/console/status");
        }

        var subject = started switch
        {
            [] => language.L("Resolved at {organisation}: {message}", organisation.Name, ended[0].Message),
            [{ IsWarning: true } first, ..] => language.L(
                "Warning at {organisation}: {message}",
                organisation.Name,
                first.Message
            ),
            [var first, ..] => language.L("Fault at {organisation}: {message}", organisation.Name, first.Message),
        };
        return new($"alert-{Guid.NewGuid():N}", [new MailParty(address)], subject, string.Join("\n\n", paragraphs))
        {
            Language = language.Code,
        };
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "An email about an error was not sent: {Reason}")]
    private partial void LogNotSent(string reason);
}
