namespace Actors;

/// <summary>Whether holders get an email before their permit or pass expires.</summary>
/// <param name="Instructions">The email's text about how to renew, of at most 1,000 characters.</param>
public sealed record ExpiryReminderSettings(bool IsEnabled, string? Instructions = null)
{
    public const int MaxInstructionsLength = 1_000;
}
