namespace Actors.Tallying;

/// <summary>A top-up, a renewal, or both.</summary>
/// <param name="Id">The ID that the client chose. It is the idempotency key.</param>
/// <param name="Entries">The number of entries added. It is negative for a deduction.</param>
/// <param name="ValidityEnd">For a renewal, the new end of validity. Otherwise null.</param>
/// <param name="PreviousEnd">For a renewal, the end that it replaced. Otherwise null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.pass-extension")]
public sealed record PassExtension(
    Guid Id,
    DateTimeOffset Time,
    int Entries,
    DateTimeOffset? ValidityEnd = null,
    DateTimeOffset? PreviousEnd = null,
    bool IsUndone = false
);
