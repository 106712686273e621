namespace Actors.Printing;

/// <inheritdoc cref="IPrintQuotaGrain"/>
internal sealed class PrintQuotaGrain(
    PrintRecords records,
    PrintLedger ledger,
    QuotaStore store,
    GuestStore guests,
    JobReleaseStore releases,
    PrintFileList fileList,
    FileLifetime fileLifetime,
    IOptions<PrintingOptions> options,
    IOptions<PublicOptions> organisation,
    TimeProvider time
) : Grain, IPrintQuotaGrain
{
    private readonly PrintingOptions _options = options.Value;

    private long MemberId => long.Parse(this.GetId(), CultureInfo.InvariantCulture);

    private bool IsGuestAccount => MemberId == GuestAccount.Id;

    public async Task<QuotaOutcome> ReserveAsync(string terminal, QueuePrintJob job)
    {
        var prints = PrintRecord
            .ForJob(terminal, job, time.GetUtcNow())
            .Where(print => print.Member == MemberId)
            .ToList();
        var held = (await ListHeldAsync()).RemoveAll(reservation =>
            prints.Exists(print => print.Id == reservation.Print)
        );
        ImmutableArray<SheetReservation> added =
        [
            .. prints.Select(print => new SheetReservation(print.Id, print.Ordered, print.File)),
        ];
        var demand = await DeductReleasedSheetsAsync(held, added);
        var (fits, allowance) = await CheckLimitsAsync(demand);
        if (allowance is null)
        {
            await ledger.AddAsync(prints, CancellationToken.None);
            return new(IsReserved: true, long.MaxValue);
        }

        if (allowance.Refusal is { } refusal)
        {
            return new(
                IsReserved: false,
                Left: 0,
                IsGuest: IsGuestAccount,
                Refusal: refusal,
                LastDay: allowance.LastDay
            );
        }

        if (!fits)
        {
            await fileList.MarkOverLimitAsync(added, CancellationToken.None);

            // The sender is asked to choose fewer pages, and needs to know how many would fit.
            var released = added.Sum(print => (long)print.Sheets) - demand.AddedSheets;
            return new(
                IsReserved: false,
                allowance.Left + released,
                allowance.Limit,
                IsGuestAccount,
                allowance.IsDaily
            );
        }

        await ledger.AddAsync(prints, CancellationToken.None);
        var left = Math.Max(0, allowance.Left - demand.AddedSheets);
        return new(IsReserved: true, left, allowance.Limit, IsGuestAccount, allowance.IsDaily);
    }

    public async Task<long> GetReservedSheetsAsync() =>
        (await DeductReleasedSheetsAsync(await ListHeldAsync(), [])).HeldSheets;

    public async Task<SheetAllowance?> GetAllowanceAsync(Guid file)
    {
        var demand = await DeductReleasedSheetsAsync(await ListHeldAsync(), [new(Guid.Empty, Sheets: 0, File: file)]);
        var (_, allowance) = await CheckLimitsAsync(demand);
        return allowance is { Refusal: null }
            ? allowance with
            {
                Released = demand.Balance.GetUnused(file),
            }
            : allowance;
    }

    public async Task<SheetAllowance?> GetAllowanceForReleaseAsync(Guid file)
    {
        if (await GetAllowanceAsync(file) is not { } allowance)
        {
            return null;
        }

        // The allowance already lacks the sheets of a file that is being printed.
        var held = await ListHeldAsync();
        var claims = await releases.ListPriorClaimsAsync(MemberId, file, CancellationToken.None);
        var waiting = claims.RemoveAll(claim => held.Any(reservation => reservation.File == claim.File));
        var demand = await DeductReleasedSheetsAsync(held, waiting);
        return allowance with { Left = Math.Max(0, allowance.Left - demand.AddedSheets) };
    }

    public Task SetLimitAsync(int? monthlySheets, int? dailySheets = null) =>
        store.SetLimitAsync(MemberId, new(monthlySheets, dailySheets), CancellationToken.None);

    public async Task<bool> ReleaseJobAsync(Guid file, int sheets, int total, DateTimeOffset fileExpiresAt)
    {
        var release = await releases.GetAsync(file, CancellationToken.None);
        if (release.Sheets == total)
        {
            return true;
        }

        var excess = (await GetAllowanceForReleaseAsync(file))?.CountExcess(sheets) ?? 0;
        if (release.Sheets + excess != total)
        {
            return false;
        }

        // A job can begin just before its file expires, and then reserves sheets for as long as a new file is kept.
        var heldUntil = fileExpiresAt + await fileLifetime.GetAsync(IsGuestAccount, CancellationToken.None);
        await releases.SetAsync(file, total, heldUntil, CancellationToken.None);
        return true;
    }

    public async Task<bool> WithdrawJobReleaseAsync(Guid file)
    {
        if ((await ListHeldAsync()).Any(reservation => reservation.File == file))
        {
            return false;
        }

        await releases.WithdrawUnusedAsync(file, CancellationToken.None);
        return true;
    }

    public async Task<bool> GrantSheetsAsync(Guid id, int sheets)
    {
        if (
            sheets < 0
            && (await ReadUsageAsync()).GetAllowance(_options, await GetReservedSheetsAsync())?.Left < -sheets
        )
        {
            return await store.HasGrantAsync(id, MemberId, CancellationToken.None);
        }

        await store.GrantAsync(id, MemberId, sheets, CancellationToken.None);
        return true;
    }

    public async Task EraseAsync()
    {
        DeactivateOnIdle();
        await store.DeleteAsync(MemberId, CancellationToken.None);
    }

    /// <remarks>Read these before the usage. A sheet that is charged in between then counts twice, and not never.</remarks>
    private ValueTask<ImmutableArray<SheetReservation>> ListHeldAsync() =>
        records.ListHeldAsync(MemberId, CancellationToken.None);

    private async Task<Demand> DeductReleasedSheetsAsync(
        ImmutableArray<SheetReservation> held,
        ImmutableArray<SheetReservation> added
    )
    {
        Guid[] files = [.. held.Concat(added).Select(print => print.File)];
        var balance = new ReleaseBalance(
            files.Length == 0 ? [] : await releases.ListAsync(files, CancellationToken.None)
        );
        return new Demand(
            [.. held.Select(print => print with { Sheets = balance.Spend(print.File, print.Sheets) })],
            [.. added.Select(print => print with { Sheets = balance.Spend(print.File, print.Sheets) })],
            balance
        );
    }

    /// <summary>Returns whether the added prints fit, and the allowance before them, if there is a limit.</summary>
    private async Task<(bool Fits, SheetAllowance? Allowance)> CheckLimitsAsync(Demand demand)
    {
        if (IsGuestAccount)
        {
            return await CheckGuestLimitsAsync(demand.Held, demand.Added);
        }

        if ((await ReadUsageAsync()).GetAllowance(_options, demand.HeldSheets) is not { } allowance)
        {
            return (true, null);
        }

        var left = Math.Max(0, allowance.Left);
        return (demand.AddedSheets <= left, allowance with { Left = left });
    }

    /// <summary>Applies the daily limits for guests. One grain decides for all guests in turn.</summary>
    private async Task<(bool Fits, SheetAllowance Allowance)> CheckGuestLimitsAsync(
        ImmutableArray<SheetReservation> held,
        ImmutableArray<SheetReservation> added
    )
    {
        var settings = await guests.ReadSettingsAsync(CancellationToken.None);
        if (!settings.IsEnabled)
        {
            return (false, SheetAllowance.Refuse(PrintRefusal.GuestPrintingOff));
        }

        var printed = await guests.ListSheetsOfTodayAsync(organisation.Value.Zone, CancellationToken.None);
        var fileIds = held.Select(reservation => reservation.File).Concat(added.Select(print => print.File));
        var files = await guests.ListFilesAsync(fileIds, CancellationToken.None);
        var (fits, left) = GuestLimits.CheckSheets(
            settings,
            used: [.. printed, .. held.Select(reservation => ToUsage(reservation.File, reservation.Sheets))],
            requested: [.. added.Select(print => ToUsage(print.File, print.Sheets))]
        );
        return (fits, new SheetAllowance(settings.SheetsPerDevice, left, IsDaily: true));

        GuestUsage ToUsage(Guid file, int sheets)
        {
            var sender = files.FirstOrDefault(candidate => candidate.File == file);
            return new GuestUsage(sender?.Device, sender?.Address, sheets);
        }
    }

    private async Task<MemberUsage> ReadUsageAsync() =>
        (await store.ListUsageAsync([MemberId], organisation.Value.Zone, CancellationToken.None))[0];

    /// <summary>The reserved and the requested prints, each with only the sheets that no release covers.</summary>
    /// <param name="Balance">The released sheets that remain after these prints.</param>
    private sealed record Demand(
        ImmutableArray<SheetReservation> Held,
        ImmutableArray<SheetReservation> Added,
        ReleaseBalance Balance
    )
    {
        public long HeldSheets => Held.Sum(print => (long)print.Sheets);

        public long AddedSheets => Added.Sum(print => (long)print.Sheets);
    }
}
