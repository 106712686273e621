namespace Actors.Printing;

/// <inheritdoc cref="IPrintQuotaGrain"/>
internal sealed class PrintQuotaGrain(
    [PersistentState("print-quota")] IPersistentState<PrintQuotaState> state,
    QuotaStore store,
    GuestStore guests,
    FileLifetime fileLifetime,
    IOptions<PrintingOptions> options,
    IOptions<PublicOptions> organisation,
    TimeProvider time
) : Grain, IPrintQuotaGrain
{
    private const int MaxReservations = 1_000;

    private readonly PrintingOptions _options = options.Value;

    private long MemberId => long.Parse(this.GetId(), CultureInfo.InvariantCulture);

    private long ReservedSheets => GetActiveReservations(time.GetUtcNow()).Sum(reservation => (long)reservation.Sheets);

    public async Task<QuotaOutcome> ReserveAsync(ImmutableArray<SheetReservation> prints)
    {
        if (MemberId == GuestAccount.Id)
        {
            return await ReserveForGuestsAsync(prints);
        }

        var month = await ReadMonthlyUsageAsync();
        if (month.GetRemainingSheets(_options, ReservedSheets) is not { } left)
        {
            return new(IsReserved: true, long.MaxValue);
        }

        var held = GetActiveReservations(time.GetUtcNow());
        var added = prints.RemoveAll(print => held.Any(reservation => reservation.Print == print.Print));
        var requested = added.Sum(print => (long)print.Sheets);
        if (requested > left || held.Length + added.Length > MaxReservations)
        {
            return new(IsReserved: false, Math.Max(0, left), month.GetLimit(_options));
        }

        await AddReservationsAsync(held, added);
        return new(IsReserved: true, left - requested, month.GetLimit(_options));
    }

    public async Task ReleaseAsync(ImmutableArray<Guid> prints)
    {
        var held = GetActiveReservations(time.GetUtcNow());
        var left = held.RemoveAll(reservation => prints.Contains(reservation.Print));
        if (left.Length < held.Length)
        {
            await StoreAsync(left);
        }
    }

    public Task<long> GetReservedSheetsAsync() => Task.FromResult(ReservedSheets);

    public async Task<SheetAllowance?> GetAllowanceAsync(Guid file)
    {
        if (MemberId == GuestAccount.Id)
        {
            var held = GetActiveReservations(time.GetUtcNow());
            var (_, allowance) = await CheckGuestLimitsAsync(held, [new(Guid.Empty, Sheets: 0, File: file)]);
            return allowance;
        }

        var month = await ReadMonthlyUsageAsync();
        var left = month.GetRemainingSheets(_options, ReservedSheets) ?? 0;
        return month.GetLimit(_options) is { } limit ? new(limit, Math.Max(0, left)) : null;
    }

    public Task SetLimitAsync(int? sheets) => store.SetLimitAsync(MemberId, sheets, CancellationToken.None);

    public async Task<bool> GrantSheetsAsync(Guid id, int sheets)
    {
        if (sheets < 0 && (await ReadMonthlyUsageAsync()).GetRemainingSheets(_options, ReservedSheets) < -sheets)
        {
            return await store.HasGrantAsync(id, MemberId, CancellationToken.None);
        }

        await store.GrantAsync(id, MemberId, sheets, CancellationToken.None);
        return true;
    }

    public async Task EraseAsync()
    {
        if (state.RecordExists)
        {
            await this.WriteOrDeactivateAsync(state.ClearStateAsync);
        }

        DeactivateOnIdle();
        await store.DeleteAsync(MemberId, CancellationToken.None);
    }

    /// <summary>Reserves sheets within the daily limits for guests. One grain decides for all guests in turn.</summary>
    private async Task<QuotaOutcome> ReserveForGuestsAsync(ImmutableArray<SheetReservation> prints)
    {
        var held = GetActiveReservations(time.GetUtcNow());
        var added = prints.RemoveAll(print => held.Any(reservation => reservation.Print == print.Print));
        var (fits, allowance) = await CheckGuestLimitsAsync(held, added);
        var isReserved = fits && held.Length + added.Length <= MaxReservations;
        if (isReserved)
        {
            await AddReservationsAsync(held, added);
        }

        return new(isReserved, allowance.Left, allowance.Limit, IsGuest: true);
    }

    private async Task<(bool Fits, SheetAllowance Allowance)> CheckGuestLimitsAsync(
        ImmutableArray<StoredSheetReservation> held,
        ImmutableArray<SheetReservation> added
    )
    {
        var settings = await guests.ReadSettingsAsync(CancellationToken.None);
        var printed = await guests.ListSheetsOfTodayAsync(organisation.Value.Zone, CancellationToken.None);
        var fileIds = held.Select(reservation => reservation.File).Concat(added.Select(print => print.File));
        var files = await guests.ListFilesAsync(fileIds.OfType<Guid>(), CancellationToken.None);
        var (fits, left) = GuestLimits.CheckSheets(
            settings,
            used: [.. printed, .. held.Select(reservation => ToUsage(reservation.File, reservation.Sheets))],
            requested: [.. added.Select(print => ToUsage(print.File, print.Sheets))]
        );
        return (fits, new SheetAllowance(settings.SheetsPerDevice, left));

        GuestUsage ToUsage(Guid? file, int sheets)
        {
            var sender = files.FirstOrDefault(candidate => candidate.File == file);
            return new GuestUsage(sender?.Device, sender?.Address, sheets);
        }
    }

    private async Task AddReservationsAsync(
        ImmutableArray<StoredSheetReservation> held,
        ImmutableArray<SheetReservation> added
    )
    {
        if (added.IsEmpty)
        {
            return;
        }

        // A reservation must expire even if its job never ends. By default, it lasts as long as a file is kept.
        var retention = await fileLifetime.GetAsync(isGuest: MemberId == GuestAccount.Id, CancellationToken.None);
        var now = time.GetUtcNow();
        var reservations = added.Select(print => new StoredSheetReservation(
            print.Print,
            print.Sheets,
            now + (print.Lifetime ?? retention),
            print.File
        ));
        await StoreAsync([.. held, .. reservations]);
    }

    private async Task<MemberMonthlyUsage> ReadMonthlyUsageAsync() =>
        (await store.ListMonthlyUsageAsync([MemberId], organisation.Value.Zone, CancellationToken.None))[0];

    private ImmutableArray<StoredSheetReservation> GetActiveReservations(DateTimeOffset now) =>
        state.State.Held.IsDefaultOrEmpty ? [] : state.State.Held.RemoveAll(reservation => reservation.Until <= now);

    private Task StoreAsync(ImmutableArray<StoredSheetReservation> held) =>
        this.StoreAsync(state, new PrintQuotaState { Held = held });
}
