using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>A certificate's balance in the main zone, and its period.</summary>
/// <param name="CertificateId">The attendee's current certificate.</param>
/// <param name="Type">The ID of the ticket type, or null.</param>
/// <param name="Allowance">The number of entries including all top-ups, or null if there is no fixed number.</param>
/// <param name="EntriesUsed">The entries so far. Overrides and offline doors can exceed the allowance.</param>
/// <param name="EntriesLeft">The balance, or null if there is no fixed number of entries.</param>
/// <param name="ValidityEnd">The exclusive end of the validity period, or null for no limit.</param>
/// <param name="RenewedEnd">The end after a renewal for the ticket type's period, or null if there is none.</param>
/// <param name="Extensions">The last 100 top-ups and renewals, newest first.</param>
/// <param name="SessionId">The session that sets the validity, or null. Such a ticket cannot be renewed.</param>
public sealed record PassView(
    Guid CertificateId,
    string? Type,
    int? Allowance,
    int EntriesUsed,
    int? EntriesLeft,
    DateTimeOffset? ValidityEnd,
    DateTimeOffset? RenewedEnd,
    IReadOnlyList<PassExtension> Extensions,
    Guid? SessionId = null
)
{
    /// <summary>The emails that tell the holder that the pass expires, oldest first, if there are any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ExpiryReminder>? Reminders { get; init; }

    /// <summary>Whether a permit sets the validity, so that the ticket cannot be renewed.</summary>
    internal bool IsPermit { get; init; }

    internal static PassView Create(CertificateInfo certificate, int used, EntryRules rules, DateTimeOffset now)
    {
        var allowance = rules.GetZoneFor(Zone.MainId, certificate.GetCurrentTerms()).Max;
        return new(
            certificate.Id,
            certificate.Type,
            allowance,
            used,
            PassRules.GetEntriesLeft(rules, certificate.GetCurrentTerms(), used),
            certificate.ValidityEnd,
            PassPeriods.FindRenewedEnd(certificate, rules, now),
            [.. (certificate.Pass ?? Pass.Empty).Extensions.Reverse()],
            certificate.SessionId
        )
        {
            IsPermit = PermitTickets.IsPermit(certificate),
        };
    }
}
