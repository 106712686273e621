using Actors.Organisations;

namespace Actors.Mail;

/// <summary>Provides the mail server in effect: the one in the configuration, or else the one from the console.</summary>
public sealed class MailServerProvider(MailOptions configured, OrganisationProvider organisation)
{
    /// <summary>The settings in effect. They can change at any time, so read them once for each use.</summary>
    public MailOptions Current =>
        !IsSetInConfiguration && organisation.Stored.MailServer is { } server ? Combine(server) : configured;

    /// <summary>Whether <c>Mail:Host</c> is set, so that the mail server from the console is ignored.</summary>
    public bool IsSetInConfiguration => configured.Host is not null;

    /// <summary>Returns a provider whose settings never change.</summary>
    public static MailServerProvider Fixed(MailOptions options) =>
        new(options, OrganisationProvider.Fixed(new OrganisationProfile()));

    /// <summary>Returns <see cref="Current"/>, including a change that another process has only just saved.</summary>
    public async Task<MailOptions> RefreshAsync(CancellationToken cancellationToken)
    {
        await organisation.RefreshAsync(cancellationToken);
        return Current;
    }

    /// <summary>
    /// Completes a mail server from the console with the other settings. The configured credentials are never used
    /// with it, because an administrator could otherwise obtain them by entering another host.
    /// </summary>
    public MailOptions Combine(MailServerSettings server) =>
        new()
        {
            Enabled = configured.Enabled,
            Host = server.Host,
            Port = server.Port,
            Security = server.Security,
            User = server.User,
            Password = server.Password,
            From = configured.From ?? server.From,
            MaxPerHour = configured.MaxPerHour ?? server.MaxPerHour,
            MaxPerDay = configured.MaxPerDay ?? server.MaxPerDay,
            Authority = configured.Authority,
            Templates = configured.Templates,
            Timeout = configured.Timeout,
        };
}
