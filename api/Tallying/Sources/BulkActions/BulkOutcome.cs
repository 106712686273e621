namespace Actors.Api.Tallying.Sources;

/// <summary>What a bulk action did for one attendee.</summary>
internal sealed record BulkOutcome(bool IsDone, LocalizableText? Refusal)
{
    public static BulkOutcome Done { get; } = new(IsDone: true, Refusal: null);

    public static BulkOutcome Unchanged { get; } = new(IsDone: false, Refusal: null);

    public static BulkOutcome Refuse(LocalizableText reason) => new(IsDone: false, reason);
}
