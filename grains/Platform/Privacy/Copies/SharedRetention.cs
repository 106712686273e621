namespace Actors.Privacy;

/// <summary>The retention rules for data that belongs to no single module.</summary>
public static class SharedRetention
{
    /// <summary>The rule for sent and failed emails. Their rows also keep an email from being sent twice.</summary>
    public static RetentionRule Mail { get; } =
        new(
            "mail",
            Translatable("Sent and failed emails"),
            Translatable(
                "The recipient and the result are deleted this long after the last attempt. "
                    + "The content is deleted at once."
            ),
            TimeSpan.FromDays(30)
        )
        {
            Minimum = TimeSpan.FromDays(7),
        };

    public static RetentionRule UnsentMail { get; } =
        new(
            "unsent-mail",
            Translatable("Emails that were never sent"),
            Translatable("An email that has waited this long, for example because no mail server is set, is deleted."),
            TimeSpan.FromDays(90)
        );

    public static RetentionRule AuditLog { get; } =
        new(
            "audit-log",
            Translatable("Audit log"),
            Translatable("An entry is deleted this long after it was written."),
            TimeSpan.FromDays(180)
        )
        {
            Setting = "Audit:Retention",
        };

    public static RetentionRule InactiveTokens { get; } =
        new(
            "inactive-tokens",
            Translatable("Revoked and expired API keys"),
            Translatable(
                "The name, the creator and the last request are removed this long after the key stopped working."
            ),
            TimeSpan.FromDays(180)
        );
}
