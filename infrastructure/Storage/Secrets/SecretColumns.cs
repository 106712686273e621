namespace Actors.Storage;

/// <summary>The platform's secret columns, and the purposes with which their stores encrypt them.</summary>
public static class SecretColumns
{
    public const string IdToken = "id-token";
    public const string MailPassword = "mail-password";
    public const string SigningSecret = "signing-secret";
    public const string WebhookSecret = "webhook-secret";

    /// <summary>The URL of a receiver is often its only credential.</summary>
    public const string WebhookUrl = "webhook-url";

    /// <summary>The columns that are converted when encryption is switched on or off.</summary>
    internal static IReadOnlyList<SecretColumn> Platform =>
        [
            new("api_token", "id", "signing_secret", SigningSecret),
            new("console_session", "id", "id_token", IdToken),
            new("organisation_setting", "name", "secret", MailPassword),
            new("webhook", "id", "secret", WebhookSecret),
            new("webhook", "id", "previous_secret", WebhookSecret),
            new("webhook", "id", "url", WebhookUrl),
        ];
}
