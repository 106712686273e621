namespace Actors.Api.Tallying.Reports;

/// <summary>Runs <see cref="ReadinessCheck"/> with the campaign's readers.</summary>
internal sealed class DoorReadiness(ReaderService readers) : IReadinessSource
{
    public async Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        var lines = await readers.ListAllAsync(context.Caller, context.Campaign.Slug, cancellationToken);
        return ReadinessCheck.Run(context.Forecast, [.. lines.Select(ToFacts)], context.Language);
    }

    private static ReaderFacts ToFacts(ReaderLine line) =>
        new(
            line.Id,
            line.Name,
            line.Zones,
            WireNames.ParseDirection(line.Direction) ?? ReaderDirection.Entry,
            line.Tally,
            line.ValidityStart,
            line.ValidityEnd,
            WasOpened: line.LastSeen is not null,
            HasScanned: line.LastScan is not null
        );
}
