namespace Actors.Api.Operations;

/// <summary>Reads, changes and tests the mail server that administrators enter in the console.</summary>
/// <remarks>The mail server receives every reset link, so only a permanent administrator may choose it.</remarks>
internal sealed class MailServerService(
    OrganisationStore store,
    OrganisationProvider organisation,
    MailServerProvider mailServer,
    MailOptions configured,
    MailThrottle throttle,
    DirectMailer mailer,
    AccessExpiryService accessExpiry,
    StaffActions actions
)
{
    public const int MaxFieldLength = 254;
    public const int MaxPasswordLength = 1_000;

    public async Task<MailServerInfo> GetMailServerAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        await organisation.RefreshAsync(cancellationToken);
        var isConfigured = mailServer.IsSetInConfiguration;
        var current = mailServer.Current;
        if (current.Host is null)
        {
            current = new MailOptions
            {
                From = current.From,
                Enabled = current.Enabled,
                MaxPerHour = current.MaxPerHour,
                MaxPerDay = current.MaxPerDay,
            };
        }

        return new MailServerInfo(
            current.Host,
            isConfigured ? current.EffectivePort : current.Port,
            current.EffectiveSecurity,
            isConfigured && current.User is not null ? EffectiveSettings.Mask : current.User,
            HasPassword: current.Password is not null,
            current.From,
            current.Enabled,
            isConfigured,
            current.MaxPerHour,
            current.MaxPerDay,
            current.GetLimits(),
            current.IsSendingEnabled ? await throttle.FindPauseAsync(cancellationToken) : null
        );
    }

    public Task<MailServerInfo> SaveMailServerAsync(Caller caller, MailServerRequest request) =>
        actions.RunAsync(
            caller,
            PlatformAudit.ChangeMailServer,
            Scopes.Admin,
            ColumnText.Truncate(request.Host ?? ""),
            async () =>
            {
                await accessExpiry.EnsurePermanentAsync(caller, CancellationToken.None);
                if (request.MaxPerHour is < 1 or > MailOptions.HighestRate)
                {
                    throw ProblemException.ForField(
                        "maxPerHour",
                        Translatable(
                            "Enter a number of emails per hour from 1 to {max}, or leave it empty.",
                            MailOptions.HighestRate
                        )
                    );
                }

                if (request.MaxPerDay is < 1 or > MailOptions.HighestRate)
                {
                    throw ProblemException.ForField(
                        "maxPerDay",
                        Translatable(
                            "Enter a number of emails per day from 1 to {max}, or leave it empty.",
                            MailOptions.HighestRate
                        )
                    );
                }

                var server = await ParseAsync(request);
                return await ReplaceAsync(
                    caller,
                    server with
                    {
                        MaxPerHour = request.MaxPerHour,
                        MaxPerDay = request.MaxPerDay,
                    }
                );
            }
        );

    public Task<MailServerInfo> RemoveMailServerAsync(Caller caller) =>
        actions.RunAsync(caller, PlatformAudit.RemoveMailServer, Scopes.Admin, "", async () =>
        {
            await accessExpiry.EnsurePermanentAsync(caller, CancellationToken.None);
            return await ReplaceAsync(caller, server: null);
        });

    /// <summary>Tries the waiting emails now, if sending is paused.</summary>
    /// <param name="scope">The scope with which the caller sends emails.</param>
    /// <param name="campaign">The campaign for which the caller needs that scope, or null.</param>
    public Task ResumeMailAsync(Caller caller, string scope, string? campaign = null) =>
        actions.RunAsync(
            campaign is null ? caller : caller.ForCampaign(scope, campaign),
            PlatformAudit.ResumeMail,
            scope,
            "",
            async () =>
            {
                var isPaused = await throttle.FindPauseAsync(CancellationToken.None) is not null;
                if (isPaused)
                {
                    await throttle.ResumeAsync(CancellationToken.None);
                }

                return isPaused;
            }
        );

    /// <summary>Sends a test email from this process, without saving the mail server.</summary>
    public Task<Finding> TestMailServerAsync(Caller caller, string to, MailServerRequest server) =>
        actions.RunAsync(
            caller,
            PlatformAudit.TestMailServer,
            Scopes.Admin,
            ColumnText.Truncate(server.Host ?? ""),
            async () =>
            {
                await accessExpiry.EnsurePermanentAsync(caller, CancellationToken.None);
                var options = mailServer.Combine(await ParseAsync(server, prefix: "server."));
                if (!IsAddress(to))
                {
                    throw ProblemException.ForField(
                        "to",
                        Translatable("Enter an email address such as ada@example.org.")
                    );
                }

                var profile = organisation.Current;
                var test = new MailServerTest(options, profile, profile.GetStaffLanguage(), mailer);
                return await test.RunAsync(to);
            }
        );

    private static bool IsLine(string text, int maxLength) => text.Length <= maxLength && TextRules.IsSingleLine(text);

    private static bool IsAddress(string text) => IsLine(text, MaxFieldLength) && MailAddresses.IsValid(text);

    private async Task<MailServerInfo> ReplaceAsync(Caller caller, MailServerSettings? server)
    {
        await store.SaveMailServerAsync(server, CancellationToken.None);
        var saved = await GetMailServerAsync(caller, CancellationToken.None);
        await throttle.ResumeAsync(CancellationToken.None);
        return saved;
    }

    /// <param name="prefix">The path of the server in the request body, for the field names of errors.</param>
    private async Task<MailServerSettings> ParseAsync(MailServerRequest request, string prefix = "")
    {
        if (mailServer.IsSetInConfiguration)
        {
            throw new ProblemException(
                Problem.Conflict,
                Translatable("The mail server is set in the configuration (Mail:Host), so it cannot be changed here.")
            );
        }

        var host = request.Host?.Trim() ?? "";
        if (host.Length > MaxFieldLength || Uri.CheckHostName(host) is UriHostNameType.Unknown)
        {
            throw ProblemException.ForField(
                $"{prefix}host",
                Translatable("Enter a server name such as smtp.example.org, without a port.")
            );
        }

        if (request.Port is < 1 or > ushort.MaxValue)
        {
            throw ProblemException.ForField(
                $"{prefix}port",
                Translatable("Enter a port from 1 to 65535, or leave it empty.")
            );
        }

        var from = configured.From ?? request.From?.Trim() ?? "";
        if (!IsAddress(from))
        {
            throw ProblemException.ForField(
                $"{prefix}from",
                Translatable("Enter a sender address such as hello@example.org.")
            );
        }

        if (string.IsNullOrWhiteSpace(request.User))
        {
            return string.IsNullOrEmpty(request.Password)
                ? new MailServerSettings(host, request.Port, request.Security, User: null, Password: null, from)
                : throw ProblemException.ForField(
                    $"{prefix}user",
                    Translatable("Enter the user name that belongs to this password.")
                );
        }

        var user = request.User.Trim();
        if (request.Security is MailSecurity.None && !MailOptions.IsLoopback(host))
        {
            throw ProblemException.ForField(
                $"{prefix}security",
                Translatable("Choose STARTTLS or TLS, so that the password is encrypted.")
            );
        }

        var server = new MailServerSettings(host, request.Port, request.Security, user, Password: null, from);
        var password = string.IsNullOrEmpty(request.Password)
            ? await FindPasswordAsync(server, prefix)
            : request.Password;
        if (!IsLine(user, MaxFieldLength) || !IsLine(password, MaxPasswordLength))
        {
            throw ProblemException.ForField(
                $"{prefix}user",
                Translatable("The user name or the password is too long, or has several lines.")
            );
        }

        return server with
        {
            Password = password,
        };
    }

    /// <summary>
    /// Returns the stored password, if the connection is the one for which it was entered. Another host or port could
    /// be an attacker's, and another encryption could expose it.
    /// </summary>
    private async Task<string> FindPasswordAsync(MailServerSettings server, string prefix)
    {
        await organisation.RefreshAsync(CancellationToken.None);
        if (organisation.Stored.MailServer is not { Password: { } password } stored)
        {
            throw ProblemException.ForField(
                $"{prefix}password",
                Translatable("Enter the password of the mail server.")
            );
        }

        var isSameConnection =
            string.Equals(stored.Host, server.Host, StringComparison.OrdinalIgnoreCase)
            && stored.Port == server.Port
            && stored.Security == server.Security
            && stored.User == server.User;
        return isSameConnection
            ? password
            : throw ProblemException.ForField(
                $"{prefix}password",
                Translatable("The server or the user has changed. Enter the password again.")
            );
    }
}
