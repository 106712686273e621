namespace Actors.Tallying.Attendees;

/// <summary>Stores the figures that are derived from scans, ticks and names, before retention removes those.</summary>
internal sealed class AttendancePreserver(
    Tables tables,
    AttendanceIndex index,
    ArrivalStore arrivals,
    VisitorReader visitors,
    RegisterReader registers,
    DateFigureStore figures
)
{
    /// <summary>Stores the visitors of all campaigns' finished periods, so that a later erasure leaves them.</summary>
    public async Task StoreVisitorsAsync(CancellationToken cancellationToken) =>
        await FanOut.ForEachSequentiallyAsync(
            await arrivals.ListCampaignsAsync(Register.AllDays, cancellationToken),
            campaign => visitors.UpdateAsync(campaign, cancellationToken),
            cancellationToken
        );

    /// <summary>Counts all of a campaign's scans, and stores the visitors of its finished periods.</summary>
    /// <returns>False if the index is still behind. Nothing may be removed then.</returns>
    public async Task<bool> TryCountAsync(string campaign, CancellationToken cancellationToken)
    {
        if (!await index.TryCatchUpAsync(campaign, cancellationToken))
        {
            return false;
        }

        await visitors.UpdateAsync(campaign, cancellationToken);
        return true;
    }

    /// <summary>Prepares the anonymisation of a closed campaign.</summary>
    /// <inheritdoc cref="TryCountAsync"/>
    public async Task<bool> TryPrepareAnonymisationAsync(string campaign, CancellationToken cancellationToken)
    {
        if (!await TryCountAsync(campaign, cancellationToken))
        {
            return false;
        }

        var lastDay = await arrivals.FindLastDayWithSessionsAsync(campaign, cancellationToken);
        await MarkPeopleUnknownAsync(campaign, lastDay, cancellationToken);
        return true;
    }

    /// <summary>Prepares the anonymisation of tickets for sessions, whose names tell which of them are one person.</summary>
    /// <inheritdoc cref="TryCountAsync"/>
    public async Task<bool> TryPrepareAnonymisationAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        if (!await TryCountAsync(campaign, cancellationToken))
        {
            return false;
        }

        var lastDay = await arrivals.FindLastDayOfTicketsAsync(certificates, cancellationToken);
        await MarkPeopleUnknownAsync(campaign, lastDay, cancellationToken);
        return true;
    }

    /// <summary>Returns the statements to run before scans are deleted, in the same transaction.</summary>
    /// <remarks>Call <see cref="TryCountAsync"/> first.</remarks>
    public async Task<SqlStatement[]> KeepScansAsync(
        string campaign,
        EntryRules rules,
        IReadOnlyCollection<Guid> eventIds,
        CancellationToken cancellationToken
    )
    {
        if (await arrivals.FindLastDayOfScansAsync(eventIds, cancellationToken) is not { } lastDay)
        {
            return [];
        }

        return
        [
            .. await KeepDatesAsync(campaign, rules, lastDay, cancellationToken),
            ArrivalLedger.KeepEntries(campaign, tables.SelectIds(eventIds)),
        ];
    }

    /// <summary>Returns the statements to run after ticks of some days are deleted, in the same transaction.</summary>
    /// <remarks>Call <see cref="TryCountAsync"/> first.</remarks>
    public async Task<SqlStatement[]> KeepTicksAsync(
        string campaign,
        EntryRules rules,
        DayRange days,
        CancellationToken cancellationToken
    ) =>
        [
            .. await KeepDatesAsync(campaign, rules, days.To, cancellationToken),
            ArrivalLedger.KeepTicks(campaign, days),
            Totals.MarkIncomplete(TallyTotals.GetPeopleGap(campaign), days.To),
        ];

    private async Task<SqlStatement[]> KeepDatesAsync(
        string campaign,
        EntryRules rules,
        DateOnly lastDay,
        CancellationToken cancellationToken
    )
    {
        var firstDay = await arrivals.FindRowsCompleteFromAsync(campaign, cancellationToken) ?? Register.AllDays.From;
        if (lastDay < firstDay)
        {
            return [];
        }

        var register = await registers.ReadAsync(campaign, rules, new(firstDay, lastDay), cancellationToken);
        return [figures.Save(campaign, register), Totals.MarkIncomplete(TallyTotals.GetRowsGap(campaign), lastDay)];
    }

    private async Task MarkPeopleUnknownAsync(string campaign, DateOnly? lastDay, CancellationToken cancellationToken)
    {
        if (lastDay is { } day)
        {
            await tables.WriteAsync(
                [Totals.MarkIncomplete(TallyTotals.GetPeopleGap(campaign), day)],
                cancellationToken
            );
        }
    }
}
