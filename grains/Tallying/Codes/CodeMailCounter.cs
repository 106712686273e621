namespace Actors.Tallying;

/// <summary>Counts a campaign's tickets by the status of their email.</summary>
public sealed class CodeMailCounter(CodeMailStore mails)
{
    /// <summary>Returns the counts. They are cached until a certificate or an email changes.</summary>
    /// <param name="rules">The rules, current or planned, that decide which tickets are outdated.</param>
    public Task<CodeMailCounts> CountAsync(string campaign, EntryRules rules, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(rules);
        return mails.CountAsync(campaign, cancellationToken);
    }
}
