namespace Actors.Api.Tallying.Sources;

/// <summary>The tickets to act on. Give either their UUIDs or a filter.</summary>
/// <param name="Filter">The parameters of the list of certificates. <c>{"status":"all"}</c> selects all.</param>
public sealed record WithdrawalRequest(IReadOnlyList<Guid>? CertificateIds = null, WithdrawalFilter? Filter = null);

/// <summary>A search and filters, as in the list of certificates. At least one of them must be given.</summary>
public sealed record WithdrawalFilter(
    string? Search = null,
    string? Status = null,
    string? Zone = null,
    string? Day = null,
    string? Type = null,
    string? Finding = null,
    Guid? SessionId = null,
    string? Pass = null
)
{
    internal bool IsEmpty =>
        string.IsNullOrWhiteSpace($"{Search?.Replace(',', ' ')}{Status}{Zone}{Day}{Type}{Finding}{SessionId}{Pass}");

    internal AttendeeQuery ToQuery() =>
        new(Status, Zone, Day, Type)
        {
            Finding = Finding,
            SessionId = SessionId,
            Pass = Pass,
        };
}
