namespace Actors.Printing;

/// <inheritdoc cref="IPrintQuotaGrain"/>
internal sealed class PrintQuotaGrain(
    [PersistentState("print-quota")] IPersistentState<PrintQuotaState> state,
    QuotaStore store,
    IOptions<PrintingOptions> options,
    IOptions<PublicOptions> organisation,
    TimeProvider time
) : Grain, IPrintQuotaGrain
{
    private const int MaxPrints = 1_000;

    private readonly PrintingOptions _options = options.Value;

    /// <summary>In memory, so that printing without a limit costs no query.</summary>
    private int? _limit;

    private long Member => long.Parse(this.GetId(), CultureInfo.InvariantCulture);

    private long Held => Live(time.GetUtcNow()).Sum(known => (long)known.Sheets);

    public override async Task OnActivateAsync(CancellationToken cancellationToken) =>
        _limit = (await ReadMonthAsync()).Limit(_options);

    public async Task<QuotaOutcome> ReserveAsync(ImmutableArray<SheetReservation> prints)
    {
        if (_limit is null || (await ReadMonthAsync()).Left(_options, Held) is not { } left)
        {
            return new(IsReserved: true, long.MaxValue);
        }

        var now = time.GetUtcNow();
        var held = Live(now);
        var added = prints.RemoveAll(print => held.Any(known => known.Print == print.Print));
        var asked = added.Sum(print => (long)print.Sheets);
        if (asked > left || held.Length + added.Length > MaxPrints)
        {
            return new(IsReserved: false, Math.Max(0, left), _limit);
        }

        if (!added.IsEmpty)
        {
            // a job that never ends is given up with its file
            var until = now.AddHours(_options.StorageTime);
            await StoreAsync([.. held, .. added.Select(print => new HeldSheets(print.Print, print.Sheets, until))]);
        }

        return new(IsReserved: true, left - asked, _limit);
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

    public Task<long> GetHeldAsync() => Task.FromResult(Held);

    public async Task SetLimitAsync(int? sheets)
    {
        await this.OrDeactivateAsync(() => store.SetLimitAsync(Member, sheets, CancellationToken.None));
        _limit = sheets ?? _options.MonthlySheets;
    }

    public async Task<bool> GrantAsync(Guid id, int sheets)
    {
        if (sheets < 0 && (await ReadMonthAsync()).Left(_options, Held) < -sheets)
        {
            return await store.HasGrantAsync(id, Member, CancellationToken.None);
        }

        await store.GrantAsync(id, Member, sheets, CancellationToken.None);
        return true;
    }

    private async Task<MemberMonth> ReadMonthAsync() =>
        (await store.ListAsync([Member], organisation.Value.Zone, CancellationToken.None))[0];

    private ImmutableArray<HeldSheets> Live(DateTimeOffset now) =>
        state.State.Held.IsDefaultOrEmpty ? [] : state.State.Held.RemoveAll(known => known.Until <= now);

    private Task StoreAsync(ImmutableArray<HeldSheets> held) =>
        this.StoreAsync(state, new PrintQuotaState { Held = held });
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
    public static async Task ReleaseSheetsAsync(this IGrainFactory grains, IEnumerable<QueuedFile> files)
    {
        foreach (var member in files.Where(file => file.Owner is not null).GroupBy(file => file.Owner!.Value))
        {
            await grains.GetPrintQuotaGrain(member.Key).ReleaseAsync([.. member.Select(file => file.Print)]);
        }
    }
}
