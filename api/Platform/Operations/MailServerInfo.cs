namespace Actors.Api.Operations;

/// <summary>The mail server in effect, without its password.</summary>
/// <param name="Host">The host, or null if there is no mail server.</param>
/// <param name="User">The user name. It is masked if it comes from the configuration.</param>
/// <param name="Enabled">The value of <c>Mail:Enabled</c>.</param>
/// <param name="SetInConfiguration">Whether <c>Mail:Host</c> is set, so that the server cannot be changed here.</param>
/// <param name="MaxPerHour">The most emails to send per hour, or null for the provider's limit.</param>
/// <param name="MaxPerDay">The most emails to send in any 24 hours, or null for the provider's limit.</param>
/// <param name="Limits">The limits in effect. Those of Microsoft 365 and Gmail apply by default.</param>
/// <param name="Pause">Why the waiting emails are not being sent, or null.</param>
internal sealed record MailServerInfo(
    string? Host,
    int? Port,
    MailSecurity Security,
    string? User,
    bool HasPassword,
    string? From,
    bool Enabled,
    bool SetInConfiguration,
    int? MaxPerHour,
    int? MaxPerDay,
    MailLimits Limits,
    MailPause? Pause
);
