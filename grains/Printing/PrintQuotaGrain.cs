namespace Actors.Printing;

/// <inheritdoc cref="IPrintQuotaGrain"/>
internal sealed class PrintQuotaGrain(
    [PersistentState("print-quota")] IPersistentState<PrintQuotaState> state, PrintFacts facts,
    IOptions<PrintingOptions> options, IOptions<PublicOptions> organisation, TimeProvider time) : Grain, IPrintQuotaGrain
{
    private const int MaxPrints = 1_000;

    private readonly PrintingOptions _options = options.Value;

    private long Member => long.Parse(this.GetId(), CultureInfo.InvariantCulture);

    public async Task<QuotaOutcome> ReserveAsync(ImmutableArray<SheetReservation> prints)
    {
        if (_options.MonthlySheets is not { } quota)
        {
            return new(IsReserved: true, long.MaxValue);
        }

        var now = time.GetUtcNow();
        var held = Live(now);
        var added = prints.RemoveAll(print => held.Any(known => known.Print == print.Print));
        var zone = organisation.Value.Zone;
        var month = zone.LocalOf(now).Date.AddDays(1 - zone.LocalOf(now).Day);
        var printed = await facts.SheetsAsync(Member, zone.InstantOf(month), zone.InstantOf(month.AddMonths(1)), CancellationToken.None);
        var left = quota - printed - held.Sum(known => (long)known.Sheets);
        var asked = added.Sum(print => (long)print.Sheets);
        if (asked > left || held.Length + added.Length > MaxPrints)
        {
            return new(IsReserved: false, Math.Max(0, left));
        }

        if (!added.IsEmpty)
        {
            // a job that never ends is given up with its file
            var until = now.AddHours(_options.StorageTime);
            await StoreAsync([.. held, .. added.Select(print => new HeldSheets(print.Print, print.Sheets, until))]);
        }

        return new(IsReserved: true, left - asked);
    }

    public async Task ReleaseAsync(ImmutableArray<Guid> prints)
    {
        var held = Live(time.GetUtcNow());
        var left = held.RemoveAll(known => prints.Contains(known.Print));
        if (left.Length < held.Length)
        {
            await StoreAsync(left);
        }
    }

    private ImmutableArray<HeldSheets> Live(DateTimeOffset now) =>
        state.State.Held.IsDefaultOrEmpty ? [] : state.State.Held.RemoveAll(known => known.Until <= now);

    private Task StoreAsync(ImmutableArray<HeldSheets> held) => this.StoreAsync(state, new PrintQuotaState { Held = held });
}

/// <summary>What is held back of a member's sheets, as stored.</summary>
[GenerateSerializer, Alias("actors.printing.quota-state")]
internal sealed class PrintQuotaState
{
    /// <summary>The prints that are queued; nothing before the first one.</summary>
    [Id(0)]
    public ImmutableArray<HeldSheets> Held { get; set; }
}

/// <summary>Sheets that are held back for a print.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.held-sheets")]
internal sealed record HeldSheets(Guid Print, int Sheets, DateTimeOffset Until);

internal static class PrintQuotaExtensions
{
    /// <summary>Nothing is held back any more for prints that were counted or given up.</summary>
    public static async Task ReleaseSheetsAsync(this IGrainFactory grains, IEnumerable<QueuedFile> files, PrintingOptions options)
    {
        foreach (var member in files.Where(file => options.MonthlySheets is not null && file.Owner is not null).GroupBy(file => file.Owner!.Value))
        {
            await grains.GetPrintQuotaGrain(member.Key).ReleaseAsync([.. member.Select(file => file.Print)]);
        }
    }
}
