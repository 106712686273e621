namespace Actors.Api.Notifications;

/// <summary>How the stored secrets are protected.</summary>
/// <param name="Encrypted">Whether they are encrypted with the setting Secrets:Key.</param>
/// <param name="UserTokenKeyRotatedAt">When the key of user and device tokens was last replaced, or null.</param>
/// <param name="OldTokensValidUntil">When the tokens of replaced keys stop working, or null if none works.</param>
public sealed record SecretsInfo(
    bool Encrypted,
    DateTimeOffset? UserTokenKeyRotatedAt,
    DateTimeOffset? OldTokensValidUntil
);
