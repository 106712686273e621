namespace Actors.Api.Operations;

/// <summary>A mail server to save or to test.</summary>
/// <param name="From">The sender, such as <c>Town hall &lt;hall@example.org&gt;</c>.</param>
/// <param name="Port">The port, or null for the usual port of the encryption.</param>
/// <param name="Password">
/// The password. Omit it to keep the stored one, if the host, the port, the encryption and the user stay the same.
/// </param>
/// <param name="MaxPerHour">The most emails to send per hour, or null for the provider's limit, if it is known.</param>
/// <param name="MaxPerDay">The most emails to send in any 24 hours, or null for the same default.</param>
internal sealed record MailServerRequest(
    string? Host = null,
    string? From = null,
    int? Port = null,
    MailSecurity Security = MailSecurity.StartTls,
    string? User = null,
    string? Password = null,
    int? MaxPerHour = null,
    int? MaxPerDay = null
)
{
    /// <summary>Returns only the host, so that the password cannot reach a log.</summary>
    public override string ToString() => Host ?? "";
}
